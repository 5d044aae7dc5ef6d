/* Decides most comparisons of a collation from the first letters that differ, several times faster
 * than ICU. It knows the Latin, Greek and Cyrillic alphabets, and takes their weights from ICU. */
#ifndef FC_STORE_MODEL_DOCUMENT_LETTER_WEIGHTS_H
#define FC_STORE_MODEL_DOCUMENT_LETTER_WEIGHTS_H

#include "store/util/bytes.h"

struct UCollator;
struct fc_letter_weights;

/* Borrows the collator. Returns NULL if out of memory. Release the result with free. */
struct fc_letter_weights *fc_letter_weights_create(const struct UCollator *collator);

/* Compares two texts like strcmp, or returns 0 if only the full algorithm can. */
int fc_letter_weights_compare(struct fc_letter_weights *weights, struct fc_span a,
                              struct fc_span b);

#endif
