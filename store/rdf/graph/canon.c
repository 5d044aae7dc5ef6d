#include "store/rdf/graph/canon.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/canon_state.h"

static void copy_quads(struct fc_canon_state *c, const struct fc_rdf_triple *all, size_t count,
                       const struct fc_rdf_quad *named, size_t named_count)
{
    for (size_t i = 0; i < count; i++)
        c->quads[c->quad_count++] = (struct fc_rdf_quad){all[i], FC_RDF_NONE};
    for (size_t i = 0; i < named_count; i++)
        c->quads[c->quad_count++] = named[i];
}

static void name(struct fc_canon_state *c, uint32_t at)
{
    if (c->nodes[at].label == FC_CANON_NONE)
        c->nodes[at].label = c->labels++;
}

struct way { /* starting from one of the indistinguishable nodes */
    struct fc_canon_digest hash;
    size_t first; /* offset of the nodes that it visits */
    uint32_t count;
};

static int by_way(const void *a, const void *b)
{
    const struct way *x = a, *y = b;
    int order = strcmp(x->hash.hex, y->hash.hex);
    return order ? order : (x->first > y->first) - (x->first < y->first);
}

/* After the first walk of a class, every other node of the class that it reached will walk the same
 * nodes. Returns whether that alone exceeds the remaining steps. */
static bool is_hopeless(const struct fc_canon_state *c)
{
    uint64_t steps = 0, walks = 0;
    for (uint32_t i = 1; i < c->tried_count; i++) {
        const struct fc_canon_node *node = &c->nodes[c->tried[i]];
        steps += node->count + 1;
        walks += node->alike == c->nodes[c->tried[0]].alike;
    }
    return walks > 0 && c->work <= c->work_max && steps > (c->work_max - c->work) / walks;
}

static enum fc_err name_class(struct fc_canon_state *c, const uint32_t *nodes, size_t count)
{
    struct way *ways = calloc(count, sizeof *ways);
    struct fc_buf names = {0};
    size_t found = 0;
    enum fc_err err = ways ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (c->nodes[nodes[i]].label != FC_CANON_NONE)
            continue;
        fc_canon_try(c, nodes[i]);
        err = fc_canon_hash_around(c, nodes[i], &ways[found].hash);
        if (err == FC_OK && found == 0 && is_hopeless(c))
            err = FC_E_BOUND;
        ways[found].first = names.len / sizeof *c->tried;
        ways[found++].count = c->tried_count;
        fc_buf_append(&names, c->tried, c->tried_count * sizeof *c->tried);
        fc_canon_forget(c, 0);
    }
    if (err == FC_OK)
        err = fc_buf_check(&names);
    if (err == FC_OK)
        qsort(ways, found, sizeof *ways, by_way);
    for (size_t i = 0; i < found && err == FC_OK; i++)
        for (size_t k = 0; k < ways[i].count; k++) {
            uint32_t node;
            memcpy(&node, names.data + (ways[i].first + k) * sizeof node, sizeof node);
            name(c, node);
        }
    fc_buf_finish(&names);
    free(ways);
    return err;
}

static int by_said(const void *a, const void *b, void *ctx)
{
    const struct fc_canon_state *c = ctx;
    uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    int order = strcmp(c->nodes[x].said.hex, c->nodes[y].said.hex);
    return order ? order : (x > y) - (x < y);
}

/* The end of the run of nodes with the same first-degree hash as order[from]. */
static size_t class_end(const struct fc_canon_state *c, const uint32_t *order, size_t from,
                        size_t count)
{
    size_t end = from + 1;
    while (end < count &&
           strcmp(c->nodes[order[from]].said.hex, c->nodes[order[end]].said.hex) == 0)
        end++;
    return end;
}

static enum fc_err name_all(struct fc_canon_state *c)
{
    uint32_t *order = calloc((size_t)c->node_count + 1, sizeof *order);
    size_t count = 0, end;
    enum fc_err err = order ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < c->node_count && err == FC_OK; i++) {
        if (c->nodes[i].count == 0)
            continue;
        order[count++] = i;
        err = fc_canon_hash_said(c, i);
    }
    if (err == FC_OK && count > 0)
        qsort_r(order, count, sizeof *order, by_said, c);
    for (size_t i = 0; i < count && err == FC_OK; i = end) {
        end = class_end(c, order, i, count);
        for (size_t k = i; k < end; k++)
            c->nodes[order[k]].alike = order[i];
        if (end == i + 1)
            name(c, order[i]);
    }
    for (size_t i = 0; i < count && err == FC_OK; i = end) {
        end = class_end(c, order, i, count);
        if (end > i + 1)
            err = name_class(c, order + i, end - i);
    }
    free(order);
    return err;
}

static enum fc_err list_labels(const struct fc_canon_state *c, uint32_t **labels)
{
    uint32_t terms = fc_rdf_term_count(c->rdf);
    *labels = malloc(((size_t)terms + 1) * sizeof **labels);
    for (uint32_t i = 0; i < terms && *labels; i++)
        (*labels)[i] =
            c->node_of[i] == FC_CANON_NONE ? FC_CANON_NONE : c->nodes[c->node_of[i]].label;
    return *labels ? FC_OK : FC_E_NOMEM;
}

static void explain(const struct fc_canon_state *c, struct fc_error *fault)
{
    if (c->too_deep)
        fc_rdf_say(fault, 0, 0,
                   "cannot canonicalize: a chain of indistinguishable blank nodes is longer than "
                   "the limit of %d",
                   FC_CANON_DEPTH_MAX);
    else
        fc_rdf_say(fault, 0, 0,
                   "cannot canonicalize: the blank nodes are too similar to be distinguished "
                   "within the limit of %" PRIu64 " steps",
                   c->work_max);
}

enum fc_err fc_canon_explained(const struct fc_rdf *rdf, enum fc_canon_hash hash, uint64_t work_max,
                               struct fc_buf *out, uint32_t **labels, struct fc_error *fault)
{
    size_t count, named_count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &named_count);
    struct fc_canon_state c = {.rdf = rdf, .hash = hash, .work_max = work_max};
    c.quads = calloc(count + named_count + 1, sizeof *c.quads);
    c.lines = calloc(count + named_count + 1, sizeof *c.lines);
    c.node_of = calloc((size_t)fc_rdf_term_count(rdf) + 1, sizeof *c.node_of);
    enum fc_err err = c.quads && c.lines && c.node_of ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK) {
        copy_quads(&c, all, count, named, named_count);
        err = fc_canon_list_nodes(&c);
    }
    if (err == FC_OK)
        err = name_all(&c);
    if (err == FC_OK)
        err = fc_canon_put_lines(&c, NULL, c.quad_count, FC_CANON_NONE, out);
    if (err == FC_OK && labels)
        err = list_labels(&c, labels);
    if (err == FC_E_BOUND)
        explain(&c, fault);
    fc_canon_digest_finish(&c);
    free(c.related);
    free(c.quads);
    free(c.lines);
    free(c.node_of);
    free(c.nodes);
    free(c.tried);
    free(c.links);
    fc_buf_finish(&c.text);
    fc_buf_finish(&c.sorted);
    return err;
}
