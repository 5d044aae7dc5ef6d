#include "node/control/search/csv.h"

#include <stdio.h>

#include "node/control/i18n/locale.h"
#include "node/control/i18n/title.h"
#include "node/control/render/entry_paths.h"
#include "node/control/rows/sources.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/signature.h"
#include "node/formats/table/writer.h"
#include "store/util/append.h"

enum { CELLS_MAX = FC_ATTRIBUTES + 16 };

struct sheet {
    const struct fc_words *words;
    struct fc_row_reader reader;
    const char *catalogue_url, *currency;
    struct fc_table_writer writer;
    bool has_decimal_comma;
    /* The row that is being written. `cell` is its next cell. */
    struct fc_buf cell;
    struct fc_arena arena;
    const char *cells[CELLS_MAX];
    size_t cell_count, column_count;
    struct fc_search_csv_notes notes;
    bool failed;
};

static void end_cell(struct sheet *sheet)
{
    const char *copy = fc_arena_copy(&sheet->arena, fc_buf_span(&sheet->cell));
    sheet->failed |= !copy || sheet->cell.failed;
    sheet->cells[sheet->cell_count++] = copy;
    fc_buf_clear(&sheet->cell);
}

static void end_row(struct sheet *sheet)
{
    fc_table_writer_row(&sheet->writer, sheet->cells, sheet->cell_count);
    sheet->column_count = sheet->cell_count;
    sheet->cell_count = 0;
    fc_arena_clear(&sheet->arena);
}

/* Adds a text to the cell, after any that it has. NULL adds nothing. */
static void add_text(struct sheet *sheet, const char *text)
{
    if (!text)
        return;
    if (sheet->cell.len > 0)
        fc_buf_text(&sheet->cell, " · ");
    fc_buf_text(&sheet->cell, text);
}

static void put_text(struct sheet *sheet, const char *text)
{
    add_text(sheet, text);
    end_cell(sheet);
}

static void put_number(struct sheet *sheet, char *digits)
{
    char *point = strchr(digits, '.');
    if (point && sheet->has_decimal_comma)
        *point = ',';
    put_text(sheet, digits);
}

static void put_heading(struct sheet *sheet, const char *key, const char *unit)
{
    add_text(sheet, fc_word(sheet->words, key));
    if (unit[0])
        fc_buf_format(&sheet->cell, " (%s)", unit);
    end_cell(sheet);
}

static void put_headings(struct sheet *sheet)
{
    char key[64];
    put_heading(sheet, "field.name", "");
    put_heading(sheet, "field.provider", "");
    put_heading(sheet, "field.monthly", "#");
    put_heading(sheet, "property.priceCurrency", "");
    put_heading(sheet, "export.converted", "#");
    put_heading(sheet, "search.currency", "");
    put_heading(sheet, "machines.site", "");
    put_heading(sheet, "machines.marks", "");
    put_heading(sheet, "export.address", "");
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        (void)snprintf(key, sizeof key, "field.%s", fc_attributes[i].name);
        put_heading(sheet, key, fc_attribute_unit_symbol((enum fc_attribute)i));
    }
    end_row(sheet);
}

/* Puts the amount and the currency of a JSON object, which may be NULL. */
static void put_money(struct sheet *sheet, const struct fc_json_value *money)
{
    char digits[48] = "";
    if (money)
        (void)snprintf(digits, sizeof digits, "%.2f",
                       fc_json_as_real(fc_json_get(money, "amount")));
    put_number(sheet, digits);
    put_text(sheet, fc_json_get_text(money, "currency"));
}

/* The converted cost is in one currency for all rows, so it repeats a cost that is listed in it. */
static void put_costs(struct sheet *sheet, const struct fc_query_hit *hit)
{
    struct fc_json_value *listed = nullptr;
    if (hit->monthly.len > 0)
        sheet->failed |= fc_json_parse(hit->monthly, &listed, nullptr) != FC_OK;
    const char *currency = fc_json_get_text(listed, "currency");
    put_money(sheet, listed);
    if (!currency || strcmp(currency, sheet->currency) == 0)
        put_money(sheet, listed);
    else
        put_money(sheet, fc_json_get(listed, "converted"));
    fc_json_free(listed);
}

static void put_marks(struct sheet *sheet, const struct fc_query_hit *hit,
                      const struct fc_fact_rows *rows, uint32_t warnings)
{
    char key[48];
    for (unsigned i = 0; i < FC_WARNINGS; i++) {
        if (!(warnings >> i & 1))
            continue;
        (void)snprintf(key, sizeof key, "state.%s", fc_warnings[i].name);
        add_text(sheet, fc_word(sheet->words, key));
    }
    if (hit->view != 0)
        add_text(sheet, fc_word(sheet->words, "state.restricted"));
    for (uint32_t i = 0; i < rows->mark_count; i++) {
        add_text(sheet, rows->marks[i].text);
        add_text(sheet, rows->marks[i].warning);
    }
    for (uint32_t i = 0; i < rows->remarks.count; i++)
        add_text(sheet, rows->remarks.items[i]);
    end_cell(sheet);
}

static void put_attributes(struct sheet *sheet, const struct fc_attribute_values *values)
{
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        char storage[FC_ATTRIBUTE_TEXT_BYTES], text[FC_ATTRIBUTE_TEXT_BYTES] = "";
        if (values && values->of[i].is_known)
            (void)snprintf(text, sizeof text, "%s",
                           fc_attribute_text((enum fc_attribute)i, &values->of[i], storage));
        if (fc_attributes[i].type == FC_ATTRIBUTE_QUANTITY)
            put_number(sheet, text);
        else
            put_text(sheet, text);
    }
}

static void put_hit(struct sheet *sheet, const struct fc_query_hit *hit,
                    const struct fc_hit_rows *rows, uint32_t warnings)
{
    char path[FC_API_PAGE_PATH_BYTES];
    const struct fc_span provider = fc_title_provider(hit->provider, hit->member);
    const struct fc_title title = {hit->name.text, hit->kind, provider, hit->key};
    fc_title_put(&sheet->cell, sheet->words, &title);
    end_cell(sheet);
    fc_buf_put(&sheet->cell, provider);
    end_cell(sheet);
    put_costs(sheet, hit);
    add_text(sheet, rows->rows.cells[FC_MACHINE_SITE].text);
    put_text(sheet, rows->rows.cells[FC_MACHINE_SITE].note);
    put_marks(sheet, hit, &rows->rows, warnings);
    fc_buf_format(&sheet->cell, "%s%s", sheet->catalogue_url,
                  fc_api_page_path(&hit->participant, &hit->key_hash, path));
    end_cell(sheet);
    put_attributes(sheet, rows->document.about.attributes);
    end_row(sheet);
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

static bool has_decimal_comma(const struct fc_words *words)
{
    struct fc_buf number = {};
    fc_locale_append_number(words, 1.5, &number);
    const bool has_comma = fc_span_eq(fc_buf_span(&number), fc_span_str("1,5"));
    fc_buf_finish(&number);
    return has_comma;
}

enum fc_err fc_search_csv_write(const struct fc_readable *readable, struct fc_query *query,
                                const char *catalogue_url, struct fc_buf *out,
                                struct fc_search_csv_notes *notes)
{
    const struct fc_words *words = fc_words_choose(query->languages);
    struct sheet sheet = {.words = words,
                          .reader = {words, query->languages, query->now_ms},
                          .catalogue_url = catalogue_url,
                          .currency = fc_currency_of_rank(query->currency),
                          .has_decimal_comma = has_decimal_comma(words)};
    sheet.writer.separator = sheet.has_decimal_comma ? ';' : ',';
    put_headings(&sheet);
    const enum fc_err search_err = put_matches(&sheet, readable, query);
    const enum fc_err write_err = fc_table_writer_end(&sheet.writer, sheet.column_count, out);
    fc_buf_finish(&sheet.cell);
    fc_arena_finish(&sheet.arena);
    *notes = sheet.notes;
    if (search_err != FC_OK)
        return search_err;
    return sheet.failed ? FC_E_NOMEM : write_err;
}
