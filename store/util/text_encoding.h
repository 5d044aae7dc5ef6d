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

/* Appends UTF-16 as UTF-8. An invalid character becomes an invalid UTF-8 byte, so that the parser
 * reports its position. */
void fc_decode_utf16(enum fc_encoding encoding, struct fc_span bytes, struct fc_buf *out);

/* Sets `*text` to the input as UTF-8, without byte order mark and end markers. It points into
 * `bytes`, or for UTF-16 into the caller's buffer `converted`. Can fail with FC_E_NOMEM. */
enum fc_err fc_decode(struct fc_span bytes, struct fc_buf *converted, struct fc_span *text);

#endif
