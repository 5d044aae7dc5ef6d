#include "store/core/record/part.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/record/restricted.h"

static const char marker[] = "fedcat-part-";
enum { MARKER_LEN = sizeof marker - 1 };

static bool is_binary_digit(uint8_t c)
{
    return c == '0' || c == '1';
}

/* Returns the key of a part's main entry, such as "urn:x" for "urn:x#fedcat-part-01". The key is
 * parsed from its end. */
struct fc_span fc_part_whole(struct fc_span key)
{
    size_t digits = 0;
    while (digits < key.len && is_binary_digit(key.data[key.len - 1 - digits]))
        digits++;
    /* At least one byte of the main key and the separator precede the marker. */
    if (digits == 0 || digits > FC_PART_DIGITS_MAX || key.len < digits + MARKER_LEN + 2)
        return fc_span(nullptr, 0);
    size_t main_key_len = key.len - digits - MARKER_LEN - 1;
    bool has_fragment = memchr(key.data, '#', main_key_len) != nullptr;
    if (memcmp(key.data + main_key_len + 1, marker, MARKER_LEN) != 0 ||
        key.data[main_key_len] != (has_fragment ? '/' : '#'))
        return fc_span(nullptr, 0);
    return fc_span(key.data, main_key_len);
}

bool fc_part_can_belong_to(struct fc_span main_key)
{
    return !fc_part_is(main_key) && !fc_restricted_is(main_key);
}

struct fc_span fc_part_digits(struct fc_span key)
{
    const size_t start = fc_part_whole(key).len + 1 + MARKER_LEN;
    return fc_span(key.data + start, key.len - start);
}

char *fc_part_key(struct fc_span main_key, uint64_t bits, unsigned count)
{
    bool has_fragment = memchr(main_key.data, '#', main_key.len) != nullptr;
    char *key = malloc(main_key.len + 1 + MARKER_LEN + count + 1), *to = key;
    if (!key)
        return nullptr;
    memcpy(to, main_key.data, main_key.len);
    to += main_key.len;
    *to++ = has_fragment ? '/' : '#';
    memcpy(to, marker, MARKER_LEN);
    to += MARKER_LEN;
    for (unsigned i = 0; i < count; i++)
        *to++ = ((bits >> (63 - i)) & 1) ? '1' : '0';
    *to = '\0';
    return key;
}

enum fc_err fc_part_each_reference(struct fc_span main_key, struct fc_span document,
                                   enum fc_err (*each)(void *ctx, struct fc_span key), void *ctx)
{
    enum fc_err err = FC_OK;
    if (document.len == 0)
        return FC_OK;
    const uint8_t *at = document.data, *end = document.data + document.len, *found;
    while (err == FC_OK &&
           (found = memmem(at, (size_t)(end - at), marker, MARKER_LEN)) != nullptr) {
        at = found + MARKER_LEN;
        while (at < end && is_binary_digit(*at))
            at++;
        /* The main key and a separator must precede the marker. */
        if ((size_t)(found - document.data) < main_key.len + 1)
            continue;
        const uint8_t *start = found - 1 - main_key.len;
        struct fc_span key = fc_span(start, (size_t)(at - start));
        if (main_key.len > 0 && fc_span_eq(fc_part_whole(key), main_key))
            err = each(ctx, key);
    }
    return err;
}

static enum fc_err stop_at_first(void *ctx, struct fc_span key)
{
    (void)ctx, (void)key;
    return FC_E_AGAIN;
}

bool fc_part_has(struct fc_span main_key, struct fc_span document)
{
    return fc_part_each_reference(main_key, document, stop_at_first, nullptr) == FC_E_AGAIN;
}

bool fc_part_next_reference(struct fc_span *text, struct fc_span *digits)
{
    const uint8_t *found =
        text->len > 0 ? memmem(text->data, text->len, marker, MARKER_LEN) : nullptr;
    if (!found)
        return false;
    const uint8_t *start = found + MARKER_LEN, *at = start, *end = text->data + text->len;
    while (at < end && is_binary_digit(*at))
        at++;
    *digits = fc_span(start, (size_t)(at - start));
    *text = fc_span(at, (size_t)(end - at));
    return true;
}
