#include "node/http/html/search/results.h"

#include "node/http/html/search/export.h"
#include "node/http/html/search/hit.h"
#include "node/http/html/search/machine_table.h"

static bool has_costs(const struct fc_page_search *search)
{
    for (uint32_t i = 0; i < search->listed_count; i++)
        if (search->listed[i]->hit->monthly.len > 0)
            return true;
    return false;
}

void fc_page_result_controls(const struct fc_page_search *search, const char *form)
{
    struct fc_machine_table table;
    fc_machine_table_init(&table, search);
    const struct fc_view_controls controls = {
        .form = form,
        .view = &search->view,
        .has_cells = search->is_table ? table.summary.has_cells : (bool[FC_MACHINE_CELLS]){},
        .exchange =
            has_costs(search) || search->is_currency_chosen ? &search->result->exchange : nullptr,
        .is_currency_chosen = search->is_currency_chosen};
    fc_page_view_controls(search->page, &controls);
    fc_machine_table_finish(&table);
}

static void put_cards(const struct fc_page_search *search, bool names_publisher)
{
    struct fc_html_page *page = search->page;
    fc_page_put(page, "<ol class=\"results\" aria-label=\"{search.results}\">\n");
    if (fc_page_search_is_home(search))
        fc_page_put(page, "<li class=\"between muted\">{search.new}</li>\n");
    for (uint32_t i = 0; i < search->listed_count; i++) {
        if (i > 0 && search->listed[i]->hit->partial && !search->listed[i - 1]->hit->partial)
            fc_page_put(page, "<li class=\"between muted\">{search.partial}</li>\n");
        fc_page_put(page, "<li class=\"card hit\"");
        fc_page_row_anchor(search, i);
        fc_page_put(page, ">");
        fc_page_hit_card(search, search->listed[i], names_publisher);
        fc_page_put(page, "</li>\n");
    }
    fc_page_put(page, "</ol>\n");
}

void fc_page_results(const struct fc_page_search *search, bool names_publisher)
{
    struct fc_machine_table table;
    if (search->listed_count == 0)
        return;
    if (!search->is_table) {
        put_cards(search, names_publisher);
        return;
    }
    fc_machine_table_init(&table, search);
    fc_page_machine_table(&table);
    fc_machine_table_finish(&table);
}

/* Returns the parameters that follow the search in an address of these rows. */
static const char *position(const struct fc_page_search *search, uint32_t limit,
                            struct fc_span cursor)
{
    struct fc_buf out = {};
    bool is_chosen;
    const char *order = fc_page_search_order(search, &is_chosen);
    if (is_chosen)
        fc_buf_format(&out, "&sort=%s", fc_page_encoded(search->page, fc_span_str(order)));
    if (limit > FC_PAGE_ROWS)
        fc_buf_format(&out, "&limit=%u", limit);
    if (cursor.len > 0)
        fc_buf_format(&out, "&cursor=%s", fc_page_encoded(search->page, cursor));
    return fc_page_take(search->page, &out);
}

static const char *more_label(const struct fc_page_search *search)
{
    uint64_t shown = 0;
    if (search->result->at_most || search->query.cursor.len > 0)
        return fc_word(search->page->words, "participant.more");
    for (uint32_t i = 0; i < search->listed_count; i++)
        shown += 1 + search->listed[i]->hit->more;
    const uint64_t total = search->result->total;
    return fc_page_counted(search->page, "search.more", total > shown ? total - shown : 1, nullptr);
}

/* The list grows as far as one search goes, so that an address always gives the same rows. Then the
 * next page begins. */
void fc_page_more_results(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_query_result *result = search->result;
    const bool is_short = result->caveats & FC_QUERY_SHORT_PAGE;
    const bool has_more =
        result->next.len > 0 || (search->text_order && result->hit_count > search->limit);
    const struct fc_page_block block = fc_page_block_begin(page, "<div class=\"more\">");
    if (is_short)
        fc_page_put(page, "<p data-said>{search.short_page}</p>");
    if (search->text_order && result->next.len > 0)
        fc_page_put(page, "<p class=\"muted small\">%s</p>",
                    fc_page_counted(page, "machines.sorted_among", result->hit_count, nullptr));
    if (has_more && !is_short && search->limit + FC_PAGE_ROWS <= FC_QUERY_LIMIT_MAX)
        fc_page_put(page,
                    "<a class=\"button\" rel=\"next\" data-swap href=\"%s%s#after-%s\">%s</a>",
                    search->own_address,
                    position(search, search->limit + FC_PAGE_ROWS, search->query.cursor),
                    fc_page_format(page, "%u", search->limit), more_label(search));
    else if (result->next.len > 0)
        fc_page_put(page, "<a class=\"button\" rel=\"next\" href=\"%s%s\">{plain.next}</a>",
                    search->own_address, position(search, search->limit, result->next));
    else if (search->listed_count > FC_PAGE_ROWS && search->query.cursor.len == 0)
        fc_page_put(page, "<p class=\"muted small\">%s</p>",
                    fc_page_counted(page, "search.end", search->listed_count, nullptr));
    (void)fc_page_block_end(page, block, "</div>\n");
}

void fc_page_result_downloads(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const char *typed = fc_page_search_as_typed(search);
    const char *all = fc_page_format(page, "%s%s", typed, position(search, 0, fc_span(nullptr, 0)));
    all += all[0] == '&';
    if (search->listed_count == 0)
        return;
    fc_page_put(page, "<div class=\"row taking\" role=\"group\" aria-label=\"{export.label}\">");
    if (search->is_table)
        fc_page_download_link(page, "/search/table.csv",
                              fc_page_format(page, "%s%s", typed,
                                             position(search, search->limit, search->query.cursor)),
                              "export.table");
    fc_page_download_link(page, "/search/all.csv", all, "export.all");
    fc_page_download_link(page, "/search/all.json", all, "export.json");
    if (search->result->total > FC_EXPORT_HITS_MAX)
        fc_page_put(page, "<span class=\"small muted\">%s</span>",
                    fc_page_counted(page, "export.cut", FC_EXPORT_HITS_MAX, nullptr));
    fc_page_put(page, "</div>\n");
}
