#include "store/core/record/part.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/record/restricted.h"

static const char mark[] = "fedcat-part-";
enum { MARK = sizeof mark - 1 };

static bool is_digit(uint8_t c)
{
    return c == '0' || c == '1';
}

struct fc_span fc_part_whole(struct fc_span key)
{
    size_t digits = 0;
    while (digits < key.len && is_digit(key.data[key.len - 1 - digits]))
        digits++;
    if (digits == 0 || digits > FC_PART_DIGITS_MAX || key.len < digits + MARK + 2)
        return fc_span(NULL, 0);
    size_t len = key.len - digits - MARK - 1;
    bool has_fragment = memchr(key.data, '#', len) != NULL;
    if (memcmp(key.data + len + 1, mark, MARK) != 0 || key.data[len] != (has_fragment ? '/' : '#'))
        return fc_span(NULL, 0);
    return fc_span(key.data, len);
}

bool fc_part_can_belong_to(struct fc_span whole)
{
    return !fc_part_is(whole) && !fc_restricted_is(whole);
}

struct fc_span fc_part_digits(struct fc_span key)
{
    const size_t start = fc_part_whole(key).len + 1 + MARK;
    return fc_span(key.data + start, key.len - start);
}

char *fc_part_key(struct fc_span whole, uint64_t place, unsigned count)
{
    bool has_fragment = memchr(whole.data, '#', whole.len) != NULL;
    char *key = malloc(whole.len + 1 + MARK + count + 1), *to = key;
    if (!key)
        return NULL;
    memcpy(to, whole.data, whole.len);
    to += whole.len;
    *to++ = has_fragment ? '/' : '#';
    memcpy(to, mark, MARK);
    to += MARK;
    for (unsigned i = 0; i < count; i++)
        *to++ = place >> (63 - i) & 1 ? '1' : '0';
    *to = '\0';
    return key;
}

enum fc_err fc_part_named(struct fc_span whole, struct fc_span document,
                          enum fc_err (*each)(void *ctx, struct fc_span key), void *ctx)
{
    enum fc_err err = FC_OK;
    if (document.len == 0)
        return FC_OK;
    const uint8_t *at = document.data, *end = document.data + document.len, *found;
    while (err == FC_OK && (found = memmem(at, (size_t)(end - at), mark, MARK)) != NULL) {
        at = found + MARK;
        while (at < end && is_digit(*at))
            at++;
        if ((size_t)(found - document.data) < whole.len + 1)
            continue;
        const uint8_t *start = found - 1 - whole.len;
        struct fc_span key = fc_span(start, (size_t)(at - start));
        if (whole.len > 0 && fc_span_eq(fc_part_whole(key), whole))
            err = each(ctx, key);
    }
    return err;
}

static enum fc_err stop(void *ctx, struct fc_span key)
{
    (void)ctx, (void)key;
    return FC_E_AGAIN;
}

bool fc_part_has(struct fc_span whole, struct fc_span document)
{
    return fc_part_named(whole, document, stop, NULL) == FC_E_AGAIN;
}

bool fc_part_next_reference(struct fc_span *text, struct fc_span *digits)
{
    const uint8_t *found = text->len > 0 ? memmem(text->data, text->len, mark, MARK) : NULL;
    if (!found)
        return false;
    const uint8_t *start = found + MARK, *at = start, *end = text->data + text->len;
    while (at < end && is_digit(*at))
        at++;
    *digits = fc_span(start, (size_t)(at - start));
    *text = fc_span(at, (size_t)(end - at));
    return true;
}
