#include "store/rdf/graph/canon_state.h"

#include <openssl/evp.h>
#include <stdlib.h>

#include "store/rdf/graph/nquads.h"
#include "store/util/append.h"
#include "store/util/sorted.h"

/* Canonicalization hashes millions of short strings. OpenSSL uses the processor's SHA instructions;
 * libsodium does not. */
struct fc_canon_digest fc_canon_digest(struct fc_canon_state *state, struct fc_span bytes)
{
    struct fc_canon_digest out;
    uint8_t hash[48];
    unsigned len = 0;
    if (!state->algorithm)
        state->algorithm =
            EVP_MD_fetch(nullptr, state->hash == FC_CANON_SHA384 ? "SHA384" : "SHA256", nullptr);
    if (!state->hasher)
        state->hasher = EVP_MD_CTX_new();

    bool ok = state->algorithm && state->hasher &&
              EVP_DigestInit_ex2(state->hasher, state->algorithm, nullptr) == 1 &&
              EVP_DigestUpdate(state->hasher, bytes.data, bytes.len) == 1 &&
              EVP_DigestFinal_ex(state->hasher, hash, &len) == 1;
    state->failed = state->failed || !ok;
    fc_hex(hash, ok ? len : 0, out.hex);
    return out;
}

void fc_canon_digest_finish(struct fc_canon_state *state)
{
    EVP_MD_CTX_free(state->hasher);
    EVP_MD_free(state->algorithm);
}

void fc_canon_put_label(struct fc_buf *out, const char *prefix, uint32_t number)
{
    char digits[10];
    size_t at = sizeof digits;
    do { /* snprintf would take longer than hashing the label */
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    fc_buf_append(out, "_:", 2);
    fc_buf_text(out, prefix);
    fc_buf_append(out, digits + at, sizeof digits - at);
}

void fc_canon_nodes_of(const struct fc_canon_state *state, const struct fc_rdf_quad *quad,
                       uint32_t nodes[3])
{
    nodes[0] = state->node_of[quad->triple.s];
    nodes[1] = state->node_of[quad->triple.o];
    nodes[2] = quad->graph == FC_RDF_NONE ? FC_CANON_NONE : state->node_of[quad->graph];
}

/* Whether nodes[i] is not a blank node, or repeats an earlier one. A quad counts once for each
 * node. */
static bool is_absent_or_repeated(const uint32_t nodes[3], size_t i)
{
    return nodes[i] == FC_CANON_NONE || (i > 0 && nodes[i] == nodes[0]) ||
           (i > 1 && nodes[i] == nodes[1]);
}

enum fc_err fc_canon_list_nodes(struct fc_canon_state *state)
{
    uint32_t nodes[3], terms = fc_rdf_term_count(state->rdf), link_total = 0;
    for (uint32_t i = 0; i < terms; i++)
        state->node_count += fc_rdf_term(state->rdf, i).kind == FC_RDF_BLANK;
    state->nodes = calloc((size_t)state->node_count + 1, sizeof *state->nodes);
    state->issued = calloc((size_t)state->node_count + 1, sizeof *state->issued);
    if (!state->nodes || !state->issued)
        return FC_E_NOMEM;

    state->node_count = 0;
    for (uint32_t i = 0; i < terms; i++) {
        bool blank = fc_rdf_term(state->rdf, i).kind == FC_RDF_BLANK;
        state->node_of[i] = blank ? state->node_count : FC_CANON_NONE;
        if (blank)
            state->nodes[state->node_count++] = (struct fc_canon_node){
                .term = i, .label = FC_CANON_NONE, .temporary_label = FC_CANON_NONE};
    }

    /* Count each node's quads, give it a range of `links` of that size, and then fill the
     * ranges. */
    for (size_t i = 0; i < state->quad_count; i++) {
        fc_canon_nodes_of(state, &state->quads[i], nodes);
        for (size_t k = 0; k < 3; k++)
            if (!is_absent_or_repeated(nodes, k))
                state->nodes[nodes[k]].link_count++;
    }
    for (uint32_t i = 0; i < state->node_count; i++) {
        state->nodes[i].first_link = link_total;
        link_total += state->nodes[i].link_count;
        state->nodes[i].link_count = 0;
    }

    state->links = calloc((size_t)link_total + 1, sizeof *state->links);
    for (size_t i = 0; i < state->quad_count && state->links; i++) {
        fc_canon_nodes_of(state, &state->quads[i], nodes);
        for (size_t k = 0; k < 3; k++)
            if (!is_absent_or_repeated(nodes, k)) {
                struct fc_canon_node *node = &state->nodes[nodes[k]];
                state->links[node->first_link + node->link_count++] = (uint32_t)i;
            }
    }
    return state->links ? FC_OK : FC_E_NOMEM;
}

/* With a reference node, that node is "_:a" and all others are "_:z"; without one, nodes have their
 * labels. */
static void put_term(struct fc_canon_state *state, fc_rdf_id id, uint32_t reference)
{
    uint32_t node = state->node_of[id];
    struct fc_rdf_term term = fc_rdf_term(state->rdf, id);
    if (node == FC_CANON_NONE)
        fc_nquads_put_verbatim(&state->text, &term);
    else if (reference == FC_CANON_NONE)
        fc_canon_put_label(&state->text, "c14n", state->nodes[node].label);
    else
        fc_buf_text(&state->text, node == reference ? "_:a" : "_:z");
    fc_buf_append(&state->text, " ", 1);
}

static void put_quad(struct fc_canon_state *state, const struct fc_rdf_quad *quad,
                     uint32_t reference)
{
    put_term(state, quad->triple.s, reference);
    put_term(state, quad->triple.p, reference);
    put_term(state, quad->triple.o, reference);
    if (quad->graph != FC_RDF_NONE)
        put_term(state, quad->graph, reference);
    fc_buf_append(&state->text, ".\n", 2);
}

enum fc_err fc_canon_put_lines(struct fc_canon_state *state, const uint32_t *links, size_t count,
                               uint32_t reference, struct fc_buf *out)
{
    size_t start = 0;
    fc_buf_clear(&state->text);
    for (size_t i = 0; i < count; i++) {
        put_quad(state, &state->quads[links ? links[i] : i], reference);
        /* The buffer may still move, so store only the offset at which the line ends. The next loop
         * turns these offsets into spans. */
        state->lines[i].len = state->text.len;
    }
    if (state->text.failed)
        return FC_E_NOMEM;

    for (size_t i = 0; i < count; i++) {
        size_t end = state->lines[i].len;
        state->lines[i] = fc_span(state->text.data + start, end - start);
        start = end;
    }
    qsort(state->lines, count, sizeof *state->lines, fc_compare_spans);
    for (size_t i = 0; i < count; i++)
        fc_buf_append(out, state->lines[i].data, state->lines[i].len);
    return fc_buf_check(out);
}

enum fc_err fc_canon_hash_first_degree(struct fc_canon_state *state, uint32_t node_index)
{
    struct fc_canon_node *node = &state->nodes[node_index];
    fc_buf_clear(&state->hash_input);
    enum fc_err err = fc_canon_put_lines(state, state->links + node->first_link, node->link_count,
                                         node_index, &state->hash_input);
    node->first_degree = fc_canon_digest(state, fc_buf_span(&state->hash_input));
    return state->failed ? FC_E_NOMEM : err;
}

void fc_canon_issue_temporary(struct fc_canon_state *state, uint32_t node_index)
{
    state->nodes[node_index].temporary_label = state->issued_count;
    state->issued[state->issued_count++] = node_index;
}

void fc_canon_revoke_temporary(struct fc_canon_state *state, uint32_t keep_count)
{
    while (state->issued_count > keep_count)
        state->nodes[state->issued[--state->issued_count]].temporary_label = FC_CANON_NONE;
}
