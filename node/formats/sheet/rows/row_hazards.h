/* The hazards that only a sheet shows: hidden cells, marks of secrecy, and unread amounts. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_ROW_HAZARDS_H
#define FC_NODE_FORMATS_SHEET_ROWS_ROW_HAZARDS_H

#include "node/formats/sheet/reading.h"

/* Sets the layout's `secret_from`. */
void fc_sheet_find_secrecy_mark(const struct fc_workbook *book, size_t worksheet,
                                struct fc_sheet_layout *layout);
/* Reports the hazards of the current offer. Call it after its rows were applied. */
void fc_sheet_check_row_hazards(struct fc_sheet_reading *reading);

#endif
