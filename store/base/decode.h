/* Text as programs save it. Editors of Windows begin a file with a byte order mark, PowerShell
 * writes UTF-16, and some end it with a zero byte or Ctrl-Z; none of that is part of what is said.
 */
#ifndef FC_STORE_BASE_DECODE_H
#define FC_STORE_BASE_DECODE_H

#include "store/base/bytes.h"

enum fc_encoding {
    FC_ENCODING_UTF8,
    FC_ENCODING_UTF16_LE,
    FC_ENCODING_UTF16_BE,
};
enum {
    FC_ENCODING_HEAD_BYTES = 3, /* of a text that tell its encoding */
    FC_CTRL_Z = 0x1a,           /* ends files of DOS */
};

/* By its mark, or by the zero byte beside a first character that JSON or XML can begin with;
 * `*mark` is the length of the mark. */
enum fc_encoding fc_encoding_of(struct fc_span head, size_t *mark);
/* Appends UTF-16 as UTF-8. What is no character becomes a byte that UTF-8 does not have, so that
 * whoever reads on names the place. */
void fc_decode_utf16(enum fc_encoding encoding, struct fc_span bytes, struct fc_buf *out);
/* `*text`: the same bytes without what does not belong to it, or, of UTF-16, what `hold` has then.
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_decode(struct fc_span bytes, struct fc_buf *hold, struct fc_span *text);

#endif
