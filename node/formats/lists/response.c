#include "node/formats/lists/response.h"

#include "node/formats/input/archive.h"
#include "node/formats/sheet/words/local.h"
#include "node/formats/table/workbook.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/json/json.h"
#include "store/util/text_encoding.h"

/* -- JSON -------------------------------------------------------------------------------------- */

static size_t string_length(struct fc_span text)
{
    size_t len = 1;
    while (len < text.len && text.data[len] != '"')
        len += text.data[len] == '\\' ? 2 : 1;
    return len < text.len ? len + 1 : text.len;
}

static size_t number_length(struct fc_span text)
{
    size_t len = 0;
    while (len < text.len && (fc_ascii_digit(text.data[len]) || memchr("+-.eE", text.data[len], 5)))
        len++;
    return len;
}

static bool is_large_integer(struct fc_span number)
{
    static const char largest[] = "9007199254740992";
    const struct fc_span digits = fc_span_from(number, number.data[0] == '-');
    return digits.len >= strlen(largest) && fc_span_is_made_of(digits, "0123456789") &&
           (digits.len > strlen(largest) || memcmp(digits.data, largest, digits.len) > 0);
}

static void quote_large_integers(struct fc_span text, struct fc_buf *out)
{
    size_t written = 0;
    for (size_t at = 0, len; at < text.len; at += len > 0 ? len : 1) {
        const struct fc_span rest = fc_span_from(text, at);
        len = rest.data[0] == '"' ? string_length(rest) : number_length(rest);
        if (len == 0 || !is_large_integer(fc_span_head(rest, len)))
            continue;
        fc_buf_append(out, text.data + written, at - written);
        fc_buf_format(out, "\"%.*s\"", (int)len, (const char *)rest.data);
        written = at + len;
    }
    fc_buf_put(out, fc_span_from(text, written));
}

static enum fc_err add_json(struct fc_span text, struct fc_buf *out, struct fc_error *error)
{
    struct fc_buf quoted = {};
    struct fc_json_value *value = nullptr;
    struct fc_error fault = {};
    quote_large_integers(text, &quoted);
    enum fc_err err = fc_buf_check(&quoted);
    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&quoted), &value, &fault);
    fc_buf_finish(&quoted);
    if (err == FC_OK)
        err = fc_json_dump(value, out);
    else if (err != FC_E_NOMEM)
        err = fc_error_set(error, FC_E_FORMAT, "it is not valid JSON: line %u: %s", fault.line,
                           fault.text);
    fc_json_free(value);
    return err;
}

/* -- tables ------------------------------------------------------------------------------------ */

/* A mapping names the currency of its prices itself. Any other unit belongs to the value. */
static const char *value_of(const struct fc_workbook *book, const struct fc_cell *cell)
{
    char currency[4];
    if (cell->has_unit && fc_local_parse_currency(fc_span_str(fc_cell_unit(book, cell)), currency))
        return fc_cell_number(book, cell);
    return fc_workbook_text(book, cell->text);
}

static enum fc_err put_row(const struct fc_workbook *book, size_t index, struct fc_json *json,
                           struct fc_error *error)
{
    const struct fc_workbook_row *row = &book->rows[index];
    fc_json_object(json, nullptr);
    for (size_t i = 0; i < row->count; i++) {
        const struct fc_cell *cell = &book->cells[row->first + i];
        const struct fc_cell *heading = fc_workbook_cell(book, 0, cell->column);
        char column[FC_COLUMN_NAME_BYTES];
        if (!heading)
            return fc_error_set(error, FC_E_FORMAT,
                                "row %u has a value in column %s, but the first row has no heading "
                                "there",
                                row->number, fc_table_column_name(cell->column, column));
        if (cell->kind == FC_CELL_UNCLEAR)
            return fc_error_set(error, FC_E_FORMAT, "row %u, column %s: %s", row->number,
                                fc_table_column_name(cell->column, column),
                                fc_cell_problem(book, cell));
        fc_json_text(json, fc_workbook_text(book, heading->text), value_of(book, cell));
    }
    fc_json_end(json);
    return FC_OK;
}

static enum fc_err add_table(struct fc_span bytes, struct fc_buf *out, struct fc_error *error)
{
    struct fc_workbook book;
    struct fc_json *json = fc_json_create();
    enum fc_err err = fc_workbook_read(bytes, &(struct fc_workbook_options){}, &book);
    if (err != FC_OK && err != FC_E_NOMEM)
        (void)fc_error_set(error, err, "%s", book.error.message);
    else if (err == FC_OK && book.row_count > 0 &&
             book.rows[0].worksheet != book.rows[book.row_count - 1].worksheet)
        err = fc_error_set(error, FC_E_FORMAT,
                           "it has several worksheets: save the one with the list as CSV");
    fc_json_array(json, nullptr);
    for (size_t i = 1; err == FC_OK && i < book.row_count; i++)
        err = put_row(&book, i, json, error);
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_json_write(json, out);
    fc_json_destroy(json);
    fc_workbook_finish(&book);
    return err;
}

/* -- either ------------------------------------------------------------------------------------ */

struct normaliser {
    bool accepts_table;
    unsigned files;
    struct fc_buf *out;
    struct fc_error *error;
};

static enum fc_err add_file(void *ctx, const struct fc_unpacked *file)
{
    struct normaliser *normaliser = ctx;
    struct fc_buf storage = {};
    struct fc_span text;
    if (normaliser->files++ > 0)
        return fc_error_set(normaliser->error, FC_E_FORMAT, "it holds several files: unpack them");
    enum fc_err err = fc_decode(file->bytes, &storage, &text);
    const struct fc_span start = fc_ascii_strip(err == FC_OK ? text : fc_span_str(""));
    if (err == FC_OK && start.len == 0)
        err = fc_error_set(normaliser->error, FC_E_FORMAT, "it is empty");
    else if (err == FC_OK && memchr("{[", start.data[0], 2))
        err = add_json(text, normaliser->out, normaliser->error);
    else if (err == FC_OK && start.data[0] == '<')
        err = fc_error_set(normaliser->error, FC_E_FORMAT, "it is a web page or XML, not JSON");
    else if (err == FC_OK && normaliser->accepts_table)
        err = add_table(file->bytes, normaliser->out, normaliser->error);
    else if (err == FC_OK)
        err = fc_error_set(normaliser->error, FC_E_FORMAT, "it is not JSON");
    fc_buf_finish(&storage);
    return err;
}

enum fc_err fc_response_normalise(struct fc_span bytes, bool accepts_table, struct fc_buf *out,
                                  struct fc_error *error)
{
    struct normaliser normaliser = {accepts_table, 0, out, error};
    if (fc_workbook_detect(bytes) || !fc_archive_detect(bytes))
        return add_file(&normaliser, &(struct fc_unpacked){.bytes = bytes});
    const enum fc_err err = fc_archive_read("", bytes, add_file, &normaliser, error);
    if (err == FC_OK && normaliser.files == 0)
        return fc_error_set(error, FC_E_FORMAT, "it is empty");
    return err;
}
