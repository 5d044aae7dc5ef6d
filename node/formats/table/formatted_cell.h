/* Makes a workbook's cells from values and their number formats, for the XLSX and ODS readers. A
 * format is given as the text offset of its code, and 0 is the format "General". */
#ifndef FC_NODE_FORMATS_TABLE_FORMATTED_CELL_H
#define FC_NODE_FORMATS_TABLE_FORMATTED_CELL_H

#include "node/formats/table/builder.h"

/* Stores a format code, and returns its offset. */
uint32_t fc_formatted_cell_add_code(struct fc_workbook_builder *builder, struct fc_span code);

/* `currency` is the ISO 4217 code that the format's currency symbol is known to mean, or "". */
struct fc_cell fc_formatted_cell_of_number(struct fc_workbook_builder *builder, double value,
                                           uint32_t format, const char *currency);

/* `text` is a text offset. */
struct fc_cell fc_formatted_cell_of_text(struct fc_workbook_builder *builder, uint32_t text,
                                         uint32_t format);

/* Makes a numeric cell unclear if it would mean something else under `format`, which conditional
 * formatting may put in place of its own. The conditions are formulas, and are not evaluated. */
void fc_formatted_cell_check_alternative(struct fc_workbook_builder *builder, struct fc_cell *cell,
                                         uint32_t format);

/* Makes an unclear cell for a number whose meaning the file leaves open. */
struct fc_cell fc_formatted_cell_unclear(struct fc_workbook_builder *builder, double value,
                                         const char *reason);

#endif
