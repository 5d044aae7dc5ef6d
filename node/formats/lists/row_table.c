#include "node/formats/lists/row_table.h"

#include <math.h>
#include <stdlib.h>

#include "node/formats/sheet/reading.h"
#include "node/formats/table/writer.h"
#include "store/util/append.h"
#include "store/util/list.h"

void fc_row_table_finish(struct fc_row_table *table)
{
    fc_arena_finish(&table->arena);
    fc_hash_map_finish(&table->ids);
    free(table->rows);
}

static void put_number(double number, struct fc_buf *out)
{
    const int digits = number == 0 ? 1 : 1 + (int)floor(log10(fabs(number)));
    const int decimals = digits < FC_LOCAL_PRECISION ? FC_LOCAL_PRECISION - digits : 0;
    fc_buf_format(out, "%.*f", decimals, number);
    while (decimals > 0 && !out->failed && out->data[out->len - 1] == '0')
        out->len--;
    if (!out->failed && out->data[out->len - 1] == '.')
        out->len--;
}

static bool put_scalar(const struct fc_json_value *value, struct fc_buf *out)
{
    const enum fc_json_kind kind = fc_json_kind(value);
    if (kind == FC_JSON_TEXT)
        fc_buf_text(out, fc_json_as_text(value));
    else if (kind == FC_JSON_BOOL)
        fc_buf_text(out, fc_json_as_bool(value) ? "yes" : "no");
    else if (kind == FC_JSON_INT || kind == FC_JSON_REAL)
        put_number(fc_json_as_real(value), out);
    return kind != FC_JSON_ARRAY && kind != FC_JSON_OBJECT;
}

static bool put_cell(const struct fc_json_value *value, struct fc_buf *out)
{
    bool is_cell = fc_json_kind(value) == FC_JSON_ARRAY || put_scalar(value, out);
    for (size_t i = 0; is_cell && i < fc_json_count(value); i++) {
        if (out->len > 0 && fc_json_kind(fc_json_at(value, i)) != FC_JSON_NULL)
            fc_buf_text(out, "; ");
        is_cell = put_scalar(fc_json_at(value, i), out);
    }
    return is_cell;
}

/* Sets a cell unless it has a text already. */
static enum fc_err set_cell(struct fc_row_table *table, const char **cells, const char *heading,
                            struct fc_span text, struct fc_error *error)
{
    size_t column = 0;
    while (column < table->column_count && strcmp(table->headings[column], heading) != 0)
        column++;
    if (column == FC_ROW_TABLE_COLUMNS_MAX)
        return fc_error_set(error, FC_E_FORMAT, "the rows have more than the limit of %d headings",
                            FC_ROW_TABLE_COLUMNS_MAX);
    if (column == table->column_count) {
        table->headings[column] = fc_arena_copy(&table->arena, fc_span_str(heading));
        if (!table->headings[column])
            return FC_E_NOMEM;
        table->column_count++;
    }
    if (!cells[column])
        cells[column] = fc_arena_copy(&table->arena, text);
    return cells[column] ? FC_OK : FC_E_NOMEM;
}

static enum fc_err fill_cells(struct fc_row_table *table, const struct fc_json_value *row,
                              const char **cells, struct fc_error *error)
{
    struct fc_buf text = {};
    const struct fc_json_value *value;
    void *cursor = nullptr;
    const char *heading;
    enum fc_err err = FC_OK;
    while (err == FC_OK && (heading = fc_json_next(row, &cursor, &value))) {
        fc_buf_clear(&text);
        if (put_cell(value, &text))
            err = fc_buf_check(&text);
        else
            err = fc_error_set(
                error, FC_E_FORMAT,
                "its \"%.60s\" is an object: give a text, a number or a list of them", heading);
        if (err == FC_OK && text.len > 0)
            err = set_cell(table, cells, heading, fc_buf_span(&text), error);
    }
    fc_buf_finish(&text);
    return err;
}

/* An ID that is an IRI would be the key itself, and could name any entry of the feed. */
static enum fc_err read_id(struct fc_row_table *table, const struct fc_json_value *row,
                           const char **id, struct fc_error *error)
{
    struct fc_buf raw = {}, text = {};
    const bool is_scalar = put_scalar(fc_json_get(row, "ID"), &raw);
    fc_cell_normalise(fc_buf_span(&raw), &text);
    *id = text.len > 0 ? fc_arena_copy(&table->arena, fc_buf_span(&text)) : "";
    fc_buf_finish(&raw);
    fc_buf_finish(&text);
    if (!*id)
        return FC_E_NOMEM;
    if (!is_scalar || !**id || fc_sheet_is_iri(*id))
        return fc_error_set(error, FC_E_FORMAT,
                            "its row needs an \"ID\" that is made of its SKU and site, and is not "
                            "a URL");
    return FC_OK;
}

static enum fc_err note_id(struct fc_row_table *table, struct fc_table_row *row)
{
    const struct fc_hash hash = fc_hash("fedcat.row.1", fc_span_str(row->id));
    const size_t *first = fc_hash_map_get(&table->ids, fc_span(hash.b, sizeof hash.b));
    if (!first)
        return fc_hash_map_add(&table->ids, fc_span(hash.b, sizeof hash.b), &table->row_count,
                               sizeof table->row_count);
    table->rows[*first].is_repeated = row->is_repeated = true;
    return FC_OK;
}

enum fc_err fc_row_table_add(struct fc_row_table *table, uint64_t record,
                             const struct fc_json_value *row,
                             const struct fc_default_cell *defaults, struct fc_error *error)
{
    const char *cells[FC_ROW_TABLE_COLUMNS_MAX] = {};
    struct fc_table_row added = {.record = record};
    enum fc_err err = table->is_register ? FC_OK : read_id(table, row, &added.id, error);
    if (err == FC_OK)
        err = fill_cells(table, row, cells, error);
    for (; err == FC_OK && defaults->heading; defaults++)
        if (defaults->text)
            err = set_cell(table, cells, defaults->heading, fc_span_str(defaults->text), error);
    if (err != FC_OK)
        return err;
    added.cell_count = table->column_count;
    added.cells = (const char **)fc_arena_alloc(&table->arena, added.cell_count * sizeof *cells);
    if (!added.cells || !fc_list_room_of(table->rows, table->row_count))
        return FC_E_NOMEM;
    memcpy((void *)added.cells, (const void *)cells, added.cell_count * sizeof *cells);
    err = table->is_register ? FC_OK : note_id(table, &added);
    if (err == FC_OK)
        table->rows[table->row_count++] = added;
    return err;
}

enum fc_err fc_row_table_write(const struct fc_row_table *table, struct fc_buf *out)
{
    struct fc_table_writer writer = {.separator = ','};
    fc_table_writer_row(&writer, table->headings, table->column_count);
    uint64_t record = 1;
    for (size_t i = 0; i < table->row_count; i++, record++) {
        const struct fc_table_row *row = &table->rows[i];
        const char *cells[FC_ROW_TABLE_COLUMNS_MAX] = {};
        for (; table->is_register && record < row->record; record++)
            fc_table_writer_row(&writer, cells, table->column_count);
        if (!row->is_repeated)
            memcpy((void *)cells, (const void *)row->cells, row->cell_count * sizeof *cells);
        fc_table_writer_row(&writer, cells, table->column_count);
    }
    return fc_table_writer_end(&writer, table->column_count, out);
}
