#include "node/formats/dsp/scratch.h"

#include <stdalign.h>
#include <stdlib.h>
#include <string.h>

enum { BLOCK_BYTES = 8 * 1024, PART_BYTES_MAX = 120 };

struct fc_dsp_block {
    struct fc_dsp_block *next;
    size_t used, size;
    alignas(max_align_t) uint8_t room[];
};

void fc_dsp_scratch_finish(struct fc_dsp_scratch *scratch)
{
    for (struct fc_dsp_block *block = scratch->blocks, *next; block; block = next) {
        next = block->next;
        free(block);
    }
    *scratch = (struct fc_dsp_scratch){.known = scratch->known};
}

void *fc_dsp_scratch_take(struct fc_dsp_scratch *scratch, size_t size)
{
    struct fc_dsp_block *block = scratch->blocks;
    size = (size + alignof(max_align_t) - 1) / alignof(max_align_t) * alignof(max_align_t);
    if (!block || block->size - block->used < size) {
        size_t room = block ? 2 * block->size : (size_t)BLOCK_BYTES;
        room = room < size ? size : room;
        block = scratch->failed ? NULL : calloc(1, sizeof *block + room);
        if (!block) {
            scratch->failed = true;
            return NULL;
        }
        *block = (struct fc_dsp_block){.next = scratch->blocks, .size = room};
        scratch->blocks = block;
    }
    void *taken = block->room + block->used;
    block->used += size;
    return taken;
}

static char *copy(char *to, const char *from, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        to[i] = from[i];
    }
    return to + len;
}

const char *fc_dsp_scratch_join(struct fc_dsp_scratch *scratch, const char *a, const char *b)
{
    size_t head = strlen(a), tail = strlen(b);
    char *made = fc_dsp_scratch_take(scratch, head + tail + 1);
    if (made) {
        copy(copy(made, a, head), b, tail);
    }
    return made;
}

const char *fc_dsp_scratch_span(struct fc_dsp_scratch *scratch, struct fc_span span)
{
    const char *text = (const char *)span.data;
    char *made = span.len == 0 || !memchr(text, 0, span.len)
                     ? fc_dsp_scratch_take(scratch, span.len + 1)
                     : NULL;
    if (made) {
        copy(made, text, span.len);
    }
    return made;
}

const char *fc_dsp_scratch_say(struct fc_dsp_scratch *scratch, const char *const *parts)
{
    size_t count = 0;
    while (parts[count]) {
        count++;
    }
    char *made = fc_dsp_scratch_take(scratch, count * (PART_BYTES_MAX + 3) + 1), *end = made;
    for (size_t i = 0; made && i < count; i++) {
        size_t len = strnlen(parts[i], PART_BYTES_MAX + 1);
        bool cut = len > PART_BYTES_MAX;
        while (cut && ((uint8_t)parts[i][--len] & 0xc0) == 0x80) {
        }
        end = copy(end, parts[i], len);
        end = copy(end, "...", cut ? 3 : 0);
    }
    return made;
}
