/* The layout of a graph, for the files of this folder: chiefly rdf.c (insertion), terms.c (the term
 * dictionary) and sort.c (sorting and lookup). */
#ifndef FC_STORE_RDF_GRAPH_INTERNAL_H
#define FC_STORE_RDF_GRAPH_INTERNAL_H

#include "store/rdf/graph/rdf.h"
#include "store/util/arena.h"

/* A term as the dictionary stores it. */
struct fc_rdf_held {
    uint32_t hash;
    enum fc_rdf_kind kind;
    uint32_t text_len, extra_len; /* "extra" is a literal's datatype or language */
    bool has_language;            /* whether "extra" is a language */
    char texts[];                 /* the text and then the extra, each NUL-terminated */
};

enum { FC_RDF_RECENT_SLOTS = 256 }; /* slots in the cache of recently interned IRIs */

/* A slot of the cache of recent IRIs. The IRI's last four bytes and its length are compared before
 * its full text. */
struct fc_rdf_recent {
    uint32_t last_bytes, len;
    fc_rdf_id id;
};

/* The term dictionary, which stores each distinct term once and gives it an id. */
struct fc_rdf_terms {
    uint64_t hash_key[2];  /* random, so that hash collisions cannot be crafted */
    struct fc_arena texts; /* owns the stored terms, which are packed into chunks */
    uint8_t *chunk;        /* the unused end of the current chunk */
    size_t chunk_left;
    struct fc_rdf_held **list; /* the terms, indexed by id */
    size_t count, cap;

    /* The hash table, at most three quarters full. Most terms that are looked up are new. The tags
     * alone show that, and they are small enough to stay in the CPU cache. */
    uint8_t *tags; /* for each slot, a few bits of its term's hash, or 0 if it is empty */
    fc_rdf_id *slots;
    size_t slot_cap;

    struct fc_rdf_recent recent[FC_RDF_RECENT_SLOTS];
    struct fc_span trusted; /* input that is known to be valid UTF-8 and is not checked again */
    /* How many more bytes of terms may be interned, counting repeats. This limits how far a small
     * document can expand through prefixes. */
    uint64_t text_left;
};

/* `parent` is the dictionary that this one will borrow terms from, or NULL. Returns FC_E_NOMEM, or
 * FC_E_IO if there is no entropy. Call fc_rdf_terms_finish even after a failure. */
FC_MUST_USE enum fc_err fc_rdf_terms_init(struct fc_rdf_terms *terms,
                                          const struct fc_rdf_terms *parent);

/* Removes all terms. Returns FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_rdf_terms_empty(struct fc_rdf_terms *terms);
void fc_rdf_terms_finish(struct fc_rdf_terms *terms);

/* Returns a term whose strings point into `held`. */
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

/* Adds a term of the parent dictionary without copying it. Returns FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_rdf_terms_borrow(struct fc_rdf_terms *terms, struct fc_rdf_held *held,
                                            fc_rdf_id *id);

/* Keeps only the terms in `chosen`, whose indexes there become their ids. */
void fc_rdf_terms_choose(struct fc_rdf_terms *terms, struct fc_rdf_held **chosen, size_t count);

/* Reserves space for the terms of a typical document of `text_bytes`. */
void fc_rdf_terms_expect(struct fc_rdf_terms *terms, size_t text_bytes);

struct fc_rdf {
    struct fc_rdf_terms terms;
    struct fc_rdf_triple *triples;
    size_t triple_count, triple_cap;
    struct fc_rdf_quad *named; /* statements in named graphs */
    size_t named_count, named_cap;
    uint32_t documents; /* how many documents were read into the graph */
    /* Subject index of a large sorted graph: the first statement of each group of subjects. */
    size_t *starts, start_count;
    size_t placed; /* the statement count when the index was built, or 0 without an index */
};

#endif
