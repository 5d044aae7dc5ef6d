/* What a value means under a number format: the number that it shows, at full precision, and the
 * unit beside it. Formats are given as codes (format_code.h), and "" is the format "General". */
#ifndef FC_NODE_FORMATS_TABLE_NUMBER_FORMAT_H
#define FC_NODE_FORMATS_TABLE_NUMBER_FORMAT_H

#include "node/formats/table/format_code.h"

enum {
    FC_NUMBER_BYTES = 32,
    /* This holds all the text of a code, and a padded number. */
    FC_SHOWN_BYTES = FC_FORMAT_CODE_BYTES_MAX + 128,
};

/* Stands for a format that a file refers to but lacks. No number can be read with it. */
#define FC_FORMAT_UNDEFINED "[undefined]"

enum fc_shown_kind {
    FC_SHOWN_UNCLEAR, /* the format cannot be interpreted */
    FC_SHOWN_HIDDEN,  /* the format shows nothing of a value other than zero */
    FC_SHOWN_AS_NUMBER,
    FC_SHOWN_AS_TEXT, /* such as "on request" or "123-456"; "" for a hidden zero */
    FC_SHOWN_AS_DATE, /* the value counts days */
    FC_SHOWN_AS_TIME,
};

struct fc_shown {
    enum fc_shown_kind kind;
    /* All that the cell shows, such as "$12.50/month". A number in it has a decimal point and no
     * grouping. It is rounded only to the 15 digits that spreadsheet programs work with. */
    char text[FC_SHOWN_BYTES];
    char number[FC_NUMBER_BYTES]; /* that number alone, without padding: "12.5" */
    /* The words beside it. An ambiguous currency symbol is replaced with the code that the format's
     * locale gives: "CAD/month". */
    char unit[FC_SHOWN_BYTES];
};

/* `currency` is the ISO 4217 code that the format's currency symbol is known to mean, or "". */
void fc_number_format_show(const char *code, double value, const char *currency,
                           struct fc_shown *out);

/* Whether the format shows text otherwise than as it is. If so, sets the section that applies. */
bool fc_number_format_changes_text(const char *code, struct fc_format_section *section);

/* Returns the code of a built-in format (ECMA-376, part 1, 18.8.30), or FC_FORMAT_UNDEFINED. */
const char *fc_number_format_built_in(unsigned long id);

#endif
