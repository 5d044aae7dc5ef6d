/* What the readers learn from a cell's formula. They never evaluate one. */
#ifndef FC_NODE_FORMATS_TABLE_FORMULA_H
#define FC_NODE_FORMATS_TABLE_FORMULA_H

#include "store/util/bytes.h"

/* The formulas are without their "=". */

/* The target of HYPERLINK("...", ...); empty unless it is a constant. */
struct fc_span fc_formula_link(struct fc_span formula);
/* Whether it begins with a function that sums up other cells. */
bool fc_formula_is_sum(struct fc_span formula);
/* Whether a text is "Total" or a similar label for such sums, in any language. */
bool fc_formula_is_total_label(struct fc_span text);

#endif
