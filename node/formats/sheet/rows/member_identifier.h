/* Keeps the member's identifier on the publisher of its own offers, so that they stay its own
 * whatever it is called later (store/model/description/origin.h). */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_MEMBER_IDENTIFIER_H
#define FC_NODE_FORMATS_SHEET_ROWS_MEMBER_IDENTIFIER_H

#include "node/formats/sheet/reading.h"

/* Returns the name of the offer's publisher, or "" if it has none. */
const char *fc_sheet_publisher_name(const struct fc_sheet_model *model);

/* Returns the name for an empty cell: the member's, or the earlier one that the offer has with its
 * identifier. A renaming thus changes no entry, which a register would take for an edit. */
const char *fc_sheet_default_publisher(const struct fc_sheet_reading *reading);

/* Adds or removes the identifier, once the row has been applied. `name_before` is what
 * fc_sheet_publisher_name returned before that. */
void fc_sheet_update_member_identifier(struct fc_sheet_reading *reading, const char *name_before);

#endif
