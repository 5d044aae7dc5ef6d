/* What the files of the register's sheet reader share. */
#ifndef FC_NODE_FORMATS_REGISTER_INTERNAL_H
#define FC_NODE_FORMATS_REGISTER_INTERNAL_H

#include "node/formats/register/register_sheet.h"

/* FC_REGISTER_COLUMNS: it is no known heading. */
enum fc_register_column fc_register_words_column(const char *heading);
struct fc_span fc_register_words_heading(enum fc_register_column column);
/* False: the text is no known status. */
bool fc_register_words_status(const char *text, bool *withdrawn);

/* As fc_register_sheet_report, for a row of the workbook and one of its cells, or NULL. */
void fc_register_report_row(const struct fc_register_sheet *sheet, size_t row,
                            const struct fc_cell *cell, enum fc_register_severity severity,
                            const char *code, const char *format, ...)
    __attribute__((format(printf, 6, 7)));

/* The order of day and month that the dates up to the row `end` show, if they agree. */
enum fc_sheet_dates fc_register_cells_date_order(const struct fc_workbook *book,
                                                 const struct fc_register_layout *layout,
                                                 size_t end);
/* Fills a line whose layout and index are set. */
void fc_register_cells_read(struct fc_register_sheet *sheet, struct fc_register_line *line);

#endif
