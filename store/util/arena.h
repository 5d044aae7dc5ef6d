/* Arena allocator: many small allocations that are freed all at once. */
#ifndef FC_STORE_UTIL_ARENA_H
#define FC_STORE_UTIL_ARENA_H

#include "store/util/bytes.h"

/* The allocator that supplies the arena's blocks. */
struct fc_arena_source {
    void *(*allocate)(size_t bytes);
    void (*release)(void *block, size_t bytes);
    void (*advise_idle)(void *block, size_t bytes); /* hint: the block is full and mostly idle */
};

struct fc_arena_block;
struct fc_arena { /* all zero is empty */
    struct fc_arena_block *blocks;
    uint8_t *at, *end;                    /* free space in the newest block */
    size_t total_bytes;                   /* bytes in all blocks */
    size_t bytes_max;                     /* the limit on those bytes, or 0 for no limit */
    bool over_limit;                      /* an allocation exceeded the limit */
    const struct fc_arena_source *source; /* NULL for malloc and free */
};

/* The slow path of the function below: adds a block and allocates from it. */
void *fc_arena_grow(struct fc_arena *arena, size_t size);

/* Returns uninitialised memory that is aligned for any type, and valid until the arena is cleared
 * or finished. Returns NULL if memory runs out or the limit is reached. */
static inline void *fc_arena_alloc(struct fc_arena *arena, size_t size)
{
    size = (size + alignof(max_align_t) - 1) / alignof(max_align_t) * alignof(max_align_t);
    if (!arena->at || (size_t)(arena->end - arena->at) < size)
        return fc_arena_grow(arena, size);
    arena->at += size;
    return arena->at - size;
}

/* Returns a NUL-terminated copy of `text` in the arena, or NULL if the allocation fails. */
char *fc_arena_copy(struct fc_arena *arena, struct fc_span text);

/* Returns the reason why an allocation failed. */
static inline enum fc_err fc_arena_error(const struct fc_arena *arena)
{
    return arena->over_limit ? FC_E_BOUND : FC_E_NOMEM;
}

/* Frees all allocations; one block is kept for reuse. */
void fc_arena_clear(struct fc_arena *arena);
void fc_arena_finish(struct fc_arena *arena); /* frees everything and leaves the arena empty */

#endif
