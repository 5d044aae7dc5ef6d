#include "node/formats/sheet/rows/offer_cells.h"

#include "node/formats/sheet/rows/joined_price.h"
#include "node/formats/sheet/service.h"
#include "store/util/append.h"

/* Two price columns are two plans, even if they have the same number. */
static bool is_other_price(const struct fc_sheet_cell *a, const struct fc_sheet_cell *b)
{
    return a->row == b->row && a->column && a->column != b->column &&
           a->column->meaning.field == FC_COL_PRICE;
}

/* Appends a copy of the cell to a list, unless the list already has an equal one. */
static void append_cell(struct fc_sheet_model *model, struct fc_sheet_cell **list,
                        struct fc_sheet_cell cell)
{
    for (; *list; list = &(*list)->next)
        if (strcmp((*list)->text, cell.text) == 0 && strcmp((*list)->link, cell.link) == 0 &&
            strcmp(fc_sheet_format_unit_of(*list), fc_sheet_format_unit_of(&cell)) == 0 &&
            !is_other_price(*list, &cell))
            return;
    *list = fc_sheet_alloc(model, sizeof cell);
    if (*list)
        **list = cell;
}

static void keep_tax_cell(struct fc_sheet_reading *reading, struct fc_sheet_cell cell)
{
    struct fc_sheet_cell *copy = nullptr;
    if (!reading->tax_cell) {
        append_cell(&reading->model, &copy, cell);
        reading->tax_cell = copy;
    } else if (strcmp(reading->tax_cell->text, cell.text) != 0) {
        fc_sheet_report(reading, &cell, "conflict", false,
                        "the same offer also has \"%.40s\" as its tax: make them equal",
                        reading->tax_cell->text);
    }
}

/* Whether the column's reader takes a number and its unit apart. */
static bool takes_unit(const struct fc_heading *meaning, const char *unit)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[meaning->field].type;
    if (meaning->field == FC_COL_ATTRIBUTE)
        return fc_attributes[fc_attribute_named(fc_span_str(meaning->tag))].type ==
               FC_ATTRIBUTE_QUANTITY;
    return type == FC_VALUE_PRICE || (type == FC_VALUE_BYTES && fc_local_is_size_unit(unit));
}

static struct fc_sheet_cell cell_of(struct fc_sheet_reading *reading, size_t row,
                                    const struct fc_cell *source)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_column *column =
        &fc_sheet_layout_of(reading, row)->columns[source->column];
    struct fc_sheet_cell cell = {.column = column,
                                 .row = row,
                                 .text = fc_workbook_text(book, source->text),
                                 .link = fc_workbook_text(book, source->link),
                                 .kind = source->kind};
    if (!source->has_unit || !column->is_imported)
        return cell;
    const char *number = fc_cell_number(book, source), *unit = fc_cell_unit(book, source);
    if (takes_unit(&column->meaning, unit)) {
        cell.text = number;
        cell.unit = unit;
    } else if (column->meaning.field == FC_COL_PLANS) {
        /* Unlike the text that is shown, the unit says which currency a "$" is. */
        struct fc_buf text = {};
        fc_buf_format(&text, "%s %s", number, unit);
        cell.text = fc_sheet_adopt_buf(&reading->model, &text);
    }
    return cell;
}

/* Reports an error and returns false if the cell would be imported, but has no known value. */
static bool check_value(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                        const struct fc_cell *source)
{
    if (!cell->column->is_imported && cell->column->price_part != FC_PRICE_PART_TAX)
        return true;
    if (cell->kind == FC_CELL_UNCLEAR)
        fc_sheet_report(reading, cell, "unclear_value", false, "%s",
                        fc_cell_problem(&reading->book, source));
    else if (cell->kind == FC_CELL_ERROR)
        fc_sheet_report(reading, cell, "cell_error", false,
                        "its formula has no result (%.20s): correct it, or open the file in a "
                        "spreadsheet program and save it again",
                        cell->text);
    else
        return true;
    return false;
}

/* Sorts a row's cells into their slots. Those that do not describe a distribution are also added to
 * `reading->merged`, which combines all rows of the offer. */
static void collect_row(struct fc_sheet_reading *reading, struct fc_sheet_row *row)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row->index);
    const struct fc_workbook_row *source = &book->rows[row->index];
    for (size_t i = source->first; i < source->first + source->count; i++) {
        const struct fc_cell *source_cell = &book->cells[i];
        const struct fc_sheet_column *column = &layout->columns[source_cell->column];
        struct fc_sheet_cell cell = cell_of(reading, row->index, source_cell);
        if (book->is_csv && source_cell->column >= book->rows[layout->heading_row].width) {
            fc_sheet_report(reading, &cell, "invalid_offer", false,
                            "the row has more cells than there are headings: put text that "
                            "contains the separator in quotation marks");
            return;
        }

        if (!check_value(reading, &cell, source_cell))
            continue;
        if (column->price_part == FC_PRICE_PART_TAX) {
            keep_tax_cell(reading, cell);
            continue;
        }
        /* Warn if a column that is not imported holds a status such as "discontinued". */
        if (!column->is_imported && fc_sheet_find_status(cell.text))
            fc_sheet_report(reading, &cell, "unclear_value", true,
                            "\"%.60s\" is not imported, so the offer looks current: call the "
                            "column \"Service status\"",
                            cell.text);

        /* The parsers for a service's values get ordinary spaces in place of no-break ones. */
        if (column->is_imported && fc_sheet_is_service_value(column->meaning.field))
            cell.text = fc_sheet_plain_spaces(&reading->model, cell.text);
        if (column->is_imported)
            append_cell(&reading->model, &row->cells[column->slot], cell);
        if (column->is_imported && !fc_sheet_is_file_field(column->meaning.field))
            append_cell(&reading->model, &reading->merged.cells[column->slot], cell);
    }
}

bool fc_sheet_collect_cells(struct fc_sheet_reading *reading, const struct fc_sheet_group *group)
{
    struct fc_sheet_model *model = &reading->model;
    const size_t cells_bytes = reading->slot_count * sizeof(struct fc_sheet_cell *);
    bool *present = fc_sheet_alloc(model, reading->slot_count * sizeof *present);
    reading->rows = fc_sheet_alloc(model, group->count * sizeof *reading->rows);
    reading->merged =
        (struct fc_sheet_row){group->first, present, fc_sheet_alloc(model, cells_bytes)};
    reading->row_count = 0;
    reading->tax_cell = nullptr;

    /* An offer's rows may come from several worksheets. In `merged`, a slot is present if any of
     * them has a column for it. */
    for (size_t at = group->first; at && model->err == FC_OK; at = reading->next_rows[at]) {
        struct fc_sheet_row *row = &reading->rows[reading->row_count++];
        *row = (struct fc_sheet_row){at, fc_sheet_layout_of(reading, at)->has_column,
                                     fc_sheet_alloc(model, cells_bytes)};
        for (size_t i = 0; i < reading->slot_count; i++)
            present[i] = present[i] || row->has_column[i];
        if (row->cells)
            collect_row(reading, row);
    }
    if (model->err == FC_OK)
        fc_joined_price_apply(reading, present);
    return model->err == FC_OK;
}

bool fc_sheet_any_row_has(const struct fc_sheet_reading *reading, enum fc_sheet_field_id field)
{
    for (size_t i = 0; i < reading->row_count; i++)
        if (fc_sheet_cells_of(reading, &reading->rows[i], field))
            return true;
    return false;
}

void fc_sheet_set_default_cells(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                                enum fc_sheet_field_id field, struct fc_sheet_cell *cells)
{
    int slot = fc_sheet_slot_of(reading, field);
    const struct fc_sheet_slot temporary = {.field = field,
                                            .heading = cells->column ? cells->column->heading : ""};
    if (slot < 0 || !reading->merged.has_column[slot])
        fc_sheet_apply_cells(reading, node, &temporary, cells);
    else if (!reading->merged.cells[slot])
        reading->merged.cells[slot] = cells;
}

void fc_sheet_set_default_text(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                               enum fc_sheet_field_id field, const struct fc_sheet_column *column,
                               const char *text)
{
    struct fc_sheet_cell *cell = nullptr;
    append_cell(
        &reading->model, &cell,
        (struct fc_sheet_cell){.column = column,
                               .row = reading->merged.index,
                               .text = fc_sheet_copy_text(&reading->model, fc_span_str(text)),
                               .link = ""});
    if (cell)
        fc_sheet_set_default_cells(reading, node, field, cell);
}

struct fc_sheet_cell *fc_sheet_take_cells(struct fc_sheet_reading *reading, int slot)
{
    struct fc_sheet_cell *all = nullptr;
    for (size_t i = 0; slot >= 0 && i < reading->row_count; i++) {
        struct fc_sheet_cell **cells = &reading->rows[i].cells[slot];
        for (; *cells; *cells = (*cells)->next) {
            struct fc_sheet_cell cell = **cells;
            cell.next = nullptr;
            append_cell(&reading->model, &all, cell);
        }
    }
    return all;
}
