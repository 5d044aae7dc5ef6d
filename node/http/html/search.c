/* Search page and front page: a search field, and the hits as links. */
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/control/rpc/signature.h"
#include "node/http/html/facts.h"
#include "node/http/html/internal.h"
#include "node/http/html/layout.h"
#include "node/http/html/pages.h"
#include "node/http/html/title.h"
#include "node/http/html/values.h"
#include "node/http/i18n/locale.h"
#include "node/http/rows/sources.h"
#include "node/http/server/readable.h"
#include "node/http/server/text.h"
#include "node/http/server/views.h"
#include "store/search/read/result.h"
#include "store/search/run/query.h"
#include "store/util/append.h"
#include "store/util/url.h"

static bool is_field(const struct fc_query_reason *reason, const char *field)
{
    return fc_span_eq(reason->field, fc_span_str(field));
}

/* Returns the label of the field that matched, or else the field's name in the API. */
static struct fc_span field_label(const struct fc_html_page *page,
                                  const struct fc_query_reason *reason)
{
    static const char *const keys[][2] = {
        {"name", "field.name"},         {"keyword", "field.keywords"},
        {"provider", "field.provider"}, {"description", "field.description"},
        {"other", "provenance.more"},   {"key", "field.identifiers"}};
    char facet[48];
    const char *key = facet;
    snprintf(facet, sizeof facet, "facet.name.%.*s", TEXT(reason->field));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (is_field(reason, keys[i][0]))
            key = keys[i][1];
    const char *label = fc_word(page->words, key);
    return label ? fc_span_str(label) : reason->field;
}

/* Returns the entry's word that matched, or the display name of a filter's value. */
static struct fc_span matched_word(const struct fc_html_page *page,
                                   const struct fc_query_reason *reason)
{
    char key[64];
    if (reason->via != FC_VIA_PROPERTY || reason->word.len == 0)
        return reason->word;
    if (is_field(reason, "country") || is_field(reason, "place") || is_field(reason, "hosting"))
        return fc_name_of_country(page->words, reason->word);
    if (is_field(reason, "language"))
        return fc_name_of_language(page->words, reason->word);
    snprintf(key, sizeof key, "%.*s.%.*s", TEXT(reason->field), TEXT(reason->word));
    const char *name = fc_word(page->words, key);
    return name ? fc_span_str(name) : reason->word;
}

/* Appends one reason for a match, such as "Name: Feuerwehr → brandweer". Related words get "≈"
 * instead of the arrow. */
static void put_reason(struct fc_html_page *page, const struct fc_query_reason *reason)
{
    struct fc_span label = field_label(page, reason);
    struct fc_span found = matched_word(page, reason);
    fc_markup(&page->main, NULL, "%.*s: ", TEXT(label));
    if (reason->via != FC_VIA_WORD) {
        const char *arrow = reason->via == FC_VIA_RELATED ? " ≈ " : " → ";
        fc_markup(&page->main, NULL, "<bdi>%.*s</bdi>%s", TEXT(reason->typed),
                  found.len > 0 ? arrow : "");
    }
    if (found.len > 0)
        fc_markup(&page->main, NULL, "<bdi>%.*s</bdi>", TEXT(found));
}

/* Appends the line that says why a hit matched, as node/web/js/search_reasons.js does. Appends
 * nothing if the query has no words. */
static void put_hit_reasons(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    if (hit->reason_count == 0)
        return;
    fc_markup(&page->main, page->words, "<p class=\"small muted matched\">{hit.matched}");
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        fc_markup(&page->main, NULL, "%s", i > 0 ? " · " : " – ");
        put_reason(page, &hit->reasons[i]);
    }
    fc_markup(&page->main, NULL, "</p>");
}

/* Lists the other publishers of the same offer, each with a link to its entry. */
static void put_other_publishers(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    if (hit->other_count == 0)
        return;
    fc_markup(&page->main, page->words, "<p class=\"small muted others\">{hit.others}: ");
    for (uint32_t i = 0; i < hit->other_count; i++) {
        const struct fc_query_origin *other = &hit->others[i];
        char path[FC_API_PAGE_PATH_BYTES];
        fc_markup(&page->main, NULL, "%s<a href=\"%s%s\"><bdi>%.*s</bdi></a>", i > 0 ? ", " : "",
                  page->root, fc_api_page_path(&other->participant, &other->key_hash, path),
                  TEXT(other->member.len > 0 ? other->member : other->key));
    }
    fc_markup(&page->main, NULL, "</p>");
}

/* Lists up to `shown_max` values of a card's field, and "…" if there are more. Skips URLs, which
 * tell the reader nothing. */
static void put_names(struct fc_html_page *page, struct fc_span card, enum fc_card_field field,
                      unsigned shown_max)
{
    unsigned count = 0;
    while (count <= shown_max) {
        const char *name = fc_card_next(&card, field);
        if (!name)
            break;
        if (strcmp(name, "Public domain") == 0)
            name = fc_word(page->words, "license.public-domain");
        if (fc_files_is_link(name))
            continue;
        fc_markup(&page->main, NULL, "<span>%s</span> ", count < shown_max ? name : "…");
        count++;
    }
}

static void put_card_facts(struct fc_html_page *page, const struct fc_readable *readable,
                           const struct fc_query_hit *hit)
{
    const struct fc_row_reader reader = {page->words, page->languages, fc_http_now_ms(page->call)};
    struct fc_span card = hit->card;
    struct fc_hit_rows rows;
    if (fc_hit_rows_read(readable, hit, &reader, &rows) != FC_OK)
        page->main.failed = true;
    fc_page_card_certificates(page, &rows.rows);
    fc_markup(&page->main, NULL, "<p class=\"file-facts\">");
    fc_page_card_rows(page, &rows.rows);
    fc_hit_rows_finish(&rows);
    put_names(page, card, FC_CARD_FORMAT, 5);
    put_names(page, card, FC_CARD_LICENSE, 2);
    const char *modified = fc_card_next(&card, FC_CARD_MODIFIED);
    if (modified)
        fc_html_updated(&(struct fc_value_writer){&page->main, page->words, page->languages, NULL},
                        modified);
    fc_markup(&page->main, NULL, "</p>");
}

static void put_hit(struct fc_html_page *page, const struct fc_readable *readable,
                    const struct fc_query_hit *hit, uint32_t warnings)
{
    struct fc_span provider = fc_title_provider(hit->provider, hit->member);
    const struct fc_title title = {hit->name.text, hit->kind,
                                   hit->provider.len ? provider : hit->provider, hit->key};
    struct fc_buf name = {0};
    fc_title_put(&name, page->words, &title);
    char path[FC_API_PAGE_PATH_BYTES];
    fc_api_page_path(&hit->participant, &hit->key_hash, path);
    fc_markup(&page->main, NULL, "<li class=\"card hit\"><h2><a href=\"%s%s\"><bdi", page->root,
              path);
    fc_markup_language(&page->main, hit->name.language);
    fc_markup(&page->main, NULL, ">%.*s</bdi></a></h2>", TEXT(name));
    fc_buf_finish(&name);

    if (hit->snippet.text.len > 0) {
        fc_markup(&page->main, NULL, "<p class=\"snippet\"");
        fc_markup_language(&page->main, hit->snippet.language);
        fc_markup(&page->main, NULL, ">%.*s</p>", TEXT(hit->snippet.text));
    }
    put_card_facts(page, readable, hit);
    fc_page_warnings(page, warnings, NULL);
    if (hit->view != 0) {
        fc_markup(&page->main, page->words,
                  "<p><span class=\"badge restricted\">{state.restricted}</span></p>");
        page->restricted = true;
    }
    fc_page_verdict_badge(page, hit->verdict);

    /* The publishing participant's country says nothing about another provider. */
    bool is_members_country =
        hit->country_from == FC_SAID_MEMBER && !fc_span_eq(provider, hit->member);
    struct fc_span country = is_members_country ? fc_span_str("") : hit->country;
    fc_markup(&page->main, NULL, "<p class=\"origin\">%.*s%s%.*s</p>", TEXT(provider),
              provider.len && country.len ? " · " : "",
              TEXT(fc_name_of_country(page->words, country)));
    put_hit_reasons(page, hit);
    put_other_publishers(page, hit);
    fc_markup(&page->main, NULL, "</li>\n");
}

/* Leaves the form open for the filters, which need the result. */
static void begin_form(struct fc_html_page *page, struct fc_span text)
{
    fc_markup(&page->main, page->words,
              "<h1>{search.title}</h1>\n<p class=\"lead\">{search.lead}</p>\n"
              "<form role=\"search\" action=\"%s/search\" class=\"row\">"
              "<label for=\"plain-query\" class=\"unseen\">{search.label}</label>"
              "<input class=\"field\" type=\"search\" id=\"plain-query\" name=\"q\" value=\"%.*s\" "
              "placeholder=\"{search.placeholder}\"> "
              "<button class=\"button\">{nav.search}</button>\n",
              page->root, TEXT(text));
}

static void end_form(struct fc_html_page *page, const struct fc_query_result *result)
{
    fc_page_filter_form(page, result);
    fc_markup(&page->main, NULL, "</form>\n");
}

/* Lists starting points: the EU data themes, whose codes have four letters. */
static void put_themes(struct fc_html_page *page, const struct fc_query_facet *themes)
{
    char key[64];
    fc_markup(&page->main, NULL, "<ul class=\"themes\">\n");
    for (uint32_t i = 0; i < themes->value_count; i++) {
        struct fc_buf value = {0};
        snprintf(key, sizeof key, "theme.%.*s", TEXT(themes->values[i].value));
        for (char *at = key + strlen("theme."); *at; at++)
            *at = (char)toupper((unsigned char)*at);
        const char *name = fc_word(page->words, key);
        fc_percent_encode(themes->values[i].value, &value);
        if (name && themes->values[i].value.len == 4) {
            fc_markup(&page->main, NULL,
                      "<li><a class=\"chip\" href=\"%s/search?theme=%.*s\">%s</a></li>\n",
                      page->root, TEXT(value), name);
        }
        fc_buf_finish(&value);
    }
    fc_markup(&page->main, NULL, "</ul>\n");
}

/* Uses the names of the first hits as the page's description. */
static void summarise_hits(struct fc_html_page *page, const struct fc_query_result *result)
{
    for (uint32_t i = 0; i < result->hit_count && i < 5; i++) {
        struct fc_span name = result->hits[i].name.text;
        if (i > 0)
            fc_buf_text(&page->about, " · ");
        fc_buf_append(&page->about, name.data, name.len);
    }
}

static void put_result(struct fc_html_page *page, const struct fc_readable *readable,
                       const struct fc_query_result *result)
{
    struct fc_hit_check checks[FC_QUERY_LIMIT_MAX];
    if (fc_signature_of_hits(readable->replica, readable->views, result, fc_http_now_ms(page->call),
                             checks) != FC_OK) {
        page->main.failed = true;
        return;
    }

    page->has_results = true;
    fc_markup(
        &page->main, page->words,
        "<ol id=\"results\" tabindex=\"-1\" class=\"results\" aria-label=\"{search.results}\">\n");
    for (uint32_t i = 0; i < result->hit_count; i++)
        put_hit(page, readable, &result->hits[i], checks[i].warnings);
    fc_markup(&page->main, NULL, "</ol>\n");
    if (result->hit_count == 0)
        fc_markup(&page->main, page->words, "<p>{search.none}</p>\n");

    if (result->next.len > 0) {
        struct fc_buf cursor = {0};
        struct fc_span sort;
        if (fc_http_query(page->call, "sort", &sort) && sort.len > 0)
            fc_search_address_add(&cursor, "sort", sort);
        fc_search_address_add(&cursor, "cursor", result->next);
        fc_markup(&page->main, page->words,
                  "<p><a class=\"button\" rel=\"next\" href=\"%s/search?%.*s%s%.*s\">"
                  "{plain.next}</a></p>\n",
                  page->root, TEXT(page->feed), page->feed.len ? "&" : "", TEXT(cursor));
        fc_buf_finish(&cursor);
    }
}

/* Requests names and descriptions in the reader's language, where available. */
static void set_query_languages(struct fc_query *query, const struct fc_html_page *page)
{
    snprintf(query->language, sizeof query->language, "%s", fc_words_language(page->words));
    memcpy(query->languages, page->languages, sizeof query->languages);
}

/* Whether the query has hits once the clause at this index is removed. */
static bool has_hits_without(const struct fc_readable *readable, const struct fc_query *query,
                             uint16_t clause)
{
    struct fc_query wider = *query;
    struct fc_query_result *result = NULL;
    wider.clause_count--;
    memmove(wider.clauses + clause, wider.clauses + clause + 1,
            (size_t)(wider.clause_count - clause) * sizeof *wider.clauses);
    wider.limit = 0;
    wider.facets = 0;
    wider.cursor = fc_span(NULL, 0);
    bool has_hits = fc_readable_search(readable, &wider, &result) == FC_OK && result->total > 0;
    fc_query_result_destroy(result);
    return has_hits;
}

/* Names each filter whose removal would give an empty search some hits. */
static void put_blocking_filters(struct fc_html_page *page, const struct fc_readable *readable,
                                 const struct fc_query *query)
{
    enum { TRIED = 8 }; /* each costs a search */
    unsigned tried = 0, named = 0;
    for (uint16_t i = 0; i < query->clause_count && tried < TRIED; i++) {
        const struct fc_query_clause *clause = &query->clauses[i];
        if (clause->typed || clause->instead || clause->count == 0)
            continue;
        tried++;
        if (!has_hits_without(readable, query, i))
            continue;
        const struct fc_query_term *term = &query->terms[clause->first];
        const char *field = fc_query_field_name(term->field);
        fc_markup(&page->main, page->words, named > 0 ? ", " : "<p>{search.blocking} ");
        named++;
        fc_markup(&page->main, NULL, "<code>%s%s%s%.*s</code>", clause->negated ? "-" : "",
                  field ? field : "", field && term->len ? ":" : "", (int)term->len,
                  query->text + term->at);
    }
    if (named > 0)
        fc_markup(&page->main, NULL, "</p>\n");
}

/* For an empty result, names the filters without which there would be hits. Also says how many
 * entries are searched only in part, if any. */
static void page_search_notes(struct fc_html_page *page, const struct fc_readable *readable,
                              const struct fc_query *query, const struct fc_query_result *result)
{
    const char *text = fc_word(page->words, "search.truncated");
    const char *placeholder = text ? strstr(text, "{count}") : NULL;
    if (result->hit_count == 0)
        put_blocking_filters(page, readable, query);
    if (result->loose > 0) {
        char count[24];
        (void)snprintf(count, sizeof count, "%" PRIu64, result->loose);
        fc_markup(&page->main, page->words,
                  "<p class=\"small muted\">{search.loose} (%s): <code>match:all</code></p>\n",
                  count);
    }
    if (result->truncated > 0 && placeholder) {
        char count[24];
        (void)snprintf(count, sizeof count, "%" PRIu64, (uint64_t)result->truncated);
        fc_markup(&page->main, NULL, "<p class=\"small muted\">%.*s%s%s</p>\n",
                  (int)(placeholder - text), text, count, placeholder + strlen("{count}"));
    }
}

/* Says why a search by attestation finds nothing, and that results may be incomplete. */
static void put_attestation_notes(struct fc_html_page *page, const struct fc_query_result *result)
{
    enum { PENDING_IGNORED = 5 }; /* a few offers are pending for a moment after any change */
    if (result->by_attestation && result->issuers != FC_ISSUERS_READY) {
        const char *message_key =
            result->issuers == FC_ISSUERS_NONE ? "search.no_issuers" : "search.unreadable_issuers";
        fc_markup(&page->main, NULL, "<p><strong>%s</strong></p>\n",
                  fc_word(page->words, message_key));
    }
    if (result->pending_offers > PENDING_IGNORED)
        fc_markup(&page->main, page->words, "<p class=\"small\">{search.pending_offers}</p>\n");
}

static void search_and_render(struct fc_html_page *page, const struct fc_readable *readable,
                              struct fc_query *query)
{
    struct fc_query_result *result = NULL;
    struct fc_span sort;
    bool is_first_page = !fc_http_query(page->call, "cursor", &query->cursor);
    set_query_languages(query, page);
    query->together = true;
    query->hide_supporting = true;
    query->facets = FC_FORM_FACETS;
    if (page->feed.len == 0) { /* the front page: no text and no filters */
        query->sort = FC_QUERY_NEWEST;
        query->facets |= 1u << FC_FACET_THEME;
    }
    if (fc_http_query(page->call, "sort", &sort))
        (void)fc_query_sort_find(sort, &query->sort); /* the form sends none for the default */

    enum fc_err err = fc_readable_search(readable, query, &result);
    if (err != FC_OK && !is_first_page) { /* the index was rebuilt: restart at the first page */
        query->cursor = fc_span(NULL, 0);
        err = fc_readable_search(readable, query, &result);
    }

    end_form(page, result);
    if (err == FC_OK && page->feed.len == 0)
        put_themes(page, &result->facets[0]);
    if (err == FC_OK) {
        fc_page_verdict_note(page, result);
        put_attestation_notes(page, result);
        put_result(page, readable, result);
        page_search_notes(page, readable, query, result);
    } else if (err == FC_E_MISSING) { /* not 503, which proxies may replace with their own page */
        fc_markup(&page->main, page->words,
                  "<h2>{fault.INDEX.title}</h2>\n<p>{fault.INDEX.text}</p>\n");
    }
    if (err == FC_OK && page->feed.len > 0)
        summarise_hits(page, result);
    fc_query_result_destroy(result);
}

bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_search_filters *filters)
{
    struct fc_span text;
    struct fc_query_fault fault;
    query->now_ms = fc_http_now_ms(call);
    if (fc_http_query(call, "q", &text) && text.len > 0) {
        fc_search_address_add(filters->address, "q", text);
        if (fc_query_parse(query, text, &fault) != FC_OK) {
            snprintf(filters->fault, sizeof filters->fault, "\"q\": %s.", fault.text);
            return false;
        }
    }
    return fc_search_filters_read(call, query, filters);
}

void fc_page_search(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_query query;
    struct fc_span text = fc_span(NULL, 0), cursor;
    struct fc_readable readable;
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    fc_query_init(&query);
    struct fc_search_filters filters = {.from_form = true, .address = &page.feed};
    bool is_valid = fc_search_params_read(call, &query, &filters);
    bool has_query = page.feed.len > 0;
    (void)fc_http_query(call, "q", &text);

    fc_buf_text(&page.path, has_query ? "/search?" : "/");
    fc_buf_append(&page.path, page.feed.data, page.feed.len);
    if (text.len > 0)
        fc_buf_append(&page.title, text.data, text.len);
    else
        fc_buf_text(&page.title, fc_word(page.words, "search.title"));
    page.has_feed = is_valid;
    page.unlisted = has_query || fc_http_query(call, "cursor", &cursor);
    page.own_words = !has_query;

    begin_form(&page, text);
    if (is_valid) {
        search_and_render(&page, &readable, &query);
    } else {
        end_form(&page, NULL);
        fc_markup(&page.main, page.words, "<h2>{search.unclear}</h2>\n<p lang=\"en\">%s</p>\n",
                  filters.fault);
    }
    if (page.about.len == 0)
        fc_buf_text(&page.about, fc_word(page.words, "search.lead"));
    fc_page_reply(&page, 200);
}

/* "/provider?id=<IRI or name>": the provider's offers. */
void fc_page_provider(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_query query;
    struct fc_query_result *result = NULL;
    struct fc_span id = fc_span(NULL, 0);
    struct fc_readable readable;
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    fc_query_init(&query);
    set_query_languages(&query, &page);
    bool is_valid = fc_http_query(call, "id", &id) && fc_query_choice(&query) == FC_OK &&
                    fc_query_term(&query, FC_QUERY_PROVIDER, FC_QUERY_EQUAL, id) == FC_OK;
    enum fc_err err = FC_E_ARG;
    if (is_valid)
        err = fc_readable_search(&readable, &query, &result);
    if (err == FC_E_MISSING) {
        fc_page_finish(&page);
        fc_page_later(call);
        return;
    }
    if (err != FC_OK || result->hit_count == 0) {
        fc_query_result_destroy(result);
        fc_page_finish(&page);
        fc_page_nowhere(call);
        return;
    }

    struct fc_span name = fc_title_provider(result->hits[0].provider,
                                            fc_span_str(fc_word(page.words, "provider.title")));
    fc_buf_text(&page.path, "/provider?id=");
    fc_percent_encode(id, &page.path);
    fc_buf_text(&page.feed, "provider=");
    fc_percent_encode(id, &page.feed);
    fc_buf_append(&page.title, name.data, name.len);
    page.has_feed = true;
    summarise_hits(&page, result);
    fc_markup(&page.main, NULL, "<h1><bdi>%.*s</bdi></h1>\n<p class=\"hash muted\">%.*s</p>\n",
              TEXT(name), TEXT(id));
    put_result(&page, &readable, result);
    fc_query_result_destroy(result);
    fc_page_reply(&page, 200);
}
