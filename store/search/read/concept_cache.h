/* Concept cache: the documents that match a concept, kept for later searches of the same commit.
 * Queries repeat, and collecting a concept means looking up words in 24 languages. Memory is
 * limited, with LRU eviction. */
#ifndef FC_STORE_SEARCH_READ_CONCEPT_CACHE_H
#define FC_STORE_SEARCH_READ_CONCEPT_CACHE_H

#include "store/index/postings/docs.h"
#include "store/model/description/document.h"

enum { FC_CONCEPT_CACHE_BYTES_MAX = 8 * 1024 * 1024 };

struct fc_concept_docs {
    struct fc_docs *tiers[FC_TIERS]; /* NULL: no matches */
    struct fc_buf words; /* its words that occur in documents, for the caller to report */
};
void fc_concept_docs_finish(struct fc_concept_docs *docs);

/* A cache entry. */
enum fc_concept_side {
    FC_CONCEPT_ITSELF,
    FC_CONCEPT_AROUND, /* matches of its ambiguous words */
};
enum { FC_CONCEPT_SIDES = FC_CONCEPT_AROUND + 1 };

struct fc_concept_cache;
struct fc_concept_cache *fc_concept_cache_create(uint16_t concepts); /* NULL without memory */
void fc_concept_cache_destroy(struct fc_concept_cache *cache);       /* NULL is fine */
/* Clears the cache if the commit differs; 0: always. */
void fc_concept_cache_enter(struct fc_concept_cache *cache, uint64_t number);
/* Borrowed until the next insertion; NULL: not cached. */
const struct fc_concept_docs *fc_concept_cache_find(struct fc_concept_cache *cache,
                                                    uint16_t concept, enum fc_concept_side side);
/* Takes ownership of `docs` and leaves it empty. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_concept_cache_keep(struct fc_concept_cache *cache, uint16_t concept,
                                              enum fc_concept_side side,
                                              struct fc_concept_docs *docs);
size_t fc_concept_cache_bytes(
    const struct fc_concept_cache *cache); /* as counted against the limit */

#endif
