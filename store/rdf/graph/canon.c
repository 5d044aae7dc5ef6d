/* The main algorithm of RDFC-1.0 (section 4.4.3), which gives each blank node a label that depends
 * only on the structure of the graph.
 *
 * A node's first-degree hash covers the statements that mention it, ignoring which other blank
 * nodes they name. A "class" is a set of nodes with the same first-degree hash. Nodes that are
 * alone in their class are labelled first, in order of that hash. The others are then labelled
 * class by class, in order of their N-degree hashes (canon_path.c). Computing such a hash walks
 * through the connected blank nodes, and lists them in `state->issued` in the order visited. */
#include "store/rdf/graph/canon.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/canon_state.h"

static void copy_quads(struct fc_canon_state *state, const struct fc_rdf_triple *triples,
                       size_t count, const struct fc_rdf_quad *named, size_t named_count)
{
    for (size_t i = 0; i < count; i++)
        state->quads[state->quad_count++] = (struct fc_rdf_quad){triples[i], FC_RDF_NONE};
    for (size_t i = 0; i < named_count; i++)
        state->quads[state->quad_count++] = named[i];
}

static void issue_canonical_label(struct fc_canon_state *state, uint32_t node)
{
    if (state->nodes[node].label == FC_CANON_NONE)
        state->nodes[node].label = state->label_count++;
}

/* The result of Hash N-Degree Quads for one node of a class. */
struct path_result {
    struct fc_canon_digest hash;
    /* The nodes that the computation visited are `count` items, from index `first`, of the list
     * `visited` in label_class. */
    size_t first;
    uint32_t count;
};

static int compare_results(const void *a, const void *b)
{
    const struct path_result *x = a, *y = b;
    int order = strcmp(x->hash.hex, y->hash.hex);
    return order ? order : (x->first > y->first) - (x->first < y->first);
}

/* Predicts whether the rest of a class will exceed the limit on steps, so that we can give up
 * early. It is called after the walk from the class's first node, which is issued[0]. Each other
 * member of the class that this walk reached will walk the same nodes again. `walks` counts those
 * members, and `steps` is the least that one such walk costs. */
static bool will_exceed_work_limit(const struct fc_canon_state *state)
{
    uint64_t steps = 0, walks = 0;
    for (uint32_t i = 1; i < state->issued_count; i++) {
        const struct fc_canon_node *node = &state->nodes[state->issued[i]];
        steps += node->link_count + 1;
        walks += node->class_id == state->nodes[state->issued[0]].class_id;
    }
    return walks > 0 && state->work <= state->work_max &&
           steps > (state->work_max - state->work) / walks;
}

/* Computes the N-degree hash of each unlabelled node of a class. Then, in order of these hashes,
 * labels the nodes that each computation visited. */
static enum fc_err label_class(struct fc_canon_state *state, const uint32_t *nodes, size_t count)
{
    struct path_result *results = calloc(count, sizeof *results);
    /* uint32_t node indexes: those of each walk, one walk after another */
    struct fc_buf visited = {};
    size_t result_count = 0;
    enum fc_err err = results ? FC_OK : FC_E_NOMEM;

    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (state->nodes[nodes[i]].label != FC_CANON_NONE)
            continue;
        /* A walk gives each node that it visits a temporary label, which appends the node to
         * `state->issued`. Save that list, and then take all temporary labels back for the next
         * walk. */
        fc_canon_issue_temporary(state, nodes[i]);
        err = fc_canon_hash_n_degree(state, nodes[i], &results[result_count].hash);
        if (err == FC_OK && result_count == 0 && will_exceed_work_limit(state))
            err = FC_E_BOUND;
        results[result_count].first = visited.len / sizeof *state->issued;
        results[result_count++].count = state->issued_count;
        fc_buf_append(&visited, state->issued, state->issued_count * sizeof *state->issued);
        fc_canon_revoke_temporary(state, 0);
    }

    if (err == FC_OK)
        err = fc_buf_check(&visited);
    if (err == FC_OK)
        qsort(results, result_count, sizeof *results, compare_results);

    for (size_t i = 0; i < result_count && err == FC_OK; i++)
        for (size_t k = 0; k < results[i].count; k++) {
            uint32_t node;
            memcpy(&node, visited.data + (results[i].first + k) * sizeof node, sizeof node);
            issue_canonical_label(state, node);
        }

    fc_buf_finish(&visited);
    free(results);
    return err;
}

static int compare_first_degree(const void *a, const void *b, void *ctx)
{
    const struct fc_canon_state *state = ctx;
    uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    int order = strcmp(state->nodes[x].first_degree.hex, state->nodes[y].first_degree.hex);
    return order ? order : (x > y) - (x < y);
}

/* Returns the end of the run of nodes with the same first-degree hash as order[from]. */
static size_t class_end(const struct fc_canon_state *state, const uint32_t *order, size_t from,
                        size_t count)
{
    size_t end = from + 1;
    while (end < count && strcmp(state->nodes[order[from]].first_degree.hex,
                                 state->nodes[order[end]].first_degree.hex) == 0)
        end++;
    return end;
}

static enum fc_err label_all_nodes(struct fc_canon_state *state)
{
    uint32_t *order = calloc((size_t)state->node_count + 1, sizeof *order);
    size_t count = 0, end;
    enum fc_err err = order ? FC_OK : FC_E_NOMEM;

    for (uint32_t i = 0; i < state->node_count && err == FC_OK; i++) {
        /* A blank node that occurs in no statement gets no label. */
        if (state->nodes[i].link_count == 0)
            continue;
        order[count++] = i;
        err = fc_canon_hash_first_degree(state, i);
    }
    if (err == FC_OK && count > 0)
        qsort_r(order, count, sizeof *order, compare_first_degree, state);

    /* Record each node's class, and label the nodes whose hash is unique. */
    for (size_t i = 0; i < count && err == FC_OK; i = end) {
        end = class_end(state, order, i, count);
        for (size_t k = i; k < end; k++)
            state->nodes[order[k]].class_id = order[i];
        if (end == i + 1)
            issue_canonical_label(state, order[i]);
    }

    /* Label the classes that have several nodes. */
    for (size_t i = 0; i < count && err == FC_OK; i = end) {
        end = class_end(state, order, i, count);
        if (end > i + 1)
            err = label_class(state, order + i, end - i);
    }
    free(order);
    return err;
}

static enum fc_err list_labels(const struct fc_canon_state *state, uint32_t **labels)
{
    uint32_t terms = fc_rdf_term_count(state->rdf);
    *labels = malloc(((size_t)terms + 1) * sizeof **labels);
    for (uint32_t i = 0; i < terms && *labels; i++)
        (*labels)[i] = state->node_of[i] == FC_CANON_NONE ? FC_CANON_NONE
                                                          : state->nodes[state->node_of[i]].label;
    return *labels ? FC_OK : FC_E_NOMEM;
}

static void report_limit(const struct fc_canon_state *state, struct fc_error *error)
{
    if (state->too_deep)
        /* fc_rdf_say sets the error's text. The two zeros mean that it has no line or column. */
        fc_rdf_say(error, 0, 0,
                   "cannot canonicalize: a chain of indistinguishable blank nodes is longer than "
                   "the limit of %d",
                   FC_CANON_DEPTH_MAX);
    else
        fc_rdf_say(error, 0, 0,
                   "cannot canonicalize: the blank nodes are too similar to be distinguished "
                   "within the limit of %" PRIu64 " steps",
                   state->work_max);
}

enum fc_err fc_canon_write_nquads(const struct fc_rdf *rdf, enum fc_canon_hash hash,
                                  uint64_t work_max, struct fc_buf *out, uint32_t **labels,
                                  struct fc_error *error)
{
    size_t count, named_count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &named_count);
    struct fc_canon_state state = {.rdf = rdf, .hash = hash, .work_max = work_max};
    state.quads = calloc(count + named_count + 1, sizeof *state.quads);
    state.lines = calloc(count + named_count + 1, sizeof *state.lines);
    state.node_of = calloc((size_t)fc_rdf_term_count(rdf) + 1, sizeof *state.node_of);
    enum fc_err err = state.quads && state.lines && state.node_of ? FC_OK : FC_E_NOMEM;

    if (err == FC_OK) {
        copy_quads(&state, triples, count, named, named_count);
        err = fc_canon_list_nodes(&state);
    }
    if (err == FC_OK)
        err = label_all_nodes(&state);
    if (err == FC_OK)
        /* Write all quads (NULL), with their canonical labels (FC_CANON_NONE). */
        err = fc_canon_put_lines(&state, nullptr, state.quad_count, FC_CANON_NONE, out);
    if (err == FC_OK && labels)
        err = list_labels(&state, labels);
    if (err == FC_E_BOUND)
        report_limit(&state, error);

    fc_canon_digest_finish(&state);
    free(state.related);
    free(state.quads);
    free(state.lines);
    free(state.node_of);
    free(state.nodes);
    free(state.issued);
    free(state.links);
    fc_buf_finish(&state.text);
    fc_buf_finish(&state.hash_input);
    return err;
}
