#include "node/formats/sheet/rows/renamed_columns.h"

#include <stdlib.h>

#include "store/util/append.h"
#include "store/util/ascii.h"

/* Returns the index of the last option that renames this heading, or else their count. */
static size_t find_renaming(const struct fc_sheet_options *options, const char *heading)
{
    for (size_t i = options->column_count; i-- > 0;) {
        const char *option = options->columns[i];
        const struct fc_span old = fc_span(option, (size_t)(strrchr(option, '=') - option));
        if (fc_ascii_eq(fc_ascii_strip(old), heading))
            return i;
    }
    return options->column_count;
}

/* Counts a row's cells that are headings or get renamed. Returns 0 if none gets renamed. */
static size_t score_row(const struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_workbook *book = &reading->book;
    size_t renamed = 0, known = 0;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        const char *text = fc_workbook_text(book, book->cells[book->rows[row].first + i].text);
        if (find_renaming(reading->options, text) < reading->options->column_count)
            renamed++;
        else if (fc_machine_heading_is_known(text))
            known++;
    }
    if (renamed == 0)
        return 0;
    return renamed + known;
}

static bool are_equal_rows(const struct fc_workbook *book, size_t a, size_t b)
{
    const struct fc_cell *left = book->cells + book->rows[a].first;
    const struct fc_cell *right = book->cells + book->rows[b].first;
    if (book->rows[a].count != book->rows[b].count)
        return false;
    for (size_t i = 0; i < book->rows[a].count; i++)
        if (strcmp(fc_workbook_text(book, left[i].text), fc_workbook_text(book, right[i].text)) !=
            0)
            return false;
    return true;
}

static enum fc_err rename_row(struct fc_sheet_reading *reading, size_t row, bool *is_used)
{
    struct fc_workbook *book = &reading->book;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < book->rows[row].count && err == FC_OK; i++) {
        struct fc_cell *cell = &book->cells[book->rows[row].first + i];
        const size_t found = find_renaming(reading->options, fc_workbook_text(book, cell->text));
        if (found == reading->options->column_count)
            continue;
        const char *name = strrchr(reading->options->columns[found], '=') + 1;
        name += strspn(name, " ");
        is_used[found] = true;
        cell->text = (uint32_t)book->text.len;
        err = fc_spill_text_add(&book->text, fc_span(name, strlen(name) + 1));
    }
    return err;
}

/* Renames the likeliest row of headings and its repetitions, but no data that has the same word. */
static enum fc_err rename_worksheet(struct fc_sheet_reading *reading,
                                    const struct fc_worksheet *sheet, bool *is_used)
{
    size_t best = 0, best_score = 0;
    for (size_t i = 0; i < sheet->count && i < FC_HEADING_ROWS; i++) {
        const size_t score = score_row(reading, sheet->first + i);
        if (score > best_score) {
            best = sheet->first + i;
            best_score = score;
        }
    }
    if (best_score == 0)
        return FC_OK;
    enum fc_err err = FC_OK;
    for (size_t row = sheet->first + sheet->count; row-- > best && err == FC_OK;)
        if (are_equal_rows(&reading->book, row, best))
            err = rename_row(reading, row, is_used);
    return err;
}

enum fc_err fc_sheet_rename_columns(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_options *options = reading->options;
    if (options->column_count == 0)
        return FC_OK;
    bool *is_used = calloc(options->column_count, sizeof *is_used);
    if (!is_used)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < reading->book.worksheet_count && err == FC_OK; i++)
        err = rename_worksheet(reading, &reading->book.worksheets[i], is_used);
    for (size_t i = 0; i < options->column_count && err == FC_OK; i++)
        if (!is_used[i])
            fc_sheet_report(reading, nullptr, "unknown_column", true,
                            "--column '%.200s' renames nothing: write the heading as the sheet "
                            "has it, and name it only once",
                            options->columns[i]);
    free(is_used);
    return err;
}

/* Appends text that is to stand between single quotation marks in a shell. */
static void append_quoted(struct fc_buf *out, const char *text)
{
    for (; *text; text++)
        if (*text == '\'')
            fc_buf_text(out, "'\\''");
        else
            fc_buf_append(out, text, 1);
}

void fc_sheet_report_unknown_heading(struct fc_sheet_reading *reading,
                                     const struct fc_sheet_cell *place)
{
    const char *heading = place->column->heading;
    const int language = fc_heading_language(fc_sheet_layout_of(reading, place->row)->language);
    const struct fc_sheet_note note = fc_sheet_note_read(FC_COL_PRICE, fc_span_str(heading));
    char nearest[FC_HEADING_BYTES] = "HEADING";
    struct fc_buf option = {};
    if (!note.remark[0] && (note.currency[0] || note.tax != FC_SHEET_TAX_UNSTATED))
        fc_heading_write(FC_COL_PRICE, language, "", nearest);
    else
        fc_heading_write_nearest(heading, language, nearest);
    append_quoted(&option, heading);
    fc_buf_text(&option, "=");
    append_quoted(&option, nearest);
    fc_sheet_report(reading, place, "unknown_column", true,
                    "unknown heading, so this column is not imported: use a heading of the "
                    "template, or import with an option like --column '%.360s'",
                    fc_sheet_adopt_buf(&reading->model, &option));
}
