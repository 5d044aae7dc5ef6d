#include "node/http/html/table_view.h"

#include <stdlib.h>

#include "node/control/rows/machine_columns.h"
#include "node/control/search/filters.h"
#include "store/search/read/conversion.h"
#include "store/util/url.h"

void fc_table_view_read(const struct fc_http_call *call, struct fc_table_view *view)
{
    struct fc_span value;
    *view = (struct fc_table_view){};
    view->is_hourly = fc_http_query(call, "per", &value) && fc_span_eq(value, fc_span_str("hour"));
    for (size_t i = 0; fc_http_query_at(call, "column", i, &value); i++)
        for (unsigned column = 0; column < FC_MACHINE_CELLS; column++)
            if (fc_machine_column_is_optional(column) &&
                fc_span_eq(value, fc_span_str(fc_machine_column_name(column))))
                view->is_added[column] = true;
}

void fc_table_view_to_query_string(const struct fc_table_view *view, struct fc_buf *out)
{
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++)
        if (view->is_added[i])
            fc_search_query_string_add(out, "column", fc_span_str(fc_machine_column_name(i)));
    if (view->is_hourly)
        fc_search_query_string_add(out, "per", fc_span_str("hour"));
}

void fc_table_view_apply(const struct fc_table_view *view, struct fc_row_reader *reader)
{
    reader->has_law_column = true;
    reader->shows_hourly_costs = view->is_hourly;
}

const char *fc_table_view_label(const struct fc_table_view *view, unsigned column,
                                const struct fc_words *words)
{
    if (column == FC_MACHINE_MONTHLY && view->is_hourly)
        return fc_word(words, "machines.hourly");
    return fc_machine_column_label(column, words);
}

/* -- controls ---------------------------------------------------------------------------------- */

/* A currency that nobody has chosen has no value, so that it goes on following the budget. */
static void put_currencies(struct fc_html_page *page, const struct fc_view_controls *controls)
{
    fc_page_put(page,
                "<label class=\"small muted\" for=\"currency\">{search.currency}</label>"
                "<select class=\"field\" id=\"currency\" name=\"currency\" form=\"%s\">",
                controls->form);
    for (unsigned rank = FC_EURO_RANK; fc_currency_of_rank(rank); rank++) {
        const char *code = fc_currency_of_rank(rank);
        if (strcmp(code, page->currency) == 0)
            fc_page_put(page, "<option value=\"%s\" selected>%s</option>",
                        controls->is_currency_chosen ? code : "", code);
        else if (controls->exchange->rates.per_euro[rank] > 0)
            fc_page_put(page, "<option>%s</option>", code);
    }
    fc_page_put(page, "</select>");
}

static void put_periods(struct fc_html_page *page, const struct fc_view_controls *controls)
{
    fc_page_put(page,
                "<select class=\"field\" id=\"per\" name=\"per\" form=\"%s\" "
                "aria-label=\"{field.price}\"><option value=\"\">{field.monthly}</option>"
                "<option value=\"hour\"%s>{machines.hourly}</option></select>",
                controls->form, controls->view->is_hourly ? " selected" : "");
}

static void put_columns(struct fc_html_page *page, const struct fc_view_controls *controls)
{
    const struct fc_page_block choice =
        fc_page_block_begin(page, "<details class=\"column-choice\" "
                                  "id=\"columns\"><summary>{machines.columns}</summary><div>");
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++) {
        const char *name = fc_machine_column_name(i);
        const bool is_added = controls->view->is_added[i];
        if (is_added || (fc_machine_column_is_optional(i) && controls->has_cells[i]))
            fc_page_put(
                page,
                "<label><input type=\"checkbox\" id=\"column-%s\" form=\"%s\" name=\"column\" "
                "value=\"%s\"%s> %s</label>",
                name, controls->form, name, is_added ? " checked" : "",
                fc_machine_column_label(i, page->words));
    }
    (void)fc_page_block_end(page, choice, "</div></details>");
}

void fc_page_view_controls(struct fc_html_page *page, const struct fc_view_controls *controls)
{
    const struct fc_page_block row = fc_page_block_begin(page, "<div class=\"row view-controls\">");
    if (controls->exchange && controls->exchange->state == FC_EXCHANGE_CURRENT)
        put_currencies(page, controls);
    else if (controls->is_currency_chosen)
        fc_page_put(page, "<input type=\"hidden\" form=\"%s\" name=\"currency\" value=\"%s\">",
                    controls->form, page->currency);
    if (controls->has_cells[FC_MACHINE_MONTHLY] || controls->view->is_hourly)
        put_periods(page, controls);
    put_columns(page, controls);
    (void)fc_page_block_end(page, row, "</div>\n");
}

void fc_page_hidden_fields(struct fc_html_page *page, struct fc_span query_string)
{
    while (query_string.len > 0) {
        struct fc_span value = fc_span_take(&query_string, '&');
        const struct fc_span name = fc_span_take(&value, '=');
        struct fc_buf decoded = {};
        decoded.failed = fc_percent_decode(value, true, &decoded) != FC_OK;
        fc_page_put(page, "<input type=\"hidden\" name=\"%.*s\" value=\"%s\">", FC_SPAN_ARGS(name),
                    fc_page_take(page, &decoded));
    }
}

void fc_page_view_form_begin(struct fc_html_page *page, const char *path, const char *query_string)
{
    fc_page_put(page, "<form id=\"view\" class=\"row view-form\" action=\"%s%s\" data-swap>",
                page->root, path);
    fc_page_hidden_fields(page, fc_span_str(query_string));
}

void fc_page_view_form_end(struct fc_html_page *page)
{
    fc_page_put(page,
                "<button class=\"button small without-script\">{filter.apply}</button></form>\n");
}

/* -- under the table --------------------------------------------------------------------------- */

void fc_page_footnotes(struct fc_html_page *page, const struct fc_machine_summary *summary)
{
    struct fc_buf shared = {};
    const char *text;
    fc_machine_summary_shared(summary, page->words, &shared);
    if ((text = fc_page_take(page, &shared))[0])
        fc_page_put(page, "<p class=\"small muted footnote\">%s</p>\n", text);
    const struct fc_page_block list =
        fc_page_block_begin(page, "<ol class=\"small muted footnote\">");
    for (unsigned number = 1; (text = fc_machine_summary_footnote(summary, number)); number++)
        fc_page_put(page, "<li>%s</li>", text);
    (void)fc_page_block_end(page, list, "</ol>\n");
    page->main.failed |= summary->remarks.failed;
}

void fc_page_footnote_numbers(struct fc_html_page *page, const struct fc_machine_summary *summary,
                              const struct fc_fact_rows *rows)
{
    struct fc_buf numbers = {}, texts = {};
    fc_machine_summary_numbers(summary, rows, &numbers);
    const char *list = fc_page_take(page, &numbers);
    for (struct fc_span rest = fc_span_str(list); rest.len > 0;) {
        const unsigned long number =
            strtoul((const char *)fc_span_take(&rest, ',').data, nullptr, 10);
        fc_buf_format(&texts, "%s%s", texts.len > 0 ? "; " : "",
                      fc_machine_summary_footnote(summary, (unsigned)number));
    }
    if (list[0])
        fc_page_put(page, " <sup title=\"%s\">%s</sup>", fc_page_take(page, &texts), list);
}

void fc_page_download_link(struct fc_html_page *page, const char *path, const char *query_string,
                           const char *label)
{
    fc_page_put(page,
                "<a class=\"button quiet small\" rel=\"nofollow\" download "
                "href=\"%s%s?%s%slang=%s\">" FC_ICON("down") "%s</a> ",
                page->root, path, query_string, query_string[0] ? "&" : "",
                fc_words_language(page->words), fc_word(page->words, label));
}

void fc_page_set_attachment(struct fc_http_call *call, const char *name)
{
    char header[96];
    (void)snprintf(header, sizeof header, "attachment; filename=\"%s\"", name);
    fc_http_set(call, "Content-Disposition", header);
    fc_http_set(call, "Vary", "Accept-Language");
}

void fc_page_reply_csv(struct fc_http_call *call, const char *name, struct fc_buf *file)
{
    fc_page_set_attachment(call, name);
    fc_http_reply(call, 200, "text/csv; charset=utf-8", file);
}
