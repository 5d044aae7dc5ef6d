/* The option --column OLD=NEW: renaming headings before anything is read, and suggesting it. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_RENAMED_COLUMNS_H
#define FC_NODE_FORMATS_SHEET_ROWS_RENAMED_COLUMNS_H

#include "node/formats/sheet/reading.h"

/* Changes the workbook's cells, and warns of a heading that no worksheet has. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_sheet_rename_columns(struct fc_sheet_reading *reading);

/* Warns that the heading of `place->column` is unknown, and shows how to rename it. */
void fc_sheet_report_unknown_heading(struct fc_sheet_reading *reading,
                                     const struct fc_sheet_cell *place);

#endif
