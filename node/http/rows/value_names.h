/* Display names for a description's coded values, in the reader's language. */
#ifndef FC_NODE_HTTP_ROWS_VALUE_NAMES_H
#define FC_NODE_HTTP_ROWS_VALUE_NAMES_H

#include "node/http/rows/fact_rows.h"

enum fc_value_form {
    FC_VALUE_NAME,     /* its name; none if it has only an IRI */
    FC_VALUE_FORMAT,   /* its name, else the end of its IRI */
    FC_VALUE_LINK,     /* its name, else its IRI */
    FC_VALUE_PLACE,    /* as fc_value_place_name */
    FC_VALUE_LANGUAGE, /* a language's name */
    FC_VALUE_THEME,    /* its translation, else its label */
};

/* Returns the value's display name, which is empty if there is no meaningful one. It is static or
 * borrowed from `value`. If `prefix` is not NULL, the messages "<prefix>.<code>" translate the
 * codes. `language` is the document's own. */
struct fc_span fc_value_name(const struct fc_row_reader *reader, const char *language,
                             const struct fc_desc_value *value, enum fc_value_form form,
                             const char *prefix);

/* Returns the display name of a place, given its label or its value in the search filter. It is
 * empty for a code that has no name, such as "DE212" or "sws.geonames.org/2510769". */
struct fc_span fc_value_place_name(const struct fc_words *words, struct fc_span place);

#endif
