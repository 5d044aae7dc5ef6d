/* Joins the cells into which an XLSX export splits a price (split_price.h), so that the rest of the
 * import, and the export token, see the text that a CSV export has. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_JOINED_PRICE_H
#define FC_NODE_FORMATS_SHEET_ROWS_JOINED_PRICE_H

#include "node/formats/sheet/reading.h"

/* Adds the offer's "Tax" to its cells under "Price", and turns its "Monthly cap" into a plan. It
 * fills `reading->joined`, changes `reading->merged`, whose array is `has_column`, and reports any
 * problems. */
void fc_joined_price_apply(struct fc_sheet_reading *reading, bool *has_column);

/* The joined cells may still differ from those that the token has hashed: a minimum term was part
 * of the price's text there, and the cap may have been under "Price". Returns the cells in that
 * other form, for all the columns concerned; or NULL if the offer has neither. */
const struct fc_sheet_text *fc_joined_price_other_form(struct fc_sheet_reading *reading);

#endif
