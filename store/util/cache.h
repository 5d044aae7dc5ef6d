/* Cache from byte strings to values of any size, with a byte limit, and the memory budget that the
 * caches of a node share.
 *
 * A cache is for one thread at a time, and only its own thread evicts from it. Caches that share a
 * budget share nothing but its counter. The table is set-associative, so colliding keys evict each
 * other and cannot slow down a lookup. At the byte limit the oldest entry goes, with a second
 * chance if it was found since its last one. */
#ifndef FC_STORE_UTIL_CACHE_H
#define FC_STORE_UTIL_CACHE_H

#include <stdatomic.h>

#include "store/util/bytes.h"

enum {
    FC_CACHE_BUDGET_BYTES_MAX = 256 * 1024 * 1024, /* of a node */
    /* A cache may always fill one in so many parts of its own limit. Otherwise idle caches, which
     * free nothing, could leave none of the budget to a busy one. */
    FC_CACHE_FLOOR_PARTS = 16,
};

struct fc_cache_budget { /* thread-safe; it must outlive its claims */
    size_t bytes_max;
    atomic_size_t bytes;
};

/* The memory of one owner. Caches that need their own layout use a claim directly. */
struct fc_cache_claim {
    struct fc_cache_budget *budget; /* NULL: none */
    size_t bytes;
};
/* Records how much the owner holds now. Set it to 0 before the owner is freed. */
void fc_cache_claim_set(struct fc_cache_claim *claim, size_t bytes);
/* Whether `more` bytes fit both the owner's own limit and the budget. */
bool fc_cache_claim_fits(const struct fc_cache_claim *claim, size_t more, size_t bytes_max);

struct fc_cache_kind {
    size_t bytes_max;            /* of the entries; the table takes 64 bytes per set besides */
    uint32_t sets;               /* a power of two; each holds four entries */
    void (*finish)(void *value); /* frees what a value owns; may be NULL */
};
struct fc_cache {
    const struct fc_cache_kind *kind;
    struct fc_cache_claim claim;
    uint64_t version;
    struct fc_cache_set *sets; /* NULL until the first entry */
    struct fc_cache_entry *oldest, *newest;
};
/* Borrows both; `budget` may be NULL. */
void fc_cache_init(struct fc_cache *cache, const struct fc_cache_kind *kind,
                   struct fc_cache_budget *budget);
void fc_cache_finish(struct fc_cache *cache);
/* Empties the cache if `version`, usually a commit's number, differs from the last one or is 0. */
void fc_cache_enter(struct fc_cache *cache, uint64_t version);

/* The value of `key`, or NULL. Values are 8-byte aligned, and valid until an entry is added or
 * removed. */
void *fc_cache_find(struct fc_cache *cache, struct fc_span key);
/* Starts loading the value of `key` into the CPU cache. */
void fc_cache_prefetch(const struct fc_cache *cache, struct fc_span key);
/* Adds or replaces an entry, and returns its value for the caller to fill. `owned_bytes` is other
 * memory that the value will own. An entry that exceeds the limits alone is kept until the next
 * one. NULL: out of memory. */
void *fc_cache_add(struct fc_cache *cache, struct fc_span key, size_t value_bytes,
                   size_t owned_bytes);

/* The value that is next in line for eviction; NULL: the cache is empty. */
void *fc_cache_oldest(const struct fc_cache *cache);
void fc_cache_remove_oldest(struct fc_cache *cache);

#endif
