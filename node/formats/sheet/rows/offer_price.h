/* A price's currency and unit have columns of their own, but people often write them elsewhere: in
 * the price's text ("250 €/month"), in the cell's number format, or in the heading ("Price (EUR)").
 * This module finds them there, and supplies them as defaults for those columns. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_OFFER_PRICE_H
#define FC_NODE_FORMATS_SHEET_ROWS_OFFER_PRICE_H

#include "node/formats/sheet/reading.h"

/* Makes `node` the main price plan, which is the plan that the column "Price" describes. Then
 * supplies the currency and the unit that the price and the set-up fee imply, and reports any
 * conflict. Call it before the price's columns are applied. */
void fc_sheet_prepare_price(struct fc_sheet_reading *reading, struct fc_sheet_node *node);

/* Whether a published plan has the price's currency and unit, as far as the price states them. */
bool fc_sheet_price_suits_plan(struct fc_sheet_reading *reading, const struct fc_sheet_node *plan);

/* Like fc_sheet_apply_cells, for the column "Price". It also stores "from" and the tax word. */
bool fc_sheet_apply_price(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                          const struct fc_sheet_slot *slot, const struct fc_sheet_cell *cells);

#endif
