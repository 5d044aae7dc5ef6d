/* Reads the fields of CSV: RFC 4180, with any separator, and with the liberties that people and
 * spreadsheet programs take. A `separator` is a string of one or more bytes;
 * " " stands for a space or a tab. */
#ifndef FC_STORE_UTIL_CSV_H
#define FC_STORE_UTIL_CSV_H

#include "store/util/bytes.h"

struct fc_csv_field {
    /* Points into the input. If the field is quoted, this lacks the outer quotation marks, but the
     * inner ones are still doubled. */
    struct fc_span text;
    bool is_quoted;
    bool is_unclosed; /* it opens a quotation that does not end, and was read as unquoted */
};

/* Takes a field from the start of `*rest`, up to a separator or the end of the line. Blanks around
 * a quoted field are ignored. If more text follows a quoted part, as in `"Open" data`, the field is
 * read as unquoted. */
struct fc_csv_field fc_csv_take_field(struct fc_span *rest, const char *separator);

/* Takes the separator from the start of `*rest`. Returns false if it is not there. */
bool fc_csv_take_separator(struct fc_span *rest, const char *separator);

/* Takes the rest of the line, and returns it without its end, which is LF, CRLF or CR. */
struct fc_span fc_csv_take_line(struct fc_span *rest);

/* Turns the doubled quotation marks of a quoted field's text into single ones, in place. Returns
 * the new length. */
size_t fc_csv_unquote(uint8_t *text, size_t len);

#endif
