#include "store/util/json/base64.h"

#include <sodium.h>
#include <string.h>

static void encode(struct fc_span bytes, int variant, struct fc_buf *out)
{
    size_t size = sodium_base64_encoded_len(bytes.len, variant);
    char *text = bytes.len > 0 ? (char *)fc_buf_extend(out, size) : NULL;
    if (!text)
        return;
    sodium_bin2base64(text, size, bytes.data, bytes.len, variant);
    out->len--; /* the terminating NUL */
}

enum fc_err fc_base64_decode(struct fc_span text, struct fc_buf *out)
{
    if (text.len == 0)
        return FC_OK;
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] >= 0x80) /* libsodium 1.0.18 accepts these where char is signed */
            return FC_E_FORMAT;
    size_t capacity = text.len * 3 / 4, len = 0;
    uint8_t *bytes = fc_buf_extend(out, capacity);
    if (!bytes)
        return FC_E_NOMEM;
    const char *chars = (const char *)text.data;
    int variant = chars[text.len - 1] == '=' ? sodium_base64_VARIANT_ORIGINAL
                                             : sodium_base64_VARIANT_ORIGINAL_NO_PADDING;
    bool valid =
        sodium_base642bin(bytes, capacity, chars, text.len, NULL, &len, NULL, variant) == 0;
    out->len -= valid ? capacity - len : capacity;
    return valid ? FC_OK : FC_E_FORMAT;
}

void fc_base64_encode(struct fc_span bytes, struct fc_buf *out)
{
    encode(bytes, sodium_base64_VARIANT_ORIGINAL, out);
}

void fc_base64url_encode(struct fc_span bytes, struct fc_buf *out)
{
    encode(bytes, sodium_base64_VARIANT_URLSAFE_NO_PADDING, out);
}

/* Each digit's value plus one. Branches on the kind of digit would often be mispredicted. */
#define EIGHT(c, n) [c] = (n) + 1, (n) + 2, (n) + 3, (n) + 4, (n) + 5, (n) + 6, (n) + 7, (n) + 8
static const uint8_t url_digits[256] = {
    EIGHT('A', 0),  EIGHT('I', 8),  EIGHT('Q', 16), 25, 26,
    EIGHT('a', 26), EIGHT('i', 34), EIGHT('q', 42), 51, 52,
    EIGHT('0', 52), 61, 62, ['-'] = 63, ['_'] = 64};
#undef EIGHT

/* Every JWT passes through this decoder, and libsodium's constant-time one is several times slower:
 * see read_base64url_mb_per_s in tests/bench/bench_read.c. */
enum fc_err fc_base64url_decode(struct fc_span text, struct fc_buf *out)
{
    uint32_t bits = 0;
    unsigned count = 0;
    if (text.len < 2 || text.len % 4 == 1)
        return text.len == 0 ? FC_OK : FC_E_FORMAT;
    uint8_t *to = fc_buf_extend(out, text.len * 3 / 4);
    if (!to)
        return FC_E_NOMEM;
    size_t i = 0;
    for (; i + 4 <= text.len; i += 4, to += 3) {
        const uint8_t *in = text.data + i;
        const int digits[] = {url_digits[in[0]] - 1, url_digits[in[1]] - 1, url_digits[in[2]] - 1,
                              url_digits[in[3]] - 1};
        if ((digits[0] | digits[1] | digits[2] | digits[3]) < 0)
            return FC_E_FORMAT;
        to[0] = (uint8_t)(digits[0] << 2 | digits[1] >> 4);
        to[1] = (uint8_t)(digits[1] << 4 | digits[2] >> 2);
        to[2] = (uint8_t)(digits[2] << 6 | digits[3]);
    }
    for (; i < text.len; i++) {
        int digit = url_digits[text.data[i]] - 1;
        if (digit < 0)
            return FC_E_FORMAT;
        bits = bits << 6 | (uint32_t)digit;
        count += 6;
        if (count >= 8) {
            count -= 8;
            *to++ = (uint8_t)(bits >> count);
        }
    }
    return bits & ((1u << count) - 1) ? FC_E_FORMAT : FC_OK;
}

enum fc_err fc_base64_any_decode(const char *text, struct fc_buf *out)
{
    struct fc_buf url = {0};
    size_t len = strcspn(text, "=");
    uint8_t *to = fc_buf_extend(&url, len);
    for (size_t i = 0; to && i < len; i++)
        to[i] = (uint8_t)(text[i] == '+' ? '-' : text[i] == '/' ? '_' : text[i]);
    enum fc_err err = to ? fc_base64url_decode(fc_buf_span(&url), out) : FC_E_NOMEM;
    fc_buf_finish(&url);
    return err;
}
