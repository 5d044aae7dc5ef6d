/* Display names for the values in an entry's description, such as its licences, formats and places,
 * in the reader's language. A value may have a code from a known list, an IRI, and labels. */
#ifndef FC_NODE_CONTROL_ROWS_VALUE_NAMES_H
#define FC_NODE_CONTROL_ROWS_VALUE_NAMES_H

#include "node/control/rows/fact_rows.h"

/* Selects how a value is named. */
enum fc_value_form {
    FC_VALUE_NAME,     /* its name; none if it has only an IRI */
    FC_VALUE_FORMAT,   /* its name, else the end of its IRI */
    FC_VALUE_LINK,     /* its name, else its IRI */
    FC_VALUE_PLACE,    /* as fc_value_place_name */
    FC_VALUE_LANGUAGE, /* a language's name */
    FC_VALUE_THEME,    /* its translation, else its label */
};

/* Returns the value's display name, which is empty if there is no meaningful one. The name is
 * static or borrowed from `value`. `language` is the language of the document. If `prefix` is not
 * NULL, the value's code is translated by looking up the message "<prefix>.<code>". */
struct fc_span fc_value_name(const struct fc_row_reader *reader, const char *language,
                             const struct fc_desc_value *value, enum fc_value_form form,
                             const char *prefix);

/* Returns the display name of a place, given its label or its value in the search filter. It is
 * empty for a code that has no name, such as "DE212" or "sws.geonames.org/2510769". */
struct fc_span fc_value_place_name(const struct fc_words *words, struct fc_span place);

#endif
