/* Recognises countries in the text of cells. Codes are static strings. */
#ifndef FC_NODE_FORMATS_SHEET_WORDS_COUNTRY_NAMES_H
#define FC_NODE_FORMATS_SHEET_WORDS_COUNTRY_NAMES_H

#include "store/util/bytes.h"

/* Returns the code of the country that the text names, or "EU" or "EEA". Returns NULL if it names
 * none. */
const char *fc_sheet_find_country(struct fc_span text);

enum { FC_SHEET_COUNTRY_CODES = 26 * 26 + 1 }; /* all pairs of letters, and "EEA" */

/* A set of countries, in the order in which they were added. A zeroed one is empty. */
struct fc_sheet_countries {
    size_t count;
    const char *codes[FC_SHEET_COUNTRY_CODES];
};

bool fc_sheet_has_country(const struct fc_sheet_countries *set, const char *code);

/* Adds the countries of a text such as "US, Ireland". Returns whether it has nothing else, and is
 * not empty. */
bool fc_sheet_add_countries(struct fc_sheet_countries *set, struct fc_span text);

/* Finds the next round or square brackets in `*rest`, and advances past them. Brackets that are not
 * closed reach to the end. Returns false if there are none. */
bool fc_sheet_next_brackets(struct fc_span *rest, struct fc_span *inside);

#endif
