/* The columns for a service's attributes (store/model/description/attributes.h). They share the
 * field FC_COL_ATTRIBUTE, and have the attribute's name in place of a language. Each value is a
 * schema:additionalProperty. */
#ifndef FC_NODE_FORMATS_SHEET_ATTRIBUTE_CELLS_H
#define FC_NODE_FORMATS_SHEET_ATTRIBUTE_CELLS_H

#include "node/formats/sheet/reading.h"
#include "store/model/description/attributes.h"

/* Returns the offer's value as a cell shows it, without its unit; or "". */
const char *fc_sheet_render_attribute(struct fc_sheet_model *model, enum fc_attribute attribute);

/* Returns a bit for each attribute that the offer states. The others' cells are empty. */
uint32_t fc_sheet_stated_attributes(const struct fc_sheet_model *model);

/* Like fc_sheet_apply_cells, but leaves it to the caller to record the change. */
bool fc_sheet_apply_attribute(struct fc_sheet_reading *reading, enum fc_attribute attribute,
                              const struct fc_sheet_cell *cells);

#endif
