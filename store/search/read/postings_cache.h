/* Caches of decoded postings. A word's postings are the documents that contain it, with one set for
 * each "tier", or field, such as the name or the keywords. They are kept for later searches of the
 * same commit: queries share words, and copying a set costs less than reading it from the store.
 *
 * There is a cache for words, one of the same size for filters, one for phrases, and one for
 * concepts. A concept is a meaning in the thesaurus. Its postings are expensive, because its words
 * are looked up in 24 languages. */
#ifndef FC_STORE_SEARCH_READ_POSTINGS_CACHE_H
#define FC_STORE_SEARCH_READ_POSTINGS_CACHE_H

#include "store/index/postings/docs.h"
#include "store/model/description/document.h"
#include "store/util/cache.h"

enum { FC_WORD_CACHE_BYTES_MAX = 4 * 1024 * 1024, FC_CONCEPT_CACHE_BYTES_MAX = 8 * 1024 * 1024 };
enum { FC_PHRASE_CACHE_BYTES_MAX = 16 * 1024 * 1024 }; /* see store/search/run/subset.h */

struct fc_cached_postings {          /* the value of these caches */
    struct fc_docs *tiers[FC_TIERS]; /* NULL for a tier without matches */
    struct fc_buf words; /* a concept's words that occur in documents, for the caller to report */
};

void fc_cached_postings_finish(struct fc_cached_postings *postings);

extern const struct fc_cache_kind fc_word_cache, fc_concept_cache, fc_phrase_cache;

/* Moves `postings` into the cache, and returns the cached value. If out of memory, it returns NULL
 * and the caller still owns them. */
const struct fc_cached_postings *fc_postings_cache_move(struct fc_cache *cache, struct fc_span key,
                                                        struct fc_cached_postings *postings);

/* Caches copies of the sets, unless they are too large or memory is short. */
void fc_postings_cache_copy(struct fc_cache *cache, struct fc_span key,
                            struct fc_docs *const tiers[FC_TIERS]);

#endif
