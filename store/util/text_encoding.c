#include "store/util/text_encoding.h"

#include <errno.h>
#include <iconv.h>

#include "store/util/ascii.h"

enum { PIECE_BYTES = 8 * 1024 };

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

const char *fc_encoding_name(enum fc_encoding encoding)
{
    static const char *const names[] = {[FC_ENCODING_UTF8] = "UTF-8",
                                        [FC_ENCODING_UTF16_LE] = "UTF-16LE",
                                        [FC_ENCODING_UTF16_BE] = "UTF-16BE"};
    return names[encoding];
}

static bool is_end_marker(uint8_t byte)
{
    return byte == '\0' || byte == FC_CTRL_Z;
}

enum fc_err fc_decode_in_pieces(const char *encoding, struct fc_span bytes,
                                enum fc_err (*append)(void *out, struct fc_span piece), void *out)
{
    const bool is_utf16 = fc_ascii_begins(fc_span_str(encoding), "UTF-16");
    const size_t unit_bytes = is_utf16 ? 2 : 1;
    const struct fc_span replacement = fc_span_str(is_utf16 ? "\xff" : "\xef\xbf\xbd");
    /* Some programs end even UTF-16 with a marker of one byte. */
    if (bytes.len % unit_bytes != 0 && is_end_marker(bytes.data[bytes.len - 1]))
        bytes.len--;

    iconv_t converter = iconv_open("UTF-8", encoding);
    if ((intptr_t)converter == -1)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    while (bytes.len > 0 && err == FC_OK) {
        union {
            const uint8_t *bytes;
            char *chars; /* iconv only reads them */
        } from = {bytes.data};
        char piece[PIECE_BYTES], *to = piece;
        size_t space = sizeof piece;
        const bool is_invalid =
            iconv(converter, &from.chars, &bytes.len, &to, &space) == (size_t)-1 && errno != E2BIG;
        bytes.data = from.bytes;
        err = append(out, fc_span(piece, sizeof piece - space));
        if (err == FC_OK && is_invalid) {
            err = append(out, replacement);
            bytes = fc_span_from(bytes, unit_bytes);
        }
    }
    iconv_close(converter);
    return err;
}

static enum fc_err append_to_buffer(void *out, struct fc_span piece)
{
    fc_buf_append(out, piece.data, piece.len);
    return fc_buf_check(out);
}

enum fc_err fc_decode_as(const char *encoding, struct fc_span bytes, struct fc_buf *out)
{
    return fc_decode_in_pieces(encoding, bytes, append_to_buffer, out);
}

enum fc_err fc_decode(struct fc_span bytes, struct fc_buf *converted, struct fc_span *text)
{
    size_t bom_len;
    enum fc_encoding encoding = fc_encoding_of(bytes, &bom_len);
    *text = bom_len > 0 ? fc_span(bytes.data + bom_len, bytes.len - bom_len) : bytes;
    enum fc_err err = FC_OK;
    if (encoding != FC_ENCODING_UTF8) {
        fc_buf_clear(converted);
        err = fc_decode_as(fc_encoding_name(encoding), *text, converted);
        *text = fc_buf_span(converted);
    }
    while (text->len > 0 && is_end_marker(text->data[text->len - 1]))
        text->len--;
    return err;
}
