/* Applies an offer's cells to the offer's own node, and to nested nodes such as its contact point
 * and price plans. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_OFFER_FIELDS_H
#define FC_NODE_FORMATS_SHEET_ROWS_OFFER_FIELDS_H

#include "node/formats/sheet/reading.h"

/* Applies all columns except those of the files and the licence. */
void fc_sheet_patch_fields(struct fc_sheet_reading *reading);

#endif
