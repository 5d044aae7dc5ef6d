/* Hashes everything that decides what an offer's rows mean, so that an import can recognise rows
 * that it has applied before. Unlike digest.c, this compares exact cells, and reads no entry. */
#include "node/formats/sheet/reading.h"
#include "store/util/crypto.h"

static void add_text(struct fc_hasher *hasher, const char *text)
{
    const uint8_t is_given = text != nullptr;
    fc_hasher_add(hasher, fc_span(&is_given, 1));
    if (text)
        fc_hasher_add(hasher, fc_span(text, strlen(text) + 1));
}

static void add_layout(struct fc_hasher *hasher, const struct fc_sheet_layout *layout)
{
    fc_hasher_add(hasher, fc_span(&layout->column_count, sizeof layout->column_count));
    add_text(hasher, layout->language);
    if (layout->is_of_machines)
        add_text(hasher, "machines");
    if (layout->secrecy_mark)
        fc_hasher_add(hasher, fc_span(&layout->secret_from, sizeof layout->secret_from));
    for (size_t i = 0; i < layout->column_count; i++) {
        const struct fc_sheet_column *column = &layout->columns[i];
        const uint32_t meaning[] = {column->is_imported, column->meaning.field, column->convention,
                                    column->audience_label};
        add_text(hasher, column->heading);
        fc_hasher_add(hasher, fc_span(meaning, sizeof meaning));
    }
}

struct fc_hash fc_sheet_fingerprint_settings(const struct fc_sheet_reading *reading)
{
    const struct fc_sheet_options *options = reading->options;
    const struct fc_workbook *book = &reading->book;
    const uint32_t flags[] = {options->dates,     options->decimal,         options->force,
                              options->is_listed, options->audience_stated, book->is_csv,
                              book->epoch_1904};
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.rows.1");
    fc_hasher_add(&hasher, fc_span(flags, sizeof flags));
    add_text(&hasher, options->base);
    add_text(&hasher, options->publisher);
    add_text(&hasher, options->language);
    add_text(&hasher, options->derived_from);
    if (options->aliases)
        add_text(&hasher, options->aliases);
    for (size_t i = 0; i < book->worksheet_count; i++) {
        if (!reading->layouts[i].columns)
            continue;
        const uint64_t place[] = {i, book->rows[reading->layouts[i].heading_row].width};
        fc_hasher_add(&hasher, fc_span(place, sizeof place));
        add_text(&hasher, fc_workbook_text(book, book->worksheets[i].name));
        add_layout(&hasher, &reading->layouts[i]);
    }
    return fc_hasher_end(&hasher);
}

/* Returns false if the row has an export token. */
static bool add_row(struct fc_hasher *hasher, struct fc_sheet_reading *reading, size_t index)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_workbook_row *row = &book->rows[index];
    const struct fc_sheet_column *columns = fc_sheet_layout_of(reading, index)->columns;
    const uint32_t shape[] = {row->worksheet, row->count, row->width, row->is_total};
    fc_hasher_add(hasher, fc_span(shape, sizeof shape));
    for (size_t i = 0; i < row->count; i++) {
        const struct fc_cell *cell = &book->cells[row->first + i];
        const uint16_t place[] = {cell->column, cell->kind};
        if (columns[cell->column].is_imported &&
            columns[cell->column].meaning.field == FC_COL_TOKEN)
            return false;
        fc_hasher_add(hasher, fc_span(place, sizeof place));
        add_text(hasher, fc_workbook_text(book, cell->text));
        add_text(hasher, cell->link ? fc_workbook_text(book, cell->link) : nullptr);
        add_text(hasher, cell->has_unit ? fc_cell_unit(book, cell) : nullptr);
    }
    return true;
}

bool fc_sheet_fingerprint_rows(struct fc_sheet_reading *reading, const struct fc_sheet_group *group,
                               struct fc_hash *out)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.rows.1");
    fc_hasher_add(&hasher, fc_span(reading->settings.b, sizeof reading->settings.b));
    for (uint32_t i = 0, row = group->first; i < group->count; i++, row = reading->next_rows[row])
        if (!add_row(&hasher, reading, row))
            return false;
    *out = fc_hasher_end(&hasher);
    return true;
}
