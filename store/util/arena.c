#include "store/util/arena.h"

#include <stdlib.h>

/* Each new block is as large as all earlier ones together, but at least FIRST_BLOCK_BYTES and at
 * most LARGEST_BLOCK_BYTES. Only a single allocation that needs more gets a larger block. */
enum {
    FIRST_BLOCK_BYTES = 16 * 1024,
    LARGEST_BLOCK_BYTES = 64 * 1024 * 1024,
    KEPT_BYTES = 1024 * 1024, /* fc_arena_clear keeps no block that is larger */
};

struct fc_arena_block {
    struct fc_arena_block *next;
    size_t size;
    alignas(max_align_t) uint8_t bytes[];
};

static void make_block_current(struct fc_arena *arena, struct fc_arena_block *block)
{
    arena->at = block->bytes;
    arena->end = block->bytes + block->size;
}

/* Adds a block of at least `size` bytes and makes it the current one. Returns NULL on failure. */
static struct fc_arena_block *add_block(struct fc_arena *arena, size_t size)
{
    const struct fc_arena_source *source = arena->source;
    size_t capacity =
        arena->total_bytes > FIRST_BLOCK_BYTES ? arena->total_bytes : FIRST_BLOCK_BYTES;
    capacity = capacity < LARGEST_BLOCK_BYTES ? capacity : LARGEST_BLOCK_BYTES;
    if (capacity < size)
        capacity = size;
    if (arena->bytes_max > 0 && capacity > arena->bytes_max - arena->total_bytes)
        capacity = size; /* near the limit, a block is only as large as needed */
    if (arena->bytes_max > 0 && capacity > arena->bytes_max - arena->total_bytes) {
        arena->over_limit = true;
        return nullptr;
    }

    struct fc_arena_block *block =
        source ? source->allocate(sizeof *block + capacity) : malloc(sizeof *block + capacity);
    if (!block)
        return nullptr;
    if (source && arena->blocks)
        source->advise_idle(arena->blocks, sizeof *block + arena->blocks->size);

    block->next = arena->blocks;
    block->size = capacity;
    arena->blocks = block;
    arena->total_bytes += capacity;
    make_block_current(arena, block);
    return block;
}

void *fc_arena_grow(struct fc_arena *arena, size_t size)
{
    return add_block(arena, size) ? fc_arena_alloc(arena, size) : nullptr;
}

static void free_blocks(const struct fc_arena *arena, struct fc_arena_block *block)
{
    while (block) {
        struct fc_arena_block *next = block->next;
        if (arena->source)
            arena->source->release(block, sizeof *block + block->size);
        else
            free(block);
        block = next;
    }
}

char *fc_arena_copy(struct fc_arena *arena, struct fc_span text)
{
    char *copy = fc_arena_alloc(arena, text.len + 1);
    if (!copy)
        return nullptr;
    if (text.len > 0)
        memcpy(copy, text.data, text.len);
    copy[text.len] = '\0';
    return copy;
}

void fc_arena_clear(struct fc_arena *arena)
{
    struct fc_arena_block *kept = arena->blocks;
    arena->over_limit = false;
    if (!kept)
        return;
    free_blocks(arena, kept->next);
    kept->next = nullptr;
    make_block_current(arena, kept);
    arena->total_bytes = kept->size;
    if (kept->size > KEPT_BYTES)
        fc_arena_finish(arena);
}

void fc_arena_finish(struct fc_arena *arena)
{
    free_blocks(arena, arena->blocks);
    arena->blocks = nullptr;
    arena->at = arena->end = nullptr;
    arena->total_bytes = 0;
    arena->over_limit = false;
}
