/* Reads a CSV file into a workbook, and detects its encoding and separator. */
#include <strings.h>

#include "node/formats/table/builder.h"
#include "node/formats/table/code_page.h"
#include "store/util/ascii.h"
#include "store/util/csv.h"
#include "store/util/os/spill_decode.h"
#include "store/util/pack.h"
#include "store/util/text_encoding.h"

enum { SAMPLE_BYTES = 64 * 1024 };

struct csv_reader {
    struct fc_workbook_builder *builder;
    struct fc_span rest; /* the unread text */
    char separator[2];
    uint32_t row;
    struct fc_buf cell; /* the current one */
};

static void read_cell(struct csv_reader *reader)
{
    const struct fc_csv_field field = fc_csv_take_field(&reader->rest, reader->separator);
    if (field.is_unclosed)
        fc_table_builder_fail(reader->builder, "unreadable", reader->row,
                              "a quotation mark is not closed: add the missing one");
    fc_buf_clear(&reader->cell);
    fc_table_builder_append(reader->builder, &reader->cell, field.text);
    if (field.is_quoted)
        reader->cell.len = fc_csv_unquote(reader->cell.data, reader->cell.len);
}

/* Turns ="007" into 007. Such formulas keep a spreadsheet program from reformatting text. */
static struct fc_span strip_text_formula(struct fc_span text)
{
    if (text.len > 2 && text.data[0] == '=' && text.data[1] == '"' &&
        memchr(text.data + 2, '"', text.len - 2) == text.data + text.len - 1)
        return fc_span(text.data + 2, text.len - 3);
    return text;
}

static void store_cell(struct csv_reader *reader, uint32_t column)
{
    struct fc_span text = fc_buf_span(&reader->cell);
    char name[FC_COLUMN_NAME_BYTES];
    if (!fc_utf8_valid(text)) {
        fc_table_builder_fail(reader->builder, "encoding", reader->row,
                              "column %s is not valid Unicode: type it again, and save the file as "
                              "\"CSV UTF-8\"",
                              fc_table_column_name(column, name));
    }
    const struct fc_cell cell = {
        .text = fc_table_builder_add_text(reader->builder, strip_text_formula(text)),
        .kind = fc_cell_is_error(text) ? FC_CELL_ERROR : FC_CELL_TEXT};
    fc_table_builder_add_cell(reader->builder, reader->row, column, cell);
}

/* Skips a line such as "|---|:--|", which underlines the headings of a Markdown table. */
static bool skip_rule(struct csv_reader *reader)
{
    struct fc_span rest = reader->rest;
    if (reader->separator[0] != '|')
        return false;
    const struct fc_span line = fc_csv_take_line(&rest);
    if (!fc_span_is_made_of(line, "|-: "))
        return false;
    reader->rest = rest;
    return true;
}

static void read_row(struct csv_reader *reader)
{
    struct fc_workbook *book = reader->builder->book;
    uint32_t column = 0;
    reader->row++;
    if (skip_rule(reader))
        return;
    do {
        read_cell(reader);
        store_cell(reader, column++);
    } while (reader->builder->err == FC_OK &&
             fc_csv_take_separator(&reader->rest, reader->separator));
    (void)fc_csv_take_line(&reader->rest);

    /* Record the row's width, unless the builder dropped the row because all its cells were
     * empty. */
    if (book->row_count > 0 && book->rows[book->row_count - 1].number == reader->row)
        book->rows[book->row_count - 1].width = column < UINT16_MAX ? (uint16_t)column : UINT16_MAX;
}

static void read_rows(struct csv_reader *reader, size_t rows_max)
{
    /* A CSV file is a single worksheet, which has no name and is not hidden. */
    fc_table_builder_begin_worksheet(reader->builder, 0, false);
    while (reader->rest.len > 0 && reader->builder->err == FC_OK &&
           reader->builder->book->row_count < rows_max)
        read_row(reader);
    fc_buf_finish(&reader->cell);
}

/* Scores a trial parse. Each row is scored as a possible heading row, and the highest score is
 * returned. Three criteria are packed into one number, the most significant first:
 * 1. the number of known headings in the row;
 * 2. the number of rows of the same width, or 0 if the row is a single cell that is no heading;
 * 3. the row's width. */
static uint64_t score_rows(const struct fc_workbook *book, bool (*is_heading)(const char *text),
                           uint64_t score_to_beat)
{
    uint64_t best = 0;
    for (size_t i = 0; i < book->row_count; i++) {
        const struct fc_workbook_row *row = &book->rows[i];
        uint64_t headings = 0, same_width = 0;
        /* Recognising a heading is slow, so stop once the row cannot win any more. */
        const uint64_t needed = (best > score_to_beat ? best : score_to_beat) >> 32;
        for (size_t j = 0; j < row->count && is_heading && headings + row->count - j >= needed; j++)
            headings += is_heading(fc_workbook_text(book, book->cells[row->first + j].text));
        for (size_t j = 0; j < book->row_count && (headings > 0 || row->width > 1); j++)
            same_width += book->rows[j].width == row->width;
        uint64_t score = headings << 32 | same_width << 16 | row->width;
        if (score > best)
            best = score;
    }
    return best;
}

/* Parses a sample with each possible separator, and returns the one that scores best. */
static char detect_separator(const struct csv_reader *reader, bool (*is_heading)(const char *text))
{
    char best = ',';
    uint64_t best_score = 0;
    for (const char *separator = ",;\t|"; *separator; separator++) {
        struct fc_workbook book = {};
        struct fc_workbook_builder builder = {.book = &book};
        struct csv_reader trial = {.builder = &builder,
                                   .rest = fc_span_head(reader->rest, SAMPLE_BYTES),
                                   .separator = {*separator}};
        read_rows(&trial, FC_HEADING_ROWS);
        uint64_t score = score_rows(&book, is_heading, best_score);
        if (builder.err == FC_E_NOMEM)
            reader->builder->err = FC_E_NOMEM;
        if (score > best_score) {
            best_score = score;
            best = *separator;
        }
        fc_table_builder_finish(&builder);
        fc_workbook_finish(&book);
    }
    return best;
}

/* Reads Excel's optional first line, "sep=;", which it does not show as a row. The line may be
 * quoted. Returns whether it was there. */
static bool read_separator_hint(struct csv_reader *reader)
{
    const uint8_t *text = reader->rest.data;
    const size_t len = reader->rest.len, prefix_len = strlen("sep=");
    const size_t at = len > 0 && text[0] == '"' ? 1 : 0;
    if (len < at + strlen("sep=;\n") || !fc_ascii_begins(fc_span(text + at, prefix_len), "sep="))
        return false;
    const uint8_t separator = text[at + prefix_len];
    if (separator >= 0x80 || strchr("\"\r\n", separator))
        return false;
    reader->separator[0] = (char)separator;
    (void)fc_csv_take_line(&reader->rest);
    return true;
}

/* Distinguishes UTF-16 from byte encodings. Without a byte order mark, UTF-16 is recognised by the
 * zero bytes of its ASCII characters, which are all at even or all at odd offsets. */
static enum fc_encoding detect_encoding(struct fc_span bytes, size_t *bom_len)
{
    enum fc_encoding encoding = fc_encoding_of(bytes, bom_len);
    size_t zeros[2] = {}; /* the number of zero bytes at even and at odd offsets */
    for (size_t i = 0; i < bytes.len && i < 1024; i++)
        if (bytes.data[i] == 0)
            zeros[i % 2]++;
    if (encoding != FC_ENCODING_UTF8 || *bom_len > 0 || bytes.len % 2)
        return encoding;
    /* Other characters can have a zero byte on the other side, so a clear majority is enough. */
    if (zeros[1] > 4 * zeros[0] + 1)
        return FC_ENCODING_UTF16_LE;
    if (zeros[0] > 4 * zeros[1] + 1)
        return FC_ENCODING_UTF16_BE;
    return FC_ENCODING_UTF8;
}

/* Whether most runs of non-ASCII bytes are valid UTF-8. Text in a code page hardly ever is, so a
 * few invalid runs among valid ones mean damaged UTF-8. */
static bool is_mostly_utf8(struct fc_span text)
{
    size_t valid = 0, invalid = 0;
    for (size_t at = 0, len; at < text.len; at += len + 1) {
        len = 0;
        while (at + len < text.len && text.data[at + len] >= 0x80)
            len++;
        if (len == 0)
            continue;
        if (fc_utf8_valid(fc_span(text.data + at, len)))
            valid++;
        else
            invalid++;
    }
    return valid >= invalid;
}

/* Returns the code page that the options name, or NULL for UTF-8. If they name no encoding and the
 * text is not UTF-8, the code page is guessed. */
static const char *choose_code_page(struct fc_workbook_builder *builder, struct fc_span text,
                                    const struct fc_workbook_options *options,
                                    struct fc_code_page_guess *guess)
{
    const char *name = options->encoding;
    if (name && strncasecmp(name, "utf", 3) != 0) {
        const char *page = fc_code_page_named(name);
        if (!page)
            fc_table_builder_fail(builder, "encoding", 0,
                                  "unknown encoding \"%.40s\": expected utf-8, " FC_CODE_PAGE_NAMES,
                                  name);
        return page;
    }
    if (!name && !is_mostly_utf8(text))
        builder->err = fc_code_page_detect(text, options->language, guess);
    return guess->name;
}

void fc_table_read_csv(struct fc_workbook_builder *builder, struct fc_span bytes,
                       const struct fc_workbook_options *options)
{
    struct fc_spill_text converted = {};
    struct fc_code_page_guess guess = {};
    size_t bom_len = 0;
    const enum fc_encoding unicode = detect_encoding(bytes, &bom_len);
    struct fc_span text = fc_span_from(bytes, bom_len);
    const char *encoding = nullptr;
    if (unicode != FC_ENCODING_UTF8)
        encoding = fc_encoding_name(unicode);
    else if (bom_len == 0)
        encoding = choose_code_page(builder, text, options, &guess);
    builder->book->is_csv = true;
    builder->book->guessed_encoding = guess.name;
    if (encoding) {
        builder->err = fc_spill_decode_as(encoding, text, &converted);
        text = fc_spill_text_span(&converted);
    }

    /* Ignore trailing NULs and DOS end-of-file marks. */
    while (text.len > 0 && (text.data[text.len - 1] == 0 || text.data[text.len - 1] == FC_CTRL_Z))
        text.len--;
    if (text.len > 0 && memchr(text.data, 0, text.len))
        fc_table_builder_fail(builder, "unreadable", 0,
                              "this is not a text file: save the table as .xlsx, .ods or CSV");

    struct csv_reader reader = {.builder = builder, .rest = text};
    if (builder->err == FC_OK && !read_separator_hint(&reader))
        reader.separator[0] = detect_separator(&reader, options->is_heading);
    read_rows(&reader, SIZE_MAX);
    /* This comes last, so that the caller can find the headings, and try again in their language.
     */
    if (guess.rival)
        fc_table_builder_fail(builder, "encoding", 0,
                              "the file is not UTF-8, and its accents fit several code pages, such "
                              "as %s and %s: save it "
                              "as \"CSV UTF-8\" or specify --encoding",
                              guess.name, guess.rival);
    fc_spill_text_finish(&converted);
}
