/* Fills a workbook, for the readers of each format. The first error sticks in `err`, and later
 * calls do nothing. */
#ifndef FC_NODE_FORMATS_TABLE_BUILDER_H
#define FC_NODE_FORMATS_TABLE_BUILDER_H

#include "node/formats/table/cells.h"

/* Rows of one column that are merged, or that have a hyperlink. */
struct fc_cell_range {
    uint32_t first_row, last_row, column;
    uint32_t link; /* 0: merged */
};
struct fc_workbook_builder {
    struct fc_workbook *book;
    enum fc_err err;
    struct fc_buf scratch;
    struct fc_cell_range *ranges; /* of the current worksheet */
    size_t range_count, range_cap;
};
void fc_table_builder_finish(struct fc_workbook_builder *builder);

/* Sets FC_E_BOUND for the code "too_large", else FC_E_FORMAT. `row` 0: the whole file. */
void fc_table_builder_fail(struct fc_workbook_builder *builder, const char *code, uint32_t row,
                           const char *format, ...) __attribute__((format(printf, 4, 5)));
void fc_table_builder_damaged(struct fc_workbook_builder *builder, const char *detail);
/* Appends a piece of a cell's text to `text`, within the limit for a cell. */
void fc_table_builder_append(struct fc_workbook_builder *builder, struct fc_buf *text,
                             struct fc_span piece);
/* Stores normalised text; 0 if it is empty. */
uint32_t fc_table_builder_text(struct fc_workbook_builder *builder, struct fc_span text);
/* The same for a number as a workbook stores it, rounded to the 15 digits that it shows, and padded
 * with zeros before and after the point. */
uint32_t fc_table_builder_number(struct fc_workbook_builder *builder, double number, int digits_min,
                                 int decimals_min);
/* The `unit` of cells that show this text; 0 if it is empty, or there are too many others. */
uint8_t fc_table_builder_unit(struct fc_workbook_builder *builder, struct fc_span text);

void fc_table_builder_begin_worksheet(struct fc_workbook_builder *builder, uint32_t name,
                                      bool hidden);
/* Cells must come in order; empty ones are ignored. `cell.column` is set from `column`. */
void fc_table_builder_cell(struct fc_workbook_builder *builder, uint32_t row, uint32_t column,
                           struct fc_cell cell);
void fc_table_builder_range(struct fc_workbook_builder *builder, struct fc_cell_range range);
/* Applies the ranges: a merged cell's value is repeated in each non-empty row that it spans. */
void fc_table_builder_end_worksheet(struct fc_workbook_builder *builder);

/* The readers of each spreadsheet format. Errors go to the builder. */

void fc_read_delimited(struct fc_workbook_builder *builder, struct fc_span bytes,
                       const struct fc_workbook_options *options);
void fc_read_xlsx(struct fc_workbook_builder *builder, struct fc_span bytes);
void fc_read_ods(struct fc_workbook_builder *builder, struct fc_span bytes);

#endif
