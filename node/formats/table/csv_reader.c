/* CSV reader: RFC 4180 and the dialects of spreadsheet programs. */
#include <strings.h>

#include "node/formats/table/builder.h"
#include "node/formats/table/code_page.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"
#include "store/util/text_encoding.h"

enum { SAMPLE_BYTES = 64 * 1024 };

struct reading {
    struct fc_workbook_builder *builder;
    struct fc_span text;
    const struct fc_code_page *page; /* NULL: UTF-8 */
    uint8_t separator;
    size_t at;
    uint32_t row;
    struct fc_buf cell, decoded;
};

static bool ends_cell(const struct reading *in, size_t at)
{
    return at == in->text.len || in->text.data[at] == in->separator || in->text.data[at] == '\n' ||
           in->text.data[at] == '\r';
}

static void read_quoted(struct reading *in)
{
    for (in->at++; in->builder->err == FC_OK;) {
        const uint8_t *start = in->text.data + in->at;
        const uint8_t *quote = memchr(start, '"', in->text.len - in->at);
        if (!quote) {
            fc_table_builder_fail(in->builder, "unreadable", in->row,
                                  "a quotation mark is not closed: add the missing one");
            return;
        }
        size_t len = (size_t)(quote - start);
        in->at += len + 1;
        bool doubled = in->at < in->text.len && in->text.data[in->at] == '"';
        fc_table_builder_append(in->builder, &in->cell, fc_span(start, len + doubled));
        if (!doubled)
            return;
        in->at++;
    }
}

/* Reads a cell up to its separator. Text such as `"Open" data` only starts with a quotation. */
static void read_cell(struct reading *in)
{
    size_t start = in->at, quote = in->at;
    const uint8_t *text = in->text.data;
    fc_buf_clear(&in->cell);
    while (quote < in->text.len && text[quote] == ' ')
        quote++;
    if (quote < in->text.len && text[quote] == '"') {
        in->at = quote;
        read_quoted(in);
        size_t end = in->at;
        while (in->at < in->text.len && text[in->at] == ' ')
            in->at++;
        if (in->builder->err != FC_OK || ends_cell(in, in->at))
            return;
        if (memchr(text + start, '\n', end - start))
            fc_table_builder_fail(in->builder, "unreadable", in->row,
                                  "a quotation mark is not closed: add the missing one");
        fc_buf_clear(&in->cell);
    }
    while (!ends_cell(in, in->at))
        in->at++;
    fc_table_builder_append(in->builder, &in->cell, fc_span(text + start, in->at - start));
}

/* Removes what keeps a spreadsheet from reformatting text: ="007". */
static struct fc_span unprotected(struct fc_span text)
{
    if (text.len > 2 && text.data[0] == '=' && text.data[1] == '"' &&
        memchr(text.data + 2, '"', text.len - 2) == text.data + text.len - 1)
        return fc_span(text.data + 2, text.len - 3);
    return text;
}

static void store_cell(struct reading *in, uint32_t column)
{
    struct fc_span text = fc_buf_span(&in->cell);
    char name[FC_COLUMN_NAME_BYTES];
    if (in->page) {
        fc_buf_clear(&in->decoded);
        fc_code_page_decode(in->page, text, &in->decoded);
        text = fc_buf_span(&in->decoded);
        if (in->decoded.failed)
            in->builder->err = FC_E_NOMEM;
    } else if (!fc_utf8_valid(text)) {
        fc_table_builder_fail(in->builder, "encoding", in->row,
                              "column %s is not valid Unicode: type it again, and save the file as "
                              "\"CSV UTF-8\"",
                              fc_column_name(column, name));
    }
    const struct fc_cell cell = {.text = fc_table_builder_text(in->builder, unprotected(text)),
                                 .kind = fc_cell_is_error(text) ? FC_CELL_ERROR : FC_CELL_TEXT};
    fc_table_builder_cell(in->builder, in->row, column, cell);
}

static void read_row(struct reading *in)
{
    struct fc_workbook *book = in->builder->book;
    uint32_t column = 0;
    uint8_t end;
    in->row++;
    do {
        read_cell(in);
        store_cell(in, column++);
        end = in->at < in->text.len ? in->text.data[in->at++] : '\n';
    } while (end == in->separator && in->builder->err == FC_OK);
    /* Some programs write CR CR LF. */
    if (end == '\r' && in->text.len - in->at >= 2 && memcmp(in->text.data + in->at, "\r\n", 2) == 0)
        in->at++;
    if (end == '\r' && in->at < in->text.len && in->text.data[in->at] == '\n')
        in->at++;
    if (book->row_count > 0 && book->rows[book->row_count - 1].number == in->row)
        book->rows[book->row_count - 1].width = column < UINT16_MAX ? (uint16_t)column : UINT16_MAX;
}

static void read_rows(struct reading *in, size_t rows_max)
{
    fc_table_builder_begin_worksheet(in->builder, 0, false);
    while (in->at < in->text.len && in->builder->err == FC_OK &&
           in->builder->book->row_count < rows_max)
        read_row(in);
    fc_buf_finish(&in->cell);
    fc_buf_finish(&in->decoded);
}

/* The most headings in one row; then the number of rows that are as wide as that row (without
 * headings: as any row with a separator); then that width. */
static uint64_t score_rows(const struct fc_workbook *book, bool (*is_heading)(const char *text))
{
    uint64_t best = 0;
    for (size_t i = 0; i < book->row_count; i++) {
        const struct fc_workbook_row *row = &book->rows[i];
        uint64_t headings = 0, alike = 0;
        for (size_t j = 0; j < row->count && is_heading; j++)
            headings += is_heading(fc_workbook_text(book, book->cells[row->first + j].text));
        for (size_t j = 0; j < book->row_count && (headings > 0 || row->width > 1); j++)
            alike += book->rows[j].width == row->width;
        uint64_t score = headings << 32 | alike << 16 | row->width;
        best = score > best ? score : best;
    }
    return best;
}

static uint8_t detect_separator(const struct reading *in, bool (*is_heading)(const char *text))
{
    uint8_t best = ',';
    uint64_t best_score = 0;
    for (const char *separator = ",;\t|"; *separator; separator++) {
        struct fc_workbook book = {0};
        struct fc_workbook_builder builder = {.book = &book};
        struct reading trial = {.builder = &builder,
                                .text = in->text,
                                .page = in->page,
                                .separator = (uint8_t)*separator};
        trial.text.len = trial.text.len < SAMPLE_BYTES ? trial.text.len : SAMPLE_BYTES;
        read_rows(&trial, FC_HEADING_ROWS);
        uint64_t score = score_rows(&book, is_heading);
        if (builder.err == FC_E_NOMEM)
            in->builder->err = FC_E_NOMEM;
        if (score > best_score) {
            best_score = score;
            best = trial.separator;
        }
        fc_table_builder_finish(&builder);
        fc_workbook_finish(&book);
    }
    return best;
}

/* Excel's optional first line, "sep=;", which it does not show as a row. */
static bool read_hint(struct reading *in)
{
    const uint8_t *text = in->text.data;
    size_t at = in->text.len > 0 && text[0] == '"';
    if (in->text.len < at + 6 || !fc_ascii_begins(fc_span(text + at, 4), "sep=") ||
        text[at + 4] >= 0x80 || strchr("\"\r\n", text[at + 4]))
        return false;
    in->separator = text[at + 4];
    while (at < in->text.len && text[at] != '\r' && text[at] != '\n')
        at++;
    at += at + 1 < in->text.len && text[at] == '\r' && text[at + 1] == '\n';
    in->at = at + (at < in->text.len);
    return true;
}

/* UTF-16 without a byte order mark has zero bytes on one side of its separators and line ends. */
static enum fc_encoding encoding_of(struct fc_span bytes, size_t *mark)
{
    enum fc_encoding encoding = fc_encoding_of(bytes, mark);
    size_t zeros[2] = {0};
    for (size_t i = 0; i < bytes.len && i < 1024; i++)
        zeros[i % 2] += bytes.data[i] == 0;
    if (encoding != FC_ENCODING_UTF8 || *mark > 0 || bytes.len % 2)
        return encoding;
    return zeros[1] > 4 * zeros[0] + 1   ? FC_ENCODING_UTF16_LE
           : zeros[0] > 4 * zeros[1] + 1 ? FC_ENCODING_UTF16_BE
                                         : FC_ENCODING_UTF8;
}

static enum fc_err decode_utf16(enum fc_encoding encoding, struct fc_span bytes,
                                struct fc_spill_text *out)
{
    struct fc_buf piece = {0};
    enum fc_err err = FC_OK;
    for (size_t at = 0, len; at < bytes.len && err == FC_OK; at += len) {
        len = bytes.len - at < SAMPLE_BYTES ? bytes.len - at : SAMPLE_BYTES;
        if (len == SAMPLE_BYTES && /* do not split a surrogate pair */
            (bytes.data[at + len - 1 - (encoding == FC_ENCODING_UTF16_BE)] & 0xfc) == 0xd8)
            len -= 2;
        fc_buf_clear(&piece);
        fc_decode_utf16(encoding, fc_span(bytes.data + at, len), &piece);
        err = piece.failed ? FC_E_NOMEM : fc_spill_text_add(out, fc_buf_span(&piece));
    }
    fc_buf_finish(&piece);
    return err;
}

/* Text in a code page is hardly ever valid UTF-8, so a few invalid characters among valid ones are
 * damage. */
static bool is_mostly_utf8(struct fc_span text)
{
    size_t valid = 0, invalid = 0;
    for (size_t at = 0, len; at < text.len; at += len + 1) {
        for (len = 0; at + len < text.len && text.data[at + len] >= 0x80;)
            len++;
        if (len > 0)
            ++*(fc_utf8_valid(fc_span(text.data + at, len)) ? &valid : &invalid);
    }
    return valid >= invalid;
}

static void choose_code_page(struct reading *in, const struct fc_workbook_options *options)
{
    const char *name = options->encoding;
    if (name && strncasecmp(name, "utf", 3) != 0) {
        in->page = fc_code_page_named(name);
        if (!in->page)
            fc_table_builder_fail(in->builder, "encoding", 0,
                                  "unknown encoding \"%.40s\": expected utf-8, " FC_CODE_PAGE_NAMES,
                                  name);
    } else if (!name && !is_mostly_utf8(in->text)) {
        in->page = fc_code_page_detect(in->text, options->language);
        in->builder->book->guessed_encoding = in->page->name;
    }
}

void fc_read_delimited(struct fc_workbook_builder *builder, struct fc_span bytes,
                       const struct fc_workbook_options *options)
{
    struct fc_spill_text converted = {0};
    struct reading in = {.builder = builder};
    size_t mark = 0;
    enum fc_encoding encoding = encoding_of(bytes, &mark);
    builder->book->is_csv = true;
    if (bytes.len > mark)
        in.text = fc_span(bytes.data + mark, bytes.len - mark);
    if (encoding != FC_ENCODING_UTF8) {
        builder->err = decode_utf16(encoding, in.text, &converted);
        in.text = fc_spill_text_span(&converted);
    }
    while (in.text.len > 0 &&
           (in.text.data[in.text.len - 1] == 0 || in.text.data[in.text.len - 1] == FC_CTRL_Z))
        in.text.len--;
    if (in.text.len > 0 && memchr(in.text.data, 0, in.text.len))
        fc_table_builder_fail(builder, "unreadable", 0,
                              "this is not a text file: save the table as .xlsx, .ods or CSV");
    if (encoding == FC_ENCODING_UTF8 && mark == 0)
        choose_code_page(&in, options);
    if (builder->err == FC_OK && !read_hint(&in))
        in.separator = detect_separator(&in, options->is_heading);
    read_rows(&in, SIZE_MAX);
    fc_spill_text_finish(&converted);
}
