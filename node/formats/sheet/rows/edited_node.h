/* An offer may have several contact points, periods or price plans, but a row's columns show only
 * one of each. This module finds the one that the row edits. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_EDITED_NODE_H
#define FC_NODE_FORMATS_SHEET_ROWS_EDITED_NODE_H

#include "node/formats/sheet/reading.h"

/* Returns the link to the node behind `via` that the cells resemble most, or NULL. */
struct fc_sheet_statement *fc_sheet_edited_node(struct fc_sheet_reading *reading,
                                                const struct fc_sheet_property *via);

/* Returns the link to the plan that the column "Price" describes, or NULL. If `*is_ambiguous` is
 * set, the row could as well mean another plan, and so must not change any. */
struct fc_sheet_statement *fc_sheet_edited_plan(struct fc_sheet_reading *reading,
                                                bool *is_ambiguous);

#endif
