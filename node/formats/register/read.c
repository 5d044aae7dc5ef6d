/* Finds the headings and the rows in each worksheet of a register's sheet. */
#include <stdlib.h>

#include "node/formats/register/internal.h"
#include "store/util/text/audience_words.h"

static const struct fc_register_place whole_file = {nullptr, FC_REGISTER_COLUMNS};

static const struct fc_cell *first_cell(const struct fc_workbook *book, size_t row)
{
    return book->cells + book->rows[row].first;
}

static const struct fc_cell *end_cell(const struct fc_workbook *book, size_t row)
{
    return first_cell(book, row) + book->rows[row].count;
}

static bool is_heading(const char *text)
{
    return fc_register_words_column(text) < FC_REGISTER_COLUMNS;
}

/* Counts the different known headings in a row. Returns 0 unless the holder's is among them. */
static int count_headings(const struct fc_workbook *book, size_t row)
{
    unsigned found = 0;
    for (const struct fc_cell *cell = first_cell(book, row); cell < end_cell(book, row); cell++)
        found |= 1U << fc_register_words_column(fc_workbook_text(book, cell->text));
    found &= ~(1U << FC_REGISTER_COLUMNS); /* the bit of the unknown headings */
    const bool has_holder = found & (1U << FC_REGISTER_HOLDER);
    return has_holder ? __builtin_popcount(found) : 0;
}

/* Sets `*row` to the row near the top of the worksheet that has the most known headings. Returns
 * false if no such row has the holder's heading. */
static bool find_headings(const struct fc_workbook *book, const struct fc_worksheet *worksheet,
                          size_t *row)
{
    int best = 0;
    for (size_t i = 0; i < worksheet->count && i < FC_HEADING_ROWS; i++) {
        const int count = count_headings(book, worksheet->first + i);
        if (count > best) {
            best = count;
            *row = worksheet->first + i;
        }
    }
    return best > 0;
}

/* Fills `layout->headings`. Returns false after reporting a duplicate. */
static bool read_headings(const struct fc_register_sheet *sheet, struct fc_register_layout *layout)
{
    const struct fc_workbook *book = &sheet->book;
    const size_t row = layout->heading_row;
    for (const struct fc_cell *cell = first_cell(book, row); cell < end_cell(book, row); cell++) {
        const char *text = fc_workbook_text(book, cell->text);
        const enum fc_register_column column = fc_register_words_column(text);
        if (column == FC_REGISTER_COLUMNS) {
            const bool is_mapped = sheet->options.is_mapped;
            fc_register_report_row(sheet, row, cell,
                                   is_mapped ? FC_REGISTER_ERROR : FC_REGISTER_WARNING,
                                   "unknown_column",
                                   "the column \"%.80s\" is not imported. The headings are: "
                                   "holder, scheme, status, service, offers, valid from, valid "
                                   "until, scope, number, url, company number, website",
                                   text);
            if (is_mapped)
                return false;
        } else if (layout->headings[column]) {
            fc_register_report_row(
                sheet, row, cell, FC_REGISTER_ERROR, "duplicate_column",
                "\"%.80s\" has the same meaning as \"%.80s\": rename or remove one of them", text,
                fc_workbook_text(book, layout->headings[column]->text));
            return false;
        } else {
            layout->headings[column] = cell;
        }
    }
    return true;
}

static bool has_required_columns(const struct fc_register_sheet *sheet,
                                 const struct fc_register_layout *layout)
{
    const char *missing = nullptr;
    if (!layout->headings[FC_REGISTER_STATUS])
        missing = "\"status\": add it, with \"valid\" or \"withdrawn\" in every row";
    else if (!layout->headings[FC_REGISTER_SCHEME] && !sheet->options.scheme)
        missing = "\"scheme\": add it, or give --scheme for the whole sheet";
    if (missing)
        fc_register_report_row(sheet, layout->heading_row, nullptr, FC_REGISTER_ERROR,
                               "no_headings", "there is no column %s", missing);
    return !missing;
}

static bool is_in_known_column(const struct fc_register_layout *layout, const struct fc_cell *cell)
{
    for (size_t i = 0; i < FC_REGISTER_COLUMNS; i++)
        if (layout->headings[i] && layout->headings[i]->column == cell->column)
            return true;
    return false;
}

/* False for a row that repeats the headings, or fills only unknown columns. */
static bool has_values(const struct fc_workbook *book, const struct fc_register_layout *layout,
                       size_t row)
{
    for (size_t i = 0; i < FC_REGISTER_COLUMNS; i++) {
        const struct fc_cell *heading = layout->headings[i];
        const struct fc_cell *cell =
            heading ? fc_workbook_cell(book, row, heading->column) : nullptr;
        if (cell &&
            strcmp(fc_workbook_text(book, cell->text), fc_workbook_text(book, heading->text)) != 0)
            return true;
    }
    return false;
}

/* Checks a cell outside the known columns. Returns false if it makes its row fail. */
static bool check_other_cell(const struct fc_register_sheet *sheet,
                             const struct fc_register_line *line, const struct fc_cell *cell)
{
    const struct fc_workbook *book = &sheet->book;
    const size_t heading_row = line->layout->heading_row;
    const struct fc_cell *heading = fc_workbook_cell(book, heading_row, cell->column);
    if (!heading && book->is_csv && cell->column >= book->rows[heading_row].width) {
        fc_register_report_row(sheet, line->index, cell, FC_REGISTER_ERROR, "unknown_column",
                               "the row has more cells than there are headings: put quotation "
                               "marks around a cell that contains the separator");
        return false;
    }
    if (!heading) {
        fc_register_report_row(sheet, line->index, cell, FC_REGISTER_WARNING, "unknown_column",
                               "the cell is not imported, because its column has no heading");
        return true;
    }
    /* A column such as "Confidential" may say that the row is not for the public. Ignoring that
     * column would publish the row, so the row is refused. */
    const char *name = fc_workbook_text(book, heading->text);
    if (!fc_audience_asks_secrecy(fc_audience_label_of(fc_span_str(name)),
                                  fc_span_str(fc_workbook_text(book, cell->text))))
        return true;
    fc_register_report_row(sheet, line->index, cell, FC_REGISTER_ERROR, "conflict",
                           "the column \"%.80s\" seems to restrict this row, but a register is "
                           "always public: remove the row or the column",
                           name);
    return false;
}

static void read_line(struct fc_register_sheet *sheet, const struct fc_register_layout *layout,
                      size_t row)
{
    const struct fc_workbook *book = &sheet->book;
    const struct fc_worksheet *worksheet = &book->worksheets[book->rows[row].worksheet];
    struct fc_register_line *line = &sheet->lines[sheet->line_count++];
    *line = (struct fc_register_line){.layout = layout,
                                      .index = row,
                                      .number = book->rows[row].number,
                                      .worksheet = fc_workbook_text(book, worksheet->name)};
    for (const struct fc_cell *cell = first_cell(book, row);
         cell < end_cell(book, row) && !line->failed; cell++)
        line->failed = !is_in_known_column(layout, cell) && !check_other_cell(sheet, line, cell);
    fc_register_cells_read(sheet, line);
}

static enum fc_err read_worksheet(struct fc_register_sheet *sheet,
                                  const struct fc_worksheet *worksheet, size_t heading_row)
{
    const size_t end = (size_t)worksheet->first + worksheet->count;
    struct fc_register_layout *layout = fc_sheet_alloc(&sheet->memory, sizeof *layout);
    if (!layout)
        return FC_E_NOMEM;
    layout->heading_row = heading_row;
    if (!read_headings(sheet, layout) || !has_required_columns(sheet, layout))
        return FC_E_FORMAT;
    layout->dates = sheet->options.dates;
    if (layout->dates == FC_SHEET_DATES_DETECT)
        layout->dates = fc_register_cells_date_order(&sheet->book, layout, end);

    for (size_t row = worksheet->first; row < end; row++)
        if (row > heading_row && !sheet->book.rows[row].is_total &&
            has_values(&sheet->book, layout, row))
            read_line(sheet, layout, row);
        else if (row != heading_row)
            fc_register_report_row(
                sheet, row, nullptr, FC_REGISTER_NOTE, "skipped_row", "skipped: %s",
                row < heading_row ? "it is above the headings" : "it names no certificate");
    return sheet->memory.err;
}

static enum fc_err read_worksheets(struct fc_register_sheet *sheet)
{
    const struct fc_workbook *book = &sheet->book;
    enum fc_err err = FC_OK;
    bool found = false;
    for (size_t i = 0; i < book->worksheet_count && err == FC_OK; i++) {
        const struct fc_worksheet *worksheet = &book->worksheets[i];
        size_t heading_row = 0;
        if (!worksheet->hidden && find_headings(book, worksheet, &heading_row)) {
            found = true;
            err = read_worksheet(sheet, worksheet, heading_row);
        } else if (worksheet->count > 0 && book->worksheet_count > 1) {
            fc_register_sheet_report(sheet, whole_file, FC_REGISTER_WARNING, "no_headings",
                                     "the worksheet \"%.80s\" is not imported, because it %s",
                                     fc_workbook_text(book, worksheet->name),
                                     worksheet->hidden ? "is hidden" : "has no column \"holder\"");
        }
    }
    if (found)
        return err;
    fc_register_sheet_report(sheet, whole_file, FC_REGISTER_ERROR, "no_headings",
                             "there is no column \"holder\": start the table with headings such "
                             "as holder, scheme, status, service, offers");
    return FC_E_FORMAT;
}

enum fc_err fc_register_sheet_read(struct fc_register_sheet *sheet, struct fc_span bytes,
                                   const struct fc_register_sheet_options *options)
{
    const struct fc_workbook_options workbook_options = {.encoding = options->encoding,
                                                         .is_heading = is_heading};
    const struct fc_workbook *book = &sheet->book;
    *sheet = (struct fc_register_sheet){.options = *options};
    const enum fc_err err = fc_workbook_read(bytes, &workbook_options, &sheet->book);
    if (err == FC_E_FORMAT || err == FC_E_BOUND)
        fc_register_sheet_report(sheet, whole_file, FC_REGISTER_ERROR, book->error.code, "%s",
                                 book->error.message);
    if (err != FC_OK)
        return err;
    if (book->guessed_encoding)
        fc_register_sheet_report(sheet, whole_file, FC_REGISTER_NOTE, "encoding",
                                 "the file is not UTF-8, and was read as %s. If accents look "
                                 "wrong, specify --encoding",
                                 book->guessed_encoding);
    sheet->lines = calloc(book->row_count + 1, sizeof *sheet->lines);
    if (!sheet->lines)
        return FC_E_NOMEM;
    return read_worksheets(sheet);
}

void fc_register_sheet_finish(struct fc_register_sheet *sheet)
{
    free(sheet->lines);
    fc_sheet_model_finish(&sheet->memory);
    fc_workbook_finish(&sheet->book);
}
