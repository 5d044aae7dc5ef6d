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
    if (scratch->failed)
        return nullptr;
    void *memory = fc_arena_alloc(&scratch->arena, size);
    if (!memory) {
        scratch->failed = true;
        return nullptr;
    }
    return memset(memory, 0, size);
}

const char *fc_dsp_scratch_join(struct fc_dsp_scratch *scratch, const char *a, const char *b)
{
    size_t a_len = strlen(a), b_len = strlen(b);
    char *result = fc_dsp_scratch_take(scratch, a_len + b_len + 1);
    if (result)
        memcpy(mempcpy(result, a, a_len), b, b_len + 1);
    return result;
}

const char *fc_dsp_scratch_span(struct fc_dsp_scratch *scratch, struct fc_span span)
{
    const char *text = (const char *)span.data;
    if (span.len > 0 && memchr(text, 0, span.len))
        return nullptr;
    char *result = fc_dsp_scratch_take(scratch, span.len + 1);
    if (result && span.len > 0)
        memcpy(result, text, span.len);
    return result;
}

const char *fc_dsp_scratch_message(struct fc_dsp_scratch *scratch, const char *const *parts)
{
    size_t count = 0;
    while (parts[count])
        count++;
    /* Each part may be followed by "...". The memory is zeroed, so the result ends with a NUL. */
    char *result = fc_dsp_scratch_take(scratch, count * (PART_BYTES_MAX + 3) + 1), *end = result;
    for (size_t i = 0; result && i < count; i++) {
        size_t len = strnlen(parts[i], PART_BYTES_MAX + 1);
        bool is_truncated = len > PART_BYTES_MAX;
        if (is_truncated) {
            len = PART_BYTES_MAX;
            while (((uint8_t)parts[i][len] & 0xc0) == 0x80) /* a UTF-8 continuation byte */
                len--;
        }
        end = mempcpy(end, parts[i], len);
        if (is_truncated)
            end = mempcpy(end, "...", 3);
    }
    return result;
}
