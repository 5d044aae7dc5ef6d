#include "node/control/search/csv.h"

#include "node/control/i18n/title.h"
#include "node/control/render/entry_paths.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/signature.h"
#include "node/control/search/csv_sheet.h"
#include "store/util/append.h"

struct sheet {
    struct fc_csv_sheet csv;
    struct fc_row_reader reader;
    const char *catalogue_url, *currency;
    struct fc_search_csv_notes notes;
};

static void put_headings(struct fc_csv_sheet *csv)
{
    static const char *const headings[][2] = {
        {"field.name", ""},        {"field.provider", ""},
        {"field.monthly", "#"},    {"property.priceCurrency", ""},
        {"export.converted", "#"}, {"search.currency", ""},
        {"machines.site", ""},     {"machines.marks", ""},
        {"export.address", ""}};
    for (size_t i = 0; i < sizeof headings / sizeof headings[0]; i++)
        fc_csv_sheet_heading(csv, fc_word(csv->words, headings[i][0]), headings[i][1]);
    fc_csv_sheet_attribute_headings(csv);
    fc_csv_sheet_end_row(csv);
}

static void put_hit(struct sheet *sheet, const struct fc_query_hit *hit,
                    const struct fc_hit_rows *rows, uint32_t warnings)
{
    struct fc_csv_sheet *csv = &sheet->csv;
    char path[FC_API_PAGE_PATH_BYTES];
    const struct fc_span provider = fc_title_provider(hit->provider, hit->member);
    const struct fc_title title = {hit->name.text, hit->kind, provider, hit->key};
    fc_title_put(&csv->cell, csv->words, &title);
    fc_csv_sheet_text(csv, nullptr);
    fc_buf_put(&csv->cell, provider);
    fc_csv_sheet_text(csv, nullptr);
    fc_csv_sheet_cost(csv, hit->monthly, nullptr);
    fc_csv_sheet_cost(csv, hit->monthly, sheet->currency);
    fc_csv_sheet_add(csv, rows->rows.cells[FC_MACHINE_SITE].text);
    fc_csv_sheet_text(csv, rows->rows.cells[FC_MACHINE_SITE].note);
    fc_csv_sheet_marks(csv, &rows->rows, warnings, hit->view != 0);
    fc_buf_format(&csv->cell, "%s%s", sheet->catalogue_url,
                  fc_api_page_path(&hit->participant, &hit->key_hash, path));
    fc_csv_sheet_text(csv, nullptr);
    fc_csv_sheet_attributes(csv, rows->document.about.attributes);
    fc_csv_sheet_end_row(csv);
}

static enum fc_err put_result(struct sheet *sheet, const struct fc_readable *readable,
                              const struct fc_query *query, const struct fc_query_result *result)
{
    const struct fc_row_reader reader = fc_result_reader(result, sheet->reader);
    struct fc_hit_reading reading = {
        .readable = readable, .query = query, .reader = &reader, .scope = FC_ROWS_LINE};
    struct fc_hit_check checks[FC_QUERY_LIMIT_MAX];
    enum fc_err err =
        fc_signature_of_hits(readable->replica, readable->views, result, query->now_ms, checks);
    for (uint32_t i = 0; i < result->hit_count && err == FC_OK; i++) {
        struct fc_hit_rows rows;
        /* A hit with only some of the words is wanted only if none has all. */
        if (result->hits[i].partial && result->total > 0)
            continue;
        err = fc_hit_rows_read(&reading, &result->hits[i], &rows);
        if (err == FC_OK)
            put_hit(sheet, &result->hits[i], &rows, checks[i].warnings);
        sheet->notes.partial_rows += result->hits[i].partial;
        fc_hit_rows_finish(&rows);
    }
    fc_hit_reading_finish(&reading);
    return err;
}

static enum fc_err put_matches(struct sheet *sheet, const struct fc_readable *readable,
                               struct fc_query *query)
{
    struct fc_query_result *previous = nullptr; /* holds the cursor */
    enum fc_err err = FC_OK;
    query->limit = FC_QUERY_LIMIT_MAX;
    for (unsigned count = 0; count < FC_SEARCH_CSV_ROWS_MAX && err == FC_OK;
         count += FC_QUERY_LIMIT_MAX) {
        struct fc_query_result *result = nullptr;
        err = fc_readable_search(readable, query, &result);
        if (err == FC_OK)
            err = put_result(sheet, readable, query, result);
        fc_query_result_destroy(previous);
        previous = result;
        if (err != FC_OK || result->next.len == 0)
            break;
        query->cursor = result->next;
    }
    sheet->notes.is_cut = err == FC_OK && previous->total > FC_SEARCH_CSV_ROWS_MAX;
    fc_query_result_destroy(previous);
    return err;
}

enum fc_err fc_search_csv_write(const struct fc_readable *readable, struct fc_query *query,
                                const char *catalogue_url, struct fc_buf *out,
                                struct fc_search_csv_notes *notes)
{
    const struct fc_words *words = fc_words_choose(query->languages);
    struct sheet sheet = {.reader = {words, query->languages, query->now_ms},
                          .catalogue_url = catalogue_url,
                          .currency = fc_currency_of_rank(query->currency)};
    fc_csv_sheet_init(&sheet.csv, words);
    put_headings(&sheet.csv);
    enum fc_err err = put_matches(&sheet, readable, query);
    if (err == FC_OK)
        err = fc_csv_sheet_flush(&sheet.csv, out);
    fc_csv_sheet_finish(&sheet.csv);
    *notes = sheet.notes;
    return err;
}
