/* Dates and numbers as people write them in Europe. Each parser takes one convention; a text that
 * has two different readings is ambiguous. */
#ifndef FC_NODE_FORMATS_SHEET_LOCAL_H
#define FC_NODE_FORMATS_SHEET_LOCAL_H

#include "store/util/bytes.h"

enum { FC_LOCAL_BYTES = 64 };

/* Writes an xsd:gYear, gYearMonth, date or dateTime. `month_first` applies to 01/02/2024 and
 * 01-02-2024; 01.02.2024 always starts with the day. `language` settles month names. */
bool fc_local_date(const char *text, bool month_first, const char *language,
                   char out[FC_LOCAL_BYTES]);
/* The datatype of what fc_local_date wrote. */
const char *fc_local_date_type(const char *date);

/* Whether one of the EU's languages, such as "de", writes 12,5 for 12.5. */
static inline bool fc_local_has_decimal_comma(const char *language)
{
    return !strstr("en ga mt", language);
}
/* Writes a number of bytes. `unit`, such as "MB", applies if the text has none. */
bool fc_local_bytes(const char *text, bool decimal_comma, const char *unit,
                    char out[FC_LOCAL_BYTES]);
bool fc_local_is_size_unit(const char *text);
/* Writes an xsd:decimal, and the currency that the text names, or "". "Free" is 0. */
bool fc_local_price(const char *text, bool decimal_comma, char out[FC_LOCAL_BYTES],
                    char currency[4]);
/* Writes the ISO 4217 code for a code or a symbol. */
bool fc_local_currency(struct fc_span text, char out[4]);
/* Reads an unsigned number without grouping: 007, 1,10 or 1.5E+03. The range, which may be NULL,
 * gets the numbers that a spreadsheet program could have written like that; it may be empty. */
bool fc_local_number(const char *text, double *value, double range[2]);
/* Returns the same for texts that a spreadsheet program takes for the same number or date: `out`,
 * or else `text` itself. */
const char *fc_local_plain(const char *text, char out[FC_LOCAL_BYTES]);
/* Whether a spreadsheet program may have turned `original` into `text`, as 1.10 into 1.1. */
bool fc_local_is_reformatted(const char *original, const char *text);
/* The length of the space that the text starts with, which may be a no-break space; or 0. */
size_t fc_local_space(struct fc_span text);
/* Whether the text says that there is no value, as "-" and "n/a" do. */
bool fc_local_is_nothing(const char *text);

#endif
