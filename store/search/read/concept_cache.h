/* Documents that say a concept, kept for the next search of the same commit: people look for the
 * same things, and to gather them takes the words of 24 languages. Within a bound of memory, in
 * which those asked for last stay. */
#ifndef FC_STORE_SEARCH_READ_CONCEPT_CACHE_H
#define FC_STORE_SEARCH_READ_CONCEPT_CACHE_H

#include "store/document/document.h"
#include "store/index/postings/docs.h"

enum { FC_CONCEPT_CACHE_BYTES_MAX = 8 * 1024 * 1024 };

struct fc_concept_docs {
    struct fc_docs *tiers[FC_TIERS]; /* NULL: nowhere */
    struct fc_buf words; /* of its words those that something has, for who gathers and tells them */
};
void fc_concept_docs_finish(struct fc_concept_docs *docs);

/* What is kept of a concept. */
enum fc_concept_side {
    FC_CONCEPT_ITSELF,
    FC_CONCEPT_AROUND, /* what says one that it leads to; in the first tier */
};
enum { FC_CONCEPT_SIDES = FC_CONCEPT_AROUND + 1 };

struct fc_concept_cache;
struct fc_concept_cache *fc_concept_cache_create(uint16_t concepts); /* NULL without memory */
void fc_concept_cache_destroy(struct fc_concept_cache *cache);       /* NULL is fine */
/* Forgets what is of another commit; 0: always. */
void fc_concept_cache_enter(struct fc_concept_cache *cache, uint64_t number);
/* Borrowed until the next one is kept; NULL: it is not here. */
const struct fc_concept_docs *fc_concept_cache_find(struct fc_concept_cache *cache,
                                                    uint16_t concept, enum fc_concept_side side);
/* Takes `docs` over, which is empty then. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_concept_cache_keep(struct fc_concept_cache *cache, uint16_t concept,
                                              enum fc_concept_side side,
                                              struct fc_concept_docs *docs);
size_t fc_concept_cache_bytes(const struct fc_concept_cache *cache); /* as counted for the bound */

#endif
