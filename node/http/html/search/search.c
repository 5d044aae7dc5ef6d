/* The search page and the home page, which is that of an empty search. */
#include "node/control/render/record_text.h"
#include "node/control/rpc/status_snapshot.h"
#include "node/http/html/home_sections.h"
#include "node/http/html/pages.h"
#include "node/http/html/search/chips.h"
#include "node/http/html/search/filter_form.h"
#include "node/http/html/search/filter_groups.h"
#include "node/http/html/search/listing.h"
#include "node/http/html/search/notes.h"
#include "node/http/html/search/results.h"
#include "node/http/html/search/value_label.h"
#include "node/http/server/views.h"

/* -- the search box ---------------------------------------------------------------------------- */

static bool has_typed_filter(const struct fc_search_parts *parts)
{
    for (size_t i = 0; i < parts->count; i++)
        if (parts->items[i].kind == FC_SEARCH_FILTER && !parts->items[i].is_parameter)
            return true;
    return parts->is_sentence;
}

/* The filters and the order that have come as parameters, as a query string. */
static const char *chosen_filters(const struct fc_page_search *search)
{
    const struct fc_search_parts *parts = &search->reading->parts;
    struct fc_buf chosen = {};
    for (const struct fc_search_part *part = parts->items; part < parts->items + parts->count;
         part++)
        if (part->is_parameter && (part->kind == FC_SEARCH_FILTER || part->kind == FC_SEARCH_ORDER))
            fc_buf_format(&chosen, "%s%.*s", chosen.len > 0 ? "&" : "",
                          FC_SPAN_ARGS(part->parameter));
    return fc_page_take(search->page, &chosen);
}

/* The box sends the filters of the previous search as "within". Plain words search within them, but
 * a sentence is a new question. Returns the query string of the search that is meant. */
static const char *resolve_within(const struct fc_page_search *search, struct fc_span within)
{
    static const char *const names[] = {FC_SEARCH_FILTER_NAMES "sort"};
    struct fc_search_parameters previous = {};
    struct fc_buf meant = {};
    struct fc_span value;
    fc_buf_text(&meant, fc_page_search_as_typed(search));
    if (!has_typed_filter(&search->reading->parts))
        fc_search_parameters_add(&previous, within);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        for (size_t k = 0; fc_search_parameter_at(&previous, names[i], k, &value); k++)
            fc_search_query_string_add(&meant, names[i], value);
    if (fc_http_query(search->page->call, "lang", &value))
        fc_search_query_string_add(&meant, "lang", value);
    fc_search_parameters_finish(&previous);
    return fc_page_take(search->page, &meant);
}

static void put_search_box(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    struct fc_buf kept = {};
    struct fc_span currency, text = search->text;
    /* The chips say what a link of the home page asks for. */
    if (fc_overview_title_of(page->words, text))
        text.len = 0;
    if (search->reading && chosen_filters(search)[0])
        fc_search_query_string_add(&kept, "within", fc_span_str(chosen_filters(search)));
    if (search->reading && fc_http_query(page->call, "currency", &currency) && currency.len > 0)
        fc_search_query_string_add(&kept, "currency", currency);
    fc_table_view_to_query_string(&search->view, &kept);
    fc_page_put(
        page,
        "<form role=\"search\" id=\"searching\" class=\"searching\" action=\"%s/search\" data-swap>"
        "<label for=\"query\" class=\"unseen\">{search.label}</label><div class=\"box\">" FC_ICON(
            "search") "<input id=\"query\" type=\"search\" name=\"q\" class=\"field\" "
                      "autocomplete=\"off\" "
                      "autocapitalize=\"off\" spellcheck=\"false\" enterkeyhint=\"search\" "
                      "placeholder=\"{search.placeholder}\" aria-describedby=\"query-help\" "
                      "value=\"%.*s\">"
                      "<kbd class=\"needs-script\" aria-hidden=\"true\">/</kbd></div>"
                      "<p id=\"query-help\" class=\"small muted\"><a "
                      "href=\"%s/help\">{search.help}</a></p>",
        page->root, FC_SPAN_ARGS(text), page->root);
    fc_page_hidden_fields(page, fc_span_str(fc_page_take(page, &kept)));
    fc_page_put(page, "</form>\n");
}

/* -- the home page ----------------------------------------------------------------------------- */

static void put_whose_node(struct fc_html_page *page, const struct fc_service *node)
{
    const struct fc_ledger *ledger = fc_replica_ledger(node->replica);
    const struct fc_core_status *core = &node->snapshot->core;
    const struct fc_span name = fc_record_name(ledger, &node->operator_id);
    if (name.len > 0 && fc_ledger_node_count(ledger) > 0)
        fc_page_put(page,
                    "<p class=\"small muted whose-node\"><a href=\"%s/federation\">%s</a></p>",
                    page->root,
                    fc_page_message(page, "home.node", "name", fc_page_copy(page, name), "nodes",
                                    fc_page_number(page, fc_ledger_node_count(ledger)), "linked",
                                    fc_page_number(page, core->open), "sync",
                                    fc_page_number(page, core->in_sync_with), nullptr));
}

/* The EU's data themes stand for the whole. A catalogue without them has its own. */
static void put_themes(const struct fc_page_search *search)
{
    enum { COMMON_ENOUGH = 4 };
    struct fc_html_page *page = search->page;
    const struct fc_query_facet themes = fc_filter_group_counts(search->result, FC_FACET_THEME);
    uint32_t common = 0;
    for (uint32_t i = 0; i < themes.value_count; i++)
        common +=
            fc_search_value_message(page->words, FC_QUERY_THEME, themes.values[i].value) != nullptr;
    const struct fc_page_block list = fc_page_block_begin(page, "<ul class=\"themes\">");
    for (const struct fc_query_value *theme = themes.values;
         theme != themes.values + themes.value_count; theme++) {
        const char *name = common >= COMMON_ENOUGH
                               ? fc_search_value_message(page->words, FC_QUERY_THEME, theme->value)
                               : fc_page_value_label(page, FC_QUERY_THEME, theme);
        if (name)
            fc_page_put(page, "<li><a class=\"chip\" href=\"%s/search?theme=%s\">%s</a></li>",
                        page->root, fc_page_encoded(page, theme->value), name);
    }
    (void)fc_page_block_end(page, list, "</ul>\n");
}

static void put_hero(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    struct fc_snapshot snapshot = {};
    struct fc_service node;
    const bool is_empty = fc_page_search_is_empty(search);
    fc_page_put(page, "<div class=\"hero\" id=\"hero\"><h1>{search.title}</h1>\n");
    if (is_empty)
        fc_page_put(page, "<p class=\"lead\">{search.lead}</p>\n");
    put_search_box(search);
    if (is_empty && fc_http_recent_snapshot(page->call, &node, &snapshot) == FC_OK)
        put_whose_node(page, &node);
    fc_snapshot_finish(&snapshot);
    fc_page_put(page, "</div>\n");
    if (search->result && fc_page_search_is_home(search) &&
        fc_page_home_sections(page, &search->readable))
        put_themes(search);
}

/* -- the results ------------------------------------------------------------------------------- */

static const char *count_text(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_query_result *result = search->result;
    /* An empty search leaves out supporting documents, which the other pages count. It finds more
     * for a reader of restricted offers. */
    if (fc_page_search_is_empty(search)) {
        const uint64_t held = fc_page_public_entries(search->readable.replica);
        return fc_page_counted(page, "search.all", held > result->total ? held : result->total,
                               nullptr);
    }
    if (result->total == 0 && result->hit_count > 0)
        return fc_word(page->words, "search.nearest");
    if (result->at_most)
        return fc_page_counted(page, "search.at_most", result->total, nullptr);
    const bool has_rest = fc_search_parts_find(&search->reading->parts, FC_SEARCH_NOT_APPLIED);
    return fc_page_counted(page, has_rest ? "part.rest" : "search.found", result->total, nullptr);
}

static void put_order(struct fc_html_page *page, const char *value, const char *name,
                      bool is_selected)
{
    struct fc_buf label = {};
    fc_search_label_order(page->words, fc_span_str(name), &label);
    fc_page_put(page, "<option value=\"%s\"%s>%s</option>", value, is_selected ? " selected" : "",
                fc_page_take(page, &label));
}

static void put_sorting(const struct fc_page_search *search)
{
    static const char *const offered[] = {"best", "modified", "newest", "oldest",
                                          "name", "monthly",  nullptr};
    struct fc_html_page *page = search->page;
    bool is_chosen;
    const char *order = fc_page_search_order(search, &is_chosen);
    fc_page_put(page,
                "<label class=\"row sorting\"><span class=\"small muted\">{search.sort}</span>"
                "<select class=\"field\" id=\"sort\" name=\"sort\" form=\"filters\">");
    for (size_t i = fc_page_search_is_empty(search) ? 1 : 0; offered[i]; i++) {
        const bool is_selected = strcmp(offered[i], order) == 0;
        /* An order that nobody has chosen goes on following the filters. */
        put_order(page, is_selected && !is_chosen ? "" : offered[i], offered[i], is_selected);
    }
    if (!fc_span_is_one_of(fc_span_str(order), offered)) /* links and headings ask for the others */
        put_order(page, order, order, true);
    fc_page_put(page, "</select></label>\n");
}

static void put_start_over(struct fc_html_page *page)
{
    fc_page_put(page, "<a class=\"button\" href=\"%s/\">{search.start_over}</a></div>\n",
                page->root);
}

static void put_nothing(struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    if (search->query.cursor.len > 0) {
        fc_page_empty_begin(page, "search", "search.no_more", nullptr);
    } else if (fc_page_search_is_empty(search)) {
        fc_page_empty_begin(page, "search", "search.nothing_held", "search.nothing_held_text");
        fc_page_put(page, "</div>\n");
        return;
    } else {
        fc_page_empty_begin(page, "search", "search.none", "search.none_text");
        page->main.failed |= fc_search_reading_loosen(search->reading, &search->readable,
                                                      &search->query, search->result) != FC_OK;
        fc_page_search_loosenings(search);
    }
    put_start_over(page);
}

/* The feeds get the reading's query, so that better word tables never change what they find. */
static void put_feed(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    if (search->reading->query.len > 0)
        fc_search_query_string_add(&page->feed_query, "q", search->reading->query);
    if (search->filters[0])
        fc_buf_format(&page->feed_query, "%s%s", page->feed_query.len > 0 ? "&" : "",
                      search->filters);
    /* A feed converts only when it is asked to, which matters only for a budget. */
    if (!fc_search_parts_find(&search->reading->parts, FC_SEARCH_CURRENCY) &&
        fc_query_has_field(&search->query, FC_QUERY_MONTHLY))
        fc_search_query_string_add(&page->feed_query, "currency", fc_span_str(page->currency));
    page->has_feed = true;
    fc_page_put(page,
                "<p class=\"small feed\"><a type=\"application/atom+xml\" rel=\"nofollow\" "
                "href=\"%s/v1/search.atom%s%.*s\">{search.feed}</a></p>\n",
                page->root, page->feed_query.len > 0 ? "?" : "", FC_SPAN_ARGS(page->feed_query));
}

static void put_found(struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const bool is_home = fc_page_search_is_home(search);
    page->has_results = true;
    fc_page_put(page,
                "<div class=\"row above\"><p class=\"count\" tabindex=\"-1\" "
                "data-said><strong>%s</strong></p>",
                count_text(search));
    put_sorting(search);
    if (!is_home)
        fc_page_result_controls(search, "filters");
    fc_page_put(page, "<button class=\"button small without-script\" "
                      "form=\"filters\">{filter.apply}</button></div>\n");
    fc_page_search_chips(search);
    fc_page_search_notes(search);
    fc_page_put(page, "<div id=\"results\" tabindex=\"-1\">");
    fc_page_results(search, true);
    if (search->listed_count == 0 && search->result->next.len == 0)
        put_nothing(search);
    fc_page_put(page, "</div>\n");
    if (!is_home)
        fc_page_more_results(search);
    else if (search->result->total > search->listed_count)
        fc_page_put(
            page,
            "<div class=\"more\"><a class=\"button\" data-swap href=\"%s/search?sort=newest\">"
            "{search.all_new}</a></div>\n",
            page->root);
    fc_page_result_downloads(search);
    put_feed(search);
}

/* -- the page ---------------------------------------------------------------------------------- */

static void describe(const struct fc_page_search *search)
{
    enum { NAMES_IN_SUMMARY = 5 };
    struct fc_html_page *page = search->page;
    const char *section = fc_overview_title_of(page->words, search->text);
    const bool is_empty = fc_page_search_is_empty(search);
    if (is_empty)
        fc_buf_text(&page->path, "/");
    else
        fc_buf_format(&page->path, "/search?%s", fc_page_search_as_typed(search));
    if (section || search->text.len == 0)
        fc_buf_text(&page->title, section ? section : fc_word(page->words, "search.title"));
    else
        fc_buf_put(&page->title, search->text);
    for (uint32_t i = 0; !is_empty && i < search->listed_count && i < NAMES_IN_SUMMARY; i++)
        fc_buf_format(&page->summary, "%s%.*s", i > 0 ? " · " : "",
                      FC_SPAN_ARGS(search->listed[i]->hit->name.text));
    if (page->summary.len == 0)
        fc_buf_text(&page->summary, fc_word(page->words, "search.lead"));
    page->noindex = !fc_page_search_is_home(search);
    page->is_translated = is_empty;
    page->section = "/";
    page->classes = is_empty ? "search" : "search asked";
}

/* While there is no index, the status is not 503, which proxies may replace with their own page. */
static void put_page(struct fc_page_search *search, enum fc_err err)
{
    struct fc_html_page *page = search->page;
    describe(search);
    put_hero(search);
    fc_page_put(page, "<div class=\"columns\" id=\"columns-of-page\">\n");
    fc_page_filter_form(search);
    fc_page_put(page, "<section id=\"found\" aria-label=\"{search.results}\">\n");
    if (err == FC_OK) {
        put_found(search);
    } else if (search->fault[0]) {
        fc_page_empty_begin(page, "info", "search.unclear", "search.unclear_text");
        fc_page_put(page, "<p class=\"small\" lang=\"en\">%s</p>", search->fault);
        put_start_over(page);
    } else if (err == FC_E_MISSING) {
        fc_page_index_progress(page, search->readable.replica);
    } else {
        page->main.failed = true;
    }
    fc_page_put(page, "</section></div>\n");
}

void fc_page_search(struct fc_http_call *call)
{
    struct fc_html_page page;
    struct fc_readable readable;
    struct fc_page_search search;
    struct fc_span within;
    if (!fc_http_readable(call, &readable))
        return;
    fc_page_begin(call, &page);
    enum fc_err err = fc_page_search_read(&search, &page, &readable, fc_http_query_string(call),
                                          FC_PAGE_SEARCH_TYPED);
    if (err == FC_OK && fc_http_query(call, "within", &within)) {
        fc_http_set(call, "Location",
                    fc_page_format(&page, "/search?%s", resolve_within(&search, within)));
        fc_http_reply_empty(call, 303);
        fc_page_search_finish(&search);
        fc_page_finish(&page);
        return;
    }
    if (err == FC_OK &&
        fc_search_facets(fc_span_str("all"), &search.query.facets, &search.query.attributes))
        err = fc_page_search_run(&search);
    put_page(&search, err);
    fc_page_search_finish(&search);
    fc_page_reply(&page, 200);
}
