/* The comparison: up to four offers side by side, as a page and as a file. Each offer is a
 * parameter "e" of the form "PARTICIPANT.KEY_HASH". */
#include "node/control/rows/machine_columns.h"
#include "node/control/search/csv_sheet.h"
#include "node/http/html/entry/shown_entry.h"
#include "node/http/html/pages.h"
#include "node/http/html/table_view.h"
#include "node/http/server/views.h"

enum { LINES_BOUND = 128 }; /* more than there are names of rows */

struct offer {
    struct fc_hash participant, key_hash;
    struct fc_shown_entry *shown; /* NULL if it is gone, or the reader may not see it */
    struct fc_fact_rows machine;  /* its line in the table of machines, which has the costs */
    bool is_cheapest;
};

struct comparison {
    struct fc_html_page page;
    struct fc_table_view view;
    struct offer offers[FC_COMPARED_MAX];
    size_t count;
    struct fc_machine_summary summary;
    const char *lines[LINES_BOUND]; /* the names of rows, of cost columns, and three more */
    size_t line_count;
};

/* -- reading ----------------------------------------------------------------------------------- */

static bool is_compared(const struct comparison *comparison, const struct offer *offer)
{
    for (size_t i = 0; i < comparison->count; i++)
        if (fc_hash_eq(&comparison->offers[i].participant, &offer->participant) &&
            fc_hash_eq(&comparison->offers[i].key_hash, &offer->key_hash))
            return true;
    return false;
}

static void load_offer(struct comparison *comparison, const struct fc_readable *readable,
                       struct offer *offer)
{
    struct fc_html_page *page = &comparison->page;
    offer->shown = fc_shown_entry_load(page, readable, &offer->participant, &offer->key_hash);
    if (!offer->shown || !offer->shown->document.kind)
        return;
    struct fc_row_reader reader = offer->shown->reader;
    fc_table_view_apply(&comparison->view, &reader);
    fc_shown_entry_find_provider(offer->shown);
    page->main.failed |= fc_fact_rows_of_entry(&offer->shown->document.about, &reader, FC_ROWS_LINE,
                                               &offer->machine) != FC_OK;
    if (offer->machine.cells[FC_MACHINE_MONTHLY].currency)
        fc_machine_summary_add(&comparison->summary, &offer->machine);
}

/* No offer is the cheapest unless the costs differ and all have one currency, as listed or
 * converted. */
static void mark_cheapest(struct comparison *comparison)
{
    const char *currency = "";
    double lowest = -1, highest = -1;
    for (size_t i = 0; i < comparison->count; i++) {
        const struct fc_row_item *cost = &comparison->offers[i].machine.cells[FC_MACHINE_MONTHLY];
        if (!cost->currency)
            continue;
        if (currency[0] && cost->currency[0] && strcmp(currency, cost->currency) != 0)
            return;
        currency = currency[0] ? currency : cost->currency;
        lowest = lowest < 0 || cost->amount < lowest ? cost->amount : lowest;
        highest = cost->amount > highest ? cost->amount : highest;
    }
    for (size_t i = 0; i < comparison->count && lowest < highest; i++) {
        const struct fc_row_item *cost = &comparison->offers[i].machine.cells[FC_MACHINE_MONTHLY];
        comparison->offers[i].is_cheapest = cost->currency && cost->amount == lowest;
    }
}

static size_t index_of(const struct comparison *comparison, const char *name)
{
    size_t index = 0;
    while (index < comparison->line_count && strcmp(comparison->lines[index], name) != 0)
        index++;
    return index;
}

/* Inserts a line unless it is there already, and returns the position behind it. */
static size_t insert_line(struct comparison *comparison, size_t at, const char *name)
{
    const size_t index = index_of(comparison, name);
    if (index < comparison->line_count || comparison->line_count == LINES_BOUND)
        return index < at ? at : index + (index < comparison->line_count);
    memmove((void *)&comparison->lines[at + 1], (void *)&comparison->lines[at],
            (comparison->line_count++ - at) * sizeof comparison->lines[0]);
    comparison->lines[at] = name;
    return at + 1;
}

/* Size and cost come first. The other rows keep each offer's own order, as far as the others allow.
 */
static void choose_lines(struct comparison *comparison)
{
    static const char *const first[] = {
        "vcpu",     "ram",    "disk",  "gpus", "gpu",           "gpu-memory", "flavours", "monthly",
        "per-vcpu", "per-gb", "price", "arch", "dedicated-cpu", "provider",   "country",  nullptr};
    size_t first_count = 0;
    for (; first[first_count]; first_count++)
        (void)insert_line(comparison, first_count, first[first_count]);
    for (size_t i = 0; i < comparison->count; i++) {
        const struct fc_shown_entry *shown = comparison->offers[i].shown;
        size_t at = first_count;
        for (uint32_t k = 0; shown && k < shown->rows.count; k++)
            if (shown->rows.list[k].compared)
                at = insert_line(comparison, at, shown->rows.list[k].name);
    }
    (void)insert_line(comparison, comparison->line_count, "contact");
    (void)insert_line(comparison, comparison->line_count, "description");
}

/* Returns false if the call has been answered. */
static bool read_comparison(struct fc_http_call *call, struct comparison *comparison)
{
    struct fc_readable readable;
    struct fc_span id;
    if (!fc_http_readable(call, &readable))
        return false;
    *comparison = (struct comparison){};
    fc_page_begin(call, &comparison->page);
    comparison->page.currency = fc_currency_of_rank(fc_request_currency(call, FC_EURO_RANK));
    fc_table_view_read(call, &comparison->view);
    for (size_t i = 0; comparison->count < FC_COMPARED_MAX && fc_http_query_at(call, "e", i, &id);
         i++) {
        struct offer *offer = &comparison->offers[comparison->count];
        if (!fc_entry_id_read(id, &offer->participant, &offer->key_hash) ||
            is_compared(comparison, offer))
            continue;
        load_offer(comparison, &readable, offer);
        comparison->count++;
    }
    mark_cheapest(comparison);
    choose_lines(comparison);
    return true;
}

static void finish_comparison(struct comparison *comparison)
{
    for (size_t i = 0; i < comparison->count; i++) {
        fc_fact_rows_finish(&comparison->offers[i].machine);
        fc_shown_entry_destroy(comparison->offers[i].shown);
    }
    fc_machine_summary_finish(&comparison->summary);
    fc_page_finish(&comparison->page);
}

/* -- cells ------------------------------------------------------------------------------------- */

/* What an offer has in one line. */
struct cell {
    enum { NOTHING, COST, ROW, PROVIDER, COUNTRY, DESCRIPTION } kind;
    unsigned column; /* of a cost */
    const struct fc_fact_row *row;
};

/* Returns FC_MACHINE_COLUMNS unless the line is that of a cost. */
static unsigned cost_column(const char *line)
{
    unsigned column = FC_MACHINE_MONTHLY;
    while (column < FC_MACHINE_COLUMNS && strcmp(fc_machine_column_name(column), line) != 0)
        column++;
    return column;
}

static struct cell cell_of(const struct comparison *comparison, const struct offer *offer,
                           const char *line)
{
    const struct fc_shown_entry *shown = offer->shown;
    const unsigned column = cost_column(line);
    if (!shown || !shown->document.kind)
        return (struct cell){NOTHING};
    if (column < FC_MACHINE_COLUMNS) {
        const bool is_wanted =
            !fc_machine_column_is_optional(column) || comparison->view.is_added[column];
        return (struct cell){is_wanted && offer->machine.cells[column].currency ? COST : NOTHING,
                             column};
    }
    if (strcmp(line, "provider") == 0)
        return (struct cell){PROVIDER};
    if (strcmp(line, "country") == 0)
        return (struct cell){shown->provider.country ? COUNTRY : NOTHING};
    if (strcmp(line, "description") == 0)
        return (struct cell){shown->document.about.descriptions.count > 0 ? DESCRIPTION : NOTHING};
    const struct fc_fact_row *row = fc_fact_row_named(&shown->rows, line);
    if (!row && strcmp(line, "contact") == 0 && shown->provider.contact.count > 0)
        row = &shown->provider.contact;
    return (struct cell){.kind = row && row->compared ? ROW : NOTHING, .row = row};
}

static bool has_cells(const struct comparison *comparison, const char *line)
{
    for (size_t i = 0; i < comparison->count; i++)
        if (cell_of(comparison, &comparison->offers[i], line).kind != NOTHING)
            return true;
    return false;
}

static const char *label_of(const struct comparison *comparison, const char *line)
{
    if (cost_column(line) < FC_MACHINE_COLUMNS)
        return fc_table_view_label(&comparison->view, cost_column(line), comparison->page.words);
    return fc_page_word(&comparison->page, "field", line);
}

static struct fc_desc_text title_of(const struct comparison *comparison, const struct offer *offer)
{
    if (!offer->shown)
        return (struct fc_desc_text){.text = fc_word(comparison->page.words, "compare.gone")};
    return fc_shown_entry_title(offer->shown);
}

/* -- the page ---------------------------------------------------------------------------------- */

/* The offers' parameters, without that of `left_out`, which may be NULL. */
static const char *offers_query(struct comparison *comparison, const struct offer *left_out)
{
    struct fc_buf query = {};
    for (const struct offer *offer = comparison->offers;
         offer < comparison->offers + comparison->count; offer++)
        if (offer != left_out)
            fc_buf_format(&query, "%se=%s.%s", query.len > 0 ? "&" : "",
                          fc_hex_of(&offer->participant), fc_hex_of(&offer->key_hash));
    return fc_page_take(&comparison->page, &query);
}

static const char *query_with_view(struct comparison *comparison, const struct offer *left_out)
{
    struct fc_buf query = {};
    fc_buf_text(&query, offers_query(comparison, left_out));
    if (strcmp(comparison->page.currency, "EUR") != 0)
        fc_search_query_string_add(&query, "currency", fc_span_str(comparison->page.currency));
    fc_table_view_to_query_string(&comparison->view, &query);
    return fc_page_take(&comparison->page, &query);
}

static void put_heading(struct comparison *comparison, const struct offer *offer)
{
    struct fc_html_page *page = &comparison->page;
    const struct fc_shown_entry *shown = offer->shown;
    const struct fc_desc_text title = title_of(comparison, offer);
    fc_page_put(page, "<th scope=\"col\"><div class=\"row\">");
    if (shown) {
        fc_page_kind_badge(page, shown->document.kind);
        if (shown->is_decrypted)
            fc_page_restricted_badge(page);
        fc_page_warning_badges(page, shown->warnings);
        fc_page_put(page, "</div><a href=\"%s\"",
                    fc_page_entry_href(page, &offer->participant, &offer->key_hash));
        fc_markup_language(&page->main, title.language);
        fc_page_put(page, "><bdi>%s</bdi></a>", title.text);
    } else {
        fc_page_put(page, "</div>%s", title.text);
    }
    if (shown && shown->provider.name)
        fc_page_put(page, "<div class=\"small muted\"><bdi>%s</bdi></div>", shown->provider.name);
    fc_page_put(page,
                "<a class=\"button quiet small\" rel=\"nofollow\" data-swap "
                "data-deselect=\"%s.%s\" aria-label=\"%s\" "
                "href=\"%s/compare?%s\">" FC_ICON("cross") "</a></th>",
                fc_hex_of(&offer->participant), fc_hex_of(&offer->key_hash),
                fc_page_message(page, "compare.drop", "name", title.text, nullptr), page->root,
                query_with_view(comparison, offer));
}

/* What the figure rests on, such as the exchange rate, is said once under the table. */
static void put_cost(struct comparison *comparison, const struct offer *offer, unsigned column)
{
    struct fc_html_page *page = &comparison->page;
    const struct fc_fact_rows *rows = &offer->machine;
    const struct fc_row_item *cell = &rows->cells[column];
    fc_page_put(page, column == FC_MACHINE_MONTHLY ? "<strong>%s</strong>" : "%s",
                fc_machine_cell_text(cell));
    if (column != FC_MACHINE_MONTHLY)
        return;
    fc_page_footnote_numbers(page, &comparison->summary, rows);
    if (rows->cost_mark_count > 0)
        fc_page_marks(page, rows->marks + rows->cost_marks_at, rows->cost_mark_count);
    if (cell->warning)
        fc_page_put(page, "<p><span class=\"badge warn\">%s</span></p>", cell->warning);
    if (offer->is_cheapest)
        fc_page_put(page, "<p><span class=\"badge good cheapest\">{compare.cheapest}</span></p>");
}

static void put_cell(struct comparison *comparison, const struct offer *offer, struct cell cell)
{
    struct fc_html_page *page = &comparison->page;
    switch (cell.kind) {
    case NOTHING:
        fc_page_put(page, "<span class=\"muted\">{offer.unsaid}</span>");
        break;
    case COST:
        put_cost(comparison, offer, cell.column);
        break;
    case ROW:
        fc_page_row_value(page, cell.row);
        break;
    case PROVIDER:
        fc_buf_text(&page->main, fc_shown_entry_provider_link(offer->shown).markup);
        break;
    case COUNTRY:
        fc_page_provider_country(offer->shown);
        break;
    case DESCRIPTION:
        const struct fc_desc_text text =
            fc_shown_entry_text(offer->shown, offer->shown->document.about.descriptions);
        fc_page_put(page, "<div class=\"excerpt\"");
        fc_markup_language(&page->main, text.language);
        fc_page_put(page, ">%s</div>", text.text);
        break;
    }
}

static void put_controls(struct comparison *comparison)
{
    struct fc_html_page *page = &comparison->page;
    bool has_costs[FC_MACHINE_CELLS] = {}; /* every other column is a line already */
    struct fc_view_controls controls = {.form = "view",
                                        .view = &comparison->view,
                                        .has_cells = has_costs,
                                        .is_currency_chosen = strcmp(page->currency, "EUR") != 0};
    for (unsigned column = FC_MACHINE_MONTHLY; column < FC_MACHINE_COLUMNS; column++)
        has_costs[column] = comparison->summary.has_cells[column];
    for (size_t i = 0; i < comparison->count; i++)
        if (comparison->offers[i].machine.cells[FC_MACHINE_MONTHLY].currency)
            controls.exchange = comparison->offers[i].shown->reader.exchange;
    if (!has_costs[FC_MACHINE_MONTHLY])
        return;
    fc_page_view_form_begin(page, "/compare", offers_query(comparison, nullptr));
    fc_page_view_controls(page, &controls);
    fc_page_view_form_end(page);
}

static void put_table(struct comparison *comparison)
{
    struct fc_html_page *page = &comparison->page;
    fc_page_put(
        page,
        "<div><div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"{compare.title}\">"
        "<table class=\"compare\"><caption "
        "class=\"unseen\">{compare.title}</caption><thead><tr><td></td>");
    for (size_t i = 0; i < comparison->count; i++)
        put_heading(comparison, &comparison->offers[i]);
    fc_page_put(page, "</tr></thead><tbody>\n");
    for (size_t k = 0; k < comparison->line_count; k++) {
        const char *line = comparison->lines[k];
        if (!has_cells(comparison, line))
            continue;
        fc_page_put(page, "<tr><th scope=\"row\">%s</th>", label_of(comparison, line));
        for (size_t i = 0; i < comparison->count; i++) {
            fc_page_put(page, "<td>");
            put_cell(comparison, &comparison->offers[i],
                     cell_of(comparison, &comparison->offers[i], line));
            fc_page_put(page, "</td>");
        }
        fc_page_put(page, "</tr>\n");
    }
    fc_page_put(page, "</tbody></table></div>\n");
    fc_page_footnotes(page, &comparison->summary);
    fc_page_put(page,
                "</div><div class=\"row taking\" role=\"group\" aria-label=\"{export.label}\">");
    fc_page_download_link(page, "/compare.csv", query_with_view(comparison, nullptr),
                          "export.table");
    fc_page_put(page, "</div>\n");
}

void fc_page_compare(struct fc_http_call *call)
{
    struct comparison comparison;
    struct fc_html_page *page = &comparison.page;
    if (!read_comparison(call, &comparison))
        return;
    fc_page_put_heading(page, "/compare", "compare.title", "compare.lead");
    page->is_comparison = true;
    page->noindex = comparison.count > 0;
    if (comparison.count > 0) {
        put_controls(&comparison);
        put_table(&comparison);
    } else {
        fc_page_empty_begin(page, "search", "compare.none", "compare.none_text");
        fc_page_put(page, "<a class=\"button\" href=\"%s/\">{nav.search}</a></div>\n", page->root);
    }
    fc_page_reply(page, 200);
    finish_comparison(&comparison);
}

/* -- the file ---------------------------------------------------------------------------------- */

static void write_cell(struct comparison *comparison, const struct offer *offer, struct cell cell,
                       struct fc_csv_sheet *sheet)
{
    struct fc_html_page *page = &comparison->page;
    const struct fc_shown_entry *shown = offer->shown;
    const char *text = nullptr;
    switch (cell.kind) {
    case NOTHING:
        text = fc_word(page->words, "offer.unsaid");
        break;
    case COST:
        fc_csv_sheet_number(sheet, offer->machine.cells[cell.column].amount,
                            comparison->view.is_hourly ? 4 : 2);
        return;
    case ROW:
        fc_fact_row_append_items(cell.row, page->catalogue, &sheet->cell);
        fc_fact_row_append_basis(cell.row, page->words, &sheet->cell);
        break;
    case PROVIDER:
        text = shown->provider.name ? shown->provider.name_in_language : shown->member.name;
        break;
    case COUNTRY:
        fc_buf_text(&sheet->cell, fc_page_country(page, fc_span_str(shown->provider.country)));
        if (shown->provider.country_note)
            fc_buf_format(&sheet->cell, "\n%s", shown->provider.country_note);
        break;
    case DESCRIPTION:
        text = fc_shown_entry_text(shown, shown->document.about.descriptions).text;
        break;
    }
    fc_csv_sheet_text(sheet, text);
}

/* A cost is a number, so its currency and its marks have lines of their own. */
static void write_about_costs(const struct comparison *comparison, struct fc_csv_sheet *sheet)
{
    const struct offer *end = comparison->offers + comparison->count;
    fc_csv_sheet_text(sheet, fc_word(sheet->words, "property.priceCurrency"));
    for (const struct offer *offer = comparison->offers; offer < end; offer++)
        fc_csv_sheet_text(sheet, offer->machine.cells[FC_MACHINE_MONTHLY].currency);
    fc_csv_sheet_end_row(sheet);
    fc_csv_sheet_text(sheet, fc_word(sheet->words, "machines.marks"));
    for (const struct offer *offer = comparison->offers; offer < end; offer++) {
        if (offer->is_cheapest)
            fc_csv_sheet_add(sheet, fc_word(sheet->words, "compare.cheapest"));
        /* The other marks have rows of their own. */
        struct fc_fact_rows about_cost = offer->machine;
        about_cost.marks += about_cost.cost_marks_at;
        about_cost.mark_count = about_cost.cost_mark_count;
        fc_csv_sheet_marks(sheet, &about_cost, 0, false);
    }
    fc_csv_sheet_end_row(sheet);
}

/* A size is a number, with its unit in the label. Returns false if the line is of another kind, or
 * an offer has flavours, whose range stays text. */
static bool write_quantities(const struct comparison *comparison, const char *line,
                             struct fc_csv_sheet *sheet)
{
    const struct offer *first = comparison->offers, *end = first + comparison->count;
    const enum fc_attribute attribute = fc_attribute_named(fc_span_str(line));
    if (attribute == FC_ATTRIBUTES || fc_attributes[attribute].type != FC_ATTRIBUTE_QUANTITY)
        return false;
    for (const struct offer *offer = first; offer < end; offer++) {
        if (cell_of(comparison, offer, line).kind == NOTHING)
            continue;
        const struct fc_attribute_values *values = offer->shown->document.about.attributes;
        if (!values || !values->of[attribute].is_known)
            return false;
    }
    fc_csv_sheet_heading(sheet, label_of(comparison, line), fc_attribute_unit_symbol(attribute));
    for (const struct offer *offer = first; offer < end; offer++)
        if (cell_of(comparison, offer, line).kind == NOTHING)
            fc_csv_sheet_text(sheet, fc_word(sheet->words, "offer.unsaid"));
        else
            fc_csv_sheet_attribute(sheet, offer->shown->document.about.attributes, attribute);
    fc_csv_sheet_end_row(sheet);
    return true;
}

static void write_table(struct comparison *comparison, struct fc_csv_sheet *sheet)
{
    struct fc_html_page *page = &comparison->page;
    const struct offer *first = comparison->offers, *end = first + comparison->count;
    char path[FC_API_PAGE_PATH_BYTES];
    fc_csv_sheet_text(sheet, fc_word(page->words, "field.name"));
    for (const struct offer *offer = first; offer < end; offer++)
        fc_csv_sheet_text(sheet, title_of(comparison, offer).text);
    fc_csv_sheet_end_row(sheet);
    fc_csv_sheet_text(sheet, fc_word(page->words, "participant.state"));
    for (const struct offer *offer = first; offer < end; offer++)
        fc_csv_sheet_text(sheet, offer->shown ? fc_page_states_text(page, offer->shown->warnings,
                                                                    offer->shown->is_decrypted)
                                              : nullptr);
    fc_csv_sheet_end_row(sheet);
    for (size_t k = 0; k < comparison->line_count; k++) {
        const char *line = comparison->lines[k];
        if (!has_cells(comparison, line) || write_quantities(comparison, line, sheet))
            continue;
        fc_csv_sheet_text(sheet, label_of(comparison, line));
        for (const struct offer *offer = first; offer < end; offer++)
            write_cell(comparison, offer, cell_of(comparison, offer, line), sheet);
        fc_csv_sheet_end_row(sheet);
        if (cost_column(line) == FC_MACHINE_MONTHLY)
            write_about_costs(comparison, sheet);
    }
    fc_csv_sheet_text(sheet, fc_word(page->words, "export.address"));
    for (const struct offer *offer = first; offer < end; offer++)
        fc_csv_sheet_text(
            sheet, fc_page_format(page, "%s%s", page->catalogue,
                                  fc_api_page_path(&offer->participant, &offer->key_hash, path)));
    fc_csv_sheet_end_row(sheet);
}

void fc_page_compare_csv(struct fc_http_call *call)
{
    struct comparison comparison;
    struct fc_csv_sheet sheet;
    struct fc_buf file = {};
    if (!read_comparison(call, &comparison))
        return;
    fc_csv_sheet_init(&sheet, comparison.page.words);
    write_table(&comparison, &sheet);
    file.failed = fc_csv_sheet_flush(&sheet, &file) != FC_OK || comparison.page.main.failed;
    fc_page_reply_csv(call, "fedcat-comparison.csv", &file);
    fc_csv_sheet_finish(&sheet);
    finish_comparison(&comparison);
}
