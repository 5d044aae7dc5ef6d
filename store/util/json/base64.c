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

static int url_digit(uint8_t c)
{
    if (c >= 'A' && c <= 'Z')
        return c - 'A';
    if (c >= 'a' && c <= 'z')
        return c - 'a' + 26;
    if (c >= '0' && c <= '9')
        return c - '0' + 52;
    return c == '-' ? 62 : c == '_' ? 63 : -1;
}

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
    for (size_t i = 0; i < text.len; i++) {
        int digit = url_digit(text.data[i]);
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
