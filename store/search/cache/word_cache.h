/* Word cache: the postings of recently searched words, decoded and united, kept for later searches
 * of the same commit. Different queries share words, and copying a set costs less than reading it
 * from its rows. Memory is limited. */
#ifndef FC_STORE_SEARCH_CACHE_WORD_CACHE_H
#define FC_STORE_SEARCH_CACHE_WORD_CACHE_H

#include "store/index/postings/docs.h"
#include "store/model/description/document.h"

enum { FC_WORD_CACHE_BYTES_MAX = 4 * 1024 * 1024 };

struct fc_word_cache;
struct fc_word_cache *fc_word_cache_create(void);        /* NULL without memory */
void fc_word_cache_destroy(struct fc_word_cache *cache); /* NULL is fine */
/* Clears the cache if the commit differs. */
void fc_word_cache_enter(struct fc_word_cache *cache, uint64_t number);
/* FC_TIERS sets, any of which may be NULL, borrowed until the cache changes. NULL: not cached. */
struct fc_docs *const *fc_word_cache_find(struct fc_word_cache *cache, struct fc_span key);
/* Keeps copies of the sets, unless they are too large or memory is short. */
void fc_word_cache_keep(struct fc_word_cache *cache, struct fc_span key,
                        struct fc_docs *const tiers[FC_TIERS]);
size_t fc_word_cache_bytes(const struct fc_word_cache *cache); /* as counted against the limit */

#endif
