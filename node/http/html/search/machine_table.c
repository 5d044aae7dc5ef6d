#include "node/http/html/search/machine_table.h"

#include "node/control/render/entry_paths.h"
#include "node/control/rows/machine_columns.h"
#include "node/control/search/csv_sheet.h"
#include "node/http/html/search/hit.h"

static bool has_badges(const struct fc_page_hit *hit)
{
    const enum fc_verdict verdict = hit->hit->verdict;
    return hit->warnings != 0 || hit->hit->view != 0 ||
           (verdict != FC_VERDICT_NONE && verdict != FC_VERDICT_NO_RULE);
}

void fc_machine_table_init(struct fc_machine_table *table, const struct fc_page_search *search)
{
    bool is_chosen;
    const char *order = fc_page_search_order(search, &is_chosen);
    *table = (struct fc_machine_table){.search = search};
    for (uint32_t i = 0; i < search->listed_count; i++) {
        const struct fc_page_hit *hit = search->listed[i];
        fc_machine_summary_add(&table->summary, &hit->rows.rows);
        table->has_marks |= hit->rows.rows.mark_count > 0 || has_badges(hit);
    }
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++) {
        const bool is_sorted_by = strcmp(order + (order[0] == '-'), fc_machine_column_name(i)) == 0;
        table->is_shown[i] =
            table->summary.has_cells[i] &&
            (!fc_machine_column_is_optional(i) || search->view.is_added[i] || is_sorted_by);
    }
}

void fc_machine_table_finish(struct fc_machine_table *table)
{
    fc_machine_summary_finish(&table->summary);
}

/* -- on the page ------------------------------------------------------------------------------- */

static const char *class_of(struct fc_html_page *page, unsigned column)
{
    return fc_page_format(page, "%s%s%s", fc_machine_column_name(column),
                          fc_machine_column_is_number(column) ? " figure" : "",
                          fc_machine_column_is_optional(column) ? " added" : "");
}

/* `first_order` is what the first click asks for. A second click reverses it. */
static void put_heading(const struct fc_page_search *search, const char *classes, const char *label,
                        const char *first_order)
{
    struct fc_html_page *page = search->page;
    bool is_chosen;
    const char *current = fc_page_search_order(search, &is_chosen), *next = first_order;
    const char *up = first_order + (first_order[0] == '-'), *down = fc_page_format(page, "-%s", up);
    fc_page_put(page, "<th scope=\"col\" class=\"%s\"", classes);
    if (strcmp(current, up) == 0) {
        next = down;
        fc_page_put(page, " aria-sort=\"ascending\"");
    } else if (strcmp(current, down) == 0) {
        next = up;
        fc_page_put(page, " aria-sort=\"descending\"");
    }
    fc_page_put(page,
                "><a id=\"sort-%s\" rel=\"nofollow\" data-swap href=\"%s&amp;sort=%s\">%s</a></th>",
                up, search->own_address, next, label);
}

static void put_headings(const struct fc_machine_table *table)
{
    const struct fc_page_search *search = table->search;
    struct fc_html_page *page = search->page;
    put_heading(search, "provider", fc_word(page->words, "field.provider"), "provider");
    put_heading(search, "name", fc_word(page->words, "field.name"), "name");
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++) {
        const char *order = fc_machine_column_sort(i);
        if (table->is_shown[i])
            put_heading(search, class_of(page, i),
                        fc_table_view_label(&search->view, i, page->words),
                        order[0] ? order : fc_machine_column_name(i));
    }
    if (table->has_marks)
        fc_page_put(page, "<th scope=\"col\" class=\"marks\">{machines.marks}</th>");
    fc_page_put(
        page,
        "<th scope=\"col\" class=\"choose\"><span class=\"unseen\">{compare.button}</span></th>");
}

static void put_cell(const struct fc_page_search *search, unsigned column,
                     const struct fc_row_item *cell)
{
    struct fc_html_page *page = search->page;
    fc_page_put(page, "<td class=\"%s\" data-label=\"%s\"", class_of(page, column),
                fc_table_view_label(&search->view, column, page->words));
    if (cell->brief && cell->text && cell->note)
        fc_page_put(page, " title=\"%s · %s\"", cell->text, cell->note);
    else if (cell->brief && cell->text)
        fc_page_put(page, " title=\"%s\"", cell->text);
    fc_page_put(page, ">%s</td>", fc_machine_cell_text(cell));
}

static void put_line(const struct fc_machine_table *table, const struct fc_page_hit *listed)
{
    struct fc_html_page *page = table->search->page;
    const struct fc_query_hit *hit = listed->hit;
    const struct fc_span provider = fc_hit_offered_by(hit);
    const char *title = fc_page_hit_title(page, hit);
    fc_page_put(page,
                "<td class=\"provider\" title=\"%.*s\"><bdi>%.*s</bdi></td>"
                "<th scope=\"row\" class=\"name\" title=\"%s\">",
                FC_SPAN_ARGS(provider), FC_SPAN_ARGS(provider), title);
    fc_page_hit_link(page, hit);
    fc_page_footnote_numbers(page, &table->summary, &listed->rows.rows);
    fc_page_hit_more(table->search, listed);
    fc_page_put(page, "</th>");
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (table->is_shown[i])
            put_cell(table->search, i, &listed->rows.rows.cells[i]);
    if (table->has_marks) {
        fc_page_put(page, "<td class=\"marks\">");
        fc_page_hit_badges(page, listed);
        fc_page_marks(page, listed->rows.rows.marks, listed->rows.rows.mark_count);
        fc_page_put(page, "</td>");
    }
    fc_page_put(page, "<td class=\"choose\">");
    fc_page_compare_box(page, &hit->participant, &hit->key_hash, title, hit->view != 0);
    fc_page_put(page, "</td>");
}

void fc_page_machine_table(const struct fc_machine_table *table)
{
    const struct fc_page_search *search = table->search;
    struct fc_html_page *page = search->page;
    fc_page_put(page,
                "<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"{filter.size}\">"
                "<table class=\"machines\"><thead><tr>");
    put_headings(table);
    fc_page_put(page, "</tr></thead><tbody>\n");
    for (uint32_t i = 0; i < search->listed_count; i++) {
        fc_page_put(page, "<tr");
        fc_page_row_anchor(search, i);
        fc_page_put(page, ">");
        put_line(table, search->listed[i]);
        fc_page_put(page, "</tr>\n");
    }
    fc_page_put(page, "</tbody></table></div>\n");
    fc_page_footnotes(page, &table->summary);
}

/* -- as a file --------------------------------------------------------------------------------- */

static bool is_cost(unsigned column)
{
    return column == FC_MACHINE_MONTHLY || column == FC_MACHINE_PER_VCPU ||
           column == FC_MACHINE_PER_GB;
}

/* Returns FC_ATTRIBUTES unless the column is that of a quantity. */
static enum fc_attribute quantity_of(unsigned column)
{
    if (!fc_machine_column_is_number(column))
        return FC_ATTRIBUTES;
    return fc_attribute_named(fc_span_str(fc_machine_column_name(column)));
}

/* Whether a cost is not in the page's currency, because the node has no rate for it. */
static bool has_other_currency(const struct fc_page_search *search)
{
    for (uint32_t i = 0; i < search->listed_count; i++) {
        const char *currency = search->listed[i]->rows.rows.cells[FC_MACHINE_MONTHLY].currency;
        if (currency && currency[0] && strcmp(currency, search->page->currency) != 0)
            return true;
    }
    return false;
}

static void put_csv_headings(const struct fc_machine_table *table, struct fc_csv_sheet *sheet,
                             bool has_currency_column)
{
    const struct fc_html_page *page = table->search->page;
    fc_csv_sheet_text(sheet, fc_word(page->words, "field.provider"));
    fc_csv_sheet_text(sheet, fc_word(page->words, "field.name"));
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++) {
        const char *unit = "";
        if (is_cost(i) && !has_currency_column)
            unit = page->currency;
        else if (quantity_of(i) < FC_ATTRIBUTES)
            unit = fc_attribute_unit_symbol(quantity_of(i));
        if (table->is_shown[i])
            fc_csv_sheet_heading(sheet, fc_table_view_label(&table->search->view, i, page->words),
                                 unit);
    }
    if (has_currency_column)
        fc_csv_sheet_text(sheet, fc_word(page->words, "property.priceCurrency"));
    if (table->has_marks || table->summary.remarks.len > 0)
        fc_csv_sheet_text(sheet, fc_word(page->words, "machines.marks"));
    fc_csv_sheet_text(sheet, fc_word(page->words, "export.address"));
    fc_csv_sheet_end_row(sheet);
}

/* An offer with flavours has a range, which stays text. */
static void put_csv_cell(const struct fc_table_view *view, const struct fc_hit_rows *rows,
                         unsigned column, struct fc_csv_sheet *sheet)
{
    const struct fc_row_item *cell = &rows->rows.cells[column];
    const struct fc_attribute_values *values = rows->document.about.attributes;
    const enum fc_attribute quantity = quantity_of(column);
    if (cell->currency)
        fc_csv_sheet_number(sheet, cell->amount, view->is_hourly ? 4 : 2);
    else if (quantity < FC_ATTRIBUTES && values && values->of[quantity].is_known)
        fc_csv_sheet_attribute(sheet, values, quantity);
    else
        fc_csv_sheet_text(sheet, fc_machine_cell_text(cell));
}

static void put_csv_line(const struct fc_machine_table *table, const struct fc_page_hit *listed,
                         struct fc_csv_sheet *sheet, bool has_currency_column)
{
    struct fc_html_page *page = table->search->page;
    const struct fc_query_hit *hit = listed->hit;
    char path[FC_API_PAGE_PATH_BYTES];
    fc_csv_sheet_text(sheet, fc_page_copy(page, fc_hit_offered_by(hit)));
    fc_csv_sheet_text(sheet, fc_page_hit_title(page, hit));
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (table->is_shown[i])
            put_csv_cell(&table->search->view, &listed->rows, i, sheet);
    if (has_currency_column)
        fc_csv_sheet_text(sheet, listed->rows.rows.cells[FC_MACHINE_MONTHLY].currency);
    if (hit->verdict != FC_VERDICT_NONE && hit->verdict != FC_VERDICT_NO_RULE)
        fc_csv_sheet_add(sheet, fc_page_word(page, "verdict", fc_verdict_name(hit->verdict)));
    if (table->has_marks || table->summary.remarks.len > 0)
        fc_csv_sheet_marks(sheet, &listed->rows.rows, listed->warnings, hit->view != 0);
    fc_csv_sheet_text(sheet,
                      fc_page_format(page, "%s%s", page->catalogue,
                                     fc_api_page_path(&hit->participant, &hit->key_hash, path)));
    fc_csv_sheet_end_row(sheet);
}

enum fc_err fc_machine_table_csv(const struct fc_machine_table *table, struct fc_buf *out)
{
    const struct fc_page_search *search = table->search;
    const bool has_currency_column = has_other_currency(search);
    struct fc_csv_sheet sheet;
    fc_csv_sheet_init(&sheet, search->page->words);
    put_csv_headings(table, &sheet, has_currency_column);
    for (uint32_t i = 0; i < search->listed_count; i++)
        put_csv_line(table, search->listed[i], &sheet, has_currency_column);
    sheet.failed |= search->page->main.failed;
    const enum fc_err err = fc_csv_sheet_flush(&sheet, out);
    fc_csv_sheet_finish(&sheet);
    return err;
}
