/* The entry points for recognising and reading a sheet of offers. reading.h describes the steps. */
#include <stdlib.h>

#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/rows/renamed_columns.h"
#include "store/util/ascii.h"
#include "store/util/os/resident_budget.h"

enum { SAMPLE_BYTES = 64 * 1024 };

/* Whether the text is empty, or starts as JSON, XML and most Turtle do. */
static bool begins_like_a_document(struct fc_span text)
{
    text = fc_ascii_trim(text);
    return text.len == 0 || (text.data[0] != 0 && strchr("{[<@", text.data[0]));
}

/* Recognises Turtle that begins with comments, PREFIX or BASE. It requires an IRI, because "#" and
 * "Prefix" could also be headings. */
static bool begins_like_turtle(struct fc_span text)
{
    struct fc_span line = {};
    while (text.len > 0 && (line.len == 0 || line.data[0] == '#'))
        line = fc_ascii_strip(fc_span_take(&text, '\n'));
    return fc_span_contains(line, "<http") &&
           (strchr("<@", line.data[0]) || fc_ascii_begins(line, "prefix ") ||
            fc_ascii_begins(line, "base "));
}

bool fc_sheet_is(struct fc_span bytes)
{
    struct fc_workbook book;
    if (fc_workbook_detect(bytes))
        return true;
    if (bytes.len > SAMPLE_BYTES)
        bytes.len = SAMPLE_BYTES;
    /* Rule out other formats first, because looking for headings is slow. */
    if (begins_like_a_document(bytes) || begins_like_turtle(bytes))
        return false;

    /* The sample may be cut anywhere, so use the rows that were read before any error. */
    enum fc_err err = fc_workbook_read(
        bytes, &(struct fc_workbook_options){.is_heading = fc_machine_heading_is_known}, &book);
    /* The first cell is checked again, because it has now been decoded to UTF-8. */
    const bool is_sheet =
        err != FC_E_NOMEM && book.is_csv && book.row_count > 0 &&
        !begins_like_a_document(fc_span_str(fc_workbook_text(&book, book.cells[0].text))) &&
        fc_sheet_has_heading_row(&book);
    fc_workbook_finish(&book);
    return is_sheet;
}

/* Finds the first word that is not ASCII, from which the user can tell whether the guessed code
 * page is right. */
static struct fc_sheet_cell first_non_ascii_word(const struct fc_workbook *book)
{
    for (size_t row = 0; row < book->row_count; row++) {
        for (size_t i = 0; i < book->rows[row].count; i++) {
            const char *text = fc_workbook_text(book, book->cells[book->rows[row].first + i].text);
            const char *word = text;
            for (const char *at = text; *at; at++) {
                if ((uint8_t)*at >= 0x80)
                    return (struct fc_sheet_cell){.row = row, .text = word};
                if (*at == ' ')
                    word = at + 1;
            }
        }
    }
    return (struct fc_sheet_cell){};
}

/* Reads the file's cells. If the code page had to be guessed, the file is read again with the
 * language of its headings, which improves the guess. */
static enum fc_err read_workbook(struct fc_sheet_reading *reading, struct fc_span bytes)
{
    struct fc_workbook *book = &reading->book;
    struct fc_workbook_options options = {reading->options->encoding, reading->options->language,
                                          fc_machine_heading_is_known};
    size_t row;
    enum fc_err err = fc_workbook_read(bytes, &options, book);
    if ((err == FC_OK || err == FC_E_FORMAT) && book->guessed_encoding && !options.language &&
        fc_sheet_find_headings(book, 0, &row, &options.language) > 0) {
        fc_workbook_finish(book);
        err = fc_workbook_read(bytes, &options, book);
    }
    if (err != FC_OK && book->error.code)
        fc_sheet_report(reading, nullptr, book->error.code, false, "%s", book->error.message);
    if (err != FC_OK || !book->guessed_encoding)
        return err;

    const struct fc_sheet_cell sample = first_non_ascii_word(book);
    if (sample.text)
        fc_sheet_report(reading, &sample, "encoding", true,
                        "the file is not UTF-8 and was read as %s. If \"%.40s\" looks wrong, save "
                        "it as \"CSV UTF-8\" or specify --encoding",
                        book->guessed_encoding, sample.text);
    return err;
}

enum fc_err fc_sheet_read(struct fc_span bytes, const struct fc_sheet_options *options,
                          const struct fc_sheet_sink *sink)
{
    struct fc_sheet_reading *reading = calloc(1, sizeof *reading);
    if (!reading)
        return FC_E_NOMEM;
    reading->options = options;
    reading->sink = sink;
    enum fc_err err = read_workbook(reading, bytes);
    if (err == FC_OK)
        err = fc_sheet_rename_columns(reading);
    if (err == FC_OK)
        err = fc_sheet_find_layouts(reading);
    if (err == FC_OK)
        err = fc_sheet_group_rows(reading);
    if (err == FC_OK)
        reading->settings = fc_sheet_fingerprint_settings(reading);
    for (size_t i = 0; i < reading->group_count && err == FC_OK; i++) {
        fc_resident_step(); /* keeps the process within its memory budget */
        err = fc_sheet_read_offer(reading, &reading->groups[i]);
    }

    fc_sheet_flush_warnings(reading);
    for (size_t i = 0; i < reading->book.worksheet_count; i++)
        free(reading->layouts[i].columns);
    fc_workbook_finish(&reading->book);
    fc_spill_free(reading->groups, reading->group_cap * sizeof *reading->groups);
    free(reading->next_rows);
    fc_spill_text_finish(&reading->keys);
    fc_buf_finish(&reading->hazards);
    fc_buf_finish(&reading->current);
    fc_buf_finish(&reading->document);
    fc_buf_finish(&reading->service_countries);
    fc_sheet_model_finish(&reading->model);
    free(reading);
    return err;
}
