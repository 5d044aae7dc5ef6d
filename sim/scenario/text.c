#include "sim/scenario/text.h"

#include <string.h>

#include "store/util/pack.h"
#include "store/util/text.h"

void fc_buf_quoted(struct fc_buf *out, const char *text)
{
    fc_buf_text(out, "\"");
    for (; *text; text++) {
        if (*text == '"' || *text == '\\')
            fc_buf_text(out, "\\");
        fc_buf_append(out, text, 1);
    }
    fc_buf_text(out, "\"");
}

void fc_buf_quantity(struct fc_buf *out, enum fc_quantity_kind kind, uint64_t value)
{
    char text[FC_QUANTITY_TEXT_MAX];
    fc_quantity_write(kind, value, text);
    fc_buf_text(out, text);
}

/* The Levenshtein distance, computed one row at a time. Returns `max` + 1 if a string is too
 * long. */
static unsigned edit_distance(const char *a, const char *b, unsigned max)
{
    unsigned row[64];
    size_t len = strlen(b);
    if (len >= 64 || strlen(a) >= 64)
        return max + 1;
    for (unsigned j = 0; j <= len; j++)
        row[j] = j;
    for (; *a; a++) {
        unsigned diagonal = row[0]++;
        for (size_t j = 0; j < len; j++) {
            unsigned substituted = *a == b[j] ? diagonal : diagonal + 1;
            unsigned inserted = row[j] + 1, deleted = row[j + 1] + 1;
            unsigned best = inserted < substituted ? inserted : substituted;
            diagonal = row[j + 1];
            row[j + 1] = deleted < best ? deleted : best;
        }
    }
    return row[len];
}

const char *fc_nearest(const char *name, const char *(*name_at)(const void *ctx, uint32_t index),
                       const void *ctx)
{
    const char *best = NULL, *candidate;
    unsigned fewest_edits = (unsigned)strlen(name) / 3 + 2; /* anything farther is not a typo */
    for (uint32_t i = 0; (candidate = name_at(ctx, i)); i++) {
        unsigned edits = edit_distance(name, candidate, fewest_edits);
        /* The second test rejects a short candidate whose every character may have been
         * replaced. */
        if (edits < fewest_edits && edits < strlen(candidate)) {
            fewest_edits = edits;
            best = candidate;
        }
    }
    return best;
}

void fc_text_fit(const char *text, char *out, size_t out_bytes)
{
    size_t len = fc_utf8_fit(fc_span(text, strnlen(text, out_bytes)), out_bytes - 1);
    memcpy(out, text, len);
    out[len] = 0;
    if (!fc_utf8_valid(fc_span(out, len)))
        for (size_t i = 0; i < len; i++)
            out[i] = (char)((uint8_t)out[i] < 0x80 ? out[i] : '?');
}

bool fc_text_is_line(struct fc_span text, size_t len_min, size_t len_max)
{
    /* Line separators, the byte order mark and non-characters. Each has three bytes in UTF-8. */
    static const char *const breaks[] = {"\u2028", "\u2029", "\ufeff", "\ufffe", "\uffff"};
    if (!fc_text_valid(text, len_min, len_max))
        return false;
    for (size_t i = 0; i + 3 <= text.len; i++)
        for (size_t j = 0; j < sizeof breaks / sizeof breaks[0]; j++)
            if (memcmp(text.data + i, breaks[j], 3) == 0)
                return false;
    return true;
}
