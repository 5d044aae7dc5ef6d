/* The workbook's arrays and text are "spill" memory, which moves to a temporary file when it grows
 * large (store/util/os/spill.h). */
#include "node/formats/table/builder.h"

#include <inttypes.h>
#include <math.h>
#include <stdarg.h>

#include "node/formats/table/formula.h"
#include "store/util/os/resident_budget.h"
#include "store/util/sorted.h"

void fc_table_builder_finish(struct fc_workbook_builder *builder)
{
    fc_buf_finish(&builder->scratch);
    fc_spill_free(builder->ranges, builder->range_cap * sizeof *builder->ranges);
}

void fc_table_builder_fail(struct fc_workbook_builder *builder, const char *code, uint32_t row,
                           const char *format, ...)
{
    struct fc_workbook *book = builder->book;
    va_list arguments;
    if (builder->err != FC_OK)
        return;
    builder->err = strcmp(code, "too_large") == 0 ? FC_E_BOUND : FC_E_FORMAT;
    book->error.code = code;
    book->error.row = row;
    va_start(arguments, format);
    (void)vsnprintf(book->error.message, sizeof book->error.message, format, arguments);
    va_end(arguments);
}

void fc_table_builder_fail_damaged(struct fc_workbook_builder *builder, const char *detail)
{
    fc_table_builder_fail(
        builder, "unreadable", 0,
        "the workbook is damaged or incomplete (%.100s): open it in a spreadsheet "
        "program and save it again",
        detail);
}

void fc_table_builder_append(struct fc_workbook_builder *builder, struct fc_buf *text,
                             struct fc_span piece)
{
    if (text->len + piece.len > FC_CELL_BYTES_MAX)
        fc_table_builder_fail(builder, "too_large", 0,
                              "a cell has more than the limit of %d MiB: shorten it, or look for a "
                              "missing quotation mark",
                              FC_CELL_BYTES_MAX >> 20);
    if (builder->err != FC_OK)
        return;
    fc_buf_append(text, piece.data, piece.len);
    builder->err = fc_buf_check(text);
}

static void fail_too_large(struct fc_workbook_builder *builder)
{
    fc_table_builder_fail(builder, "too_large", 0,
                          "it has more than the limit of %d cells or %d MiB of text: split it",
                          FC_WORKBOOK_CELLS_MAX, FC_WORKBOOK_BYTES_MAX >> 20);
}

uint32_t fc_table_builder_add_text(struct fc_workbook_builder *builder, struct fc_span text)
{
    struct fc_spill_text *pool = &builder->book->text;
    struct fc_buf *scratch = &builder->scratch;
    /* Offset 0 means no text, so the pool starts with a byte of padding. */
    size_t padding = pool->len == 0 ? 1 : 0;
    fc_buf_clear(scratch);
    fc_buf_append(scratch, "", padding);
    fc_cell_normalise(text, scratch);
    if (pool->len + scratch->len > FC_WORKBOOK_BYTES_MAX)
        fail_too_large(builder);
    /* Stop after an error, or if nothing is left of the text after normalising. */
    if (builder->err != FC_OK || (scratch->len == padding && !scratch->failed))
        return 0;

    uint32_t offset = (uint32_t)(pool->len + padding);
    fc_buf_append(scratch, "", 1); /* the terminating NUL */
    builder->err = scratch->failed ? FC_E_NOMEM : fc_spill_text_add(pool, fc_buf_span(scratch));
    return builder->err == FC_OK ? offset : 0;
}

uint32_t fc_table_builder_add_time(struct fc_workbook_builder *builder, double seconds)
{
    char text[48];
    /* A negative or absurdly large value is shown as 00:00. */
    const int64_t rounded = seconds >= 0 && seconds < 1e15 ? llround(seconds) : 0;
    const int len = snprintf(text, sizeof text, "%02" PRId64 ":%02d:%02d", rounded / 3600,
                             (int)(rounded / 60 % 60), (int)(rounded % 60));
    const size_t omitted = rounded % 60 == 0 ? strlen(":00") : 0;
    return fc_table_builder_add_text(builder, fc_span(text, (size_t)len - omitted));
}

uint32_t fc_table_builder_add_link(struct fc_workbook_builder *builder, struct fc_span target)
{
    return fc_span_begins(target, fc_span_str("#")) ? 0
                                                    : fc_table_builder_add_text(builder, target);
}

uint32_t fc_table_builder_add_formula(struct fc_workbook_builder *builder, uint32_t row,
                                      uint32_t column, struct fc_span formula)
{
    if (formula.len == 0)
        return 0;
    if (fc_formula_is_sum(formula))
        fc_table_builder_add_range(
            builder, (struct fc_cell_range){FC_RANGE_SUM, row, row, column, column, 0});
    return fc_table_builder_add_link(builder, fc_formula_link(formula));
}

struct fc_cell fc_table_builder_uncalculated(struct fc_workbook_builder *builder, uint32_t link)
{
    if (link)
        return (struct fc_cell){.text = link};
    return (struct fc_cell){.text = fc_table_builder_add_text(builder, fc_span_str("=…")),
                            .kind = FC_CELL_ERROR};
}

void fc_table_builder_begin_worksheet(struct fc_workbook_builder *builder, uint32_t name,
                                      bool hidden)
{
    struct fc_workbook *book = builder->book;
    if (book->worksheet_count == FC_WORKSHEETS_MAX)
        fc_table_builder_fail(builder, "too_large", 0,
                              "it has more than the limit of %d worksheets: split it",
                              FC_WORKSHEETS_MAX);
    if (builder->err == FC_OK)
        book->worksheets[book->worksheet_count++] =
            (struct fc_worksheet){name, (uint32_t)book->row_count, 0, hidden};
    builder->range_count = 0;
    builder->is_row_hidden = false;
    memset(builder->hidden_columns, 0, sizeof builder->hidden_columns);
}

/* Makes space for one more cell and counts it against the limits. Shared strings and merged cells
 * count each time that they are used. Returns false on error. */
static bool reserve_cell(struct fc_workbook_builder *builder, struct fc_cell cell)
{
    struct fc_workbook *book = builder->book;
    book->cell_bytes += strlen(fc_workbook_text(book, cell.text));
    if (book->cell_count >= FC_WORKBOOK_CELLS_MAX || book->cell_bytes > FC_WORKBOOK_BYTES_MAX)
        fail_too_large(builder);
    if (builder->err == FC_OK && !fc_spill_room(book->cells, book->cell_count, book->cell_cap))
        builder->err = FC_E_NOMEM;
    return builder->err == FC_OK;
}

void fc_table_builder_add_cell(struct fc_workbook_builder *builder, uint32_t row, uint32_t column,
                               struct fc_cell cell)
{
    struct fc_workbook *book = builder->book;
    if (builder->err != FC_OK || !cell.text || book->worksheet_count == 0)
        return;
    struct fc_worksheet *worksheet = &book->worksheets[book->worksheet_count - 1];
    uint32_t last_row = worksheet->count > 0 ? book->rows[book->row_count - 1].number : 0;

    if (row > FC_WORKSHEET_ROWS_MAX || column >= FC_WORKSHEET_COLUMNS_MAX)
        fc_table_builder_fail(builder, "too_large", 0,
                              "it has more than the limit of %d rows or %d columns: split it",
                              FC_WORKSHEET_ROWS_MAX, FC_WORKSHEET_COLUMNS_MAX);
    else if (row == 0 || row < last_row ||
             (row == last_row && column <= book->cells[book->cell_count - 1].column))
        fc_table_builder_fail_damaged(builder, "its cells are out of order");
    if (!reserve_cell(builder, cell))
        return;

    if (row > last_row) {
        if (!fc_spill_room(book->rows, book->row_count, book->row_cap)) {
            builder->err = FC_E_NOMEM;
            return;
        }
        book->rows[book->row_count++] =
            (struct fc_workbook_row){.number = row,
                                     .first = (uint32_t)book->cell_count,
                                     .worksheet = (uint16_t)(book->worksheet_count - 1),
                                     .is_hidden = builder->is_row_hidden};
        worksheet->count++;
        fc_resident_step(); /* keeps the process within its memory budget */
    }

    /* CSV exports put an apostrophe before text like =1+1, and it stays in the cell even if the
     * file is then saved as a workbook. Skip it by advancing the text's offset. */
    const char *text = fc_workbook_text(book, cell.text);
    if (text[0] == '\'' && fc_cell_is_formula(text))
        cell.text++;
    cell.column = (uint16_t)column;
    cell.is_hidden = builder->hidden_columns[column];
    book->cells[book->cell_count++] = cell;
    book->rows[book->row_count - 1].count++;
}

void fc_table_builder_add_range(struct fc_workbook_builder *builder, struct fc_cell_range range)
{
    const bool is_single =
        range.last_row == range.first_row && range.last_column == range.first_column;
    if (builder->err != FC_OK || range.last_row < range.first_row ||
        range.last_column < range.first_column || (range.kind == FC_RANGE_MERGED && is_single))
        return;
    if (builder->range_count == FC_WORKBOOK_CELLS_MAX)
        fail_too_large(builder);
    else if (fc_spill_room(builder->ranges, builder->range_count, builder->range_cap))
        builder->ranges[builder->range_count++] = range;
    else
        builder->err = FC_E_NOMEM;
}

/* Returns the index of the current worksheet's first row with at least this number. */
static size_t find_row(const struct fc_workbook *book, uint32_t number)
{
    size_t first = book->worksheets[book->worksheet_count - 1].first;
    return first +
           fc_lower_bound(i, book->row_count - first, book->rows[first + i].number < number);
}

/* Inserts a cell into a row, in the order of columns. Only the row at the end of the cell array can
 * grow, so any other is copied there first, and its old place stays unused. */
static void insert_cell(struct fc_workbook_builder *builder, size_t row_index, struct fc_cell cell)
{
    struct fc_workbook *book = builder->book;
    struct fc_workbook_row *row = &book->rows[row_index];
    if (row->first + row->count != book->cell_count) {
        uint32_t first = (uint32_t)book->cell_count;
        for (uint32_t i = 0; i < row->count; i++) {
            /* Reserve for an empty cell, because the text of the moved cell has been counted
             * already. */
            if (!reserve_cell(builder, (struct fc_cell){}))
                return;
            book->cells[book->cell_count++] = book->cells[row->first + i];
        }
        row->first = first;
    }

    if (!reserve_cell(builder, cell))
        return;
    size_t at = book->cell_count++;
    for (; at > row->first && book->cells[at - 1].column > cell.column; at--)
        book->cells[at] = book->cells[at - 1];
    book->cells[at] = cell;
    row->count++;
}

/* Returns the position within the row of the first cell in `column` or a later one. */
static size_t find_cell(const struct fc_workbook *book, const struct fc_workbook_row *row,
                        uint32_t column)
{
    return fc_lower_bound(i, row->count, book->cells[row->first + i].column < column);
}

/* Applies a range to one of the rows that it spans. Returns the number of cells that it removed or
 * examined, which apply_ranges() counts towards its limit on work. */
typedef size_t apply_range_fn(struct fc_workbook_builder *builder,
                              const struct fc_cell_range *range, size_t row_index);

/* Removes all cells of a merged range but the top left one. Some programs keep the old contents of
 * these hidden cells. */
static size_t drop_covered(struct fc_workbook_builder *builder, const struct fc_cell_range *range,
                           size_t row_index)
{
    struct fc_workbook *book = builder->book;
    struct fc_workbook_row *row = &book->rows[row_index];
    const uint32_t first_covered =
        row->number == range->first_row ? range->first_column + 1 : range->first_column;
    const size_t from = find_cell(book, row, first_covered);
    const size_t to = find_cell(book, row, range->last_column + 1);
    if (to <= from)
        return 0;
    struct fc_cell *cells = book->cells + row->first;
    memmove(cells + from, cells + to, (row->count - to) * sizeof *cells);
    row->count -= (uint32_t)(to - from);
    return to - from;
}

static size_t set_link(struct fc_workbook_builder *builder, const struct fc_cell_range *range,
                       size_t row_index)
{
    struct fc_workbook *book = builder->book;
    const struct fc_workbook_row *row = &book->rows[row_index];
    const size_t from = find_cell(book, row, range->first_column);
    const size_t to = find_cell(book, row, range->last_column + 1);
    for (size_t i = from; i < to; i++)
        book->cells[row->first + i].link = range->text;
    return to - from;
}

static size_t check_format(struct fc_workbook_builder *builder, const struct fc_cell_range *range,
                           size_t row_index)
{
    struct fc_workbook *book = builder->book;
    const struct fc_workbook_row *row = &book->rows[row_index];
    const size_t from = find_cell(book, row, range->first_column);
    const size_t to = find_cell(book, row, range->last_column + 1);
    for (size_t i = from; i < to; i++)
        builder->check_format(builder, &book->cells[row->first + i], range->text);
    return to - from;
}

/* Copies the top left cell of a merged range into the row. */
static size_t repeat_merged(struct fc_workbook_builder *builder, const struct fc_cell_range *range,
                            size_t row_index)
{
    const struct fc_workbook *book = builder->book;
    const size_t top = find_row(book, range->first_row);
    const struct fc_cell *value = book->rows[top].number == range->first_row
                                      ? fc_workbook_cell(book, top, range->first_column)
                                      : nullptr;
    if (value && !fc_workbook_cell(book, row_index, range->first_column))
        insert_cell(builder, row_index, *value);
    return 0;
}

/* Marks a table's total row, but only if the row starts inside the table: cells to the left may
 * belong to a record of another table. */
static size_t mark_total(struct fc_workbook_builder *builder, const struct fc_cell_range *range,
                         size_t row_index)
{
    struct fc_workbook *book = builder->book;
    struct fc_workbook_row *row = &book->rows[row_index];
    const uint32_t column = book->cells[row->first].column;
    row->is_total |= column >= range->first_column && column <= range->last_column;
    return 0;
}

/* Marks a row with a sum as a total if it starts with a label such as "Total". This is needed
 * because only XLSX marks total rows, and only in tables. */
static size_t mark_labelled_total(struct fc_workbook_builder *builder,
                                  const struct fc_cell_range *range, size_t row_index)
{
    struct fc_workbook *book = builder->book;
    struct fc_workbook_row *row = &book->rows[row_index];
    const char *label = fc_workbook_text(book, book->cells[row->first].text);
    (void)range;
    row->is_total |= fc_formula_is_total_label(fc_span_str(label));
    return 0;
}

/* Calls `apply` for each range of this kind, once for every non-empty row that the range spans.
 *
 * Ranges may overlap, so a small file could cause a huge amount of work. `*steps_done` therefore
 * counts the rows and cells handled in this worksheet, and the build fails if there are too
 * many. */
static void apply_ranges(struct fc_workbook_builder *builder, enum fc_range_kind kind,
                         apply_range_fn *apply, size_t *steps_done)
{
    const struct fc_workbook *book = builder->book;
    for (size_t i = 0; i < builder->range_count && builder->err == FC_OK; i++) {
        const struct fc_cell_range *range = &builder->ranges[i];
        if (range->kind != kind)
            continue;
        for (size_t row = find_row(book, range->first_row);
             row < book->row_count && book->rows[row].number <= range->last_row &&
             builder->err == FC_OK;
             row++) {
            *steps_done += 1 + apply(builder, range, row);
            if (*steps_done > 2 * (size_t)FC_WORKBOOK_CELLS_MAX)
                fail_too_large(builder);
        }
    }
}

static void drop_empty_rows(struct fc_workbook *book)
{
    struct fc_worksheet *worksheet = &book->worksheets[book->worksheet_count - 1];
    size_t end = worksheet->first;
    for (size_t i = worksheet->first; i < book->row_count; i++)
        if (book->rows[i].count > 0)
            book->rows[end++] = book->rows[i];
    worksheet->count = (uint32_t)(end - worksheet->first);
    book->row_count = end;
}

void fc_table_builder_end_worksheet(struct fc_workbook_builder *builder)
{
    size_t steps_done = 0;
    if (builder->book->worksheet_count > 0 && builder->range_count > 0) {
        apply_ranges(builder, FC_RANGE_MERGED, drop_covered, &steps_done);
        drop_empty_rows(builder->book);
        apply_ranges(builder, FC_RANGE_FORMAT, check_format, &steps_done);
        apply_ranges(builder, FC_RANGE_LINK, set_link, &steps_done);
        apply_ranges(builder, FC_RANGE_TOTALS, mark_total, &steps_done);
        apply_ranges(builder, FC_RANGE_SUM, mark_labelled_total, &steps_done);
        /* This comes last, so that the copies carry their links and are not taken for the labels of
         * total rows. */
        apply_ranges(builder, FC_RANGE_MERGED, repeat_merged, &steps_done);
    }
    builder->range_count = 0;
}
