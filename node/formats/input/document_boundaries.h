/* Finds the boundaries of the documents in a file without parsing them, so that a syntax error in
 * one document does not affect the others. */
#ifndef FC_NODE_FORMATS_INPUT_DOCUMENT_BOUNDARIES_H
#define FC_NODE_FORMATS_INPUT_DOCUMENT_BOUNDARIES_H

#include "store/util/bytes.h"

/* Returns the first position from `pos` on that is neither white space nor a byte order mark. Such
 * marks occur between concatenated files. */
size_t fc_elements_skip_blanks(struct fc_span text, size_t pos);

/* Removes trailing white space. */
struct fc_span fc_elements_trim(struct fc_span text);

/* Returns the position after the JSON object or array that begins at `pos`. If an outer bracket
 * closes, the inner ones that are still open count as closed. */
size_t fc_elements_value_end(struct fc_span text, size_t pos);

/* Iterator over the raw elements of an array, even a malformed one. */
struct fc_elements {
    struct fc_span text;
    size_t pos; /* of the "[" or "," before the next element */
    bool ended; /* its closing bracket was found */
};

struct fc_elements fc_elements_of(struct fc_span array);

/* Finds the next element, which points into the text. Returns false at the end. An extra comma
 * yields an empty element. */
bool fc_elements_next(struct fc_elements *elements, struct fc_span *element);

#endif
