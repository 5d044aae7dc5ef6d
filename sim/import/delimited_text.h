/* Reads delimited text row by row. Fields may be in double quotes. Lines that start with # or %
 * are comments, and so is the rest of a line from a field that starts with #. */
#ifndef FC_SIM_IMPORT_DELIMITED_TEXT_H
#define FC_SIM_IMPORT_DELIMITED_TEXT_H

#include "store/util/bytes.h"

/* The number of rows from which separators, formats and headers are detected. */
enum { FC_SAMPLE_ROWS = 200 };

/* Initialise `rest` and `separator`; everything else starts as zero. */
struct fc_delimited_reader {
    struct fc_span rest;    /* the unread text, which is borrowed */
    const char *separator;  /* " ": any run of spaces and tabs */
    unsigned line;          /* the line number of the current row, from 1 */
    struct fc_span raw;     /* the current row's line, before it was split */
    struct fc_span comment; /* the last comment line before it, without the # */
    struct fc_span *fields; /* trimmed and unquoted; valid until the next row */
    size_t count, cap;      /* the length and capacity of `fields` */
    struct fc_buf unquoted; /* storage for the fields that were quoted */
    bool failed;            /* out of memory */
};

void fc_delimited_finish(struct fc_delimited_reader *reader);

/* Moves to the next row with content. False at the end, or when out of memory. */
bool fc_delimited_next_row(struct fc_delimited_reader *reader);

/* The separator that the text uses; a static string. */
const char *fc_delimited_detect_separator(struct fc_span text);

/* Returns a field of the current row, for parsing as a number. Files that use ";" as their
 * separator may have decimal commas, so in those "1,5" is returned as "1.5". The result then points
 * into `scratch`. */
struct fc_span fc_delimited_decimal_field(const struct fc_delimited_reader *reader, size_t column,
                                          char scratch[64]);

#endif
