#include "net/exchange/block_cache.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/replica/large_version.h"
#include "store/util/list.h"

struct cached_block {
    struct fc_block_id id;
    struct fc_packed_block block;
};

struct fc_block_cache {
    struct cached_block *blocks; /* oldest first */
    uint32_t count, cap;
    size_t bytes;
    uint64_t withdrawals; /* fc_replica_withdrawals when the cache was created */
};

void fc_packed_block_finish(struct fc_packed_block *block)
{
    fc_buf_finish(&block->items);
    fc_buf_finish(&block->frames);
}

static size_t block_bytes(const struct fc_packed_block *block)
{
    return block->items.len + block->frames.len;
}

static void remove_block(struct fc_block_cache *cache, uint32_t index)
{
    cache->bytes -= block_bytes(&cache->blocks[index].block);
    fc_packed_block_finish(&cache->blocks[index].block);
    cache->count--;
    memmove(cache->blocks + index, cache->blocks + index + 1,
            (cache->count - index) * sizeof *cache->blocks);
}

void fc_block_cache_clear(struct fc_core *core)
{
    struct fc_block_cache *cache = core->block_cache;
    if (!cache)
        return;
    while (cache->count != 0)
        remove_block(cache, cache->count - 1);
    free(cache->blocks);
    free(cache);
    core->block_cache = nullptr;
}

void fc_block_cache_review(struct fc_core *core)
{
    if (core->block_cache &&
        core->block_cache->withdrawals != fc_replica_withdrawals(core->config.replica))
        fc_block_cache_clear(core);
}

void fc_block_cache_drop_feed(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_block_cache *cache = core->block_cache;
    if (!cache)
        return;
    for (uint32_t i = cache->count; i-- > 0;)
        if (fc_hash_eq(&cache->blocks[i].id.participant, participant))
            remove_block(cache, i);
}

/* The participants need not be compared, because the latest head's hash covers the participant. */
static bool is_same_block(const struct fc_block_id *a, const struct fc_block_id *b)
{
    return fc_hash_eq(&a->latest_head, &b->latest_head) && a->version == b->version &&
           a->from.deletes == b->from.deletes && fc_hash_eq(&a->from.key_hash, &b->from.key_hash);
}

const struct fc_packed_block *fc_block_cache_find(struct fc_core *core,
                                                  const struct fc_block_id *id)
{
    fc_block_cache_review(core);
    const struct fc_block_cache *cache = core->block_cache;
    for (uint32_t i = 0; cache && i < cache->count; i++)
        if (is_same_block(&cache->blocks[i].id, id))
            return &cache->blocks[i].block;
    return nullptr;
}

/* Returns NULL if memory runs out. */
static struct fc_block_cache *ensure_cache(struct fc_core *core)
{
    fc_block_cache_review(core);
    if (core->block_cache)
        return core->block_cache;
    core->block_cache = calloc(1, sizeof *core->block_cache);
    if (core->block_cache)
        core->block_cache->withdrawals = fc_replica_withdrawals(core->config.replica);
    return core->block_cache;
}

static bool has_capacity_for(const struct fc_block_cache *cache,
                             const struct fc_packed_block *block)
{
    return cache->count < FC_BLOCK_CACHE_BLOCKS &&
           cache->bytes + block_bytes(block) <= FC_BLOCK_CACHE_BYTES;
}

void fc_block_cache_add(struct fc_core *core, const struct fc_block_id *id,
                        const struct fc_packed_block *block)
{
    struct fc_block_cache *cache = ensure_cache(core);
    if (!cache)
        return;
    while (cache->count != 0 && !has_capacity_for(cache, block))
        remove_block(cache, 0);

    /* The original's buffers have room for the uncompressed block, so they are copied, not kept. */
    struct fc_packed_block copy = {.next = block->next, .is_last = block->is_last};
    fc_buf_append(&copy.items, block->items.data, block->items.len);
    fc_buf_append(&copy.frames, block->frames.data, block->frames.len);
    if (copy.items.failed || copy.frames.failed ||
        !fc_list_room(cache->blocks, cache->count, cache->cap)) {
        fc_packed_block_finish(&copy);
        return;
    }
    cache->blocks[cache->count++] = (struct cached_block){*id, copy};
    cache->bytes += block_bytes(&copy);
}
