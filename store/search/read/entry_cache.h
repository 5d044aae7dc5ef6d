/* Entry cache: the entries of recent hits by document number, valid for one commit. It saves two
 * B-tree lookups per hit. Direct-mapped, with a fixed size of 3.5 MB. */
#ifndef FC_STORE_SEARCH_READ_ENTRY_CACHE_H
#define FC_STORE_SEARCH_READ_ENTRY_CACHE_H

#include "store/core/record/entry.h"
#include "store/index/postings/rows.h"
#include "store/util/cache.h"

struct fc_entry_cache;

/* Returns NULL if memory or the budget is exhausted. */
struct fc_entry_cache *fc_entry_cache_create(struct fc_cache_budget *budget);
void fc_entry_cache_destroy(struct fc_entry_cache *cache); /* NULL is fine */

/* Looks up document `doc` as of the store's commit number `commit`, which must not be 0. Returns
 * false on a miss. Not all members are cached: `location` gets no name, and `entry` gets no media
 * type or salt. The entry's key is borrowed until the next insertion. */
bool fc_entry_cache_find(const struct fc_entry_cache *cache, uint64_t commit, uint32_t doc,
                         struct fc_index_doc *location, struct fc_entry *entry);
void fc_entry_cache_prefetch(const struct fc_entry_cache *cache, uint32_t doc);

/* Inserts a copy of the entry, unless its key is too long. `generation` identifies the stored copy
 * of its feed. */
void fc_entry_cache_keep(struct fc_entry_cache *cache, uint64_t commit, uint32_t doc,
                         uint32_t generation, const struct fc_entry *entry);

#endif
