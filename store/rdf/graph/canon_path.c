/* Hash N-Degree Quads: distinguishes blank nodes with equal first-degree hashes by the paths that
 * lead from them. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/canon_state.h"
#include "store/rdf/graph/nquads.h"
#include "store/util/append.h"

/* Amounts of work that cost about one step, so that the step count limits the time. */
enum { STEP_HASHED_BYTES = 128, STEP_RENAMED_NODES = 8 };

enum { RELATED_SLOTS_MIN = 256, RELATED_SLOTS = 16384 }; /* powers of two */

/* Every path needs the same few related hashes, so they are cached. */
struct fc_canon_related {
    struct related_key {
        fc_rdf_id property;
        uint32_t number; /* of the node's label, or the first node with the same hash */
        uint16_t position, naming;
    } key; /* position 0: the slot is empty */
    struct fc_canon_digest hash;
};

struct beside { /* a blank node that shares a statement with another */
    struct fc_canon_digest hash;
    uint32_t node;
};

static int by_hash(const void *a, const void *b)
{
    const struct beside *x = a, *y = b;
    int order = strcmp(x->hash.hex, y->hash.hex);
    return order ? order : (x->node > y->node) - (x->node < y->node);
}

/* "_:" and its current label; nothing if it has none. */
static bool put_name(const struct fc_canon_state *c, uint32_t at, struct fc_buf *out)
{
    const struct fc_canon_node *node = &c->nodes[at];
    if (node->label != FC_CANON_NONE)
        fc_canon_put_label(out, "c14n", node->label);
    else if (node->trial != FC_CANON_NONE)
        fc_canon_put_label(out, "b", node->trial);
    return node->label != FC_CANON_NONE || node->trial != FC_CANON_NONE;
}

/* Hash Related Blank Node (section 4.7.3). */
static struct fc_canon_digest hash_beside(struct fc_canon_state *c, uint32_t node,
                                          const struct fc_rdf_quad *quad, char position)
{
    struct fc_buf *input = &c->sorted;
    fc_buf_clear(input);
    fc_buf_append(input, &position, 1);
    if (position != 'g') {
        struct fc_rdf_term property = fc_rdf_term(c->rdf, quad->triple.p);
        fc_nquads_put_verbatim(input, &property);
    }
    if (!put_name(c, node, input))
        fc_buf_text(input, c->nodes[node].said.hex);
    c->failed = c->failed || input->failed;
    c->work += input->len / STEP_HASHED_BYTES;
    return fc_canon_digest(c, fc_buf_span(input));
}

static const struct fc_canon_digest *cached_beside(struct fc_canon_state *c, uint32_t at,
                                                   const struct fc_rdf_quad *quad, char position)
{
    const struct fc_canon_node *node = &c->nodes[at];
    uint16_t naming = node->label != FC_CANON_NONE ? 0 : node->trial != FC_CANON_NONE ? 1 : 2;
    const uint32_t numbers[] = {node->label, node->trial, node->alike};
    const struct related_key key = {quad->triple.p, numbers[naming], (uint16_t)position, naming};
    uint32_t spread = (key.property * 4 + naming) * 0x9e3779b1U >> 16;
    struct fc_canon_related *slot =
        &c->related[(key.number * 2 + (position == 's') + (spread & ~1U)) & (c->related_slots - 1)];
    if (memcmp(&slot->key, &key, sizeof key) != 0)
        *slot = (struct fc_canon_related){key, hash_beside(c, at, quad, position)};
    return &slot->hash;
}

static bool make_cache(struct fc_canon_state *c)
{
    if (c->related)
        return true;
    c->related_slots = RELATED_SLOTS_MIN;
    while (c->related_slots < RELATED_SLOTS && c->related_slots / 8 < c->node_count)
        c->related_slots *= 2;
    c->related = calloc(c->related_slots, sizeof *c->related);
    return c->related != NULL;
}

static enum fc_err list_beside(struct fc_canon_state *c, uint32_t at, struct beside **list,
                               size_t *count)
{
    const struct fc_canon_node *node = &c->nodes[at];
    uint32_t nodes[3];
    *count = 0;
    c->work += node->count;
    if (c->work > c->work_max)
        return FC_E_BOUND;
    *list = make_cache(c) ? malloc(((size_t)node->count * 2 + 1) * sizeof **list) : NULL;
    if (!*list)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < node->count && c->work <= c->work_max; i++) {
        const struct fc_rdf_quad *quad = &c->quads[c->links[node->first + i]];
        fc_canon_nodes_of(c, quad, nodes);
        for (size_t k = 0; k < 3; k++)
            if (nodes[k] != FC_CANON_NONE && nodes[k] != at)
                (*list)[(*count)++] =
                    (struct beside){*cached_beside(c, nodes[k], quad, "sog"[k]), nodes[k]};
    }
    qsort(*list, *count, sizeof **list, by_hash);
    return c->failed ? FC_E_NOMEM : c->work > c->work_max ? FC_E_BOUND : FC_OK;
}

/* Whether a path can be pruned. */
static bool is_worse(const struct fc_buf *path, const struct fc_buf *best)
{
    return best->len > 0 && path->len >= best->len &&
           fc_span_cmp(fc_buf_span(path), fc_buf_span(best)) > 0;
}

/* Tries one permutation of indistinguishable nodes, recursing into them. */
static enum fc_err walk(struct fc_canon_state *c, const struct beside *list, size_t count,
                        struct fc_buf *path, const struct fc_buf *best)
{
    uint32_t from = c->tried_count, to;
    struct fc_canon_digest around;
    c->work += count;
    for (size_t i = 0; i < count; i++)
        if (!put_name(c, list[i].node, path)) {
            fc_canon_try(c, list[i].node);
            (void)put_name(c, list[i].node, path);
        }
    to = c->tried_count;
    for (uint32_t i = from; i < to && !is_worse(path, best); i++) {
        enum fc_err err = fc_canon_hash_around(c, c->tried[i], &around);
        if (err != FC_OK)
            return err;
        fc_canon_put_label(path, "b", i);
        fc_buf_text(path, "<");
        fc_buf_text(path, around.hex);
        fc_buf_text(path, ">");
    }
    return c->work > c->work_max ? FC_E_BOUND : fc_buf_check(path);
}

static void swap(struct beside *a, struct beside *b)
{
    struct beside one = *a;
    *a = *b;
    *b = one;
}

/* The next permutation; false after the last. */
static bool permute(struct beside *list, size_t count)
{
    size_t at = count - 1, other = count - 1;
    while (at > 0 && list[at - 1].node >= list[at].node)
        at--;
    if (at == 0)
        return false;
    while (list[other].node <= list[at - 1].node)
        other--;
    swap(&list[at - 1], &list[other]);
    for (size_t end = count - 1; at < end; at++, end--)
        swap(&list[at], &list[end]);
    return true;
}

/* Whether the nodes are distinct leaves: they have no blank neighbour but `parent`, and the same
 * statements. Every order of them then gives the same path, and the first order is the one kept. */
static bool are_twins(struct fc_canon_state *c, uint32_t parent, const struct beside *list,
                      size_t count)
{
    uint32_t nodes[3];
    for (size_t i = 0; i < count; i++) {
        const struct fc_canon_node *node = &c->nodes[list[i].node];
        if (i > 0 && list[i].node == list[i - 1].node)
            return false;
        for (uint32_t link = 0; link < node->count; link++) {
            c->work++;
            fc_canon_nodes_of(c, &c->quads[c->links[node->first + link]], nodes);
            for (size_t k = 0; k < 3; k++)
                if (nodes[k] != FC_CANON_NONE && nodes[k] != parent && nodes[k] != list[i].node)
                    return false;
        }
    }
    return true;
}

/* Whether too few steps remain even to list every permutation of the sorted nodes. */
static bool has_too_many_orders(const struct fc_canon_state *c, const struct beside *list,
                                size_t count)
{
    double steps = (double)count;
    size_t repeated = 0;
    for (size_t i = 0; i < count && steps <= (double)c->work_max; i++) {
        repeated = i > 0 && list[i].node == list[i - 1].node ? repeated + 1 : 1;
        steps = steps * (double)(i + 1) / (double)repeated;
    }
    return steps + (double)c->work > (double)c->work_max;
}

/* Labels a node's indistinguishable neighbours in the order that gives the smallest path, and
 * appends that path. */
static enum fc_err name_alike(struct fc_canon_state *c, uint32_t parent, struct beside *list,
                              size_t count, struct fc_buf *data)
{
    struct fc_buf best = {0}, path = {0}, names = {0};
    uint32_t from = c->tried_count;
    enum fc_err err = FC_OK;
    if (count == 1 || are_twins(c, parent, list, count))
        return walk(c, list, count, data, &best);
    if (has_too_many_orders(c, list, count))
        return FC_E_BOUND;
    do {
        fc_buf_clear(&path);
        err = walk(c, list, count, &path, &best);
        if (err == FC_OK &&
            (best.len == 0 || fc_span_cmp(fc_buf_span(&path), fc_buf_span(&best)) < 0)) {
            struct fc_buf worse = best;
            best = path;
            path = worse;
            fc_buf_clear(&names);
            fc_buf_append(&names, c->tried + from, (c->tried_count - from) * sizeof *c->tried);
            err = fc_buf_check(&names);
        }
        c->work += (c->tried_count - from) / STEP_RENAMED_NODES;
        fc_canon_forget(c, from);
    } while (err == FC_OK && permute(list, count));
    if (err == FC_OK) {
        fc_buf_append(data, best.data, best.len);
        err = fc_buf_check(data);
    }
    for (size_t i = 0; err == FC_OK && i < names.len; i += sizeof *c->tried) {
        uint32_t node;
        memcpy(&node, names.data + i, sizeof node);
        fc_canon_try(c, node);
    }
    fc_buf_finish(&best);
    fc_buf_finish(&path);
    fc_buf_finish(&names);
    return err;
}

/* Hash N-Degree Quads (section 4.8.3): covers everything reachable from a node. */
enum fc_err fc_canon_hash_around(struct fc_canon_state *c, uint32_t at, struct fc_canon_digest *out)
{
    struct beside *list = NULL;
    struct fc_buf data = {0};
    size_t count = 0, end;
    c->too_deep = c->depth >= FC_CANON_DEPTH_MAX;
    enum fc_err err = c->too_deep ? FC_E_BOUND : list_beside(c, at, &list, &count);
    c->depth++;
    for (size_t i = 0; i < count && err == FC_OK; i = end) {
        for (end = i + 1; end < count && strcmp(list[i].hash.hex, list[end].hash.hex) == 0;)
            end++;
        fc_buf_text(&data, list[i].hash.hex);
        err = name_alike(c, at, list + i, end - i, &data);
    }
    c->depth--;
    if (err == FC_OK)
        *out = fc_canon_digest(c, fc_buf_span(&data));
    fc_buf_finish(&data);
    free(list);
    return c->failed ? FC_E_NOMEM : err;
}
