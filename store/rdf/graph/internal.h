/* Graph internals, shared by rdf.c (insertion), terms.c (the term dictionary) and sort.c (sorting
 * and lookup). */
#ifndef FC_STORE_RDF_GRAPH_INTERNAL_H
#define FC_STORE_RDF_GRAPH_INTERNAL_H

#include "store/rdf/graph/rdf.h"
#include "store/util/arena.h"

struct fc_rdf_held { /* followed by its NUL-terminated strings */
    uint32_t hash;
    enum fc_rdf_kind kind;
    uint32_t text_len, extra_len; /* extra: datatype or language */
    bool has_language;
    char texts[];
};

enum { FC_RDF_RECENT = 256 };
struct fc_rdf_recent { /* a cached IRI, matched by its last bytes and length before its text */
    uint32_t end, len;
    fc_rdf_id id;
};
struct fc_rdf_terms {
    uint64_t key[2];       /* of the hash table, so that collisions cannot be crafted */
    struct fc_arena texts; /* holds the terms, */
    uint8_t *chunk;        /* packed tightly into its blocks */
    size_t chunk_left;
    struct fc_rdf_held **list;
    size_t count, cap;
    /* The hash table, at most three quarters full. Most terms are new, which the marks alone show,
     * and these are small enough to stay in the CPU cache. */
    uint8_t *marks; /* a part of the slot's hash; 0: empty */
    fc_rdf_id *slots;
    size_t slot_cap;
    struct fc_rdf_recent recent[FC_RDF_RECENT];
    struct fc_span trusted;
    uint64_t text_left; /* the remaining budget for term input, in bytes */
};
/* `whole` is NULL, except for a part of a graph. FC_E_NOMEM, FC_E_IO: no entropy. Always finish it.
 */
FC_MUST_USE enum fc_err fc_rdf_terms_init(struct fc_rdf_terms *terms,
                                          const struct fc_rdf_terms *whole);
FC_MUST_USE enum fc_err fc_rdf_terms_empty(struct fc_rdf_terms *terms);
void fc_rdf_terms_finish(struct fc_rdf_terms *terms);

static inline struct fc_rdf_term fc_rdf_held_view(const struct fc_rdf_held *held)
{
    struct fc_rdf_term out = {.kind = held->kind, .text = fc_span(held->texts, held->text_len)};
    struct fc_span extra = fc_span(held->texts + held->text_len + 1, held->extra_len);
    if (held->has_language)
        out.language = extra;
    else
        out.datatype = extra;
    return out;
}
/* Adds a term of the whole graph; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_rdf_terms_borrow(struct fc_rdf_terms *terms, struct fc_rdf_held *held,
                                            fc_rdf_id *id);
/* Keeps some of its terms, renumbered from 0, and drops all others. */
void fc_rdf_terms_choose(struct fc_rdf_terms *terms, struct fc_rdf_held **chosen, size_t count);
void fc_rdf_terms_expect(struct fc_rdf_terms *terms, size_t text_bytes);

struct fc_rdf {
    struct fc_rdf_terms terms;
    struct fc_rdf_triple *triples;
    size_t triple_count, triple_cap;
    struct fc_rdf_quad *named; /* statements in named graphs */
    size_t named_count, named_cap;
    uint32_t documents; /* the number read into it */
    /* Subject index of a large sorted graph: the first statement of each group of subjects. */
    size_t *starts, start_count;
    size_t placed; /* the statement count when it was built; 0: no index */
};

#endif
