/* Finds the part of a text that a lookup does not account for. Results point into the text. */
#ifndef FC_NODE_FORMATS_SHEET_WORDS_PARTIAL_MATCH_H
#define FC_NODE_FORMATS_SHEET_WORDS_PARTIAL_MATCH_H

#include "store/util/bytes.h"

/* Returns the text from its first sign on, or an empty span. A sign, such as "?" or "✗", may deny
 * the words around it, but lookups ignore it like punctuation. A URL has no signs. */
struct fc_span fc_sheet_from_first_sign(struct fc_span text);

/* Returns what follows the longest beginning that `is_known` accepts and that has no sign. That is
 * an empty span if all of the text is known, and all of the text if no beginning is. */
struct fc_span fc_sheet_remainder(struct fc_span text, bool (*is_known)(struct fc_span));

#endif
