#include "node/http/html/search/machine_table.h"

#include <stdio.h>

#include "node/control/i18n/title.h"
#include "node/control/rows/machine_columns.h"
#include "node/control/rows/machine_summary.h"
#include "node/control/search/csv.h"
#include "node/control/search/filters.h"
#include "node/control/search/labels.h"
#include "node/http/html/page_facts.h"
#include "node/http/html/search/chips.h"
#include "node/http/html/search/column_choice.h"
#include "node/http/html/search/hit.h"
#include "store/search/parse/machine_ranges.h"

struct table {
    struct fc_html_page *page;
    const struct fc_query *query;
    struct fc_machine_summary summary;
    bool is_shown[FC_MACHINE_CELLS];
    bool has_marks;
};

static bool has_order(const struct fc_query *query, const char *name)
{
    enum fc_query_sort sort;
    return fc_query_sort_find(fc_span_str(name), &sort) && sort == fc_query_order(query);
}

/* Appends the start of a cell's tag, which stays open. */
static void begin_cell(struct fc_html_page *page, const char *tag, unsigned column)
{
    fc_markup(&page->main, nullptr, "<%s class=\"%s%s%s\"", tag, fc_machine_column_name(column),
              fc_machine_column_is_number(column) ? " figure" : "",
              fc_machine_column_is_optional(column) ? " added" : "");
}

/* Completes a heading whose tag is open. A second click reverses the order. */
static void end_heading(const struct table *table, const char *label, const char *sort)
{
    struct fc_html_page *page = table->page;
    const char *up = sort + (sort[0] == '-'), *next = sort;
    char down[32];
    (void)snprintf(down, sizeof down, "-%s", up);
    if (has_order(table->query, up)) {
        next = down;
        fc_markup(&page->main, nullptr, " aria-sort=\"ascending\"");
    } else if (has_order(table->query, down)) {
        next = up;
        fc_markup(&page->main, nullptr, " aria-sort=\"descending\"");
    }
    if (next[0])
        fc_markup(
            &page->main, nullptr,
            " scope=\"col\"><a rel=\"nofollow\" href=\"%s/search?%.*s&amp;sort=%s\">%s</a></th>",
            page->root, FC_SPAN_ARGS(page->link_query), next, label);
    else
        fc_markup(&page->main, nullptr, " scope=\"col\">%s</th>", label);
}

static void put_headings(const struct table *table)
{
    struct fc_html_page *page = table->page;
    fc_markup(&page->main, page->words,
              "<tr><th scope=\"col\" class=\"provider\">{field.provider}</th><th class=\"name\"");
    end_heading(table, fc_word(page->words, "field.name"), "name");
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++) {
        if (!table->is_shown[i])
            continue;
        begin_cell(page, "th", i);
        end_heading(table, fc_machine_column_label(i, page->words), fc_machine_column_sort(i));
    }
    if (table->has_marks)
        fc_markup(&page->main, page->words,
                  "<th scope=\"col\" class=\"marks\">{machines.marks}</th>");
    fc_markup(&page->main, nullptr, "</tr>");
}

static void put_cell(struct fc_html_page *page, unsigned column, const struct fc_row_item *cell)
{
    begin_cell(page, "td", column);
    fc_markup(&page->main, nullptr, " data-label=\"%s\"",
              fc_machine_column_label(column, page->words));
    if (cell->brief && cell->text && cell->note)
        fc_markup(&page->main, nullptr, " title=\"%s · %s\"", cell->text, cell->note);
    else if (cell->brief && cell->text)
        fc_markup(&page->main, nullptr, " title=\"%s\"", cell->text);
    fc_markup(&page->main, nullptr, ">%s</td>", fc_machine_cell_text(cell));
}

static void put_mark(struct fc_html_page *page, const struct fc_row_item *mark)
{
    if (mark->standing != FC_ROW_NO_STANDING)
        fc_page_certificate(page, mark);
    else if (mark->warning)
        fc_markup(&page->main, nullptr, "<li class=\"badge warn\">%s</li>", mark->warning);
    else if (mark->note)
        fc_markup(&page->main, nullptr,
                  "<li class=\"badge\" title=\"%s\">%s<span class=\"unseen\">: %s</span></li>",
                  mark->note, mark->text, mark->note);
    else
        fc_markup(&page->main, nullptr, "<li class=\"badge\">%s</li>", mark->text);
}

static bool has_badges(const struct fc_query_hit *hit, uint32_t warnings)
{
    const bool has_verdict = hit->verdict != FC_VERDICT_NONE && hit->verdict != FC_VERDICT_NO_RULE;
    return warnings != 0 || hit->view != 0 || has_verdict;
}

static void put_marks(struct fc_html_page *page, const struct fc_query_hit *hit,
                      const struct fc_fact_rows *rows, uint32_t warnings)
{
    fc_markup(&page->main, nullptr, "<td class=\"marks\">");
    fc_page_hit_badges(page, hit, warnings);
    if (rows->mark_count > 0) {
        fc_markup(&page->main, nullptr, "<ul class=\"certificates\">");
        for (uint32_t i = 0; i < rows->mark_count; i++)
            put_mark(page, &rows->marks[i]);
        fc_markup(&page->main, nullptr, "</ul>");
    }
    fc_markup(&page->main, nullptr, "</td>");
}

static void put_line(const struct table *table, const struct fc_query_hit *hit,
                     const struct fc_hit_rows *rows, uint32_t warnings)
{
    struct fc_html_page *page = table->page;
    struct fc_buf numbers = {};
    const struct fc_span provider = fc_title_provider(hit->provider, hit->member);
    fc_markup(&page->main, nullptr,
              "<tr><td class=\"provider\" title=\"%.*s\"><bdi>%.*s</bdi></td>"
              "<th scope=\"row\" class=\"name\" title=\"%.*s\">",
              FC_SPAN_ARGS(provider), FC_SPAN_ARGS(provider), FC_SPAN_ARGS(hit->name.text));
    fc_page_hit_link(page, hit);
    fc_machine_summary_numbers(&table->summary, &rows->rows, &numbers);
    if (numbers.len > 0)
        fc_markup(&page->main, nullptr, " <sup>%.*s</sup>", FC_SPAN_ARGS(numbers));
    fc_page_hit_more(page, hit, rows);
    fc_markup(&page->main, nullptr, "</th>");
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (table->is_shown[i])
            put_cell(page, i, &rows->rows.cells[i]);
    if (table->has_marks)
        put_marks(page, hit, &rows->rows, warnings);
    fc_markup(&page->main, nullptr, "</tr>\n");
    page->main.failed |= numbers.failed;
    fc_buf_finish(&numbers);
}

static void put_footnotes(struct fc_html_page *page, const struct fc_machine_summary *summary)
{
    struct fc_buf shared = {};
    fc_machine_summary_shared(summary, page->words, &shared);
    if (shared.len > 0)
        fc_markup(&page->main, nullptr, "<p class=\"small muted footnote\">%.*s</p>\n",
                  FC_SPAN_ARGS(shared));
    page->main.failed |= shared.failed;
    fc_buf_finish(&shared);
    if (!fc_machine_summary_footnote(summary, 1))
        return;
    fc_markup(&page->main, nullptr, "<ol class=\"small muted footnote\">");
    const char *text;
    for (unsigned number = 1; (text = fc_machine_summary_footnote(summary, number)); number++)
        fc_markup(&page->main, nullptr, "<li>%s</li>", text);
    fc_markup(&page->main, nullptr, "</ol>\n");
}

/* The form offers the columns for which the table has values. */
static void put_column_choice(struct fc_html_page *page, const struct fc_machine_summary *summary)
{
    fc_markup(&page->main, page->words,
              "<details class=\"column-choice\"><summary>{machines.columns}</summary>"
              "<form action=\"%s/search\">",
              page->root);
    fc_page_search_hidden_fields(page, 0);
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++) {
        const bool is_added = fc_page_has_added_column(page, i);
        if (is_added || (fc_machine_column_is_optional(i) && summary->has_cells[i]))
            fc_markup(&page->main, nullptr,
                      "<label><input type=\"checkbox\" name=\"column\" value=\"%s\"%s> %s</label> ",
                      fc_machine_column_name(i), is_added ? " checked" : "",
                      fc_machine_column_label(i, page->words));
    }
    fc_markup(&page->main, page->words,
              "<button class=\"button small\">{filter.apply}</button></form></details>\n");
}

static void put_csv_link(struct fc_html_page *page, const struct fc_query_result *result)
{
    struct fc_buf address = {}, limit = {};
    char count[16];
    fc_buf_put(&address, fc_buf_span(&page->feed_query));
    if (page->sort.len > 0)
        fc_search_query_string_add(&address, "sort", page->sort);
    fc_search_query_string_add(&address, "lang", fc_span_str(fc_words_language(page->words)));
    (void)snprintf(count, sizeof count, "%d", FC_SEARCH_CSV_ROWS_MAX);
    if (result->total > FC_SEARCH_CSV_ROWS_MAX)
        fc_search_label_message(page->words, "export.cut", fc_span_str(count), &limit);
    fc_markup(&page->main, page->words,
              "<p class=\"row taking\"><a class=\"button quiet small\" rel=\"nofollow\" download "
              "href=\"%s/search.csv?%.*s\">{export.csv}</a> <span class=\"small "
              "muted\">%.*s</span></p>\n",
              page->root, FC_SPAN_ARGS(address), FC_SPAN_ARGS(limit));
    page->main.failed |= address.failed || limit.failed;
    fc_buf_finish(&limit);
    fc_buf_finish(&address);
}

void fc_page_machines(struct fc_html_page *page, const struct fc_query *query,
                      const struct fc_query_result *result, const struct fc_hit_rows *rows,
                      const struct fc_hit_check *checks)
{
    struct table table = {.page = page, .query = query};
    for (uint32_t i = 0; i < result->hit_count; i++) {
        fc_machine_summary_add(&table.summary, &rows[i].rows);
        if (rows[i].rows.mark_count > 0 || has_badges(&result->hits[i], checks[i].warnings))
            table.has_marks = true;
    }
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        table.is_shown[i] = table.summary.has_cells[i] && (!fc_machine_column_is_optional(i) ||
                                                           fc_page_has_added_column(page, i));

    /* A provider's page is no search that a form could repeat. */
    if (page->reading)
        put_column_choice(page, &table.summary);
    fc_markup(&page->main, page->words,
              "<div id=\"results\" tabindex=\"0\" class=\"scroll\" role=\"region\" "
              "aria-label=\"{search.results}\"><table class=\"machines\"><thead>");
    put_headings(&table);
    fc_markup(&page->main, nullptr, "</thead><tbody>\n");
    for (uint32_t i = 0; i < result->hit_count; i++)
        put_line(&table, &result->hits[i], &rows[i], checks[i].warnings);
    fc_markup(&page->main, nullptr, "</tbody></table></div>\n");
    put_footnotes(page, &table.summary);
    put_csv_link(page, result);
    page->main.failed |= table.summary.remarks.failed;
    fc_machine_summary_finish(&table.summary);
}
