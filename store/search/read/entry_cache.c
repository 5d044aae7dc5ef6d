#include "store/search/read/entry_cache.h"

#include <stdlib.h>

enum { SLOTS = 16 * 1024, KEY_BYTES = 125, CACHE_LINE_BYTES = 64 };

struct slot {
    uint64_t commit; /* 0 if the slot is empty */
    uint32_t doc, generation;
    fc_version version;
    uint64_t size;
    struct fc_hash key_hash, commitment;
    uint8_t status, state, key_len;
    uint8_t key[KEY_BYTES];
};

struct fc_entry_cache {
    struct slot slots[SLOTS];
    struct fc_cache_claim claim; /* its share of the memory budget for caches */
};

struct fc_entry_cache *fc_entry_cache_create(struct fc_cache_budget *budget)
{
    const struct fc_cache_claim claim = {.budget = budget};
    /* The size is fixed, so it is both the amount to claim and this cache's own limit. */
    const size_t bytes = sizeof(struct fc_entry_cache);
    struct fc_entry_cache *cache =
        fc_cache_claim_fits(&claim, bytes, bytes) ? calloc(1, bytes) : nullptr;
    if (cache) {
        cache->claim = claim;
        fc_cache_claim_set(&cache->claim, bytes);
    }
    return cache;
}

void fc_entry_cache_destroy(struct fc_entry_cache *cache)
{
    if (cache)
        fc_cache_claim_set(&cache->claim, 0);
    free(cache);
}

void fc_entry_cache_prefetch(const struct fc_entry_cache *cache, uint32_t doc)
{
    for (size_t at = 0; at < sizeof(struct slot); at += CACHE_LINE_BYTES)
        __builtin_prefetch((const uint8_t *)&cache->slots[doc % SLOTS] + at);
}

bool fc_entry_cache_find(const struct fc_entry_cache *cache, uint64_t commit, uint32_t doc,
                         struct fc_index_doc *location, struct fc_entry *entry)
{
    const struct slot *slot = &cache->slots[doc % SLOTS];
    if (slot->commit != commit || slot->doc != doc)
        return false;
    *location = (struct fc_index_doc){.generation = slot->generation, .key_hash = slot->key_hash};
    *entry = (struct fc_entry){.key_hash = slot->key_hash,
                               .version = slot->version,
                               .status = (enum fc_status)slot->status,
                               .commitment = slot->commitment,
                               .size = slot->size,
                               .key = fc_span(slot->key, slot->key_len),
                               .state = (enum fc_content_state)slot->state};
    return true;
}

void fc_entry_cache_keep(struct fc_entry_cache *cache, uint64_t commit, uint32_t doc,
                         uint32_t generation, const struct fc_entry *entry)
{
    struct slot *slot = &cache->slots[doc % SLOTS];
    if (entry->key.len == 0 || entry->key.len > KEY_BYTES)
        return;
    *slot = (struct slot){.commit = commit,
                          .doc = doc,
                          .generation = generation,
                          .version = entry->version,
                          .size = entry->size,
                          .key_hash = entry->key_hash,
                          .commitment = entry->commitment,
                          .status = (uint8_t)entry->status,
                          .state = (uint8_t)entry->state,
                          .key_len = (uint8_t)entry->key.len};
    memcpy(slot->key, entry->key.data, entry->key.len);
}
