/* Text encoding detection and conversion. Windows editors start a file with a byte order mark,
 * PowerShell writes UTF-16, and some programs end a file with a zero byte or Ctrl-Z; none of these
 * is part of the content. */
#ifndef FC_STORE_UTIL_TEXT_ENCODING_H
#define FC_STORE_UTIL_TEXT_ENCODING_H

#include "store/util/bytes.h"

enum fc_encoding {
    FC_ENCODING_UTF8,
    FC_ENCODING_UTF16_LE,
    FC_ENCODING_UTF16_BE,
};

enum {
    FC_ENCODING_HEAD_BYTES = 3, /* needed to detect the encoding */
    FC_CTRL_Z = 0x1a,           /* DOS end-of-file marker */
};

/* Detects the encoding from the byte order mark, or from the zero byte next to a character that can
 * start JSON or XML. Sets `*bom_len` to the length of the mark. */
enum fc_encoding fc_encoding_of(struct fc_span head, size_t *bom_len);

/* Returns the name by which iconv knows the encoding. */
const char *fc_encoding_name(enum fc_encoding encoding);

/* Appends `bytes` as UTF-8. `encoding` is iconv's name of a code page, or of UTF-16 with its byte
 * order. A byte that the code page does not assign becomes U+FFFD. Invalid UTF-16 becomes an
 * invalid UTF-8 byte, so that the parser reports its position. Fails with FC_E_NOMEM, also if the
 * converter cannot be loaded: that is no verdict on the text. */
enum fc_err fc_decode_as(const char *encoding, struct fc_span bytes, struct fc_buf *out);

/* The same, but passes the result to `append` in pieces, and stops at its first error. */
enum fc_err fc_decode_in_pieces(const char *encoding, struct fc_span bytes,
                                enum fc_err (*append)(void *out, struct fc_span piece), void *out);

/* Sets `*text` to the input as UTF-8, without byte order mark and end markers. It points into
 * `bytes`, or for UTF-16 into the caller's buffer `converted`. It never guesses a code page, so
 * every node gets the same text. Can fail with FC_E_NOMEM. */
enum fc_err fc_decode(struct fc_span bytes, struct fc_buf *converted, struct fc_span *text);

#endif
