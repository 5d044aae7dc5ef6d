/* UTF-8 helpers, and validation of strings that are signed or sent to peers. */
#ifndef FC_STORE_UTIL_TEXT_H
#define FC_STORE_UTIL_TEXT_H

#include "store/util/bytes.h"

/* Whether `endpoint` is "tcp://host:port". The host is a DNS name, an IPv4 address or an IPv6
 * address in brackets, and the port is 1 to 65535. */
bool fc_endpoint_valid(struct fc_span endpoint);

/* Whether `text` is `len_min` to `len_max` bytes of UTF-8 without control characters, as text in
 * records must be. */
bool fc_text_valid(struct fc_span text, size_t len_min, size_t len_max);

/* The number of code points in UTF-8 text. */
size_t fc_utf8_length(struct fc_span text);

/* The length of the longest prefix of at most `bytes_max` bytes that splits no character. */
size_t fc_utf8_fit(struct fc_span text, size_t bytes_max);

/* Writes a code point as UTF-8, and returns its length of 1 to 4 bytes. */
static inline size_t fc_utf8_put(uint8_t *out, uint32_t code)
{
    static const uint8_t lead_bits[] = {0, 0, 0xc0, 0xe0, 0xf0}; /* of the first byte, by length */
    unsigned len = 4;
    if (code < 0x80)
        len = 1;
    else if (code < 0x800)
        len = 2;
    else if (code < 0x10000)
        len = 3;

    for (unsigned i = len - 1; i > 0; i--) {
        out[i] = (uint8_t)(0x80 | (code & 0x3f));
        code >>= 6;
    }
    out[0] = (uint8_t)(lead_bits[len] | code);
    return len;
}

/* Whether `text` begins with a control that changes the direction of writing: U+202A to U+202E, or
 * U+2066 to U+2069. Each takes three bytes. */
static inline bool fc_utf8_begins_bidi_control(struct fc_span text)
{
    const uint8_t *c = text.data;
    return text.len >= 3 && c[0] == 0xe2 &&
           ((c[1] == 0x80 && c[2] >= 0xaa && c[2] <= 0xae) ||
            (c[1] == 0x81 && c[2] >= 0xa6 && c[2] <= 0xa9));
}

#endif
