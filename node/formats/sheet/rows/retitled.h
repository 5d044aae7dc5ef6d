/* Detects a row that overwrites a different offer, as when two sheets both count their IDs from
 * 1. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_RETITLED_H
#define FC_NODE_FORMATS_SHEET_ROWS_RETITLED_H

#include "node/formats/sheet/reading.h"

/* Warns if the rows replaced the title `old` with an unrelated one. */
void fc_sheet_check_retitled(struct fc_sheet_reading *reading,
                             const struct fc_sheet_statement *old);

#endif
