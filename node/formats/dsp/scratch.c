#include "node/formats/dsp/scratch.h"

#include <string.h>

enum { PART_BYTES_MAX = 120 };

void fc_dsp_scratch_finish(struct fc_dsp_scratch *scratch)
{
    fc_arena_finish(&scratch->arena);
    scratch->failed = false;
}

void *fc_dsp_scratch_take(struct fc_dsp_scratch *scratch, size_t size)
{
    void *memory = scratch->failed ? NULL : fc_arena_take(&scratch->arena, size);
    scratch->failed = !memory;
    return memory ? memset(memory, 0, size) : NULL;
}

const char *fc_dsp_scratch_join(struct fc_dsp_scratch *scratch, const char *a, const char *b)
{
    size_t head = strlen(a), tail = strlen(b);
    char *made = fc_dsp_scratch_take(scratch, head + tail + 1);
    if (made)
        memcpy(mempcpy(made, a, head), b, tail + 1);
    return made;
}

const char *fc_dsp_scratch_span(struct fc_dsp_scratch *scratch, struct fc_span span)
{
    const char *text = (const char *)span.data;
    char *made = span.len == 0 || !memchr(text, 0, span.len)
                     ? fc_dsp_scratch_take(scratch, span.len + 1)
                     : NULL;
    if (made && span.len > 0)
        memcpy(made, text, span.len);
    return made;
}

const char *fc_dsp_scratch_say(struct fc_dsp_scratch *scratch, const char *const *parts)
{
    size_t count = 0;
    while (parts[count])
        count++;
    char *made = fc_dsp_scratch_take(scratch, count * (PART_BYTES_MAX + 3) + 1), *end = made;
    for (size_t i = 0; made && i < count; i++) {
        size_t len = strnlen(parts[i], PART_BYTES_MAX + 1);
        bool cut = len > PART_BYTES_MAX;
        while (cut && ((uint8_t)parts[i][--len] & 0xc0) == 0x80) {
        }
        end = mempcpy(end, parts[i], len);
        end = mempcpy(end, "...", cut ? 3 : 0);
    }
    return made;
}
