/* Collects the cells of the offer being read by slot (a field in one language), and supplies
 * defaults for empty ones. The model owns all cells. */
#ifndef FC_NODE_FORMATS_SHEET_OFFER_CELLS_H
#define FC_NODE_FORMATS_SHEET_OFFER_CELLS_H

#include "node/formats/sheet/reading.h"

/* Sorts the cells of a group into `reading->rows` and `reading->merged`. Returns false if memory
 * ran out. */
bool fc_sheet_collect_cells(struct fc_sheet_reading *reading, const struct fc_sheet_group *group);

/* Whether any row of the offer has a cell for the field. */
bool fc_sheet_any_row_has(const struct fc_sheet_reading *reading, enum fc_sheet_field_id field);

/* Supplies a default for a field. If the sheet has no column for the field, `cells` are applied to
 * `node` now. If its column is empty, they fill it and are applied with it. */
void fc_sheet_supply_cells(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                           enum fc_sheet_field_id field, struct fc_sheet_cell *cells);

/* Supplies a default that is given as text. Problems are reported against `column`, which may be
 * NULL. */
void fc_sheet_supply_text(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                          enum fc_sheet_field_id field, const struct fc_sheet_column *column,
                          const char *text);

/* Removes a slot's cells from the rows, and returns them as one list. `slot` may be -1. */
struct fc_sheet_cell *fc_sheet_take_cells(struct fc_sheet_reading *reading, int slot);

#endif
