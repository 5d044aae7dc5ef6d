#include "store/util/arena.h"

#include <stdlib.h>

enum {
    BLOCK_BYTES = 16 * 1024, /* the first block; each later one is as large as all before it */
    GROWTH_BYTES = 64 * 1024 * 1024, /* up to this size */
    KEPT_BYTES = 1024 * 1024,
};

struct fc_arena_block {
    struct fc_arena_block *next;
    size_t size;
    alignas(max_align_t) uint8_t bytes[];
};

static void use(struct fc_arena *arena, struct fc_arena_block *block)
{
    arena->at = block->bytes;
    arena->end = block->bytes + block->size;
}

static struct fc_arena_block *add_block(struct fc_arena *arena, size_t size)
{
    const struct fc_arena_source *source = arena->source;
    size_t room = arena->held > BLOCK_BYTES ? arena->held : BLOCK_BYTES;
    room = room < GROWTH_BYTES ? room : GROWTH_BYTES;
    room = room < size ? size : room;
    if (arena->bound > 0 && room > arena->bound - arena->held)
        room = size; /* near the limit, a block is only as large as needed */
    if (arena->bound > 0 && room > arena->bound - arena->held) {
        arena->full = true;
        return NULL;
    }
    struct fc_arena_block *block =
        source ? source->take(sizeof *block + room) : malloc(sizeof *block + room);
    if (!block)
        return NULL;
    if (source && arena->blocks)
        source->rest(arena->blocks, sizeof *block + arena->blocks->size);
    block->next = arena->blocks;
    block->size = room;
    arena->blocks = block;
    arena->held += room;
    use(arena, block);
    return block;
}

void *fc_arena_take_more(struct fc_arena *arena, size_t size)
{
    return add_block(arena, size) ? fc_arena_take(arena, size) : NULL;
}

static void free_blocks(const struct fc_arena *arena, struct fc_arena_block *block)
{
    while (block) {
        struct fc_arena_block *next = block->next;
        if (arena->source)
            arena->source->give(block, sizeof *block + block->size);
        else
            free(block);
        block = next;
    }
}

char *fc_arena_copy(struct fc_arena *arena, struct fc_span text)
{
    char *copy = fc_arena_take(arena, text.len + 1);
    if (!copy)
        return NULL;
    if (text.len > 0)
        memcpy(copy, text.data, text.len);
    copy[text.len] = '\0';
    return copy;
}

void fc_arena_clear(struct fc_arena *arena)
{
    struct fc_arena_block *kept = arena->blocks;
    arena->full = false;
    if (!kept)
        return;
    free_blocks(arena, kept->next);
    kept->next = NULL;
    use(arena, kept);
    arena->held = kept->size;
    if (kept->size > KEPT_BYTES)
        fc_arena_finish(arena);
}

void fc_arena_finish(struct fc_arena *arena)
{
    free_blocks(arena, arena->blocks);
    arena->blocks = NULL;
    arena->at = arena->end = NULL;
    arena->held = 0;
    arena->full = false;
}
