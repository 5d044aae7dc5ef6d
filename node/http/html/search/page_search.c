#include "node/http/html/search/page_search.h"

#include <stdlib.h>

#include "node/control/i18n/title.h"
#include "node/control/rows/machine_columns.h"
#include "node/control/search/page_defaults.h"
#include "node/control/search/typing.h"
#include "store/search/parse/machine_ranges.h"

/* -- reading ----------------------------------------------------------------------------------- */

static struct fc_span parameter(const struct fc_page_search *search, const char *name)
{
    struct fc_span value;
    return fc_search_parameter_at(&search->parameters, name, 0, &value) ? value : fc_span_str("");
}

static bool is_text_order(struct fc_span order)
{
    const struct fc_span name = fc_span_from(order, fc_span_has_at(order, 0, "-"));
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (!fc_machine_column_sort(i)[0] &&
            fc_span_eq(name, fc_span_str(fc_machine_column_name(i))))
            return true;
    return fc_span_eq(name, fc_span_str("provider"));
}

static void read_options(struct fc_page_search *search)
{
    const char *limit = fc_page_copy(search->page, parameter(search, "limit"));
    const unsigned long wanted = strtoul(limit, nullptr, 10);
    bool interprets = true;
    search->text = parameter(search, "q");
    (void)fc_http_parse_bool(parameter(search, "interpret"), &interprets);
    search->keeps_words = !interprets && search->text.len > 0;
    search->limit = FC_PAGE_ROWS;
    if (wanted > FC_PAGE_ROWS)
        search->limit = wanted < FC_QUERY_LIMIT_MAX ? (uint32_t)wanted : FC_QUERY_LIMIT_MAX;
    if (is_text_order(parameter(search, "sort")))
        search->text_order = fc_page_copy(search->page, parameter(search, "sort"));
    fc_table_view_read(search->page->call, &search->view);
}

/* Makes the query from `text` and the filters. Returns false if either is invalid. */
static bool parse(struct fc_page_search *search, struct fc_span text)
{
    struct fc_query *query = &search->query;
    struct fc_buf address = {};
    struct fc_search_filters filters = {.from_form = true, .address = &address};
    fc_query_init(query);
    query->now_ms = fc_http_now_ms(search->page->call);
    search->note = (struct fc_query_fault){};
    if (text.len > 0 && fc_query_parse(query, text, &search->note) != FC_OK)
        (void)snprintf(search->fault, sizeof search->fault, "\"q\": %s.", search->note.text);
    else if (!fc_search_filters_read(fc_search_parameter_at, &search->parameters, query, &filters))
        (void)snprintf(search->fault, sizeof search->fault, "%s", filters.fault);
    search->filters = fc_page_take(search->page, &address);
    return !search->fault[0];
}

static enum fc_err interpret(struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    struct fc_buf parameters = {};
    fc_buf_text(&parameters, search->filters);
    if (fc_query_sort_find(parameter(search, "sort"), &(enum fc_query_sort){}))
        fc_search_query_string_add(&parameters, "sort", parameter(search, "sort"));
    const struct fc_search_request request = {.readable = &search->readable,
                                              .text = search->text,
                                              .query_string =
                                                  fc_span_str(fc_page_take(page, &parameters)),
                                              .language = fc_words_language(page->words),
                                              .now_ms = fc_http_now_ms(page->call),
                                              .interprets = !search->keeps_words};
    return fc_search_reading_create(&request, &search->reading);
}

static void set_options(struct fc_page_search *search)
{
    struct fc_query *query = &search->query;
    struct fc_span word;
    /* A word that does not fit stays among the translations, where the reader sees it. */
    for (size_t i = 0; fc_search_parameter_at(&search->parameters, "without", i, &word); i++)
        if (fc_query_decline(query, word) != FC_OK)
            break;
    fc_query_review_note(query, &search->note);
    const struct fc_search_part *currency =
        fc_search_parts_find(&search->reading->parts, FC_SEARCH_CURRENCY);
    search->is_currency_chosen = currency && !currency->is_implied;
    fc_search_page_defaults(query, search->page->languages);
    search->page->currency = fc_currency_of_rank(query->currency);
    query->together = true;        /* merge copies of a dataset into one hit */
    query->hide_supporting = true; /* leave out addresses, prices, labels and the like */
    query->collapse = FC_COLLAPSE_AUTO;
    query->cursor = parameter(search, "cursor");
    query->limit = search->limit;
    if (search->text_order) {
        query->sort = FC_QUERY_MONTHLY_UP;
        query->limit = FC_QUERY_LIMIT_MAX;
    } else {
        (void)fc_query_sort_find(parameter(search, "sort"), &query->sort);
    }
}

enum fc_err fc_page_search_read(struct fc_page_search *search, struct fc_html_page *page,
                                const struct fc_readable *readable, struct fc_span query_string,
                                enum fc_page_search_text manner)
{
    struct fc_buf expanded = {};
    *search = (struct fc_page_search){.page = page, .readable = *readable};
    fc_search_parameters_add(&search->parameters, query_string);
    read_options(search);
    search->keeps_words |= manner == FC_PAGE_SEARCH_LITERAL;
    if (!parse(search, search->text))
        return FC_E_ARG;
    enum fc_err err = interpret(search);
    if (err == FC_OK) {
        if (manner == FC_PAGE_SEARCH_TYPED)
            fc_search_typing_expand(search->reading->query, &expanded);
        else
            fc_buf_put(&expanded, search->text);
        search->query_text = fc_page_take(page, &expanded);
        err = parse(search, fc_span_str(search->query_text)) ? FC_OK : FC_E_ARG;
    }
    if (err != FC_OK) {
        fc_search_reading_destroy(search->reading);
        search->reading = nullptr;
        return err;
    }
    if (manner == FC_PAGE_SEARCH_TYPED && fc_page_search_is_empty(search))
        search->query.sort = FC_QUERY_NEWEST;
    set_options(search);
    search->own_address =
        fc_page_format(page, "%s/search?%s", page->root, fc_page_search_as_typed(search));
    return FC_OK;
}

bool fc_page_search_is_empty(const struct fc_page_search *search)
{
    return search->text.len == 0 && search->query.clause_count == 0 && !search->fault[0];
}

bool fc_page_search_is_home(const struct fc_page_search *search)
{
    return fc_page_search_is_empty(search) && parameter(search, "sort").len == 0 &&
           parameter(search, "cursor").len == 0;
}

/* -- addresses --------------------------------------------------------------------------------- */

const char *fc_page_search_order(const struct fc_page_search *search, bool *is_chosen)
{
    const struct fc_search_part *part = nullptr;
    if (search->reading)
        part = fc_search_parts_find(&search->reading->parts, FC_SEARCH_ORDER);
    *is_chosen = search->text_order || (part && !part->is_implied);
    if (search->text_order)
        return search->text_order;
    if (!part)
        return "best";
    return fc_page_copy(search->page, fc_span_from(fc_buf_span(&part->query), strlen("sort:")));
}

static const char *query_string_of(const struct fc_page_search *search, struct fc_span text,
                                   struct fc_span parameters)
{
    struct fc_buf out = {};
    struct fc_span word;
    if (text.len > 0)
        fc_search_query_string_add(&out, "q", text);
    if (out.len > 0 && parameters.len > 0)
        fc_buf_text(&out, "&");
    fc_buf_put(&out, parameters);
    if (text.len > 0 && search->keeps_words)
        fc_search_query_string_add(&out, "interpret", fc_span_str("false"));
    for (size_t i = 0; fc_search_parameter_at(&search->parameters, "without", i, &word); i++)
        fc_search_query_string_add(&out, "without", word);
    fc_table_view_to_query_string(&search->view, &out);
    return fc_page_take(search->page, &out);
}

const char *fc_page_search_as_typed(const struct fc_page_search *search)
{
    return query_string_of(search, search->text, fc_span_str(search->filters));
}

const char *fc_page_search_changed(const struct fc_page_search *search,
                                   struct fc_search_change change)
{
    struct fc_buf text = {}, parameters = {};
    fc_search_parts_join(&search->reading->parts, change, &text, &parameters);
    if (search->text_order && !(change.removed_kinds >> FC_SEARCH_ORDER & 1))
        fc_search_query_string_add(&parameters, "sort", fc_span_str(search->text_order));
    return query_string_of(search, fc_span_str(fc_page_take(search->page, &text)),
                           fc_span_str(fc_page_take(search->page, &parameters)));
}

/* -- hits -------------------------------------------------------------------------------------- */

struct fc_span fc_hit_offered_by(const struct fc_query_hit *hit)
{
    return hit->provider.len > 0 ? fc_title_provider(hit->provider, hit->member) : hit->provider;
}

struct fc_span fc_hit_provider_country(const struct fc_query_hit *hit)
{
    if (hit->country_from == FC_SAID_MEMBER && !fc_span_eq(fc_hit_offered_by(hit), hit->member))
        return fc_span(nullptr, 0);
    return hit->country;
}

const char *fc_page_hit_title(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    const struct fc_title title = {hit->name.text, hit->kind, fc_hit_offered_by(hit), hit->key};
    struct fc_buf text = {};
    fc_title_put(&text, page->words, &title);
    return fc_page_take(page, &text);
}
