/* Search page and front page: a search field, and the hits as links. A provider's page is a search
 * too.
 *
 * The page reads a sentence as filters, and its chips, fields and links come from the parts of that
 * reading. Its `feed_query` is empty on the front page. A search fails with
 * FC_E_MISSING while there is no index. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/i18n/title.h"
#include "node/control/rows/machine_summary.h"
#include "node/control/rpc/signature.h"
#include "node/control/search/page_defaults.h"
#include "node/http/html/home_sections.h"
#include "node/http/html/internal.h"
#include "node/http/html/page_facts.h"
#include "node/http/html/page_layout.h"
#include "node/http/html/pages.h"
#include "node/http/html/search/chips.h"
#include "node/http/html/search/column_choice.h"
#include "node/http/html/search/filter_groups.h"
#include "node/http/html/search/hit.h"
#include "node/http/html/search/machine_table.h"
#include "node/http/html/search/unjudged.h"
#include "node/http/html/search_notes.h"
#include "node/http/server/request_options.h"
#include "node/http/server/views.h"
#include "node/state/restricted/readable.h"
#include "store/search/read/query_result.h"
#include "store/util/append.h"
#include "store/util/url.h"

/* Appends the heading and the search box. The filters have a form of their own, so that those of
 * the last search cannot override a new sentence. */
static void put_search_box(struct fc_html_page *page, struct fc_span text)
{
    fc_markup(&page->main, page->words,
              "<h1>{search.title}</h1>\n<p class=\"lead\">{search.lead}</p>\n"
              "<form role=\"search\" action=\"%s/search\" class=\"row\">"
              "<label for=\"plain-query\" class=\"unseen\">{search.label}</label>"
              "<input class=\"field\" type=\"search\" id=\"plain-query\" name=\"q\" value=\"%.*s\" "
              "placeholder=\"{search.placeholder}\"> "
              "<button class=\"button\">{nav.search}</button>\n",
              page->root, FC_SPAN_ARGS(text));
    struct fc_span currency;
    if (fc_http_query(page->call, "currency", &currency) && currency.len > 0)
        fc_markup(&page->main, nullptr, "<input type=\"hidden\" name=\"currency\" value=\"%.*s\">",
                  FC_SPAN_ARGS(currency));
    fc_page_columns_hidden_fields(page);
    fc_markup(&page->main, page->words, "<a href=\"%s/help\">{search.help}</a></form>\n",
              page->root);
}

/* Uses the names of the first hits as the page's description. */
static void summarise_hits(struct fc_html_page *page, const struct fc_query_result *result)
{
    for (uint32_t i = 0; i < result->hit_count && i < 5; i++) {
        struct fc_span name = result->hits[i].name.text;
        if (i > 0)
            fc_buf_text(&page->summary, " · ");
        fc_buf_append(&page->summary, name.data, name.len);
    }
}

/* Appends the hits as a table if most of them are machines, and otherwise as cards. */
static void put_hits(struct fc_html_page *page, const struct fc_readable *readable,
                     const struct fc_query *query, const struct fc_query_result *result,
                     const struct fc_hit_check *checks)
{
    const struct fc_row_reader reader = fc_result_reader(result, fc_page_row_reader(page));
    struct fc_hit_reading reading = {
        .readable = readable, .query = query, .reader = &reader, .scope = FC_ROWS_LINE};
    struct fc_hit_rows *rows = calloc(result->hit_count + 1, sizeof *rows);
    uint32_t machines = 0;
    page->main.failed |= !rows;
    for (uint32_t i = 0; rows && i < result->hit_count; i++) {
        page->main.failed |= fc_hit_rows_read(&reading, &result->hits[i], &rows[i]) != FC_OK;
        machines += fc_rows_are_machine(&rows[i].rows);
    }
    if (2 * machines > result->hit_count && page->feed_query.len > 0) {
        fc_page_machines(page, query, result, rows, checks);
    } else {
        fc_markup(&page->main, page->words,
                  "<ol id=\"results\" tabindex=\"-1\" class=\"results\" "
                  "aria-label=\"{search.results}\">\n");
        reading.scope = FC_ROWS_CARD;
        for (uint32_t i = 0; rows && i < result->hit_count; i++) {
            page->main.failed |= fc_hit_rows_rebuild(&reading, &result->hits[i], &rows[i]) != FC_OK;
            fc_page_search_hit(page, &result->hits[i], &rows[i], checks[i].warnings);
        }
        fc_markup(&page->main, nullptr, "</ol>\n");
    }
    for (uint32_t i = 0; rows && i < result->hit_count; i++)
        fc_hit_rows_finish(&rows[i]);
    free(rows);
    fc_hit_reading_finish(&reading);
}

static void put_count(struct fc_html_page *page, const struct fc_query_result *result)
{
    char total[32];
    struct fc_buf text = {};
    (void)snprintf(total, sizeof total, "%s%" PRIu64, result->at_most ? "≤ " : "", result->total);
    if (!page->reading || !fc_search_parts_find(&page->reading->parts, FC_SEARCH_NOT_APPLIED)) {
        fc_markup(&page->main, page->words, "<p class=\"muted\">{search.results}: %s</p>\n", total);
        return;
    }
    /* Only English words this message by number. */
    const char *key = "part.rest.other";
    if (fc_word(page->words, "part.rest"))
        key = "part.rest";
    else if (result->total == 1)
        key = "part.rest.one";
    fc_search_label_message(page->words, key, fc_span_str(total), &text);
    fc_markup(&page->main, nullptr, "<p class=\"muted\">%.*s</p>\n", FC_SPAN_ARGS(text));
    page->main.failed |= text.failed;
    fc_buf_finish(&text);
}

/* Appends the hits, each with its warnings, and the link to the next page. */
static void put_result(struct fc_html_page *page, const struct fc_readable *readable,
                       const struct fc_query *query, const struct fc_query_result *result)
{
    struct fc_hit_check checks[FC_QUERY_LIMIT_MAX];
    if (fc_signature_of_hits(readable->replica, readable->views, result, fc_http_now_ms(page->call),
                             checks) != FC_OK) {
        page->main.failed = true;
        return;
    }

    page->has_results = true;
    if (result->hit_count > 0 && result->total > 0)
        put_count(page, result);
    put_hits(page, readable, query, result, checks);
    if (result->caveats & FC_QUERY_SHORT_PAGE)
        fc_markup(&page->main, page->words, "<p>{search.short_page}</p>\n");
    else if (result->hit_count == 0 && query->cursor.len > 0)
        fc_markup(&page->main, page->words, "<p>{search.no_more}</p>\n");
    else if (result->hit_count == 0)
        fc_markup(&page->main, page->words, "<p>{search.none}</p>\n");

    if (result->next.len > 0) {
        struct fc_buf cursor = {};
        struct fc_span sort, search = fc_buf_span(&page->feed_query);
        /* The sentence stays as it was typed, so that the next page says what is not applied. */
        if (page->reading) {
            search = fc_buf_span(&page->path);
            (void)fc_span_take(&search, '?');
        }
        if (fc_http_query(page->call, "sort", &sort) && sort.len > 0)
            fc_search_query_string_add(&cursor, "sort", sort);
        fc_page_columns_query_string(page, &cursor);
        fc_search_query_string_add(&cursor, "cursor", result->next);
        fc_markup(&page->main, page->words,
                  "<p><a class=\"button\" rel=\"next\" href=\"%s/search?%.*s%s%.*s\">"
                  "{plain.next}</a></p>\n",
                  page->root, FC_SPAN_ARGS(search), search.len ? "&" : "", FC_SPAN_ARGS(cursor));
        fc_buf_finish(&cursor);
    }
}

static void set_language_and_currency(struct fc_html_page *page, struct fc_query *query)
{
    const bool has_currency = query->currency != 0;
    fc_search_page_defaults(query, page->languages);
    page->currency = fc_currency_of_rank(query->currency);
    /* Without a budget, the currency does not change what a feed finds. */
    if (!has_currency && fc_query_has_field(query, FC_QUERY_MONTHLY))
        page->feed_currency = page->currency;
}

void fc_page_query_defaults(struct fc_html_page *page, struct fc_query *query)
{
    set_language_and_currency(page, query);
    query->together = true;        /* merge copies of a dataset into one hit */
    query->hide_supporting = true; /* leave out addresses, prices, labels and the like */
}

/* The status is not 503, which proxies may replace with their own page. */
static void put_index_progress(struct fc_html_page *page, const struct fc_readable *readable)
{
    fc_markup(&page->main, page->words, "<h2>{fault.INDEX.title}</h2>\n");
    fc_page_index_progress(page, readable->replica);
}

/* Links keep an order that was asked for, but not one that follows from the filters. */
static void set_links(struct fc_html_page *page)
{
    const struct fc_search_part *order =
        fc_search_parts_find(&page->reading->parts, FC_SEARCH_ORDER);
    const struct fc_search_change change = {.removed_kinds = 1U << FC_SEARCH_ORDER};
    fc_page_search_query_string(page, change, &page->link_query);
    if (order && !order->is_implied)
        page->sort = fc_span_from(fc_buf_span(&order->query), strlen("sort:"));
}

/* Runs the query, and appends the filters and the result. */
static void search_and_render(struct fc_html_page *page, const struct fc_readable *readable,
                              struct fc_query *query, struct fc_search_reading *reading)
{
    struct fc_query_result *result = nullptr;
    struct fc_span sort;
    bool is_first_page = !fc_http_query(page->call, "cursor", &query->cursor);
    fc_page_query_defaults(page, query);
    query->collapse = FC_COLLAPSE_AUTO;
    query->facets = FC_FORM_FACETS | 1U << FC_FACET_KIND;
    query->attributes = FC_ATTRIBUTES_ALL;
    if (page->feed_query.len == 0) { /* the front page: no text and no filters */
        query->sort = FC_QUERY_NEWEST;
        query->facets |= 1u << FC_FACET_THEME;
    }
    if (fc_http_query(page->call, "sort", &sort))
        (void)fc_query_sort_find(sort, &query->sort); /* the form sends none for the default */

    enum fc_err err = fc_readable_search(readable, query, &result);
    if (err != FC_OK && !is_first_page) { /* the index was rebuilt: restart at the first page */
        query->cursor = fc_span(nullptr, 0);
        err = fc_readable_search(readable, query, &result);
    }

    if (err == FC_OK)
        err = fc_search_reading_loosen(reading, readable, query, result);
    fc_search_parts_set_order(&reading->parts, query);
    set_links(page);

    if (err == FC_OK && page->feed_query.len == 0) {
        const struct fc_query_facet themes = fc_filter_group_counts(result, FC_FACET_THEME);
        fc_page_home_sections(page, readable, &themes);
    }
    fc_page_filter_form(page, result);
    if (err == FC_OK) {
        fc_page_search_chips(page, result);
        fc_page_verdict_note(page, result);
        fc_page_attestation_notes(page, result);
        if (page->feed_query.len > 0)
            fc_page_unjudged(page, query, result);
        put_result(page, readable, query, result);
        fc_page_search_loosenings(page, result);
        fc_page_search_notes(page, query, result);
    } else if (err == FC_E_MISSING) {
        put_index_progress(page, readable);
    }
    if (err == FC_OK && page->feed_query.len > 0)
        summarise_hits(page, result);
    fc_query_result_destroy(result);
}

bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_search_filters *filters)
{
    struct fc_span text;
    struct fc_query_fault error;
    query->now_ms = fc_http_now_ms(call);
    if (fc_http_query(call, "q", &text) && text.len > 0) {
        fc_search_query_string_add(filters->address, "q", text);
        if (fc_query_parse(query, text, &error) != FC_OK) {
            snprintf(filters->fault, sizeof filters->fault, "\"q\": %s.", error.text);
            return false;
        }
    }
    return fc_request_filters(call, query, filters);
}

static void put_invalid(struct fc_html_page *page, const char *fault)
{
    page->has_feed = false;
    fc_page_filter_form(page, nullptr);
    fc_markup(&page->main, page->words, "<h2>{search.unclear}</h2>\n<p lang=\"en\">%s</p>\n",
              fault);
}

/* The feeds get the reading's query, so that better word tables never change what they find. */
static void render_reading(struct fc_html_page *page, const struct fc_readable *readable,
                           struct fc_search_reading *reading)
{
    struct fc_query query;
    struct fc_search_filters filters = {.from_form = true, .address = &page->feed_query};
    fc_query_init(&query);
    query.now_ms = fc_http_now_ms(page->call);
    fc_buf_clear(&page->feed_query);
    if (reading->query.len > 0)
        fc_search_query_string_add(&page->feed_query, "q", reading->query);
    page->reading = reading;
    if (fc_query_parse(&query, reading->query, nullptr) == FC_OK &&
        fc_request_filters(page->call, &query, &filters))
        search_and_render(page, readable, &query, reading);
    else
        put_invalid(page, filters.fault);
    page->reading = nullptr;
}

/* The search is valid, and `feed_query` has its text and its filters. */
static void read_and_render(struct fc_html_page *page, const struct fc_readable *readable,
                            struct fc_span text)
{
    struct fc_search_reading *reading = nullptr;
    struct fc_buf parameters = {};
    struct fc_span filters = fc_buf_span(&page->feed_query), sort;
    if (text.len > 0)
        (void)fc_span_take(&filters, '&');
    fc_buf_put(&parameters, filters);
    if (fc_http_query(page->call, "sort", &sort) &&
        fc_query_sort_find(sort, &(enum fc_query_sort){}))
        fc_search_query_string_add(&parameters, "sort", sort);
    const struct fc_search_request request = {.readable = readable,
                                              .text = text,
                                              .query_string = fc_buf_span(&parameters),
                                              .language = fc_words_language(page->words),
                                              .now_ms = fc_http_now_ms(page->call),
                                              .interprets = !page->keeps_words};
    const enum fc_err err = fc_search_reading_create(&request, &reading);
    if (err == FC_E_MISSING)
        put_index_progress(page, readable);
    else if (err == FC_OK && !parameters.failed)
        render_reading(page, readable, reading);
    else
        page->main.failed = true;
    fc_search_reading_destroy(reading);
    fc_buf_finish(&parameters);
}

void fc_page_search(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_query query;
    struct fc_span text = fc_span_str(""), cursor, flag;
    bool interprets = true;
    struct fc_readable readable;
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    fc_query_init(&query);
    /* Reading the parameters also writes them, as a query string, to `page.feed_query`. */
    struct fc_search_filters filters = {.from_form = true, .address = &page.feed_query};
    bool is_valid = fc_search_params_read(call, &query, &filters);
    bool has_query = page.feed_query.len > 0;
    (void)fc_http_query(call, "q", &text);
    if (text.len > 0 && fc_http_query(call, "interpret", &flag))
        (void)fc_http_parse_bool(flag, &interprets);
    page.keeps_words = !interprets;

    fc_buf_text(&page.path, has_query ? "/search?" : "/");
    fc_buf_append(&page.path, page.feed_query.data, page.feed_query.len);
    if (page.keeps_words)
        fc_buf_text(&page.path, "&interpret=false");
    if (text.len > 0)
        fc_buf_append(&page.title, text.data, text.len);
    else
        fc_buf_text(&page.title, fc_word(page.words, "search.title"));
    page.has_feed = is_valid;
    page.noindex = has_query || fc_http_query(call, "cursor", &cursor);
    page.is_translated = !has_query;

    put_search_box(&page, text);
    if (is_valid)
        read_and_render(&page, &readable, text);
    else
        put_invalid(&page, filters.fault);
    if (page.summary.len == 0)
        fc_buf_text(&page.summary, fc_word(page.words, "search.lead"));
    fc_page_reply(&page, 200);
}

/* "/provider?id=<IRI or name>": the provider's offers. */
void fc_page_provider(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    struct fc_span id = fc_span(nullptr, 0);
    struct fc_readable readable;
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    fc_query_init(&query);
    query.currency = fc_request_currency(call, FC_EURO_RANK);
    set_language_and_currency(&page, &query);
    /* Build a query with one clause (fc_query_choice), whose only term is "provider equals
     * `id`". */
    bool is_valid = fc_http_query(call, "id", &id) && fc_query_choice(&query) == FC_OK &&
                    fc_query_term(&query, FC_QUERY_PROVIDER, FC_QUERY_EQUAL, id) == FC_OK;
    enum fc_err err = FC_E_ARG;
    if (is_valid)
        err = fc_readable_search(&readable, &query, &result);
    if (err == FC_E_MISSING) {
        fc_page_finish(&page);
        fc_page_unavailable(call, readable.replica);
        return;
    }
    if (err != FC_OK || result->hit_count == 0) {
        fc_query_result_destroy(result);
        fc_page_finish(&page);
        fc_page_not_found(call);
        return;
    }

    struct fc_span name = fc_title_provider(result->hits[0].provider,
                                            fc_span_str(fc_word(page.words, "provider.title")));
    fc_buf_text(&page.path, "/provider?id=");
    fc_percent_encode(id, &page.path);
    fc_buf_text(&page.feed_query, "provider=");
    fc_percent_encode(id, &page.feed_query);
    fc_buf_put(&page.link_query, fc_buf_span(&page.feed_query));
    fc_buf_append(&page.title, name.data, name.len);
    page.has_feed = true;
    summarise_hits(&page, result);
    fc_markup(&page.main, nullptr, "<h1><bdi>%.*s</bdi></h1>\n<p class=\"hash muted\">%.*s</p>\n",
              FC_SPAN_ARGS(name), FC_SPAN_ARGS(id));
    put_result(&page, &readable, &query, result);
    fc_query_result_destroy(result);
    fc_page_reply(&page, 200);
}
