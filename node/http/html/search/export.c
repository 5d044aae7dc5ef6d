#include "node/http/html/search/export.h"

#include "node/control/render/entry_paths.h"
#include "node/control/search/answer.h"

/* -- CSV --------------------------------------------------------------------------------------- */

/* New columns go at the end, so that programs which read the file keep working. */
static void put_headings(struct fc_csv_sheet *sheet)
{
    static const char *const first[][2] = {{"field.name", ""},
                                           {"field.kind", ""},
                                           {"field.provider", ""},
                                           {"field.country", ""},
                                           {"field.price", ""},
                                           {"field.labels", ""},
                                           {"field.locations", ""},
                                           {"field.license", ""},
                                           {"field.formats", ""},
                                           {"participant.state", ""},
                                           {"provenance.participant", ""},
                                           {"provenance.key", ""},
                                           {"export.address", ""},
                                           {"field.jurisdiction", ""},
                                           {"field.category", ""},
                                           {"field.exit", ""},
                                           {"field.monthly", ""},
                                           {"field.monthly", "#"},
                                           {"property.priceCurrency", ""},
                                           {"machines.site", ""},
                                           {"filter.near", "km"}};
    for (size_t i = 0; i < sizeof first / sizeof first[0]; i++)
        fc_csv_sheet_heading(sheet, fc_word(sheet->words, first[i][0]), first[i][1]);
    fc_csv_sheet_attribute_headings(sheet);
    fc_csv_sheet_heading(sheet, fc_word(sheet->words, "field.origin"), "");
    fc_csv_sheet_heading(sheet, fc_word(sheet->words, "export.converted"), "#");
    fc_csv_sheet_heading(sheet, fc_word(sheet->words, "search.currency"), "");
    fc_csv_sheet_end_row(sheet);
}

/* A copy's cells say whose word they are, because the reader takes them for the provider's
 * otherwise. */
static void put_row(struct fc_csv_sheet *sheet, const struct fc_html_page *page,
                    const struct fc_page_hit *hit, const char *name)
{
    const struct fc_fact_row *row = fc_fact_row_named(&hit->rows.rows, name);
    if (row)
        fc_fact_row_append_items(row, page->catalogue, &sheet->cell);
    if (row && hit->hit->origin == FC_OFFER_COPY)
        fc_fact_row_append_basis(row, page->words, &sheet->cell);
    fc_csv_sheet_text(sheet, nullptr);
}

static void add_to_list(struct fc_csv_sheet *sheet, const char *text)
{
    if (text)
        fc_buf_format(&sheet->cell, "%s%s", sheet->cell.len > 0 ? ", " : "", text);
}

static void put_names(struct fc_csv_sheet *sheet, struct fc_span card, enum fc_card_field field)
{
    for (const char *name; (name = fc_card_next(&card, field));)
        add_to_list(sheet, name);
    fc_csv_sheet_text(sheet, nullptr);
}

static void put_site(struct fc_csv_sheet *sheet, const struct fc_page_hit *hit)
{
    const struct fc_description *about = &hit->rows.document.about;
    for (uint32_t i = 0; i < about->site_count; i++)
        add_to_list(sheet, about->sites[i].town);
    fc_csv_sheet_text(sheet, nullptr);
    if (hit->hit->has_distance)
        fc_csv_sheet_number(sheet, hit->hit->distance_km, 0);
    else
        fc_csv_sheet_text(sheet, nullptr);
}

static void put_hit(struct fc_export *export, struct fc_html_page *page,
                    const struct fc_page_hit *listed)
{
    struct fc_csv_sheet *sheet = &export->sheet;
    const struct fc_query_hit *hit = listed->hit;
    char path[FC_API_PAGE_PATH_BYTES];
    fc_csv_sheet_text(sheet, fc_page_hit_title(page, hit));
    fc_csv_sheet_text(sheet, fc_page_word(page, "kind", fc_page_copy(page, hit->kind)));
    fc_csv_sheet_text(sheet, fc_page_copy(page, fc_hit_offered_by(hit)));
    fc_csv_sheet_text(sheet, fc_page_country(page, hit->country));
    put_row(sheet, page, listed, "price");
    put_row(sheet, page, listed, "labels");
    put_row(sheet, page, listed, "locations");
    put_names(sheet, hit->card, FC_CARD_LICENSE);
    put_names(sheet, hit->card, FC_CARD_FORMAT);
    fc_csv_sheet_text(sheet, fc_page_states_text(page, listed->warnings, hit->view != 0));
    fc_csv_sheet_text(sheet, fc_page_copy(page, hit->member));
    fc_csv_sheet_text(sheet, fc_page_copy(page, hit->key));
    fc_csv_sheet_text(sheet,
                      fc_page_format(page, "%s%s", page->catalogue,
                                     fc_api_page_path(&hit->participant, &hit->key_hash, path)));
    put_row(sheet, page, listed, "jurisdiction");
    put_row(sheet, page, listed, "category");
    put_row(sheet, page, listed, "exit");
    put_row(sheet, page, listed, "monthly");
    fc_csv_sheet_cost(sheet, hit->monthly, nullptr);
    put_site(sheet, listed);
    fc_csv_sheet_attributes(sheet, listed->rows.document.about.attributes);
    put_row(sheet, page, listed, "origin");
    fc_csv_sheet_cost(sheet, hit->monthly, fc_currency_of_rank(export->query.currency));
    fc_csv_sheet_end_row(sheet);
}

static enum fc_err put_csv(struct fc_export *export, struct fc_html_page *page,
                           const struct fc_readable *readable, const struct fc_query_result *result,
                           struct fc_buf *out)
{
    const struct fc_row_reader reader = fc_result_reader(result, fc_page_row_reader(page));
    struct fc_hit_reading reading = {.readable = readable,
                                     .query = &export->query,
                                     .reader = &reader,
                                     .scope = FC_ROWS_CARD,
                                     .shows_sources = true};
    struct fc_hit_check checks[FC_QUERY_LIMIT_MAX];
    enum fc_err err = fc_signature_of_hits(readable->replica, readable->views, result,
                                           export->query.now_ms, checks);
    for (uint32_t i = 0; i < result->hit_count && err == FC_OK; i++) {
        struct fc_page_hit hit = {.hit = &result->hits[i], .warnings = checks[i].warnings};
        err = fc_hit_rows_read(&reading, hit.hit, &hit.rows);
        if (err == FC_OK)
            put_hit(export, page, &hit);
        fc_hit_rows_finish(&hit.rows);
    }
    fc_hit_reading_finish(&reading);
    export->sheet.failed |= page->main.failed;
    return err == FC_OK ? fc_csv_sheet_flush(&export->sheet, out) : err;
}

/* -- JSON -------------------------------------------------------------------------------------- */

/* Appends the hits as items of the array that the file has opened. */
static enum fc_err put_json(const struct fc_export *export, struct fc_html_page *page,
                            const struct fc_readable *readable,
                            const struct fc_query_result *result, struct fc_buf *out)
{
    const struct fc_row_reader reader = fc_page_row_reader(page);
    const struct fc_search search = {.readable = readable,
                                     .query = &export->query,
                                     .root = page->root,
                                     .row_reader = &reader,
                                     .converts_rows = true};
    struct fc_json *json = fc_json_create();
    struct fc_buf array = {};
    fc_json_array(json, nullptr);
    enum fc_err err = fc_search_hits_json(json, &search, result);
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_json_write(json, &array);
    if (err == FC_OK && result->hit_count > 0) {
        const uint8_t *end = memrchr(array.data, ']', array.len);
        fc_buf_text(out, export->count > 0 ? ",\n" : "\n");
        fc_buf_append(out, array.data + 1, (size_t)(end - array.data) - 1);
    }
    fc_json_destroy(json);
    fc_buf_finish(&array);
    return err;
}

/* -- the file ---------------------------------------------------------------------------------- */

void fc_export_begin(struct fc_export *export, const struct fc_page_search *search, bool is_json,
                     const char *address, struct fc_buf *out)
{
    export->query = search->query;
    export->query.collapse = FC_COLLAPSE_NONE;
    export->query.limit = FC_QUERY_LIMIT_MAX;
    export->query.cursor = fc_span(nullptr, 0);
    export->is_json = is_json;
    fc_csv_sheet_init(&export->sheet, search->page->words);
    if (!is_json) {
        put_headings(&export->sheet);
        return;
    }
    fc_buf_text(out, "{\"address\":");
    fc_json_put_span(out, fc_span_str(address));
    fc_buf_text(out, ",\"hits\":[");
}

enum fc_err fc_export_continue(struct fc_export *export, struct fc_html_page *page,
                               const struct fc_readable *readable, struct fc_buf *out)
{
    struct fc_query_result *result = nullptr;
    enum fc_err err = fc_readable_search(readable, &export->query, &result);
    if (err != FC_OK)
        return err;
    /* A hit with only some of the words is wanted only if none has all. */
    while (result->total > 0 && result->hit_count > 0 &&
           result->hits[result->hit_count - 1].partial)
        result->hit_count--;
    if (result->hit_count > FC_EXPORT_HITS_MAX - export->count)
        result->hit_count = FC_EXPORT_HITS_MAX - export->count;
    if (export->is_json)
        err = put_json(export, page, readable, result, out);
    else
        err = put_csv(export, page, readable, result, out);
    export->count += result->hit_count;
    export->is_done = result->next.len == 0 || export->count == FC_EXPORT_HITS_MAX;
    if (!export->is_done)
        export->query.cursor =
            fc_span(memcpy(export->cursor, result->next.data, result->next.len), result->next.len);
    else if (export->is_json)
        fc_buf_text(out, "\n]}\n");
    fc_query_result_destroy(result);
    return err == FC_OK ? fc_buf_check(out) : err;
}

void fc_export_finish(struct fc_export *export)
{
    fc_csv_sheet_finish(&export->sheet);
}
