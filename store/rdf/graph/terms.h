/* The terms of a graph: each is held once and has a number. What store/rdf/graph/rdf.h promises of
 * terms, for store/rdf/graph/rdf.c. */
#ifndef FC_STORE_RDF_GRAPH_TERMS_H
#define FC_STORE_RDF_GRAPH_TERMS_H

#include "store/base/arena.h"
#include "store/rdf/graph/rdf.h"

struct fc_rdf_held { /* its texts follow it, each with a NUL */
    uint32_t hash;
    enum fc_rdf_kind kind;
    uint32_t text_len, extra_len; /* extra: datatype or language */
    bool has_language;
    char texts[];
};

enum { FC_RDF_RECENT = 256 };
struct fc_rdf_recent { /* an IRI, known by its end and length before its text is looked at */
    uint32_t end, len;
    fc_rdf_id id;
};
struct fc_rdf_terms {
    uint64_t key[2];       /* of the hash table: nobody can choose texts that meet in it */
    struct fc_arena texts; /* holds the terms, */
    uint8_t *chunk;        /* packed more closely in parts of it */
    size_t chunk_left;
    struct fc_rdf_held **list;
    size_t count, cap;
    /* The hash table, at most three quarters full. That a term is new shows in the marks alone,
     * which are few enough to stay near the processor: most are. */
    uint8_t *marks; /* a part of the hash that is in the slot; 0: none is */
    fc_rdf_id *slots;
    size_t slot_cap;
    struct fc_rdf_recent recent[FC_RDF_RECENT];
    struct fc_span trusted;
    uint64_t text_left; /* bytes that terms may still be given in */
};
/* FC_E_NOMEM, FC_E_IO: no entropy. Finish it in any case. */
FC_MUST_USE enum fc_err fc_rdf_terms_init(struct fc_rdf_terms *terms);
/* Of a part of a graph (fc_rdf_create_part). FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_rdf_terms_init_part(struct fc_rdf_terms *terms,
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
/* As the functions of store/rdf/graph/rdf.h that are called so. */
FC_MUST_USE enum fc_err fc_rdf_terms_intern(struct fc_rdf_terms *terms,
                                            const struct fc_rdf_term *term, fc_rdf_id *id);
/* A term of the whole; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_rdf_terms_borrow(struct fc_rdf_terms *terms, struct fc_rdf_held *held,
                                            fc_rdf_id *id);
/* The same, copied. FC_E_BOUND: there are too many. */
FC_MUST_USE enum fc_err fc_rdf_terms_adopt(struct fc_rdf_terms *terms,
                                           const struct fc_rdf_held *held, fc_rdf_id *id);
/* Some of its terms, which get numbers from 0 on; all others are gone. */
void fc_rdf_terms_choose(struct fc_rdf_terms *terms, struct fc_rdf_held **chosen, size_t count);
void fc_rdf_terms_foresee(const struct fc_rdf_terms *terms, const struct fc_rdf_term *term);
void fc_rdf_terms_expect(struct fc_rdf_terms *terms, size_t text_bytes);
fc_rdf_id fc_rdf_terms_find(const struct fc_rdf_terms *terms, const struct fc_rdf_term *term);
bool fc_rdf_terms_recall(struct fc_rdf_terms *terms, struct fc_span iri, fc_rdf_id *id);
static inline bool fc_rdf_terms_again(struct fc_rdf_terms *terms, fc_rdf_id id)
{
    uint32_t len = terms->list[id]->text_len;
    if (len > terms->text_left)
        return false;
    terms->text_left -= len;
    return true;
}

#endif
