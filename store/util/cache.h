/* Cache from byte strings to values of any size, with a byte limit, and the memory budget that the
 * caches of a node share.
 *
 * A cache is used by one thread at a time, and only that thread evicts from it. Caches that share a
 * budget share nothing but its counter. The table is set-associative, so colliding keys evict each
 * other and cannot slow down a lookup. At the byte limit, entries are evicted by the second-chance
 * algorithm: the oldest goes first, unless it has been looked up since it was queued, in which case
 * it is queued again. */
#ifndef FC_STORE_UTIL_CACHE_H
#define FC_STORE_UTIL_CACHE_H

#include <stdatomic.h>

#include "store/util/bytes.h"

enum {
    FC_CACHE_BUDGET_BYTES_MAX = 256 * 1024 * 1024, /* for all caches of a node */
    /* A cache may always use its own limit divided by this number, even if the budget is spent.
     * Otherwise idle caches, which free nothing, could leave none of the budget to a busy one. */
    FC_CACHE_FLOOR_DIVISOR = 16,
};

struct fc_cache_budget { /* thread-safe; it must outlive its claims */
    size_t bytes_max;
    atomic_size_t bytes; /* the sum of all claims */
};

/* The memory that one cache has charged to a budget. A struct fc_cache contains a claim. Caches
 * with other data structures use one directly. */
struct fc_cache_claim {
    struct fc_cache_budget *budget; /* may be NULL */
    size_t bytes;
};

/* Records how much memory the claim's cache uses now. Set it to 0 before that cache is freed. */
void fc_cache_claim_set(struct fc_cache_claim *claim, size_t bytes);

/* Whether `more` additional bytes fit both the cache's own limit, `bytes_max`, and the budget. */
bool fc_cache_claim_fits(const struct fc_cache_claim *claim, size_t more, size_t bytes_max);

/* The fixed parameters of a cache. */
struct fc_cache_kind {
    size_t bytes_max;            /* of the entries; the table takes 64 bytes per set besides */
    uint32_t sets;               /* a power of two; each holds four entries */
    void (*finish)(void *value); /* frees what a value owns; may be NULL */
};

struct fc_cache {
    const struct fc_cache_kind *kind;
    struct fc_cache_claim claim;
    uint64_t version;                       /* of the data that the entries were computed from */
    struct fc_cache_set *sets;              /* NULL until the first entry */
    struct fc_cache_entry *oldest, *newest; /* the ends of the eviction queue */
};

/* Borrows `kind` and `budget` for the life of the cache. `budget` may be NULL. */
void fc_cache_init(struct fc_cache *cache, const struct fc_cache_kind *kind,
                   struct fc_cache_budget *budget);
void fc_cache_finish(struct fc_cache *cache);

/* Declares which version of the data is being read, usually a commit's number. The cache is emptied
 * if that differs from the previous version. Version 0 always empties it. */
void fc_cache_enter(struct fc_cache *cache, uint64_t version);

/* The value of `key`, or NULL. Values are 8-byte aligned, and valid until an entry is added or
 * removed. */
void *fc_cache_find(struct fc_cache *cache, struct fc_span key);

/* Starts loading the value of `key` into the CPU cache. */
void fc_cache_prefetch(const struct fc_cache *cache, struct fc_span key);

/* Adds or replaces an entry, and returns its value for the caller to fill, or NULL if memory runs
 * out. `owned_bytes` is other memory that the value will own. An entry that exceeds the limits by
 * itself is kept until the next one is added. */
void *fc_cache_add(struct fc_cache *cache, struct fc_span key, size_t value_bytes,
                   size_t owned_bytes);

/* Returns the value that is next in line for eviction, or NULL if the cache is empty. */
void *fc_cache_oldest(const struct fc_cache *cache);

/* The cache must not be empty. */
void fc_cache_remove_oldest(struct fc_cache *cache);

#endif
