/* Internal functions of the reader and writer of register sheets. */
#ifndef FC_NODE_FORMATS_REGISTER_INTERNAL_H
#define FC_NODE_FORMATS_REGISTER_INTERNAL_H

#include "node/formats/register/register_sheet.h"

/* Returns the column that a heading names, or FC_REGISTER_COLUMNS if it is unknown. */
enum fc_register_column fc_register_words_column(const char *heading);

/* Returns the heading that an export uses for a column. */
struct fc_span fc_register_words_heading(enum fc_register_column column);

/* Parses a certificate's status. Returns false if it is unknown. */
bool fc_register_words_status(const char *text, bool *withdrawn);

/* Reports a problem in the workbook's row with index `row`. `cell` is the cell concerned, or NULL
 * for the whole row. Unlike fc_register_sheet_report, this does not mark a line as failed. */
void fc_register_report_row(const struct fc_register_sheet *sheet, size_t row,
                            const struct fc_cell *cell, enum fc_register_severity severity,
                            const char *code, const char *format, ...)
    __attribute__((format(printf, 6, 7)));

/* Infers the order of day and month from the dates before row `end`. Returns FC_SHEET_DATES_DETECT
 * if they give no evidence or disagree. */
enum fc_sheet_dates fc_register_cells_date_order(const struct fc_workbook *book,
                                                 const struct fc_register_layout *layout,
                                                 size_t end);

/* Fills a line from its row's cells. Its `layout` and `index` must be set. */
void fc_register_cells_read(struct fc_register_sheet *sheet, struct fc_register_line *line);

#endif
