/* Finds the published plans that a column stands for, in a sheet that has several columns for
 * prices but not "Other plans". A plan that has no column stays, like any other property. */
#ifndef FC_NODE_FORMATS_SHEET_ROWS_COLUMN_PLANS_H
#define FC_NODE_FORMATS_SHEET_ROWS_COLUMN_PLANS_H

#include "node/formats/sheet/reading.h"

/* Whether one of the columns "Price" has a heading that describes this plan. */
bool fc_column_plans_has_column(struct fc_sheet_reading *reading, const struct fc_sheet_node *plan);

/* Call this before adding a new plan from a column. If the heading describes no published plan, the
 * old cell had conditions of its own, so this removes the plans that differ only in those. */
void fc_column_plans_remove_variants(struct fc_sheet_reading *reading,
                                     const struct fc_sheet_column *column);

/* Returns the link to the plan that "Monthly cap" stands for, if that column is read apart from
 * "Other plans". Otherwise, or if there is no such plan, returns NULL. */
struct fc_sheet_statement *fc_column_plans_find_cap(struct fc_sheet_reading *reading);

/* Returns the link to the first plan without a name that has this unit, or NULL. */
struct fc_sheet_statement *fc_column_plans_find_rate(struct fc_sheet_model *model,
                                                     const char *unit);

#endif
