#include "store/util/text_encoding.h"

#include "store/util/text.h"

enum { INVALID_UTF8_BYTE = 0xff };

enum fc_encoding fc_encoding_of(struct fc_span head, size_t *bom_len)
{
    static const struct {
        char bytes[4];
        uint8_t len, bom_len;
        enum fc_encoding encoding;
    } signatures[] = {
        {"\xef\xbb\xbf", 3, 3, FC_ENCODING_UTF8}, {"\xff\xfe", 2, 2, FC_ENCODING_UTF16_LE},
        {"\xfe\xff", 2, 2, FC_ENCODING_UTF16_BE}, {"{\0", 2, 0, FC_ENCODING_UTF16_LE},
        {"[\0", 2, 0, FC_ENCODING_UTF16_LE},      {"\0{", 2, 0, FC_ENCODING_UTF16_BE},
        {"\0[", 2, 0, FC_ENCODING_UTF16_BE},      {"<\0", 2, 0, FC_ENCODING_UTF16_LE},
        {"\0<", 2, 0, FC_ENCODING_UTF16_BE},
    };
    for (size_t i = 0; i < sizeof signatures / sizeof signatures[0]; i++) {
        if (fc_span_begins(head, fc_span(signatures[i].bytes, signatures[i].len))) {
            *bom_len = signatures[i].bom_len;
            return signatures[i].encoding;
        }
    }
    *bom_len = 0;
    return FC_ENCODING_UTF8;
}

/* Reads a UTF-16 code unit (RFC 2781). */
static uint32_t unit_at(enum fc_encoding encoding, const uint8_t *at)
{
    return encoding == FC_ENCODING_UTF16_BE ? (uint32_t)at[0] << 8 | at[1]
                                            : (uint32_t)at[1] << 8 | at[0];
}

static bool is_high_surrogate(uint32_t unit)
{
    return unit >= 0xd800 && unit < 0xdc00;
}

static bool is_low_surrogate(uint32_t unit)
{
    return unit >= 0xdc00 && unit < 0xe000;
}

void fc_decode_utf16(enum fc_encoding encoding, struct fc_span bytes, struct fc_buf *out)
{
    size_t at = 0;
    size_t reserved = bytes.len / 2 * 3 + 1; /* 3 bytes per code unit, and 1 for an odd last byte */
    uint8_t *utf8 = fc_buf_extend(out, reserved);
    size_t len = 0;
    if (!utf8)
        return;

    while (at + 1 < bytes.len) {
        uint32_t unit = unit_at(encoding, bytes.data + at);
        uint32_t next = at + 3 < bytes.len ? unit_at(encoding, bytes.data + at + 2) : 0;
        at += 2;
        if (is_high_surrogate(unit) && is_low_surrogate(next)) {
            unit = 0x10000 + ((unit - 0xd800) << 10) + (next - 0xdc00);
            at += 2;
        }
        if (is_high_surrogate(unit) || is_low_surrogate(unit))
            utf8[len++] = INVALID_UTF8_BYTE;
        else
            len += fc_utf8_put(utf8 + len, unit);
    }

    /* An odd last byte is invalid, unless it is an end marker. */
    if (at < bytes.len && bytes.data[at] != '\0' && bytes.data[at] != FC_CTRL_Z)
        utf8[len++] = INVALID_UTF8_BYTE;
    out->len -= reserved - len;
}

enum fc_err fc_decode(struct fc_span bytes, struct fc_buf *converted, struct fc_span *text)
{
    size_t bom_len;
    enum fc_encoding encoding = fc_encoding_of(bytes, &bom_len);
    *text = bom_len > 0 ? fc_span(bytes.data + bom_len, bytes.len - bom_len) : bytes;
    if (encoding != FC_ENCODING_UTF8) {
        fc_buf_clear(converted);
        fc_decode_utf16(encoding, *text, converted);
        *text = fc_buf_span(converted);
    }
    while (text->len > 0 &&
           (text->data[text->len - 1] == '\0' || text->data[text->len - 1] == FC_CTRL_Z)) {
        text->len--;
    }
    if (encoding == FC_ENCODING_UTF8)
        return FC_OK;
    return fc_buf_check(converted);
}
