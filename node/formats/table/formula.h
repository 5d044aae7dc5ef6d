/* Recognises hyperlinks and sums in cell formulas, without evaluating them. Formulas are passed
 * without their leading "=". */
#ifndef FC_NODE_FORMATS_TABLE_FORMULA_H
#define FC_NODE_FORMATS_TABLE_FORMULA_H

#include "store/util/bytes.h"

/* Returns the target of HYPERLINK("...", ...) as a span of `formula`. It is empty unless the target
 * is a string constant. */
struct fc_span fc_formula_link(struct fc_span formula);

/* Whether the formula begins with SUM or SUBTOTAL. */
bool fc_formula_is_sum(struct fc_span formula);

/* Whether a text is "Total" or a similar label for such sums, in any language. */
bool fc_formula_is_total_label(struct fc_span text);

#endif
