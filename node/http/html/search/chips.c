#include "node/http/html/search/chips.h"

#include "node/control/i18n/locale.h"

void fc_page_search_link(struct fc_html_page *page, const char *query_string)
{
    fc_page_put(page, " rel=\"nofollow\" data-swap href=\"%s/%s%s\"", page->root,
                query_string[0] ? "search?" : "", query_string);
}

static const char *part_label(const struct fc_page_search *search,
                              const struct fc_search_part *part)
{
    struct fc_buf label = {};
    fc_search_label_part(&(struct fc_search_labeller){search->page->words, search->result}, part,
                         &label);
    return fc_page_take(search->page, &label);
}

static const char *other_label(const struct fc_page_search *search,
                               const struct fc_search_part *part)
{
    struct fc_buf label = {};
    fc_search_label_query(&(struct fc_search_labeller){search->page->words, search->result},
                          part->other, &label);
    return fc_page_take(search->page, &label);
}

/* Appends the start of a link's tag, which stays open. The link removes the part, and adds `other`,
 * which may be empty. */
static void begin_link(const struct fc_page_search *search, const struct fc_search_part *part,
                       struct fc_span other)
{
    /* Another search shows its matches again, and not those that state nothing. */
    const struct fc_search_change change = {part, other, 1U << FC_SEARCH_UNSTATED};
    fc_page_put(search->page, "<a");
    fc_page_search_link(search->page, fc_page_search_changed(search, change));
}

static void put_other_link(const struct fc_page_search *search, const struct fc_search_part *part)
{
    begin_link(search, part, part->other);
    fc_page_put(search->page, "><bdi>%s</bdi></a>", other_label(search, part));
}

static void put_chip(const struct fc_page_search *search, const struct fc_search_part *part)
{
    struct fc_html_page *page = search->page;
    const char *label = part_label(search, part);
    fc_page_put(page, "<li>");
    begin_link(search, part, fc_span(nullptr, 0));
    fc_page_put(page,
                " class=\"chip\" aria-label=\"%s\"><bdi>%s</bdi>" FC_ICON("cross") "</a></li>\n",
                fc_page_message(page, "part.drop", "label", label, nullptr), label);
}

static bool has_chip(const struct fc_search_parts *parts, const struct fc_search_part *part)
{
    if (part->kind == FC_SEARCH_WORDS)
        return parts->is_sentence;
    return part->kind == FC_SEARCH_FILTER || part->kind == FC_SEARCH_UNSTATED;
}

static void put_not_applied(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_search_parts *parts = &search->reading->parts;
    const struct fc_page_block line = fc_page_block_begin(
        page, "<p class=\"not-applied\" data-said><strong>{part.not_applied}</strong> ");
    for (const struct fc_search_part *part = parts->items; part < parts->items + parts->count;
         part++) {
        if (part->kind != FC_SEARCH_NOT_APPLIED)
            continue;
        fc_page_put(page, "%s<bdi>%.*s</bdi>", fc_page_block_is_empty(page, line) ? "" : " · ",
                    FC_SPAN_ARGS(part->typed));
        if (part->other.len > 0) {
            fc_page_put(page, " → ");
            put_other_link(search, part);
        }
    }
    (void)fc_page_block_end(page, line, "</p>\n");
}

static void put_other_readings(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_search_parts *parts = &search->reading->parts;
    const struct fc_page_block line = fc_page_block_begin(page, "<p class=\"small readings\">");
    for (size_t i = 0; i < parts->count; i++) {
        if (!has_chip(parts, &parts->items[i]) || parts->items[i].other.len == 0)
            continue;
        if (fc_page_block_is_empty(page, line))
            fc_page_put(page, "{part.instead} ");
        put_other_link(search, &parts->items[i]);
        fc_page_put(page, " · ");
    }
    fc_page_put(page, "<a");
    fc_page_search_link(
        page, fc_page_format(page, "%s&interpret=false", fc_page_search_as_typed(search)));
    fc_page_put(page, ">{part.as_words}</a></p>\n");
}

void fc_page_search_chips(const struct fc_page_search *search)
{
    struct fc_html_page *page = search->page;
    const struct fc_search_parts *parts = &search->reading->parts;
    const struct fc_page_block list =
        fc_page_block_begin(page, "<ul class=\"chips\" aria-label=\"{search.chosen}\">");
    for (size_t i = 0; i < parts->count; i++)
        if (has_chip(parts, &parts->items[i]))
            put_chip(search, &parts->items[i]);
    (void)fc_page_block_end(page, list, "</ul>\n");
    put_not_applied(search);
    if (parts->is_sentence)
        put_other_readings(search);
    if (search->reading->titled[0])
        fc_page_put(page,
                    "<p class=\"titled\">{part.titled} <a href=\"%s%s\"><bdi>%.*s</bdi></a></p>\n",
                    page->root, search->reading->titled, FC_SPAN_ARGS(parts->text));
}

static void put_loosening(const struct fc_page_search *search,
                          const struct fc_search_loosening *loosening)
{
    struct fc_html_page *page = search->page;
    struct fc_buf price = {};
    fc_page_put(page, "<li>");
    begin_link(search, loosening->part,
               loosening->uses_other ? loosening->part->other : fc_span(nullptr, 0));
    if (loosening->uses_other)
        fc_page_put(page, " class=\"chip\"><span><bdi>{part.instead} %s</bdi>",
                    other_label(search, loosening->part));
    else
        fc_page_put(page, " class=\"chip\"><span><bdi>%s</bdi>",
                    part_label(search, loosening->part));
    fc_page_put(page, " (%s", fc_page_counted(page, "search.found", loosening->total, nullptr));
    if (loosening->currency[0]) {
        fc_locale_append_aligned(page->words, loosening->cheapest, 2, loosening->currency, &price);
        fc_page_put(
            page, ", %s",
            fc_page_message(page, "price.from", "price", fc_page_take(page, &price), nullptr));
    }
    fc_page_put(page, loosening->uses_other ? ")</span></a></li>\n"
                                            : ")</span>" FC_ICON("cross") "</a></li>\n");
}

void fc_page_search_loosenings(const struct fc_page_search *search)
{
    const struct fc_page_block block = fc_page_block_begin(
        search->page, "<div class=\"blocking\"><p>{search.blocking}</p><ul class=\"chips\">\n");
    for (size_t i = 0; i < search->reading->loosening_count; i++)
        put_loosening(search, &search->reading->loosenings[i]);
    (void)fc_page_block_end(search->page, block, "</ul></div>\n");
}
