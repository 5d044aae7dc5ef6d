/* Finds the boundaries of the documents in a file without parsing them, so that a syntax error in
 * one document does not affect the others. */
#ifndef FC_NODE_FORMATS_INPUT_ELEMENTS_H
#define FC_NODE_FORMATS_INPUT_ELEMENTS_H

#include "store/base/bytes.h"

/* Past blanks, and the marks that are left between files that were put together. */
size_t fc_elements_skip_blanks(struct fc_span text, size_t pos);
/* Without the blanks at its end. */
struct fc_span fc_elements_trim(struct fc_span text);
/* Past the object or array that begins at `pos`. A bracket that was forgotten within is taken to be
 * there when one around it closes. */
size_t fc_elements_value_end(struct fc_span text, size_t pos);

/* Elements of an array as they stand, also of one that is no JSON. */
struct fc_elements {
    struct fc_span text;
    size_t pos;
    bool ended; /* by its bracket */
};
struct fc_elements fc_elements_of(struct fc_span array);
/* False at the end. What a comma too many leaves open has no bytes. */
bool fc_elements_next(struct fc_elements *elements, struct fc_span *element);

#endif
