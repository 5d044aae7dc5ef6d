/* Fills a workbook, for the readers of each format. The first error sticks in `err`, and later
 * calls do nothing. */
#ifndef FC_NODE_FORMATS_TABLE_BUILDER_H
#define FC_NODE_FORMATS_TABLE_BUILDER_H

#include "node/formats/table/cells.h"

/* A rectangle of cells, and what a worksheet says about it. */
struct fc_cell_range {
    enum fc_range_kind {
        FC_RANGE_MERGED,
        FC_RANGE_LINK,
        FC_RANGE_TOTALS, /* the total rows of a table */
        FC_RANGE_SUM,    /* a formula that sums up other cells */
    } kind;
    uint32_t first_row, last_row, first_column, last_column;
    uint32_t link;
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
/* The same for a time of day or a duration: "10:30", or "10:30:15". */
uint32_t fc_table_builder_time(struct fc_workbook_builder *builder, double seconds);
/* The `unit` of cells that show this text; 0 if it is empty, or there are too many others. */
uint8_t fc_table_builder_unit(struct fc_workbook_builder *builder, const char *text);

void fc_table_builder_begin_worksheet(struct fc_workbook_builder *builder, uint32_t name,
                                      bool hidden);
/* Cells must come in order; empty ones are ignored. `cell.column` is set from `column`. */
void fc_table_builder_cell(struct fc_workbook_builder *builder, uint32_t row, uint32_t column,
                           struct fc_cell cell);
/* Stores the target of a hyperlink; 0 if it is empty, or a place in this workbook. */
uint32_t fc_table_builder_link(struct fc_workbook_builder *builder, struct fc_span target);
/* Notes what the formula of a cell says about its row, and returns its link, or 0. */
uint32_t fc_table_builder_formula(struct fc_workbook_builder *builder, uint32_t row,
                                  uint32_t column, struct fc_span formula);
/* A cell whose formula was never calculated: its link if it has one, else an error. */
struct fc_cell fc_table_builder_uncalculated(struct fc_workbook_builder *builder, uint32_t link);
void fc_table_builder_range(struct fc_workbook_builder *builder, struct fc_cell_range range);
/* Applies the ranges. The cells that a merge covers are dropped, and its value is repeated in each
 * other non-empty row that it spans. */
void fc_table_builder_end_worksheet(struct fc_workbook_builder *builder);

/* The readers of each spreadsheet format. Errors go to the builder. */

void fc_read_delimited(struct fc_workbook_builder *builder, struct fc_span bytes,
                       const struct fc_workbook_options *options);
void fc_read_xlsx(struct fc_workbook_builder *builder, struct fc_span bytes);
void fc_read_ods(struct fc_workbook_builder *builder, struct fc_span bytes);

#endif
