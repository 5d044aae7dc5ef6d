/* The in-memory layout of an RDF graph, for the files of this folder: chiefly rdf.c (insertion),
 * terms.c (the term dictionary) and sort.c (sorting and lookup).
 *
 * A term is an IRI, a blank node or a literal. Each distinct term is stored once ("interned") in
 * the graph's dictionary, and statements refer to it by its id. */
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

/* Documents repeat a few IRIs, such as predicates, very often. A small direct-mapped cache of
 * recently interned IRIs finds them without hashing their whole text. This is its number of
 * slots. */
enum { FC_RDF_RECENT_SLOTS = 256 };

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

    /* The hash table from a term to its id, which is at most three quarters full. It consists of
     * two parallel arrays. Most lookups are for new terms, and can be answered from `tags` alone,
     * which is small enough to stay in the CPU cache. */
    uint8_t *tags;    /* for each slot, a few bits of its term's hash, or 0 if it is empty */
    fc_rdf_id *slots; /* for each slot, its term's id */
    size_t slot_cap;  /* the number of slots; a power of two */

    struct fc_rdf_recent recent[FC_RDF_RECENT_SLOTS]; /* finds a repeated IRI without hashing it */
    struct fc_span trusted; /* input that is known to be valid UTF-8 and is not checked again */
    /* How many more bytes of terms may be interned, counting repeats. This limits how far a small
     * document can expand through prefixes. */
    uint64_t text_left;
};

/* Initialises an empty dictionary. A graph that is extracted from a larger one can borrow that
 * graph's terms instead of copying them. In that case `parent` is the larger graph's dictionary,
 * and otherwise it is NULL.
 *
 * Returns FC_E_NOMEM, or FC_E_IO if there is no entropy. Call fc_rdf_terms_finish even after a
 * failure. */
enum fc_err fc_rdf_terms_init(struct fc_rdf_terms *terms, const struct fc_rdf_terms *parent);

/* Removes all terms. Returns FC_E_NOMEM on failure. */
enum fc_err fc_rdf_terms_empty(struct fc_rdf_terms *terms);
void fc_rdf_terms_finish(struct fc_rdf_terms *terms);

/* Returns a term whose strings point into `stored`. */
static inline struct fc_rdf_term fc_rdf_held_view(const struct fc_rdf_held *stored)
{
    struct fc_rdf_term out = {.kind = stored->kind,
                              .text = fc_span(stored->texts, stored->text_len)};
    struct fc_span extra = fc_span(stored->texts + stored->text_len + 1, stored->extra_len);
    if (stored->has_language)
        out.language = extra;
    else
        out.datatype = extra;
    return out;
}

/* Adds a term of the parent dictionary without copying it. Returns FC_E_NOMEM on failure. */
enum fc_err fc_rdf_terms_borrow(struct fc_rdf_terms *terms, struct fc_rdf_held *stored,
                                fc_rdf_id *id);

/* Drops all terms except those in `chosen`, and renumbers them: chosen[i] gets the id i. */
void fc_rdf_terms_choose(struct fc_rdf_terms *terms, struct fc_rdf_held **chosen, size_t count);

/* Reserves space for the terms of a typical document of `text_bytes`. */
void fc_rdf_terms_expect(struct fc_rdf_terms *terms, size_t text_bytes);

struct fc_rdf {
    struct fc_rdf_terms terms;
    struct fc_rdf_triple *triples; /* statements in the default graph */
    size_t triple_count, triple_cap;
    struct fc_rdf_quad *named; /* statements in named graphs */
    size_t named_count, named_cap;
    uint32_t documents; /* how many documents were read into the graph */
    /* An index into `triples`, which only a large sorted graph has. Subject ids are divided into
     * ranges of equal size (sort.c), and starts[n] is the position at which the statements of range
     * n begin. */
    size_t *starts, start_count;
    /* The value of `triple_count` when the index was built, or 0 if there is no index. The index is
     * out of date if the two differ. */
    size_t placed;
};

#endif
