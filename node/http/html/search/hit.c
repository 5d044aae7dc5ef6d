#include "node/http/html/search/hit.h"

#include "node/control/render/dataset_files.h"
#include "node/http/html/search/value_label.h"
#include "node/http/html/verdicts.h"
#include "store/model/description/facts.h"
#include "store/util/text.h"
#include "store/util/text/words.h"

/* -- why it matches ---------------------------------------------------------------------------- */

static bool is_marked(const struct fc_query_text *text, struct fc_span word)
{
    char wanted[128], marked[sizeof wanted];
    const struct fc_span folded = fc_span(wanted, fc_fold(word, wanted, sizeof wanted));
    for (uint32_t i = 0; i < text->mark_count; i++) {
        const struct fc_span mark =
            fc_span(text->text.data + text->marks[i].at, text->marks[i].len);
        if (fc_span_eq(folded, fc_span(marked, fc_fold(mark, marked, sizeof marked))))
            return true;
    }
    return false;
}

static const char *field_label(struct fc_html_page *page, struct fc_span field)
{
    /* Any other field is a filter. */
    static const char *const keys[][2] = {
        {"name", "field.name"},         {"keyword", "field.keywords"},
        {"provider", "field.provider"}, {"description", "field.description"},
        {"other", "provenance.more"},   {"key", "field.identifiers"}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (fc_span_eq(field, fc_span_str(keys[i][0])))
            return fc_word(page->words, keys[i][1]);
    return fc_page_word(page, "facet.name", fc_page_copy(page, field));
}

/* Appends "Name: Feuerwehr → brandweer": where a typed word matched, and what it found there.
 * Related words get "≈" instead of the arrow. */
static void put_reason(struct fc_html_page *page, const struct fc_query_reason *reason)
{
    const char *found = fc_page_copy(page, reason->word);
    enum fc_query_field field;
    if (reason->via == FC_VIA_PROPERTY && found[0] &&
        fc_query_field_find(reason->field, &field) == FC_OK)
        found = fc_page_value_text(page, field, &(struct fc_query_value){.value = reason->word});
    fc_page_put(page, "%s: ", field_label(page, reason->field));
    if (reason->via != FC_VIA_WORD)
        fc_page_put(page, "<bdi>%.*s</bdi>", FC_SPAN_ARGS(reason->typed));
    if (reason->via != FC_VIA_WORD && found[0])
        fc_page_put(page, reason->via == FC_VIA_RELATED ? " ≈ " : " → ");
    if (found[0])
        fc_page_put(page, "<bdi>%s</bdi>", found);
}

/* Explains the matches that the card does not already highlight. */
static void put_reasons(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    const struct fc_page_block line =
        fc_page_block_begin(page, "<p class=\"small muted matched\">{hit.matched} – ");
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        const struct fc_query_reason *reason = &hit->reasons[i];
        if (reason->via == FC_VIA_WORD &&
            (is_marked(&hit->name, reason->word) || is_marked(&hit->snippet, reason->word)))
            continue;
        if (!fc_page_block_is_empty(page, line))
            fc_page_put(page, " · ");
        put_reason(page, reason);
    }
    (void)fc_page_block_end(page, line, "</p>");
}

static void put_marked(struct fc_html_page *page, const struct fc_query_text *text)
{
    size_t at = 0;
    for (const struct fc_query_mark *mark = text->marks; mark < text->marks + text->mark_count;
         mark++) {
        if (mark->at < at || (size_t)mark->at + mark->len > text->text.len)
            continue;
        fc_page_put(page, "%.*s<mark>%.*s</mark>", (int)(mark->at - at), text->text.data + at,
                    mark->len, text->text.data + mark->at);
        at = (size_t)mark->at + mark->len;
    }
    fc_markup_text(&page->main, fc_span_from(text->text, at));
}

/* -- facts ------------------------------------------------------------------------------------- */

static bool is_cost(const struct fc_fact_row *row)
{
    return strcmp(row->name, "price") == 0 || strcmp(row->name, "monthly") == 0;
}

void fc_page_hit_cost(struct fc_html_page *page, const struct fc_page_hit *hit)
{
    const struct fc_fact_rows *rows = &hit->rows.rows;
    for (const struct fc_fact_row *row = rows->list; row != rows->list + rows->count; row++)
        for (uint32_t i = 0; is_cost(row) && i < row->card.count; i++)
            fc_page_put(page, "<p class=\"cost\">%s</p>", row->card.items[i]);
}

/* Returns the next of a field's values. URLs are skipped, because they tell the reader nothing. */
static const char *next_name(struct fc_html_page *page, struct fc_span *card,
                             enum fc_card_field field)
{
    enum { NAME_BYTES = 40 };
    const char *name = fc_card_next(card, field);
    while (fc_files_is_link(name))
        name = fc_card_next(card, field);
    if (name && strcmp(name, "Public domain") == 0)
        return fc_word(page->words, "license.public-domain");
    if (!name || fc_utf8_length(fc_span_str(name)) <= NAME_BYTES)
        return name;
    return fc_page_format(page, "%.*s…", (int)fc_utf8_fit(fc_span_str(name), NAME_BYTES - 1), name);
}

/* The last of `shown_max` names says how many more there are. */
static void put_names(struct fc_html_page *page, struct fc_span card, enum fc_card_field field,
                      unsigned shown_max)
{
    const char *name;
    for (unsigned count = 1; (name = next_name(page, &card, field)); count++) {
        uint64_t others = 0;
        while (count == shown_max && next_name(page, &card, field))
            others++;
        if (others > 0)
            name = fc_page_counted(page, "card.labels", others, "label", name, nullptr);
        fc_page_put(page, field == FC_CARD_FORMAT ? "<li class=\"format\">%s</li>" : "<li>%s</li>",
                    name);
    }
}

static void put_access_rights(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    for (uint32_t i = 0; i < hit->fact_count; i++) {
        const struct fc_document_fact *fact = &hit->facts[i];
        if (fact->field != FC_FACT_ACCESS || strcmp(fact->text, "PUBLIC") == 0)
            continue;
        const char *text = fc_word_of(page->words, "access", fc_span_str(fact->text));
        if (text)
            fc_page_put(page, "<li>%s</li>", text);
    }
}

void fc_page_hit_facts(struct fc_html_page *page, const struct fc_page_hit *hit)
{
    const struct fc_fact_rows *rows = &hit->rows.rows;
    struct fc_page_block list = fc_page_block_begin(page, "<ul class=\"certificates\">");
    for (uint32_t i = 0; i < rows->count; i++)
        for (uint32_t k = 0; k < rows->list[i].card_item_count; k++)
            fc_page_certificate(page, &rows->list[i].card_items[k]);
    (void)fc_page_block_end(page, list, "</ul>");

    list = fc_page_block_begin(page, "<ul class=\"deciding\">");
    put_names(page, hit->hit->card, FC_CARD_FORMAT, 5);
    for (uint32_t i = 0; i < rows->count; i++)
        for (uint32_t k = 0; !is_cost(&rows->list[i]) && k < rows->list[i].card.count; k++)
            fc_page_put(page, "<li>%s</li>", rows->list[i].card.items[k]);
    if (hit->hit->has_distance)
        fc_page_put(page, "<li>%s</li>",
                    fc_page_message(
                        page, "hit.distance", "distance",
                        fc_page_format(page, "%s km", fc_page_number(page, hit->hit->distance_km)),
                        nullptr));
    put_names(page, hit->hit->card, FC_CARD_LICENSE, 2);
    put_access_rights(page, hit->hit);
    (void)fc_page_block_end(page, list, "</ul>");
}

/* -- the card ---------------------------------------------------------------------------------- */

void fc_page_hit_link(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    fc_page_put(page, "<a href=\"%s\"><bdi",
                fc_page_entry_href(page, &hit->participant, &hit->key_hash));
    fc_markup_language(&page->main, hit->name.language);
    fc_page_put(page, ">");
    if (hit->name.text.len > 0)
        put_marked(page, &hit->name);
    else
        fc_page_put(page, "%s", fc_page_hit_title(page, hit));
    fc_page_put(page, "</bdi></a>");
}

void fc_page_hit_badges(struct fc_html_page *page, const struct fc_page_hit *hit)
{
    if (hit->hit->view != 0)
        fc_page_restricted_badge(page);
    fc_page_warning_badges(page, hit->warnings);
    fc_page_verdict_badge(page, hit->hit->verdict);
}

/* The group's filter replaces one on the same field, to which it would be an alternative. */
void fc_page_hit_more(const struct fc_page_search *search, const struct fc_page_hit *hit)
{
    struct fc_html_page *page = search->page;
    const struct fc_search_parts *parts = &search->reading->parts;
    const struct fc_span filter = fc_hit_rows_group_filter(&hit->rows);
    struct fc_span rest = filter;
    struct fc_search_change change = {};
    enum fc_query_field field;
    if (hit->rows.group.len == 0 || fc_query_field_find(fc_span_take(&rest, '='), &field) != FC_OK)
        return;
    for (size_t i = 0; i < parts->count; i++)
        if (parts->items[i].field == field)
            change.removed = &parts->items[i];
    const char *others = fc_page_search_changed(search, change);
    fc_page_put(
        page,
        " <a class=\"siblings\" rel=\"nofollow\" data-swap href=\"%s/search?%s%s%.*s\">%s</a>",
        page->root, others, others[0] ? "&" : "", FC_SPAN_ARGS(filter),
        fc_page_counted(page, "hit.more", hit->hit->more, nullptr));
}

void fc_page_row_anchor(const struct fc_page_search *search, uint32_t index)
{
    if (index > 0 && index + FC_PAGE_ROWS == search->limit)
        fc_page_put(search->page, " id=\"%s\"", fc_page_format(search->page, "after-%u", index));
}

static void put_snippet(struct fc_html_page *page, const struct fc_query_text *snippet)
{
    enum { CUT_FROM_BYTES = 200 }; /* excerpts end between words, at about FC_QUERY_SNIPPET_BYTES */
    fc_page_put(page, "<p class=\"snippet\"");
    fc_markup_language(&page->main, snippet->language);
    fc_page_put(page, ">");
    put_marked(page, snippet);
    const bool goes_on = snippet->text.len > CUT_FROM_BYTES &&
                         !strchr(".,;:!?)\"", snippet->text.data[snippet->text.len - 1]);
    fc_page_put(page, goes_on ? "…</p>" : "</p>");
}

static void put_origin(struct fc_html_page *page, const struct fc_query_hit *hit,
                       bool names_publisher)
{
    const struct fc_span provider = fc_hit_offered_by(hit);
    const char *parts[] = {fc_page_copy(page, provider),
                           fc_page_country(page, fc_hit_provider_country(hit)), ""};
    const char *modified = fc_card_first(hit->card, FC_CARD_MODIFIED), *separator = "";
    if (names_publisher && hit->member.len > 0 && !fc_span_eq(hit->member, provider))
        parts[2] =
            fc_page_message(page, "hit.via", "name", fc_page_copy(page, hit->member), nullptr);
    fc_page_put(page, "<p class=\"origin\"><span>");
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (!parts[i][0])
            continue;
        fc_page_put(page, "%s%s", separator, parts[i]);
        separator = " · ";
    }
    fc_page_put(page, "</span>");
    if (modified)
        fc_page_put(
            page, "<time datetime=\"%s\">%s</time>", modified,
            fc_page_message(page, "card.modified", "date", fc_page_day(page, modified), nullptr));
    fc_page_put(page, "</p>");
}

/* Lists the other publishers of the same offer, each with a link to its entry. */
static void put_other_publishers(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    const struct fc_page_block line =
        fc_page_block_begin(page, "<p class=\"small muted others\">{hit.others}: ");
    for (uint32_t i = 0; i < hit->other_count; i++) {
        const struct fc_query_origin *other = &hit->others[i];
        fc_page_put(page, "%s<a href=\"%s\"><bdi>%.*s</bdi></a>", i > 0 ? ", " : "",
                    fc_page_entry_href(page, &other->participant, &other->key_hash),
                    FC_SPAN_ARGS(other->member.len > 0 ? other->member : other->key));
    }
    (void)fc_page_block_end(page, line, "</p>");
}

void fc_page_hit_card(const struct fc_page_search *search, const struct fc_page_hit *listed,
                      bool names_publisher)
{
    struct fc_html_page *page = search->page;
    const struct fc_query_hit *hit = listed->hit;
    const char *title = fc_page_hit_title(page, hit);
    fc_page_put(page, "<div class=\"row\">");
    fc_page_kind_badge(page, fc_page_copy(page, hit->kind));
    fc_page_hit_badges(page, listed);
    if (fc_document_is_offer(hit->kind))
        fc_page_compare_box(page, &hit->participant, &hit->key_hash, title, hit->view != 0);
    fc_page_put(page, "</div><h2>");
    fc_page_hit_link(page, hit);
    fc_page_put(page, "</h2>");
    if (hit->name.text.len == 0 && !fc_span_eq(hit->key, fc_span_str(title)))
        fc_page_put(page, "<p class=\"hash muted key-line\">%.*s</p>", FC_SPAN_ARGS(hit->key));
    fc_page_hit_cost(page, listed);
    if (hit->snippet.text.len > 0 && !fc_span_eq(hit->snippet.text, fc_span_str(title)))
        put_snippet(page, &hit->snippet);
    fc_page_hit_facts(page, listed);
    put_origin(page, hit, names_publisher);
    fc_page_hit_more(search, listed);
    put_reasons(page, hit);
    put_other_publishers(page, hit);
}
