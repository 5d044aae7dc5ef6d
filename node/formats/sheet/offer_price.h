/* Derives a price's currency and unit from its text, its number format or its heading. */
#ifndef FC_NODE_FORMATS_SHEET_OFFER_PRICE_H
#define FC_NODE_FORMATS_SHEET_OFFER_PRICE_H

#include "node/formats/sheet/reading.h"

/* Makes `node` the main price plan, and supplies the currency and the unit that the price and the
 * set-up fee imply. Call it before the price's columns are applied. */
void fc_sheet_prepare_price(struct fc_sheet_reading *reading, struct fc_sheet_node *node);

#endif
