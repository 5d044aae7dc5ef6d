/* Workbook builder, used by the CSV, XLSX and ODS readers. The first error is kept in `err`, and
 * later calls do nothing.
 *
 * All text is copied into the workbook and referred to by a uint32_t offset, which fc_workbook_text
 * resolves. Offset 0 means no text. */
#ifndef FC_NODE_FORMATS_TABLE_BUILDER_H
#define FC_NODE_FORMATS_TABLE_BUILDER_H

#include "node/formats/table/cells.h"

/* A rectangle of cells with a special meaning. Its bounds are inclusive. */
struct fc_cell_range {
    enum fc_range_kind {
        FC_RANGE_MERGED,
        FC_RANGE_LINK,
        FC_RANGE_TOTALS, /* the total rows of a table */
        FC_RANGE_SUM,    /* a formula that sums up other cells */
        FC_RANGE_FORMAT, /* conditional formatting that may apply another number format */
    } kind;
    uint32_t first_row, last_row, first_column, last_column;
    uint32_t text; /* the offset of a link's target, or of a format's code */
};

struct fc_workbook_builder {
    struct fc_workbook *book; /* the result, owned by the caller */
    enum fc_err err;
    struct fc_buf scratch;        /* holds a text while it is being normalised */
    struct fc_cell_range *ranges; /* of the current worksheet */
    size_t range_count, range_cap;
    /* A reader sets these before it adds the cells concerned. */
    bool is_row_hidden, hidden_columns[FC_WORKSHEET_COLUMNS_MAX];
    /* Called for each cell in a range of the kind FC_RANGE_FORMAT. A reader that adds one sets it.
     */
    void (*check_format)(struct fc_workbook_builder *builder, struct fc_cell *cell,
                         uint32_t format);
};

/* Frees the builder's own memory, but not the workbook. */
void fc_table_builder_finish(struct fc_workbook_builder *builder);

/* Records an error in the workbook. `err` becomes FC_E_BOUND if `code` is "too_large", and
 * FC_E_FORMAT otherwise. `code` is not copied. `row` is 0 if the error concerns the whole file. */
void fc_table_builder_fail(struct fc_workbook_builder *builder, const char *code, uint32_t row,
                           const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Records the error that the file is damaged. */
void fc_table_builder_fail_damaged(struct fc_workbook_builder *builder, const char *detail);

/* Appends `piece` to `text`, and fails if that would exceed FC_CELL_BYTES_MAX. */
void fc_table_builder_append(struct fc_workbook_builder *builder, struct fc_buf *text,
                             struct fc_span piece);

/* Normalises and stores text. Returns its offset, or 0 if it is empty or there was an error. */
uint32_t fc_table_builder_add_text(struct fc_workbook_builder *builder, struct fc_span text);

/* Stores a time of day or a duration as "10:30" or "10:30:15", and returns the offset. */
uint32_t fc_table_builder_add_time(struct fc_workbook_builder *builder, double seconds);

/* Starts a worksheet, which becomes the current one. `name` is the text offset of its name. */
void fc_table_builder_begin_worksheet(struct fc_workbook_builder *builder, uint32_t name,
                                      bool hidden);

/* Adds a cell to the current worksheet. Cells must be added in order, and empty ones are ignored.
 * Rows count from 1 and columns from 0. `cell.column` is set from `column`. */
void fc_table_builder_add_cell(struct fc_workbook_builder *builder, uint32_t row, uint32_t column,
                               struct fc_cell cell);

/* Stores the target of a hyperlink and returns the offset. Returns 0 if the target is empty or
 * points into this workbook. */
uint32_t fc_table_builder_add_link(struct fc_workbook_builder *builder, struct fc_span target);

/* Inspects the formula of a cell, without storing it. If the formula is a sum, the row is noted as
 * a possible total row. If the formula is a hyperlink, stores its target and returns the target's
 * offset. Otherwise returns 0. */
uint32_t fc_table_builder_add_formula(struct fc_workbook_builder *builder, uint32_t row,
                                      uint32_t column, struct fc_span formula);

/* Returns the cell for a formula that was never calculated: the text of `link`, or an error value
 * if `link` is 0. */
struct fc_cell fc_table_builder_uncalculated(struct fc_workbook_builder *builder, uint32_t link);

/* Adds a range, to be applied when the worksheet ends. */
void fc_table_builder_add_range(struct fc_workbook_builder *builder, struct fc_cell_range range);

/* Applies the ranges. The cells that a merge covers are dropped, and its value is repeated in each
 * other non-empty row that it spans. */
void fc_table_builder_end_worksheet(struct fc_workbook_builder *builder);

/* The readers of each spreadsheet format. They report errors through the builder. */

void fc_table_read_csv(struct fc_workbook_builder *builder, struct fc_span bytes,
                       const struct fc_workbook_options *options);
void fc_table_read_xlsx(struct fc_workbook_builder *builder, struct fc_span bytes);
void fc_table_read_ods(struct fc_workbook_builder *builder, struct fc_span bytes);

#endif
