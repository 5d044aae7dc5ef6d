#include "node/formats/sheet/rows/row_hazards.h"

#include <string.h>

#include "node/formats/sheet/price_text.h"
#include "node/formats/sheet/rows/offer_cells.h"

/* -- marks of secrecy -------------------------------------------------------------------------- */

/* Returns the text of a cell of the row that marks it as confidential, or NULL. */
static const char *mark_in_row(const struct fc_workbook *book, size_t row)
{
    for (size_t i = 0; i < book->rows[row].count; i++) {
        const char *text = fc_workbook_text(book, book->cells[book->rows[row].first + i].text);
        if (fc_audience_marks_secrecy(fc_span_str(text)))
            return text;
    }
    return nullptr;
}

/* The worksheet's name, a row above the headings and a last row mark the whole table. A caption
 * within the table marks the rows from there on. */
void fc_sheet_find_secrecy_mark(const struct fc_workbook *book, size_t worksheet,
                                struct fc_sheet_layout *layout)
{
    const struct fc_worksheet *sheet = &book->worksheets[worksheet];
    const char *name = fc_workbook_text(book, sheet->name);
    size_t row = sheet->first;
    if (fc_audience_marks_secrecy(fc_span_str(name)))
        layout->secrecy_mark = name;
    for (; row < layout->heading_row && !layout->secrecy_mark; row++)
        layout->secrecy_mark = mark_in_row(book, row);
    /* In a table of one column, every row would look like a caption. */
    if (layout->secrecy_mark || book->rows[layout->heading_row].count == 1)
        return;
    for (row++; row < layout->end_row && !layout->secrecy_mark; row++)
        if (book->rows[row].count == 1)
            layout->secrecy_mark = mark_in_row(book, row);
    if (layout->secrecy_mark && row < layout->end_row)
        layout->secret_from = row - 1;
}

/* Whether the author seems to believe that this cell restricts who can see the offer, as with "no"
 * under the heading "Public". No column does that. */
static bool asks_secrecy(const struct fc_sheet_cell *cell)
{
    const enum fc_audience_label label = cell->column->audience_label;
    if (!fc_audience_asks_secrecy(label, fc_span_str(cell->text)))
        return false;
    /* A placeholder such as "-" or "n/a" asks for nothing, except under a heading like "Public",
     * where it may mean "no". A question mark does not count as a placeholder here. */
    return label == FC_LABEL_IS_PUBLIC || !fc_local_is_placeholder(cell->text) ||
           cell->text[0] == '?';
}

static void report_secrecy(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell)
{
    if (!reading->options->audience_stated)
        fc_sheet_report_hazard(reading, cell, FC_HAZARD_EXPOSES, "audience",
                               "\"%.60s\" suggests that this offer is not public, but no cell or "
                               "worksheet restricts an offer: import such rows separately",
                               cell->text);
}

/* -- unread amounts ---------------------------------------------------------------------------- */

static bool has_cents(const char *text)
{
    const size_t whole = strspn(text, "0123456789");
    return whole > 0 && text[whole] && strchr(".,", text[whole]) &&
           strspn(text + whole + 1, "0123456789") == 2 && !text[whole + 3];
}

/* Whether the cell, its format or its heading names a currency, or it is written like money. */
static bool is_amount(const struct fc_workbook *book, const struct fc_sheet_cell *cell,
                      const struct fc_cell *source)
{
    const char *heading = cell->column->heading ? cell->column->heading : "";
    struct fc_sheet_price price;
    if (!strpbrk(cell->text, "123456789") || !fc_sheet_split_price(fc_span_str(cell->text), &price))
        return false;
    return price.currency[0] || has_cents(cell->text) ||
           fc_sheet_note_read(FC_COL_PRICE, fc_span_str(heading)).currency[0] ||
           fc_sheet_note_read(FC_COL_PRICE, fc_span_str(fc_cell_unit(book, source))).currency[0];
}

static bool is_new_without_price(struct fc_sheet_reading *reading)
{
    return reading->is_new && fc_sheet_kind_of(reading->model.subject) == FC_SHEET_SERVICE &&
           !fc_sheet_first_link(reading->model.subject, fc_sheet_fields[FC_COL_PRICE].via);
}

/* -- all of them ------------------------------------------------------------------------------- */

static bool is_published(const struct fc_sheet_column *column)
{
    return column->price_part == FC_PRICE_PART_TAX ||
           (column->is_imported && column->meaning.field != FC_COL_TOKEN);
}

static void check_row(struct fc_sheet_reading *reading, size_t index, bool *lacks_price)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_workbook_row *row = &book->rows[index];
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, index);
    if (layout->secrecy_mark && index >= layout->secret_from)
        report_secrecy(reading,
                       &(struct fc_sheet_cell){.row = index, .text = layout->secrecy_mark});
    if (row->is_hidden)
        fc_sheet_report_hazard(reading, &(struct fc_sheet_cell){.row = index}, FC_HAZARD_HIDDEN,
                               "hidden",
                               "the row is hidden or filtered out: show it, or delete it");
    for (size_t i = row->first; i < row->first + row->count; i++) {
        const struct fc_cell *source = &book->cells[i];
        const struct fc_sheet_cell cell = {.column = &layout->columns[source->column],
                                           .row = index,
                                           .text = fc_workbook_text(book, source->text)};
        if (asks_secrecy(&cell))
            report_secrecy(reading, &cell);
        if (source->is_hidden && is_published(cell.column))
            fc_sheet_report_hazard(reading, &cell, FC_HAZARD_HIDDEN, "hidden",
                                   "the column is hidden: show it, or delete it");
        if (*lacks_price && !is_published(cell.column) && is_amount(book, &cell, source)) {
            fc_sheet_report_hazard(reading, &cell, FC_HAZARD_UNREAD, "unread_amounts",
                                   "the offer would have no price, and \"%.60s\" is not imported: "
                                   "if it is the price, call its column \"Price (EUR/month)\"",
                                   cell.text);
            *lacks_price = false;
        }
    }
}

void fc_sheet_check_row_hazards(struct fc_sheet_reading *reading)
{
    if (reading->failed)
        return;
    bool lacks_price = is_new_without_price(reading);
    for (size_t i = 0; i < reading->row_count; i++)
        check_row(reading, reading->rows[i].index, &lacks_price);
}
