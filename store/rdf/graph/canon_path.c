/* Hash N-Degree Quads (RDFC-1.0, section 4.8.3). A blank node's first-degree hash covers only the
 * statements that mention it. Nodes with the same such hash form a "class". This algorithm tells
 * them apart by what can be reached from them.
 *
 * A node's blank neighbours are grouped by their "related hash", which covers how a neighbour is
 * linked to the node and what is known of it so far. Neighbours in one group cannot be told apart,
 * so every order of them is tried. Each try gives them temporary labels, recurses into them, and
 * yields a string of labels and hashes, the "path": for example "_:b1_:b2_:b1<hash>_:b2<hash>". The
 * smallest path wins. The node's N-degree hash covers each group's related hash and winning path.
 *
 * `state->issued` is a stack of the nodes that have temporary labels, so a try is undone by cutting
 * the stack back. A node's "links" are the statements that mention it.
 *
 * This can take factorial time, so all work is counted in steps (`state->work`) against a limit. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/canon_state.h"
#include "store/rdf/graph/nquads.h"
#include "store/util/append.h"

/* Amounts of work that cost about one step, so that the step count limits the time. */
enum { HASHED_BYTES_PER_STEP = 128, RELABELLED_NODES_PER_STEP = 8 };

enum { RELATED_SLOTS_MIN = 256, RELATED_SLOTS_MAX = 16384 }; /* powers of two */

/* An entry in the cache of related hashes, which exists because every path needs the same few of
 * them. The key has everything that the hash depends on. */
struct fc_canon_related {
    struct related_key {
        fc_rdf_id property;
        uint32_t number; /* the node's label, or its class if it has no label */
        /* `position` is 's', 'o' or 'g', or 0 in an empty slot. `label_kind` is 0 for a canonical
         * label, 1 for a temporary one and 2 for none. */
        uint16_t position, label_kind;
    } key;
    struct fc_canon_digest hash;
};

/* A blank node that shares a statement with the node being hashed, and its related hash. */
struct neighbour {
    struct fc_canon_digest hash;
    uint32_t node;
};

static int compare_neighbours(const void *a, const void *b)
{
    const struct neighbour *x = a, *y = b;
    int order = strcmp(x->hash.hex, y->hash.hex);
    return order ? order : (x->node > y->node) - (x->node < y->node);
}

/* Appends the node's canonical label, or else its temporary one. Returns false if it has
 * neither. */
static bool put_current_label(const struct fc_canon_state *state, uint32_t node_index,
                              struct fc_buf *out)
{
    const struct fc_canon_node *node = &state->nodes[node_index];
    if (node->label != FC_CANON_NONE)
        fc_canon_put_label(out, "c14n", node->label);
    else if (node->temporary_label != FC_CANON_NONE)
        fc_canon_put_label(out, "b", node->temporary_label);
    return node->label != FC_CANON_NONE || node->temporary_label != FC_CANON_NONE;
}

/* Hash Related Blank Node (section 4.7.3). `position` says whether the node is the quad's subject
 * ('s'), object ('o') or graph ('g'). */
static struct fc_canon_digest hash_related(struct fc_canon_state *state, uint32_t node,
                                           const struct fc_rdf_quad *quad, char position)
{
    struct fc_buf *input = &state->hash_input;
    fc_buf_clear(input);
    fc_buf_append(input, &position, 1);
    if (position != 'g') {
        struct fc_rdf_term property = fc_rdf_term(state->rdf, quad->triple.p);
        fc_nquads_put_verbatim(input, &property);
    }
    if (!put_current_label(state, node, input))
        fc_buf_text(input, state->nodes[node].first_degree.hex);
    state->failed = state->failed || input->failed;
    state->work += input->len / HASHED_BYTES_PER_STEP;
    return fc_canon_digest(state, fc_buf_span(input));
}

/* Calls hash_related through a direct-mapped cache. The result is valid until the next call. */
static const struct fc_canon_digest *hash_related_cached(struct fc_canon_state *state,
                                                         uint32_t node_index,
                                                         const struct fc_rdf_quad *quad,
                                                         char position)
{
    const struct fc_canon_node *node = &state->nodes[node_index];
    /* hash_related identifies the node by its canonical label, else by its temporary label, else by
     * its first-degree hash, for which `class_id` stands. `label_kind` becomes the index of the one
     * that applies. */
    const uint32_t numbers[] = {node->label, node->temporary_label, node->class_id};
    uint16_t label_kind = 0;
    while (label_kind < 2 && numbers[label_kind] == FC_CANON_NONE)
        label_kind++;
    const struct related_key key = {quad->triple.p, numbers[label_kind], (uint16_t)position,
                                    label_kind};

    /* Choose the slot; a collision only costs a recomputation. Consecutive numbers get consecutive
     * pairs of slots, and the subject position uses the odd slot of a pair. A multiplicative hash
     * of the property and the kind of label adds an even offset. */
    uint32_t spread = (key.property * 4 + label_kind) * 0x9e3779b1U >> 16;
    struct fc_canon_related *slot =
        &state->related[(key.number * 2 + (position == 's') + (spread & ~1U)) &
                        (state->related_slots - 1)];
    if (memcmp(&slot->key, &key, sizeof key) != 0)
        *slot = (struct fc_canon_related){key, hash_related(state, node_index, quad, position)};
    return &slot->hash;
}

/* Allocates the cache on first use, with about eight slots for each blank node. Returns false if
 * memory runs out. */
static bool ensure_cache(struct fc_canon_state *state)
{
    if (state->related)
        return true;
    state->related_slots = RELATED_SLOTS_MIN;
    while (state->related_slots < RELATED_SLOTS_MAX && state->related_slots / 8 < state->node_count)
        state->related_slots *= 2;
    state->related = calloc(state->related_slots, sizeof *state->related);
    return state->related != nullptr;
}

/* Lists a node's blank neighbours, once per occurrence, sorted by related hash. The caller frees
 * `*neighbours`, even after a failure. */
static enum fc_err list_neighbours(struct fc_canon_state *state, uint32_t node_index,
                                   struct neighbour **neighbours, size_t *count)
{
    const struct fc_canon_node *node = &state->nodes[node_index];
    uint32_t nodes[3];
    *count = 0;
    state->work += node->link_count;
    if (state->work > state->work_max)
        return FC_E_BOUND;

    /* Each of the node's statements has at most two other blank nodes. */
    *neighbours = ensure_cache(state)
                      ? malloc(((size_t)node->link_count * 2 + 1) * sizeof **neighbours)
                      : nullptr;
    if (!*neighbours)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < node->link_count && state->work <= state->work_max; i++) {
        const struct fc_rdf_quad *quad = &state->quads[state->links[node->first_link + i]];
        fc_canon_nodes_of(state, quad, nodes);
        for (size_t k = 0; k < 3; k++)
            if (nodes[k] != FC_CANON_NONE && nodes[k] != node_index)
                (*neighbours)[(*count)++] = (struct neighbour){
                    *hash_related_cached(state, nodes[k], quad, "sog"[k]), nodes[k]};
    }
    qsort(*neighbours, *count, sizeof **neighbours, compare_neighbours);
    if (state->failed)
        return FC_E_NOMEM;
    return state->work > state->work_max ? FC_E_BOUND : FC_OK;
}

/* Whether `path` can no longer become smaller than `best`, and so can be pruned. */
static bool is_worse(const struct fc_buf *path, const struct fc_buf *best)
{
    return best->len > 0 && path->len >= best->len &&
           fc_span_cmp(fc_buf_span(path), fc_buf_span(best)) > 0;
}

/* Appends the path for one permutation of indistinguishable neighbours: their labels, and then the
 * N-degree hash of each that had no label before. Stops early once the path is worse than
 * `best`. */
static enum fc_err build_path(struct fc_canon_state *state, const struct neighbour *neighbours,
                              size_t count, struct fc_buf *path, const struct fc_buf *best)
{
    uint32_t first_new = state->issued_count, end_new;
    struct fc_canon_digest hash;
    state->work += count;
    for (size_t i = 0; i < count; i++)
        if (!put_current_label(state, neighbours[i].node, path)) {
            fc_canon_issue_temporary(state, neighbours[i].node);
            (void)put_current_label(state, neighbours[i].node, path);
        }

    /* The nodes that were just labelled are issued[first_new] to issued[end_new - 1]; the recursion
     * appends more. A node's position in `issued` is its temporary label. */
    end_new = state->issued_count;
    for (uint32_t i = first_new; i < end_new && !is_worse(path, best); i++) {
        enum fc_err err = fc_canon_hash_n_degree(state, state->issued[i], &hash);
        if (err != FC_OK)
            return err;
        fc_canon_put_label(path, "b", i);
        fc_buf_text(path, "<");
        fc_buf_text(path, hash.hex);
        fc_buf_text(path, ">");
    }
    if (state->work > state->work_max)
        return FC_E_BOUND;
    return fc_buf_check(path);
}

static void swap(struct neighbour *a, struct neighbour *b)
{
    struct neighbour saved = *a;
    *a = *b;
    *b = saved;
}

/* Steps to the next permutation in lexicographic order of node index. Returns false after the
 * last. */
static bool next_permutation(struct neighbour *neighbours, size_t count)
{
    size_t suffix = count - 1, successor = count - 1;
    while (suffix > 0 && neighbours[suffix - 1].node >= neighbours[suffix].node)
        suffix--;
    if (suffix == 0)
        return false;

    while (neighbours[successor].node <= neighbours[suffix - 1].node)
        successor--;
    swap(&neighbours[suffix - 1], &neighbours[successor]);
    for (size_t end = count - 1; suffix < end; suffix++, end--)
        swap(&neighbours[suffix], &neighbours[end]);
    return true;
}

/* Whether neighbours with the same related hash are interchangeable: each occurs once, and has no
 * blank neighbour but `parent`. Their orders need not be tried. Either none has a label, and every
 * order gives the same path, or all were labelled in an earlier group, and sorting finds the
 * smallest. */
static bool are_interchangeable(struct fc_canon_state *state, uint32_t parent,
                                const struct neighbour *neighbours, size_t count)
{
    uint32_t nodes[3];
    for (size_t i = 0; i < count; i++) {
        const struct fc_canon_node *node = &state->nodes[neighbours[i].node];
        if (i > 0 && neighbours[i].node == neighbours[i - 1].node)
            return false;
        for (uint32_t link = 0; link < node->link_count; link++) {
            state->work++;
            fc_canon_nodes_of(state, &state->quads[state->links[node->first_link + link]], nodes);
            for (size_t k = 0; k < 3; k++)
                if (nodes[k] != FC_CANON_NONE && nodes[k] != parent &&
                    nodes[k] != neighbours[i].node)
                    return false;
        }
    }
    return true;
}

/* Returns a key that orders a temporary label as a path's text does: digit by digit, and with "b10"
 * before "b1", because the "_" that follows a label sorts after every digit. The key has one
 * decimal digit in each four bits, from the top, and is padded with 0xf. */
static uint64_t text_order_of(uint32_t label)
{
    uint64_t key = UINT64_MAX;
    do {
        key = key >> 4 | (uint64_t)(label % 10) << 60;
        label /= 10;
    } while (label > 0);
    return key;
}

static int compare_labels(const void *a, const void *b, void *ctx)
{
    const struct fc_canon_state *state = ctx;
    const struct neighbour *x = a, *y = b;
    const uint64_t first = text_order_of(state->nodes[x->node].temporary_label);
    const uint64_t second = text_order_of(state->nodes[y->node].temporary_label);
    return (first > second) - (first < second);
}

/* Whether too few steps remain even to list every permutation of the sorted nodes. */
static bool has_too_many_permutations(const struct fc_canon_state *state,
                                      const struct neighbour *neighbours, size_t count)
{
    /* Listing one permutation costs `count` steps. The number of permutations is count!, divided by
     * k! for each node that occurs k times. The loop multiplies this in, one factor at a time. */
    double steps = (double)count;
    size_t repeated = 0;
    for (size_t i = 0; i < count && steps <= (double)state->work_max; i++) {
        repeated = i > 0 && neighbours[i].node == neighbours[i - 1].node ? repeated + 1 : 1;
        steps = steps * (double)(i + 1) / (double)repeated;
    }
    return steps + (double)state->work > (double)state->work_max;
}

/* Labels a node's indistinguishable neighbours in the order that gives the smallest path, and
 * appends that path. */
static enum fc_err choose_path(struct fc_canon_state *state, uint32_t parent,
                               struct neighbour *neighbours, size_t count,
                               struct fc_buf *hash_input)
{
    /* `best_order` has the uint32_t indexes of the nodes that the best try labelled, in order. */
    struct fc_buf best = {}, path = {}, best_order = {};
    uint32_t issued_before = state->issued_count;
    enum fc_err err = FC_OK;
    /* If the best order is known, write its path straight to the output. `best` is still
     * empty, so nothing is pruned. */
    if (count == 1 || are_interchangeable(state, parent, neighbours, count)) {
        if (count > 1 && state->nodes[neighbours[0].node].temporary_label != FC_CANON_NONE)
            qsort_r(neighbours, count, sizeof *neighbours, compare_labels, state);
        return build_path(state, neighbours, count, hash_input, &best);
    }
    if (has_too_many_permutations(state, neighbours, count))
        return FC_E_BOUND;

    /* Try each order, remember the smallest path, and take the try's temporary labels back. */
    do {
        fc_buf_clear(&path);
        err = build_path(state, neighbours, count, &path, &best);
        if (err == FC_OK &&
            (best.len == 0 || fc_span_cmp(fc_buf_span(&path), fc_buf_span(&best)) < 0)) {
            struct fc_buf worse = best;
            best = path;
            path = worse;
            fc_buf_clear(&best_order);
            fc_buf_append(&best_order, state->issued + issued_before,
                          (state->issued_count - issued_before) * sizeof *state->issued);
            err = fc_buf_check(&best_order);
        }
        state->work += (state->issued_count - issued_before) / RELABELLED_NODES_PER_STEP;
        fc_canon_revoke_temporary(state, issued_before);
    } while (err == FC_OK && next_permutation(neighbours, count));

    /* Adopt the best path, and issue its temporary labels again. */
    if (err == FC_OK) {
        fc_buf_append(hash_input, best.data, best.len);
        err = fc_buf_check(hash_input);
    }
    for (size_t i = 0; err == FC_OK && i < best_order.len; i += sizeof *state->issued) {
        uint32_t node;
        memcpy(&node, best_order.data + i, sizeof node);
        fc_canon_issue_temporary(state, node);
    }

    fc_buf_finish(&best);
    fc_buf_finish(&path);
    fc_buf_finish(&best_order);
    return err;
}

enum fc_err fc_canon_hash_n_degree(struct fc_canon_state *state, uint32_t node_index,
                                   struct fc_canon_digest *out)
{
    struct neighbour *neighbours = nullptr;
    struct fc_buf hash_input = {};
    size_t count = 0, end;
    state->too_deep = state->depth >= FC_CANON_DEPTH_MAX;
    enum fc_err err =
        state->too_deep ? FC_E_BOUND : list_neighbours(state, node_index, &neighbours, &count);

    state->depth++;
    /* Handle each group of neighbours with the same related hash. */
    for (size_t i = 0; i < count && err == FC_OK; i = end) {
        end = i + 1;
        while (end < count && strcmp(neighbours[i].hash.hex, neighbours[end].hash.hex) == 0)
            end++;
        fc_buf_text(&hash_input, neighbours[i].hash.hex);
        err = choose_path(state, node_index, neighbours + i, end - i, &hash_input);
    }
    state->depth--;

    if (err == FC_OK)
        *out = fc_canon_digest(state, fc_buf_span(&hash_input));
    fc_buf_finish(&hash_input);
    free(neighbours);
    return state->failed ? FC_E_NOMEM : err;
}
