/* Parses dates and numbers as people write them in Europe. Each parser applies one convention, such
 * as day first or decimal comma, and returns false if the text does not fit it. Callers try both
 * conventions to detect ambiguous text. */
#ifndef FC_NODE_FORMATS_SHEET_WORDS_LOCAL_H
#define FC_NODE_FORMATS_SHEET_WORDS_LOCAL_H

#include "store/util/bytes.h"

enum {
    FC_LOCAL_BYTES = 64,
    FC_LOCAL_PRECISION = 15, /* the significant digits that spreadsheet programs keep */
};

/* Parses a date, and writes it as an xsd:gYear, gYearMonth, date or dateTime. `month_first` applies
 * to 01/02/2024 and 01-02-2024, but 01.02.2024 always starts with the day. `language` decides the
 * meaning of ambiguous month names. */
bool fc_local_parse_date(const char *text, bool month_first, const char *language,
                         char out[FC_LOCAL_BYTES]);

/* Returns the datatype IRI of a date that fc_local_parse_date wrote. */
const char *fc_local_date_type(const char *date);

/* Whether one of the EU's languages, such as "de", writes 12,5 for 12.5. */
static inline bool fc_local_has_decimal_comma(const char *language)
{
    return !strstr("en ga mt", language);
}

/* Parses a size such as "1,5 MB", and writes it as a number of bytes. `unit` applies if the text
 * has none. */
bool fc_local_parse_size(const char *text, bool decimal_comma, const char *unit,
                         char out[FC_LOCAL_BYTES]);
bool fc_local_is_size_unit(const char *text);

/* Parses a number that begins the text, and writes the text with a plain decimal number instead. */
bool fc_local_parse_leading_number(const char *text, bool decimal_comma, char out[FC_LOCAL_BYTES]);

/* Parses a price, and writes it as an xsd:decimal. `currency` gets the code of the currency in the
 * text, or "". "Free" is 0. */
bool fc_local_parse_price(const char *text, bool decimal_comma, char out[FC_LOCAL_BYTES],
                          char currency[4]);

/* Writes the ISO 4217 code for a code or a symbol. */
bool fc_local_parse_currency(struct fc_span text, char out[4]);

/* Parses an unsigned number without grouping: 007, 1,10 or 1.5E+03. Unless `range` is NULL, it gets
 * the lowest and highest number that a spreadsheet program could have rounded to this text. If no
 * program would write the text, range[0] > range[1]. */
bool fc_local_parse_number(const char *text, double *value, double range[2]);

/* Returns a canonical form, which is equal for texts that a spreadsheet program takes for the same
 * number or date. The result is `out`, or `text` itself if it is neither. */
const char *fc_local_canonical(const char *text, char out[FC_LOCAL_BYTES]);

/* Whether a spreadsheet program may have turned `original` into `text`, as 1.10 into 1.1. */
bool fc_local_is_reformatted(const char *original, const char *text);

/* The length of the space that the text starts with, which may be a no-break space; or 0. */
size_t fc_local_space_length(struct fc_span text);

/* Whether the text says that there is no value, as "-" and "n/a" do. */
bool fc_local_is_placeholder(const char *text);

#endif
