/* Reads each cell of the columns "Price" as a whole plan. That is needed where the usual four
 * columns are not enough: if the sheet has several price columns, or a price has conditions or
 * further charges. The other price columns then supply what a cell does not say. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_PRICE_CELLS_H
#define FC_NODE_FORMATS_SHEET_ROWS_PRICE_CELLS_H

#include "node/formats/sheet/reading.h"

bool fc_sheet_has_several_price_columns(struct fc_sheet_reading *reading);

/* `main_plan` is the link to the published plan that the columns resemble most, or NULL. */
bool fc_sheet_prices_are_plans(struct fc_sheet_reading *reading,
                               const struct fc_sheet_statement *main_plan);

/* Replaces that plan, or with several columns the plans that their headings describe. */
void fc_sheet_apply_price_cells(struct fc_sheet_reading *reading,
                                struct fc_sheet_statement *main_plan);

/* Warns if the row states a tax, but no price for it. */
void fc_sheet_check_unused_tax(struct fc_sheet_reading *reading);

#endif
