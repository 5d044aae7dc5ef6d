#include "node/http/html/search/chips.h"

#include <inttypes.h>

#include "node/control/i18n/locale.h"
#include "node/control/search/filters.h"
#include "node/http/html/search/column_choice.h"

void fc_page_search_query_string(const struct fc_html_page *page, struct fc_search_change change,
                                 struct fc_buf *out)
{
    struct fc_buf text = {}, parameters = {};
    fc_search_parts_join(&page->reading->parts, change, &text, &parameters);
    if (text.len > 0)
        fc_search_query_string_add(out, "q", fc_buf_span(&text));
    if (text.len > 0 && page->keeps_words)
        fc_search_query_string_add(out, "interpret", fc_span_str("false"));
    if (out->len > 0 && parameters.len > 0)
        fc_buf_text(out, "&");
    fc_buf_put(out, fc_buf_span(&parameters));
    fc_page_columns_query_string(page, out);
    out->failed |= text.failed || parameters.failed;
    fc_buf_finish(&parameters);
    fc_buf_finish(&text);
}

void fc_page_search_parameters(struct fc_html_page *page, unsigned removed_kinds,
                               struct fc_search_parameters *out)
{
    struct fc_buf address = {};
    if (!page->reading) {
        fc_search_parameters_add(out, fc_http_query_string(page->call));
        return;
    }
    fc_page_search_query_string(page, (struct fc_search_change){.removed_kinds = removed_kinds},
                                &address);
    fc_search_parameters_add(out, fc_buf_span(&address));
    page->main.failed |= address.failed || out->pairs.failed;
    fc_buf_finish(&address);
}

void fc_page_search_hidden_fields(struct fc_html_page *page, unsigned removed_kinds)
{
    static const char *const names[] = {FC_SEARCH_FILTER_NAMES "q", "interpret", "sort"};
    struct fc_search_parameters parameters = {};
    struct fc_span value;
    fc_page_search_parameters(page, removed_kinds, &parameters);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        for (size_t k = 0; fc_search_parameter_at(&parameters, names[i], k, &value); k++)
            fc_markup(&page->main, nullptr, "<input type=\"hidden\" name=\"%s\" value=\"%.*s\">",
                      names[i], FC_SPAN_ARGS(value));
    fc_search_parameters_finish(&parameters);
}

/* Appends the text, and frees it. */
static void put_buffer(struct fc_html_page *page, struct fc_buf *text)
{
    fc_markup_text(&page->main, fc_buf_span(text));
    page->main.failed |= text->failed;
    fc_buf_finish(text);
}

/* Appends the start of a link's tag, which stays open. The link removes the part, and adds `other`,
 * which may be empty. */
static void begin_link(struct fc_html_page *page, const struct fc_search_part *part,
                       struct fc_span other)
{
    struct fc_buf address = {};
    /* Another search shows its matches again, and not those that state nothing. */
    const struct fc_search_change change = {part, other, 1U << FC_SEARCH_UNSTATED};
    fc_page_search_query_string(page, change, &address);
    fc_markup(&page->main, nullptr, "<a rel=\"nofollow\" href=\"%s/search?", page->root);
    put_buffer(page, &address);
    fc_markup(&page->main, nullptr, "\"");
}

static void put_other_link(struct fc_html_page *page, const struct fc_search_labeller *labeller,
                           const struct fc_search_part *part)
{
    struct fc_buf label = {};
    fc_search_label_query(labeller, part->other, &label);
    begin_link(page, part, part->other);
    fc_markup(&page->main, nullptr, "><bdi>");
    put_buffer(page, &label);
    fc_markup(&page->main, nullptr, "</bdi></a>");
}

static void put_chip(struct fc_html_page *page, const struct fc_search_labeller *labeller,
                     const struct fc_search_part *part)
{
    struct fc_buf label = {}, name = {};
    fc_search_label_part(labeller, part, &label);
    fc_search_label_message(page->words, "part.drop", fc_buf_span(&label), &name);
    fc_markup(&page->main, nullptr, "<li>");
    begin_link(page, part, fc_span(nullptr, 0));
    fc_markup(&page->main, nullptr, " class=\"chip\" aria-label=\"");
    put_buffer(page, &name);
    fc_markup(&page->main, nullptr, "\"><bdi>");
    put_buffer(page, &label);
    fc_markup(&page->main, nullptr, "</bdi> <span aria-hidden=\"true\">×</span></a></li>\n");
}

static bool has_chip(const struct fc_search_parts *parts, const struct fc_search_part *part)
{
    if (part->kind == FC_SEARCH_WORDS)
        return parts->is_sentence;
    return part->kind == FC_SEARCH_FILTER || part->kind == FC_SEARCH_UNSTATED;
}

static void put_not_applied(struct fc_html_page *page, const struct fc_search_labeller *labeller)
{
    const struct fc_search_parts *parts = &page->reading->parts;
    const struct fc_search_part *first = fc_search_parts_find(parts, FC_SEARCH_NOT_APPLIED);
    if (!first)
        return;
    fc_markup(&page->main, page->words,
              "<p class=\"not-applied\"><strong>{part.not_applied}</strong> ");
    for (const struct fc_search_part *part = first; part < parts->items + parts->count; part++) {
        if (part->kind != FC_SEARCH_NOT_APPLIED)
            continue;
        if (part != first)
            fc_markup(&page->main, nullptr, " · ");
        fc_markup(&page->main, nullptr, "<bdi>%.*s</bdi>", FC_SPAN_ARGS(part->typed));
        if (part->other.len > 0) {
            fc_markup(&page->main, nullptr, " → ");
            put_other_link(page, labeller, part);
        }
    }
    fc_markup(&page->main, nullptr, "</p>\n");
}

static void put_other_readings(struct fc_html_page *page, const struct fc_search_labeller *labeller)
{
    const struct fc_search_parts *parts = &page->reading->parts;
    bool has_other = false;
    fc_markup(&page->main, nullptr, "<p class=\"small readings\">");
    for (size_t i = 0; i < parts->count; i++) {
        if (!has_chip(parts, &parts->items[i]) || parts->items[i].other.len == 0)
            continue;
        if (!has_other)
            fc_markup(&page->main, page->words, "{part.instead} ");
        has_other = true;
        put_other_link(page, labeller, &parts->items[i]);
        fc_markup(&page->main, nullptr, " · ");
    }
    fc_markup(&page->main, page->words,
              "<a rel=\"nofollow\" href=\"%s%.*s&amp;interpret=false\">{part.as_words}</a></p>\n",
              page->root, FC_SPAN_ARGS(page->path));
}

void fc_page_search_chips(struct fc_html_page *page, const struct fc_query_result *result)
{
    const struct fc_search_parts *parts = &page->reading->parts;
    const struct fc_search_labeller labeller = {page->words, result};
    fc_markup(&page->main, page->words, "<ul class=\"chips\" aria-label=\"{search.chosen}\">");
    for (size_t i = 0; i < parts->count; i++)
        if (has_chip(parts, &parts->items[i]))
            put_chip(page, &labeller, &parts->items[i]);
    fc_markup(&page->main, nullptr, "</ul>\n");
    put_not_applied(page, &labeller);
    if (parts->is_sentence)
        put_other_readings(page, &labeller);
    if (page->reading->titled[0])
        fc_markup(&page->main, page->words,
                  "<p class=\"titled\">{part.titled} <a href=\"%s%s\"><bdi>%.*s</bdi></a></p>\n",
                  page->root, page->reading->titled, FC_SPAN_ARGS(parts->text));
}

static void put_loosening(struct fc_html_page *page, const struct fc_search_labeller *labeller,
                          const struct fc_search_loosening *loosening)
{
    struct fc_buf text = {}, price = {};
    struct fc_span other = fc_span(nullptr, 0);
    if (loosening->uses_other) {
        other = loosening->part->other;
        fc_buf_format(&text, "%s ", fc_word(page->words, "part.instead"));
        fc_search_label_query(labeller, other, &text);
    } else {
        fc_search_label_part(labeller, loosening->part, &text);
    }
    fc_buf_format(&text, " (%s: %" PRIu64, fc_word(page->words, "search.results"),
                  loosening->total);
    if (loosening->currency[0]) {
        fc_locale_append_money(page->words, loosening->cheapest, loosening->currency, &price);
        fc_buf_text(&text, ", ");
        fc_search_label_message(page->words, "price.from", fc_buf_span(&price), &text);
        text.failed |= price.failed;
        fc_buf_finish(&price);
    }
    fc_markup(&page->main, nullptr, "<li>");
    begin_link(page, loosening->part, other);
    fc_markup(&page->main, nullptr, " class=\"chip\">");
    put_buffer(page, &text);
    fc_markup(&page->main, nullptr, ")</a></li>\n");
}

void fc_page_search_loosenings(struct fc_html_page *page, const struct fc_query_result *result)
{
    const struct fc_search_labeller labeller = {page->words, result};
    if (page->reading->loosening_count == 0)
        return;
    fc_markup(&page->main, page->words,
              "<div class=\"blocking\"><p>{search.blocking}</p><ul class=\"chips\">\n");
    for (size_t i = 0; i < page->reading->loosening_count; i++)
        put_loosening(page, &labeller, &page->reading->loosenings[i]);
    fc_markup(&page->main, nullptr, "</ul></div>\n");
}
