/* Each entry is in two structures. Its key's hash selects a set of four slots (ways), which is all
 * that a lookup searches; a full set drops its least recently used entry. All entries are also in
 * one queue by age, from which they are evicted at the byte limit. */
#include "store/util/cache.h"

#include <stdlib.h>

#include "store/util/quick_hash.h"

enum { WAYS = 4, CACHE_LINE_BYTES = 64, PREFETCH_BYTES = 1536 };

struct fc_cache_entry {
    struct fc_cache_entry *older, *newer;
    struct fc_cache_set *set;
    size_t bytes; /* what the entry adds to the cache's claim */
    uint32_t key_len;
    bool referenced;          /* looked up since it was queued, which earns it a second chance */
    alignas(8) uint8_t key[]; /* the value follows it */
};

struct fc_cache_set {
    struct way { /* the most recently used first, and empty ones last */
        struct fc_cache_entry *entry;
        uint32_t tag;            /* from the key's hash, so that a lookup reads no other entry */
        uint32_t prefetch_bytes; /* how much of the entry fc_cache_prefetch loads */
    } ways[WAYS];
};

void fc_cache_claim_set(struct fc_cache_claim *claim, size_t bytes)
{
    if (claim->budget) /* unsigned arithmetic wraps, so this also subtracts */
        atomic_fetch_add_explicit(&claim->budget->bytes, bytes - claim->bytes,
                                  memory_order_relaxed);
    claim->bytes = bytes;
}

bool fc_cache_claim_fits(const struct fc_cache_claim *claim, size_t more, size_t bytes_max)
{
    struct fc_cache_budget *budget = claim->budget;
    size_t bytes = claim->bytes + more;
    if (bytes > bytes_max)
        return false;
    if (!budget || bytes <= bytes_max / FC_CACHE_FLOOR_DIVISOR)
        return true;
    return atomic_load_explicit(&budget->bytes, memory_order_relaxed) + more <= budget->bytes_max;
}

static size_t value_offset(size_t key_len)
{
    return sizeof(struct fc_cache_entry) + (key_len + 7) / 8 * 8;
}

static void *value_of(struct fc_cache_entry *entry)
{
    return (uint8_t *)entry + value_offset(entry->key_len);
}

static void enqueue(struct fc_cache *cache, struct fc_cache_entry *entry)
{
    entry->older = cache->newest;
    entry->newer = nullptr;
    if (cache->newest)
        cache->newest->newer = entry;
    else
        cache->oldest = entry;
    cache->newest = entry;
}

static void dequeue(struct fc_cache *cache, const struct fc_cache_entry *entry)
{
    if (entry == cache->oldest)
        cache->oldest = entry->newer;
    else
        entry->older->newer = entry->newer;

    if (entry == cache->newest)
        cache->newest = entry->older;
    else
        entry->newer->older = entry->older;
}

static void remove_entry(struct fc_cache *cache, struct fc_cache_entry *entry)
{
    struct way *ways = entry->set->ways;
    size_t at = 0;
    while (ways[at].entry != entry)
        at++;
    for (; at + 1 < WAYS; at++)
        ways[at] = ways[at + 1];
    ways[at] = (struct way){};

    dequeue(cache, entry);
    fc_cache_claim_set(&cache->claim, cache->claim.bytes - entry->bytes);
    if (cache->kind->finish)
        cache->kind->finish(value_of(entry));
    free(entry);
}

void *fc_cache_oldest(const struct fc_cache *cache)
{
    return cache->oldest ? value_of(cache->oldest) : nullptr;
}

void fc_cache_remove_oldest(struct fc_cache *cache)
{
    remove_entry(cache, cache->oldest);
}

void fc_cache_init(struct fc_cache *cache, const struct fc_cache_kind *kind,
                   struct fc_cache_budget *budget)
{
    *cache = (struct fc_cache){.kind = kind, .claim.budget = budget};
}

void fc_cache_enter(struct fc_cache *cache, uint64_t version)
{
    while (cache->oldest && (version == 0 || version != cache->version))
        fc_cache_remove_oldest(cache);
    cache->version = version;
}

void fc_cache_finish(struct fc_cache *cache)
{
    fc_cache_enter(cache, 0);
    free(cache->sets);
    cache->sets = nullptr;
}

static struct fc_cache_set *set_of(const struct fc_cache *cache, struct fc_span key, uint32_t *tag)
{
    uint64_t hash = fc_quick_hash(0, key);
    *tag = (uint32_t)(hash >> 32);
    return &cache->sets[hash & (cache->kind->sets - 1)];
}

/* Returns the position of `key` in the set, or WAYS if it is not there. */
static size_t find_way(const struct fc_cache_set *set, struct fc_span key, uint32_t tag)
{
    for (size_t at = 0; at < WAYS && set->ways[at].entry; at++) {
        const struct way *way = &set->ways[at];
        if (way->tag == tag && fc_span_eq(fc_span(way->entry->key, way->entry->key_len), key))
            return at;
    }
    return WAYS;
}

/* Inserts `way` at the front. The ways before position `at` move back, overwriting that
 * position. */
static void put_first(struct fc_cache_set *set, size_t at, struct way way)
{
    for (; at > 0; at--)
        set->ways[at] = set->ways[at - 1];
    set->ways[0] = way;
}

void *fc_cache_find(struct fc_cache *cache, struct fc_span key)
{
    if (!cache->sets)
        return nullptr;
    uint32_t tag;
    struct fc_cache_set *set = set_of(cache, key, &tag);
    size_t at = find_way(set, key, tag);
    if (at == WAYS)
        return nullptr;
    if (at > 0)
        put_first(set, at, set->ways[at]);
    set->ways[0].entry->referenced = true;
    return value_of(set->ways[0].entry);
}

void fc_cache_prefetch(const struct fc_cache *cache, struct fc_span key)
{
    if (!cache->sets)
        return;
    uint32_t tag;
    const struct way *ways = set_of(cache, key, &tag)->ways;
    for (const struct way *way = ways; way < ways + WAYS; way++)
        for (size_t at = 0; way->tag == tag && at < way->prefetch_bytes; at += CACHE_LINE_BYTES)
            __builtin_prefetch((const uint8_t *)way->entry + at);
}

static void evict_until_fits(struct fc_cache *cache, size_t bytes)
{
    while (cache->oldest && !fc_cache_claim_fits(&cache->claim, bytes, cache->kind->bytes_max)) {
        struct fc_cache_entry *entry = cache->oldest;
        if (entry->referenced) {
            entry->referenced = false;
            dequeue(cache, entry);
            enqueue(cache, entry);
        } else {
            remove_entry(cache, entry);
        }
    }
}

void *fc_cache_add(struct fc_cache *cache, struct fc_span key, size_t value_bytes,
                   size_t owned_bytes)
{
    size_t block_bytes = value_offset(key.len) + value_bytes;
    if (!cache->sets)
        cache->sets = calloc(cache->kind->sets, sizeof *cache->sets);
    if (!cache->sets)
        return nullptr;
    struct fc_cache_entry *entry = malloc(block_bytes);
    if (!entry)
        return nullptr;

    uint32_t tag;
    struct fc_cache_set *set = set_of(cache, key, &tag);
    *entry = (struct fc_cache_entry){
        .set = set, .bytes = block_bytes + owned_bytes, .key_len = (uint32_t)key.len};
    if (key.len > 0)
        memcpy(entry->key, key.data, key.len);

    /* Replace the entry with the same key, or else the least recently used one of a full set. */
    size_t existing = find_way(set, key, tag);
    struct fc_cache_entry *replaced = set->ways[existing < WAYS ? existing : WAYS - 1].entry;
    if (replaced)
        remove_entry(cache, replaced);
    evict_until_fits(cache, entry->bytes);

    uint32_t prefetch_bytes = block_bytes < PREFETCH_BYTES ? (uint32_t)block_bytes : PREFETCH_BYTES;
    put_first(set, WAYS - 1, (struct way){entry, tag, prefetch_bytes});
    enqueue(cache, entry);
    fc_cache_claim_set(&cache->claim, cache->claim.bytes + entry->bytes);
    return value_of(entry);
}
