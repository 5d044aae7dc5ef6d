#include "sim/import/delimited_text.h"

#include "sim/import/builder.h"
#include "store/util/ascii.h"
#include "store/util/csv.h"
#include "store/util/list.h"

void fc_delimited_finish(struct fc_delimited_reader *reader)
{
    free(reader->fields);
    fc_buf_finish(&reader->unquoted);
}

static bool is_blank(uint8_t c)
{
    return c == ' ' || c == '\t';
}

/* Returns a field's value. The buffer has space for the whole line, so earlier fields do not
 * move. */
static struct fc_span value_of(struct fc_delimited_reader *reader, struct fc_csv_field field)
{
    if (!field.is_quoted)
        return fc_ascii_trim(field.text);
    uint8_t *copy = reader->unquoted.data + reader->unquoted.len;
    memcpy(copy, field.text.data, field.text.len);
    const size_t len = fc_csv_unquote(copy, field.text.len);
    reader->unquoted.len += len;
    return fc_ascii_trim(fc_span(copy, len));
}

/* Removes one field from the start of `line`, up to the separator. */
static struct fc_span take_field(struct fc_delimited_reader *reader, struct fc_span *line)
{
    struct fc_csv_field field = {.text = *line};
    /* NetworkX writes a dictionary of attributes after the two ends of an edge. It may contain
     * separators, so the whole rest of the line is one field. */
    if (reader->count >= 2 && (fc_ascii_begins(*line, "{'") || fc_ascii_begins(*line, "{\"")))
        line->len = 0;
    else
        field = fc_csv_take_field(line, reader->separator);

    /* Outside quotation marks, " # " starts a comment that runs to the end of the line. */
    const uint8_t *comment =
        field.is_quoted ? nullptr : memmem(field.text.data, field.text.len, " # ", 3);
    if (comment) {
        field.text.len = (size_t)(comment - field.text.data);
        struct fc_span before_comment = field.text;
        const struct fc_csv_field alone = fc_csv_take_field(&before_comment, reader->separator);
        if (alone.is_quoted)
            field = alone;
        line->len = 0;
    }
    return value_of(reader, field);
}

/* Fills `fields`. Returns false if all are empty, or when out of memory. */
static bool split_line(struct fc_delimited_reader *reader, struct fc_span line)
{
    bool split_at_blanks = strcmp(reader->separator, " ") == 0, has_content = false;
    reader->count = 0;

    /* Reserve space for value_of. */
    fc_buf_clear(&reader->unquoted);
    reader->failed = !fc_buf_extend(&reader->unquoted, line.len);
    reader->unquoted.len = 0;

    while (!reader->failed) {
        /* Skip the blanks before the field, but not a tab or space that starts the separator. */
        while (line.len > 0 && is_blank(line.data[0]) &&
               (split_at_blanks || !fc_span_has_at(line, 0, reader->separator)))
            line = fc_span_from(line, 1);
        /* Trailing blanks end the row, but any other trailing separator gives an empty field. */
        if (line.len == 0 && split_at_blanks)
            break;
        /* "#N/A" is a spreadsheet's missing value, not a comment. */
        bool at_comment = line.len > 0 && line.data[0] == '#' && !fc_ascii_begins(line, "#N/A");
        if (at_comment)
            break;

        reader->failed = !fc_list_room(reader->fields, reader->count, reader->cap);
        if (reader->failed)
            break;
        struct fc_span field = take_field(reader, &line);
        reader->fields[reader->count++] = field;
        has_content |= field.len > 0;
        if (!fc_csv_take_separator(&line, reader->separator))
            break;
    }
    return has_content && !reader->failed;
}

bool fc_delimited_next_row(struct fc_delimited_reader *reader)
{
    while (reader->rest.len > 0 && !reader->failed) {
        reader->raw = fc_csv_take_line(&reader->rest);
        reader->line++;
        struct fc_span trimmed = fc_ascii_trim(reader->raw);
        if (trimmed.len == 0 || (reader->line == 1 && fc_ascii_begins(trimmed, "sep=")))
            continue; /* "sep=" is a hint for spreadsheets */
        if (trimmed.data[0] == '#' || trimmed.data[0] == '%')
            reader->comment = fc_span_from(trimmed, 1);
        else if (split_line(reader, reader->raw))
            return true;
    }
    return false;
}

struct fc_span fc_delimited_decimal_field(const struct fc_delimited_reader *reader, size_t column,
                                          char scratch[64])
{
    struct fc_span field = reader->fields[column];
    if (strcmp(reader->separator, ";") != 0 || field.len > 64 || !fc_span_contains(field, ","))
        return field;
    memcpy(scratch, field.data, field.len);
    const uint8_t *comma = memchr(field.data, ',', field.len);
    scratch[comma - field.data] = '.';
    return fc_span(scratch, field.len);
}

/* -- detecting the separator ------------------------------------------------------------------ */

/* Whether the row, split at blanks, reads "a b 12" or "a b {...}" even though it may contain the
 * separator, as in "Lyon,France Bonn,Germany 12". */
static bool is_blank_separated_edge(const struct fc_delimited_reader *words, const char *separator)
{
    double number;
    size_t len = strlen(separator);
    if (words->count < 3)
        return false;
    bool has_value = fc_ascii_begins(words->fields[2], "{") ||
                     (words->count == 3 && fc_attribute_parse_number(words->fields[2], &number));
    if (!has_value)
        return false;

    /* In "a, b, 12", the separator is not part of the names. */
    for (size_t i = 0; i < 2; i++) {
        struct fc_span word = words->fields[i];
        if (word.len >= len && (fc_ascii_begins(word, separator) ||
                                fc_ascii_begins(fc_span_from(word, word.len - len), separator)))
            return false;
    }
    return true;
}

/* Guesses from a sample of rows whether the text uses this separator. It must split most rows, not
 * counting those with a single word, which declare a node. It is rejected if all the rows that it
 * splits also read as edges when split at blanks.
 *
 * A `rare` separator must split every row, and no row may contain blanks: "host:1 host:2" is an
 * edge between two hosts, not three fields. */
static bool is_separator_of(struct fc_span text, const char *separator, bool rare)
{
    /* Read each row twice: split at blanks, and split at the separator. */
    struct fc_delimited_reader words = {text, " "}, fields = {text, separator};
    unsigned split_rows = 0, ambiguous_rows = 0, unsplit_rows = 0, rows_with_blanks = 0;
    for (int row = 0; row < FC_SAMPLE_ROWS && fc_delimited_next_row(&fields);) {
        /* Advance the other reader to the same line. */
        while (words.line < fields.line && fc_delimited_next_row(&words))
            continue;
        /* A separator at the very end, as in "a,", does not count as splitting the row. */
        bool is_split = fields.count > 2 || (fields.count == 2 && fields.fields[1].len > 0);
        if (!is_split && words.count == 1 && !rare)
            continue;
        row++;
        if (is_split)
            split_rows++;
        else
            unsplit_rows++;
        if (words.count > 1)
            rows_with_blanks++;
        if (is_split && is_blank_separated_edge(&words, separator))
            ambiguous_rows++;
    }
    fc_delimited_finish(&words);
    fc_delimited_finish(&fields);
    if (rare && (unsplit_rows > 0 || rows_with_blanks > 0))
        return false;
    return split_rows > unsplit_rows && ambiguous_rows < split_rows;
}

const char *fc_delimited_detect_separator(struct fc_span text)
{
    static const char *const usual[] = {"|", "\t", ";", ",", "<->", "->", " -- "};
    static const char *const rare[] = {"::", ":", "--", "=", ">", "/", "~", "^", "&", "!", "-"};
    for (size_t i = 0; i < sizeof usual / sizeof usual[0]; i++)
        if (fc_span_contains(text, usual[i]) && is_separator_of(text, usual[i], false))
            return usual[i];
    for (size_t i = 0; i < sizeof rare / sizeof rare[0]; i++)
        if (is_separator_of(text, rare[i], true))
            return rare[i];
    return " ";
}
