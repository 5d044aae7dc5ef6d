/* Finds the headings of each worksheet, and how its columns write dates and numbers.
 *
 * The heading row is the one near the top that names the most fields. Each known column is then
 * assigned to a slot, which is a field in one language. Finally the cells decide each column's
 * convention: day or month first, and decimal point or comma. For example, one 31/01/2026 shows
 * that 01/02/2026 in the same column is in February.
 *
 * The "buyers' fields" are those that buyers of services filter by, such as "Headquarters". Other
 * sheets may use these headings for other things, so they count for less here. */
#include <stdlib.h>
#include <strings.h>

#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/rows/renamed_columns.h"
#include "node/formats/sheet/rows/row_hazards.h"

/* Parses a heading. `has_sizes` says that its row has a heading for vCPUs or RAM. */
static bool find_heading(const char *text, bool has_sizes, struct fc_heading *heading)
{
    struct fc_sheet_note unused;
    return fc_heading_find(text, heading) ||
           (has_sizes && fc_machine_heading_find(text, heading, &unused));
}

/* Counts the different fields that a row's cells name as headings, and sets `*language` to the
 * language that most of them are in. Returns 0 unless they include the title, or the ID and another
 * field. */
static size_t count_fields(const struct fc_workbook *book, size_t row, const char **language)
{
    const struct fc_cell *cells = book->cells + book->rows[row].first;
    size_t votes[FC_HEADING_LANGUAGES] = {}, best = 0;
    const bool has_sizes = fc_machine_headings_in_row(book, row);
    uint64_t fields = 0;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        struct fc_heading heading;
        if (!find_heading(fc_workbook_text(book, cells[i].text), has_sizes, &heading))
            continue;
        fields |= (uint64_t)1 << heading.field;
        for (size_t j = 0; j < FC_HEADING_LANGUAGES; j++)
            if (heading.languages & 1u << j)
                votes[j]++;
    }

    for (size_t i = 1; i < FC_HEADING_LANGUAGES; i++)
        best = votes[i] > votes[best] ? i : best;
    *language = fc_heading_language_tag(best);
    size_t count = (size_t)__builtin_popcountll(fields);
    const bool has_title = fields & (1u << FC_COL_TITLE), has_id = fields & (1u << FC_COL_ID);
    return has_title || (has_id && count > 1) ? count : 0;
}

static bool is_plain_number(const char *text)
{
    return !text[strspn(text, "0123456789.,")];
}

/* Recognising a heading is slow. A row of data is usually ruled out by its numbers, or else by its
 * first few cells. */
static bool has_more_headings_than(const struct fc_workbook *book, size_t row, size_t count)
{
    const struct fc_cell *cells = book->cells + book->rows[row].first;
    size_t possible = book->rows[row].count;
    for (size_t i = 0; i < book->rows[row].count; i++)
        if (is_plain_number(fc_workbook_text(book, cells[i].text)))
            possible--;
    for (size_t i = 0; i < book->rows[row].count && possible > count; i++) {
        const char *text = fc_workbook_text(book, cells[i].text);
        if (!is_plain_number(text) && !fc_machine_heading_is_known(text))
            possible--;
    }
    return possible > count;
}

size_t fc_sheet_find_headings(const struct fc_workbook *book, size_t worksheet, size_t *row,
                              const char **language)
{
    const struct fc_worksheet *sheet = &book->worksheets[worksheet];
    size_t best = 0;
    for (size_t i = 0; i < sheet->count && i < FC_HEADING_ROWS; i++) {
        const char *row_language;
        if (best > 0 && !has_more_headings_than(book, sheet->first + i, best))
            continue;
        size_t count = count_fields(book, sheet->first + i, &row_language);
        if (count > best) {
            best = count;
            *row = sheet->first + i;
            *language = row_language;
        }
    }
    return best;
}

bool fc_sheet_has_heading_row(const struct fc_workbook *book)
{
    const struct fc_worksheet *sheet = &book->worksheets[0];
    const char *language;
    for (size_t i = 0; i < sheet->count && i < FC_HEADING_ROWS; i++)
        if (count_fields(book, sheet->first + i, &language) > 1)
            return true;
    return false;
}

static bool is_same_slot(const struct fc_heading *a, enum fc_sheet_field_id field, const char *tag)
{
    return a->field == field && strcasecmp(a->tag, tag) == 0;
}

/* Finds or adds the slot for a column's field and language. Returns false if the slots are used
 * up. */
static bool assign_slot(struct fc_sheet_reading *reading, struct fc_sheet_column *column)
{
    struct fc_sheet_slot *slot = reading->slots, *end = slot + reading->slot_count;
    while (slot < end && !is_same_slot(&column->meaning, slot->field, slot->language))
        slot++;
    if (slot == reading->slots + FC_SHEET_SLOTS_MAX)
        return false;
    if (slot == end) {
        *slot = (struct fc_sheet_slot){.field = column->meaning.field, .heading = column->heading};
        memcpy(slot->language, column->meaning.tag, sizeof slot->language);
        reading->slot_count++;
    }
    column->slot = (uint16_t)(slot - reading->slots);
    return true;
}

/* Whether two price columns are for different plans, as an hourly and a monthly one are. */
static bool is_other_plan(const struct fc_sheet_column *a, const struct fc_sheet_column *b)
{
    return a->meaning.field == FC_COL_PRICE &&
           (strcmp(a->note.unit, b->note.unit) != 0 ||
            strcmp(a->note.min_term, b->note.min_term) != 0 ||
            strcmp(a->note.currency, b->note.currency) != 0 || a->note.country != b->note.country ||
            a->note.tax != b->note.tax);
}

/* If several columns have the same meaning and their field is not a list, only one is imported. The
 * template's heading ("Title") is preferred to a synonym ("Name"), and otherwise the first column
 * wins. Columns with exactly the same heading are all imported, so that any difference between
 * their cells is reported later as a conflict. */
static void drop_duplicates(struct fc_sheet_reading *reading, struct fc_sheet_layout *layout)
{
    const struct fc_sheet_column *chosen[FC_SHEET_SLOTS_MAX] = {};
    struct fc_sheet_column *end = layout->columns + layout->column_count;
    for (const struct fc_sheet_column *column = layout->columns; column < end; column++) {
        if (!column->is_imported)
            continue;
        const struct fc_sheet_column *earlier = chosen[column->slot];
        if (!earlier || (earlier->meaning.synonym && !column->meaning.synonym))
            chosen[column->slot] = column;
    }

    for (struct fc_sheet_column *column = layout->columns; column < end; column++) {
        const struct fc_sheet_column *other = column->is_imported ? chosen[column->slot] : nullptr;
        if (!other || fc_sheet_fields[column->meaning.field].list ||
            strcmp(other->heading, column->heading) == 0 || is_other_plan(column, other))
            continue;
        const struct fc_sheet_cell place = {.column = column, .row = layout->heading_row};
        column->is_imported = false;
        fc_sheet_report(reading, &place, "duplicate_column", true,
                        "this column is not imported, because \"%.80s\" has the same meaning: "
                        "rename or remove one of them",
                        other->heading);
    }
}

/* Whether a heading that every sheet may have gives the row this meaning already. */
static bool has_usual_heading(const struct fc_workbook *book, const struct fc_workbook_row *row,
                              const struct fc_heading *meaning)
{
    for (size_t i = row->first; i < row->first + row->count; i++) {
        struct fc_heading other;
        if (fc_heading_find(fc_workbook_text(book, book->cells[i].text), &other) &&
            other.field == meaning->field &&
            (other.field != FC_COL_ATTRIBUTE || strcmp(other.tag, meaning->tag) == 0))
            return true;
    }
    return false;
}

/* Parses a column's heading, and returns whether it is imported. A provider's word gives way to the
 * usual one: beside "vCPUs", the column "CPU" names the model, and beside "Name", "Plan" is no
 * title. Only prices and places may have several columns. */
static bool read_meaning(const struct fc_workbook *book, const struct fc_workbook_row *row,
                         bool has_sizes, struct fc_sheet_column *column)
{
    struct fc_heading meaning;
    struct fc_sheet_note note;
    if (fc_heading_find(column->heading, &column->meaning)) {
        column->note = fc_sheet_note_of_heading(column->heading, &column->meaning);
        return true;
    }
    if (!has_sizes || !fc_machine_heading_find(column->heading, &meaning, &note))
        return false;
    if (meaning.field != FC_COL_PRICE && meaning.field != FC_COL_PLACE &&
        has_usual_heading(book, row, &meaning))
        return false;
    column->meaning = meaning;
    column->note = note;
    return true;
}

/* The template and exports have columns for vCPUs and RAM too, so only a filled cell makes a sheet
 * of machines. */
static bool has_size_cell(const struct fc_workbook *book, const struct fc_sheet_layout *layout)
{
    for (size_t i = 0; i < layout->column_count; i++) {
        const struct fc_sheet_column *column = &layout->columns[i];
        if (!column->is_imported || !fc_machine_heading_is_size(&column->meaning))
            continue;
        for (size_t row = layout->heading_row + 1; row < layout->end_row; row++)
            if (fc_workbook_cell(book, row, i))
                return true;
    }
    return false;
}

static void recognise_machines(const struct fc_workbook *book, struct fc_sheet_layout *layout)
{
    layout->is_of_machines = has_size_cell(book, layout);
    for (size_t i = 0; i < layout->column_count && layout->is_of_machines; i++) {
        struct fc_sheet_column *column = &layout->columns[i];
        if (column->is_imported && column->meaning.field == FC_COL_PLACE)
            column->place_role = fc_machine_heading_place_role(column->heading);
    }
}

/* Returns whether the column holds a part of the price. */
static bool read_price_heading(struct fc_sheet_column *column)
{
    column->price_part = fc_price_heading_find(column->heading);
    if (column->price_part == FC_PRICE_PART_CAP) {
        column->is_imported = true;
        column->meaning = (struct fc_heading){.field = FC_COL_PLANS};
    }
    return column->price_part != FC_PRICE_PART_NONE;
}

/* Creates the layout's columns, parses their headings, and assigns them to slots.
 * `column->is_imported` says whether a column is imported. */
static enum fc_err read_headings(struct fc_sheet_reading *reading, struct fc_sheet_layout *layout)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_workbook_row *row = &book->rows[layout->heading_row];
    for (size_t i = layout->heading_row; i < layout->end_row; i++) {
        size_t last = book->cells[book->rows[i].first + book->rows[i].count - 1].column;
        if (last >= layout->column_count)
            layout->column_count = last + 1;
    }
    layout->columns = calloc(layout->column_count + 1, sizeof *layout->columns);
    if (!layout->columns)
        return FC_E_NOMEM;

    const bool has_sizes = fc_machine_headings_in_row(book, layout->heading_row);
    for (size_t i = row->first; i < row->first + row->count; i++) {
        struct fc_sheet_column *column = &layout->columns[book->cells[i].column];
        const struct fc_sheet_cell place = {.column = column, .row = layout->heading_row};
        column->heading = fc_workbook_text(book, book->cells[i].text);
        if (!read_price_heading(column))
            column->is_imported = read_meaning(book, row, has_sizes, column);
        else if (column->price_part == FC_PRICE_PART_TAX)
            continue;
        else if (column->is_imported)
            column->note = fc_sheet_note_of_heading(column->heading, &column->meaning);
        /* Note a heading that is about who may see the offer, so that row_hazards.c can report rows
         * that are marked as restricted. */
        if (!column->is_imported || fc_sheet_is_buyers_field(column->meaning.field))
            column->audience_label = fc_audience_label_of(fc_span_str(column->heading));
        if (!column->is_imported) {
            fc_sheet_report_unknown_heading(reading, &place);
        } else if (assign_slot(reading, column)) {
            layout->has_column[column->slot] = true;
        } else {
            fc_sheet_report(reading, &place, "too_large", false,
                            "more than the limit of %d different headings: split the sheet",
                            FC_SHEET_SLOTS_MAX);
            return FC_E_BOUND;
        }
    }
    drop_duplicates(reading, layout);
    recognise_machines(book, layout);
    return FC_OK;
}

/* Checks the rows above the headings. Titles and notes there are skipped with a warning. If the
 * rows look like a table, the file is refused: the supposed headings may be a data row that happens
 * to contain a word such as "Name", or belong to a second table. */
static enum fc_err check_rows_above(struct fc_sheet_reading *reading,
                                    const struct fc_worksheet *sheet, size_t heading_row,
                                    size_t known_headings)
{
    enum { TABLE_ROWS = 3 };
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_cell place = {.row = sheet->first};
    const size_t rows_above = heading_row - sheet->first,
                 heading_cells = book->rows[heading_row].count;
    size_t wide_rows = 0; /* with more than two thirds as many cells as the heading row */
    bool has_headings = false;
    for (size_t row = sheet->first; row < heading_row; row++) {
        const char *language;
        const size_t count = book->rows[row].count, known = count_fields(book, row, &language);
        if (count <= 1)
            continue;
        if (3 * count > 2 * heading_cells)
            wide_rows++;
        const bool is_mostly_headings = 2 * known > count;
        if (is_mostly_headings && row + 1 < heading_row)
            has_headings = true;
    }

    /* The rows above count as a table in three cases:
     * - one of them is mostly headings, and is not directly above the chosen row;
     * - the chosen row has one known heading among several cells, and there is a wide row;
     * - the chosen row has only one known heading or some unknown ones, and there are TABLE_ROWS
     *   wide rows. */
    const bool doubtful = known_headings == 1 || known_headings < heading_cells;
    const size_t table_rows_min = known_headings == 1 && heading_cells > 1 ? 1 : TABLE_ROWS;
    const bool refused = has_headings || (doubtful && wide_rows >= table_rows_min);
    if (refused)
        fc_sheet_report(reading, &place, "rows_above", false,
                        "row %u looks like the headings, but the %zu %s above it would be lost: "
                        "start the table with headings such as \"Title\", and give each table its "
                        "own worksheet",
                        book->rows[heading_row].number, rows_above,
                        rows_above == 1 ? "row" : "rows");
    else if (rows_above > 0)
        fc_sheet_report(reading, &place, wide_rows < TABLE_ROWS ? "skipped_row" : "rows_above",
                        true, "%zu %s above the headings in row %u %s not imported", rows_above,
                        rows_above == 1 ? "row" : "rows", book->rows[heading_row].number,
                        rows_above == 1 ? "is" : "are");
    return refused ? FC_E_FORMAT : FC_OK;
}

static bool is_date(const struct fc_sheet_column *column)
{
    return fc_sheet_fields[column->meaning.field].type == FC_VALUE_DATE;
}

/* If the cell is valid under only one convention, as 31/01/2026 is, sets that convention's bit in
 * `column->evidence`. Also warns once about a column without a heading. */
static void record_convention_evidence(struct fc_sheet_reading *reading,
                                       struct fc_sheet_layout *layout, size_t row,
                                       const struct fc_cell *cell)
{
    struct fc_sheet_column *column = &layout->columns[cell->column];
    const char *text = fc_workbook_text(&reading->book, cell->text);
    char values[2][FC_LOCAL_BYTES];
    if (!column->heading && !column->reported) {
        const struct fc_sheet_cell place = {.column = column, .row = row, .text = text};
        column->reported = true;
        fc_sheet_report(reading, &place, "unknown_column", true,
                        "this column has no heading, so it is not imported: add one");
    }
    const bool is_decided = is_date(column) ? reading->options->dates != FC_SHEET_DATES_DETECT
                                            : reading->options->decimal != FC_SHEET_DECIMAL_DETECT;
    if (column->is_imported && cell->kind == FC_CELL_TEXT && !is_decided) {
        unsigned valid = fc_sheet_parse_both_ways(&column->meaning, layout->language, text, values);
        if (valid == FC_FIRST_CONVENTION || valid == FC_SECOND_CONVENTION)
            column->evidence |= valid;
    }
}

/* Decides each column's date order or decimal separator: by the option if it is set, else by the
 * column's own cells, else by the other columns of the same kind. */
static void choose_conventions(struct fc_sheet_reading *reading, struct fc_sheet_layout *layout)
{
    const struct fc_workbook *book = &reading->book;
    /* Each element is a set of conventions: element 0 for numbers, and element 1 for dates.
     * `all_evidence` combines all columns, and `general_evidence` all but the buyers' fields. */
    unsigned all_evidence[2] = {}, general_evidence[2] = {};
    for (size_t row = layout->heading_row + 1; row < layout->end_row; row++)
        for (size_t i = 0; i < book->rows[row].count; i++)
            record_convention_evidence(reading, layout, row,
                                       &book->cells[book->rows[row].first + i]);
    for (size_t i = 0; i < layout->column_count; i++) {
        const struct fc_sheet_column *column = &layout->columns[i];
        all_evidence[is_date(column)] |= column->evidence;
        if (!fc_sheet_is_buyers_field(column->meaning.field))
            general_evidence[is_date(column)] |= column->evidence;
    }

    for (size_t i = 0; i < layout->column_count; i++) {
        struct fc_sheet_column *column = &layout->columns[i];
        /* The options use the same numbers as the conventions, and 0 if they are not set. */
        unsigned option = is_date(column) ? (unsigned)reading->options->dates
                                          : (unsigned)reading->options->decimal;
        /* An ordinary column follows the buyers' columns only if no ordinary column has
         * evidence. */
        unsigned found = column->evidence;
        if (!found && !fc_sheet_is_buyers_field(column->meaning.field))
            found = general_evidence[is_date(column)];
        if (!found)
            found = all_evidence[is_date(column)];
        if (found == (FC_FIRST_CONVENTION | FC_SECOND_CONVENTION))
            found = 0; /* the evidence is contradictory */
        column->convention = (uint8_t)(option ? option : found);
    }
}

/* Whether a row names more than one field, not counting the buyers' fields. A worksheet with only
 * "Title" is a cover or a legend, and one that adds only "Headquarters" may be a list of
 * partners. */
static bool names_several_fields(const struct fc_workbook *book, size_t row)
{
    const struct fc_cell *cells = book->cells + book->rows[row].first;
    uint64_t fields = 0;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        struct fc_heading heading;
        if (fc_heading_find(fc_workbook_text(book, cells[i].text), &heading) &&
            !fc_sheet_is_buyers_field(heading.field))
            fields |= (uint64_t)1 << heading.field;
    }
    return __builtin_popcountll(fields) > 1;
}

static bool names_offers(const struct fc_workbook *book, size_t row)
{
    return names_several_fields(book, row) || fc_machine_headings_in_row(book, row);
}

static bool is_chosen(const struct fc_sheet_reading *reading, const struct fc_worksheet *sheet)
{
    const char *wanted = reading->options->worksheet;
    if (wanted && !reading->book.is_csv)
        return strcasecmp(fc_workbook_text(&reading->book, sheet->name), wanted) == 0;
    return !sheet->hidden;
}

static void report_no_headings(struct fc_sheet_reading *reading)
{
    const char *wanted = reading->options->worksheet;
    if (wanted && !reading->book.is_csv)
        fc_sheet_report(reading, nullptr, "no_headings", false,
                        "there is no worksheet \"%.80s\" with a heading such as \"Title\"", wanted);
    else
        fc_sheet_report(reading, nullptr, "no_headings", false,
                        "no row of headings was found: the sheet needs a column \"Title\" (in any "
                        "language of the EU). Start from the template, or import with --column "
                        "'HEADING=Title'");
}

enum fc_err fc_sheet_find_layouts(struct fc_sheet_reading *reading)
{
    const struct fc_workbook *book = &reading->book;
    size_t counts[FC_WORKSHEETS_MAX] = {}, max_count = 0;
    for (size_t i = 0; i < book->worksheet_count; i++) {
        struct fc_sheet_layout *layout = &reading->layouts[i];
        if (is_chosen(reading, &book->worksheets[i]))
            counts[i] = fc_sheet_find_headings(book, i, &layout->heading_row, &layout->language);
        if (counts[i] > max_count)
            max_count = counts[i];
    }
    if (max_count == 0) {
        report_no_headings(reading);
        return FC_E_FORMAT;
    }

    /* Import the worksheets with the most known headings, and any other that names several
     * fields. */
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < book->worksheet_count && err == FC_OK; i++) {
        const struct fc_worksheet *sheet = &book->worksheets[i];
        if (counts[i] == max_count ||
            (counts[i] > 1 && names_offers(book, reading->layouts[i].heading_row))) {
            reading->layouts[i].end_row = sheet->first + sheet->count;
            err = check_rows_above(reading, sheet, reading->layouts[i].heading_row, counts[i]);
            if (err == FC_OK)
                err = read_headings(reading, &reading->layouts[i]);
            if (err == FC_OK)
                choose_conventions(reading, &reading->layouts[i]);
            fc_sheet_find_secrecy_mark(book, i, &reading->layouts[i]);
        } else if (sheet->count > 0 && !reading->options->worksheet) {
            fc_sheet_report(reading, &(struct fc_sheet_cell){.row = sheet->first}, "no_headings",
                            true, "this worksheet is not imported, because it %s (%u %s)",
                            sheet->hidden ? "is hidden" : "has no row of known headings",
                            sheet->count, sheet->count == 1 ? "row" : "rows");
        }
    }
    return err;
}
