#include "node/formats/input/table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "store/base/decode.h"
#include "store/base/list.h"
#include "store/base/text.h"

/* -- encodings --------------------------------------------------------------------------------- */

/* A reliable test: other encodings are most unlikely to be valid UTF-8 unless they are pure ASCII.
 */
static bool is_utf8(struct fc_span text)
{
    for (size_t at = 0; at < text.len;) {
        size_t len = 0;
        while (at + len < text.len && text.data[at + len] >= 0x80)
            len++;
        if (len > 0 && !fc_text_valid(fc_span(text.data + at, len), 1, len))
            return false;
        at += len + 1;
    }
    return true;
}

/* Converts Windows-1252 to UTF-16, for which a decoder already exists. */
static void from_windows(struct fc_span text, struct fc_buf *out)
{
    enum { NONE = 0xfffd };
    static const uint16_t points[32] = {
        0x20ac, NONE,   0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160,
        0x2039, 0x0152, NONE,   0x017d, NONE,   NONE,   0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
        0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, NONE,   0x017e, 0x0178};
    struct fc_buf wide = {0};
    uint8_t *to = fc_buf_extend(&wide, 2 * text.len);
    for (size_t i = 0; i < text.len && to; i++) {
        uint16_t point = text.data[i];
        if (point >= 0x80 && point < 0xa0)
            point = points[point - 0x80];
        to[2 * i] = (uint8_t)point;
        to[2 * i + 1] = (uint8_t)(point >> 8);
    }
    fc_decode_utf16(FC_ENCODING_UTF16_LE, fc_buf_span(&wide), out);
    out->failed = out->failed || wide.failed;
    fc_buf_finish(&wide);
}

static enum fc_err decode(struct fc_span bytes, struct fc_buf *out)
{
    struct fc_buf hold = {0};
    struct fc_span text;
    enum fc_err err = fc_decode(bytes, &hold, &text);
    if (err == FC_OK && is_utf8(text))
        fc_buf_append(out, text.data, text.len);
    else if (err == FC_OK)
        from_windows(text, out);
    fc_buf_append(out, "", 1);
    fc_buf_finish(&hold);
    return err == FC_OK ? fc_buf_check(out) : err;
}

/* -- cells ------------------------------------------------------------------------------------- */

struct reading {
    struct fc_table *table;
    char *at; /* read position; NUL at the end */
    char separator;
    size_t number; /* row number */
    char *fault;
};

/* The most frequent separator in the first row. */
static char find_separator(const char *text)
{
    static const char candidates[] = ";,\t";
    size_t counts[3] = {0}, best = 1;
    bool quoted = false;
    for (; *text && (quoted || (*text != '\n' && *text != '\r')); text++) {
        const char *found = quoted ? NULL : strchr(candidates, *text);
        quoted = quoted != (*text == '"');
        if (found)
            counts[found - candidates]++;
    }
    for (size_t i = 0; i < 3; i++)
        best = counts[i] > counts[best] ? i : best;
    return candidates[best];
}

/* Handles Excel's optional first line, "sep=;". */
static void take_hint(struct reading *in)
{
    if (strncasecmp(in->at, "sep=", 4) == 0 && in->at[4] && strchr("\r\n", in->at[5])) {
        in->separator = in->at[4];
        in->at += 5;
        in->at += strspn(in->at, "\r\n");
        in->number++;
    }
}

static bool ends_cell(const struct reading *in)
{
    return !*in->at || *in->at == in->separator || *in->at == '\n' || *in->at == '\r';
}

/* Unquotes a cell in place: `to` points before it. */
static enum fc_err take_quoted(struct reading *in, char **to)
{
    for (in->at++; *in->at; in->at++) {
        if (*in->at == '"' && in->at[1] != '"') {
            in->at++;
            return FC_OK;
        }
        in->at += *in->at == '"';
        *(*to)++ = *in->at;
    }
    snprintf(in->fault, FC_TABLE_FAULT_BYTES, "row %zu: unterminated quote", in->number);
    return FC_E_FORMAT;
}

static char *trim(char *cell, char *end)
{
    while (end > cell && strchr(" \t\r\n", end[-1]))
        end--;
    *end = 0;
    return cell + strspn(cell, " \t\r\n");
}

/* Reads one cell and its separator; `*last`: it ends the row. */
static enum fc_err take_cell(struct reading *in, bool *last)
{
    struct fc_table *table = in->table;
    char *cell = in->at, *to = in->at;
    if (*in->at == '"' && take_quoted(in, &to) != FC_OK)
        return FC_E_FORMAT;
    while (!ends_cell(in))
        *to++ = *in->at++;
    char end = *in->at;
    *last = end != in->separator || !end;
    if (end)
        in->at++;
    if (end == '\r' && *in->at == '\n')
        in->at++;
    if (!fc_list_room_of(table->cells, table->cell_count))
        return FC_E_NOMEM;
    table->cells[table->cell_count++] = trim(cell, to);
    return FC_OK;
}

static enum fc_err take_row(struct reading *in)
{
    struct fc_table *table = in->table;
    struct fc_table_row row = {.number = in->number, .first = table->cell_count};
    bool last = false, empty = true;
    enum fc_err err = FC_OK;
    while (!last && err == FC_OK) {
        err = take_cell(in, &last);
        empty = empty && (err != FC_OK || !table->cells[table->cell_count - 1][0]);
    }
    row.count = table->cell_count - row.first;
    if (err != FC_OK || empty)
        return err;
    if (!fc_list_room_of(table->rows, table->row_count))
        return FC_E_NOMEM;
    table->rows[table->row_count++] = row;
    return FC_OK;
}

enum fc_err fc_table_read(struct fc_span bytes, struct fc_table *out,
                          char fault[FC_TABLE_FAULT_BYTES])
{
    *out = (struct fc_table){0};
    fault[0] = 0;
    if (fc_span_begins(bytes, fc_span("PK\3\4", 4))) {
        snprintf(fault, FC_TABLE_FAULT_BYTES,
                 "this is a spreadsheet workbook: save the table as CSV");
        return FC_E_FORMAT;
    }
    enum fc_err err = decode(bytes, &out->text);
    if (err == FC_OK && memchr(out->text.data, 0, out->text.len - 1)) {
        snprintf(fault, FC_TABLE_FAULT_BYTES, "this is not a text file");
        err = FC_E_FORMAT;
    }
    if (err == FC_OK) {
        struct reading in = {.table = out, .at = (char *)out->text.data, .fault = fault};
        in.separator = find_separator(in.at);
        take_hint(&in);
        while (*in.at && err == FC_OK) {
            in.number++;
            err = take_row(&in);
        }
    }
    if (err != FC_OK)
        fc_table_finish(out);
    return err;
}

void fc_table_finish(struct fc_table *table)
{
    fc_buf_finish(&table->text);
    free(table->cells);
    free(table->rows);
    *table = (struct fc_table){0};
}

const char *fc_table_cell(const struct fc_table *table, size_t row, size_t column)
{
    const struct fc_table_row *at = &table->rows[row];
    return column < at->count ? table->cells[at->first + column] : "";
}

char *fc_table_column(size_t column, char out[FC_TABLE_COLUMN_BYTES])
{
    char reversed[FC_TABLE_COLUMN_BYTES];
    size_t len = 0;
    for (size_t left = column + 1; left > 0 && len < sizeof reversed - 1; left = (left - 1) / 26)
        reversed[len++] = (char)('A' + (left - 1) % 26);
    for (size_t i = 0; i < len; i++)
        out[i] = reversed[len - 1 - i];
    out[len] = 0;
    return out;
}
