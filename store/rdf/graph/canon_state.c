#include "store/rdf/graph/canon_state.h"

#include <openssl/evp.h>
#include <stdlib.h>

#include "store/rdf/graph/nquads.h"
#include "store/util/append.h"
#include "store/util/sorted.h"

/* Canonicalization hashes millions of short strings. OpenSSL uses the processor's SHA instructions;
 * libsodium does not. */
struct fc_canon_digest fc_canon_digest(struct fc_canon_state *c, struct fc_span bytes)
{
    struct fc_canon_digest out;
    uint8_t hash[48];
    unsigned len = 0;
    if (!c->algorithm)
        c->algorithm = EVP_MD_fetch(NULL, c->hash == FC_CANON_SHA384 ? "SHA384" : "SHA256", NULL);
    if (!c->hasher)
        c->hasher = EVP_MD_CTX_new();
    bool done = c->algorithm && c->hasher &&
                EVP_DigestInit_ex2(c->hasher, c->algorithm, NULL) == 1 &&
                EVP_DigestUpdate(c->hasher, bytes.data, bytes.len) == 1 &&
                EVP_DigestFinal_ex(c->hasher, hash, &len) == 1;
    c->failed = c->failed || !done;
    fc_hex(hash, done ? len : 0, out.hex);
    return out;
}

void fc_canon_digest_finish(struct fc_canon_state *c)
{
    EVP_MD_CTX_free(c->hasher);
    EVP_MD_free(c->algorithm);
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

/* Collecting the blank nodes (section 4.4.3, steps 1 and 2). */

void fc_canon_nodes_of(const struct fc_canon_state *c, const struct fc_rdf_quad *quad,
                       uint32_t nodes[3])
{
    nodes[0] = c->node_of[quad->triple.s];
    nodes[1] = c->node_of[quad->triple.o];
    nodes[2] = quad->graph == FC_RDF_NONE ? FC_CANON_NONE : c->node_of[quad->graph];
}

/* Whether nodes[i] repeats an earlier one: a statement counts once for each node. */
static bool is_repeated(const uint32_t nodes[3], size_t i)
{
    return nodes[i] == FC_CANON_NONE || (i > 0 && nodes[i] == nodes[0]) ||
           (i > 1 && nodes[i] == nodes[1]);
}

enum fc_err fc_canon_list_nodes(struct fc_canon_state *c)
{
    uint32_t nodes[3], terms = fc_rdf_term_count(c->rdf), sum = 0;
    for (uint32_t i = 0; i < terms; i++)
        c->node_count += fc_rdf_term(c->rdf, i).kind == FC_RDF_BLANK;
    c->nodes = calloc((size_t)c->node_count + 1, sizeof *c->nodes);
    c->tried = calloc((size_t)c->node_count + 1, sizeof *c->tried);
    if (!c->nodes || !c->tried)
        return FC_E_NOMEM;
    c->node_count = 0;
    for (uint32_t i = 0; i < terms; i++) {
        bool blank = fc_rdf_term(c->rdf, i).kind == FC_RDF_BLANK;
        c->node_of[i] = blank ? c->node_count : FC_CANON_NONE;
        if (blank)
            c->nodes[c->node_count++] =
                (struct fc_canon_node){.term = i, .label = FC_CANON_NONE, .trial = FC_CANON_NONE};
    }
    for (size_t i = 0; i < c->quad_count; i++) {
        fc_canon_nodes_of(c, &c->quads[i], nodes);
        for (size_t k = 0; k < 3; k++)
            if (!is_repeated(nodes, k))
                c->nodes[nodes[k]].count++;
    }
    for (uint32_t i = 0; i < c->node_count; i++) {
        c->nodes[i].first = sum;
        sum += c->nodes[i].count;
        c->nodes[i].count = 0;
    }
    c->links = calloc((size_t)sum + 1, sizeof *c->links);
    for (size_t i = 0; i < c->quad_count && c->links; i++) {
        fc_canon_nodes_of(c, &c->quads[i], nodes);
        for (size_t k = 0; k < 3; k++)
            if (!is_repeated(nodes, k)) {
                struct fc_canon_node *node = &c->nodes[nodes[k]];
                c->links[node->first + node->count++] = (uint32_t)i;
            }
    }
    return c->links ? FC_OK : FC_E_NOMEM;
}

/* Statements as lines. */

/* With a reference node, that node is "_:a" and all others are "_:z"; without one, nodes have their
 * labels. */
static void put_term(struct fc_canon_state *c, fc_rdf_id id, uint32_t from)
{
    uint32_t node = c->node_of[id];
    struct fc_rdf_term term = fc_rdf_term(c->rdf, id);
    if (node == FC_CANON_NONE)
        fc_nquads_put_verbatim(&c->text, &term);
    else if (from == FC_CANON_NONE)
        fc_canon_put_label(&c->text, "c14n", c->nodes[node].label);
    else
        fc_buf_text(&c->text, node == from ? "_:a" : "_:z");
    fc_buf_append(&c->text, " ", 1);
}

static void put_quad(struct fc_canon_state *c, const struct fc_rdf_quad *quad, uint32_t from)
{
    put_term(c, quad->triple.s, from);
    put_term(c, quad->triple.p, from);
    put_term(c, quad->triple.o, from);
    if (quad->graph != FC_RDF_NONE)
        put_term(c, quad->graph, from);
    fc_buf_append(&c->text, ".\n", 2);
}

/* Appends statements in sorted line order; `links` selects them (NULL: the first ones). */
enum fc_err fc_canon_put_lines(struct fc_canon_state *c, const uint32_t *links, size_t count,
                               uint32_t from, struct fc_buf *out)
{
    size_t start = 0;
    fc_buf_clear(&c->text);
    for (size_t i = 0; i < count; i++) {
        put_quad(c, &c->quads[links ? links[i] : i], from);
        c->lines[i].len = c->text.len; /* the buffer may still be reallocated */
    }
    if (c->text.failed)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++) {
        size_t end = c->lines[i].len;
        c->lines[i] = fc_span(c->text.data + start, end - start);
        start = end;
    }
    qsort(c->lines, count, sizeof *c->lines, fc_compare_spans);
    for (size_t i = 0; i < count; i++)
        fc_buf_append(out, c->lines[i].data, c->lines[i].len);
    return fc_buf_check(out);
}

/* Hash First Degree Quads (section 4.6.3). */
enum fc_err fc_canon_hash_said(struct fc_canon_state *c, uint32_t at)
{
    struct fc_canon_node *node = &c->nodes[at];
    fc_buf_clear(&c->sorted);
    enum fc_err err = fc_canon_put_lines(c, c->links + node->first, node->count, at, &c->sorted);
    node->said = fc_canon_digest(c, fc_buf_span(&c->sorted));
    return c->failed ? FC_E_NOMEM : err;
}

void fc_canon_try(struct fc_canon_state *c, uint32_t at)
{
    c->nodes[at].trial = c->tried_count;
    c->tried[c->tried_count++] = at;
}

void fc_canon_forget(struct fc_canon_state *c, uint32_t down_to)
{
    while (c->tried_count > down_to)
        c->nodes[c->tried[--c->tried_count]].trial = FC_CANON_NONE;
}
