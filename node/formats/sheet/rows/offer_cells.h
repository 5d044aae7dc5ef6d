/* Collects the cells of the offer being read by slot (a field in one language), and supplies
 * defaults for empty ones. The model owns all cells. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_OFFER_CELLS_H
#define FC_NODE_FORMATS_SHEET_ROWS_OFFER_CELLS_H

#include "node/formats/sheet/reading.h"

/* Collects the cells of one offer, whose rows `group` lists. `reading->rows` gets the cells of each
 * row. `reading->merged` gets the distinct cells of all rows, except those that describe files
 * (distributions). Returns false if memory ran out. */
bool fc_sheet_collect_cells(struct fc_sheet_reading *reading, const struct fc_sheet_group *group);

/* Whether any row of the offer has a cell for the field. */
bool fc_sheet_any_row_has(const struct fc_sheet_reading *reading, enum fc_sheet_field_id field);

/* Supplies `cells` as the default value of a field. If the sheet has no column for the field, they
 * are applied to `node` at once. If it has a column in which the offer's cells are empty, the
 * default takes their place, and is applied later with the other columns. Otherwise nothing
 * happens. */
void fc_sheet_set_default_cells(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                                enum fc_sheet_field_id field, struct fc_sheet_cell *cells);

/* Supplies a default that is given as text. Problems are reported against `column`, which may be
 * NULL. */
void fc_sheet_set_default_text(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                               enum fc_sheet_field_id field, const struct fc_sheet_column *column,
                               const char *text);

/* Removes a slot's cells from the rows, and returns them as one list. `slot` may be -1. */
struct fc_sheet_cell *fc_sheet_take_cells(struct fc_sheet_reading *reading, int slot);

#endif
