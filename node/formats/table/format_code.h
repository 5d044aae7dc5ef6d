/* Parser for the number format codes of ECMA-376, part 1, 18.8.31, such as #,##0.00 "€";[Red]-0.
 * A code has up to four sections, separated by semicolons, and a cell's value selects one of them.
 * All spans point into the code. */
#ifndef FC_NODE_FORMATS_TABLE_FORMAT_CODE_H
#define FC_NODE_FORMATS_TABLE_FORMAT_CODE_H

#include "store/util/bytes.h"

enum { FC_FORMAT_CODE_BYTES_MAX = 512 }; /* Excel allows 255 characters */

enum fc_format_kind {
    FC_FORMAT_UNCLEAR, /* it is invalid, or spreadsheet programs disagree on what it shows */
    FC_FORMAT_LITERAL, /* it shows only its own text, or nothing */
    FC_FORMAT_NUMBER,
    FC_FORMAT_PATTERN, /* its own text continues or divides the digits: 000-000, 0"000" */
    FC_FORMAT_DATE,
    FC_FORMAT_TIME,
    FC_FORMAT_TEXT, /* it has @, which stands for the cell's text */
};

struct fc_format_section {
    enum fc_format_kind kind;
    struct fc_span code;
    struct fc_span before, after; /* the parts of `code` around the number */
    int exponent;                 /* it shows the value times ten to this power */
    unsigned digits, decimals;    /* the zeros that it shows before and after the point */
};

/* Removes the next item from a code: a quotation, a part in brackets, a character with the escape
 * before it, the word "General", or a plain character. `*code` must not be empty. */
struct fc_span fc_format_code_take(struct fc_span *code);

/* Returns the text that an item shows. It is empty for a digit placeholder, a colour or padding,
 * and is the symbol for a currency such as [$€-407]. */
struct fc_span fc_format_code_literal(struct fc_span item);

/* Whether an item is 0, # or ?. */
bool fc_format_code_is_placeholder(struct fc_span item);

/* Returns the section that shows a number. */
struct fc_format_section fc_format_code_for_number(const char *code, double value);

/* Finds the section that shows text. Returns false if there is none, so that text is shown as it
 * is. */
bool fc_format_code_for_text(const char *code, struct fc_format_section *out);

#endif
