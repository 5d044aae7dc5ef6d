#include "node/http/html/search_reasons.h"

#include <stdio.h>

#include "node/http/i18n/names.h"

#define TEXT(span) (int)(span).len, (const char *)(span).data

static bool is_field(const struct fc_query_reason *reason, const char *field)
{
    return fc_span_eq(reason->field, fc_span_str(field));
}

/* Falls back to the field's name in the API. */
static struct fc_span field_label(const struct fc_page *page, const struct fc_query_reason *reason)
{
    static const char *const keys[][2] = {
        {"name", "field.name"},         {"keyword", "field.keywords"},
        {"provider", "field.provider"}, {"description", "field.description"},
        {"other", "provenance.more"},   {"key", "field.identifiers"}};
    char facet[48];
    const char *key = facet;
    snprintf(facet, sizeof facet, "facet.name.%.*s", TEXT(reason->field));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (is_field(reason, keys[i][0]))
            key = keys[i][1];
    const char *label = fc_word(page->words, key);
    return label ? fc_span_str(label) : reason->field;
}

/* The entry's word, or the name of a filter's value. */
static struct fc_span found_word(const struct fc_page *page, const struct fc_query_reason *reason)
{
    char key[64];
    if (reason->via != FC_VIA_PROPERTY || reason->word.len == 0)
        return reason->word;
    if (is_field(reason, "country") || is_field(reason, "place") || is_field(reason, "hosting"))
        return fc_name_of_country(page->words, reason->word);
    if (is_field(reason, "language"))
        return fc_name_of_language(page->words, reason->word);
    snprintf(key, sizeof key, "%.*s.%.*s", TEXT(reason->field), TEXT(reason->word));
    const char *name = fc_word(page->words, key);
    return name ? fc_span_str(name) : reason->word;
}

/* "Name: Feuerwehr → brandweer"; related words get "≈" instead of the arrow. */
static void put_reason(struct fc_page *page, const struct fc_query_reason *reason)
{
    struct fc_span label = field_label(page, reason);
    struct fc_span found = found_word(page, reason);
    fc_markup(&page->main, NULL, "%.*s: ", TEXT(label));
    if (reason->via != FC_VIA_WORD) {
        const char *arrow = reason->via == FC_VIA_RELATED ? " ≈ " : " → ";
        fc_markup(&page->main, NULL, "<bdi>%.*s</bdi>%s", TEXT(reason->typed),
                  found.len > 0 ? arrow : "");
    }
    if (found.len > 0)
        fc_markup(&page->main, NULL, "<bdi>%.*s</bdi>", TEXT(found));
}

void fc_page_hit_reasons(struct fc_page *page, const struct fc_query_hit *hit)
{
    if (hit->reason_count == 0)
        return;
    fc_markup(&page->main, page->words, "<p class=\"small muted matched\">{hit.matched}");
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        fc_markup(&page->main, NULL, "%s", i > 0 ? " · " : " – ");
        put_reason(page, &hit->reasons[i]);
    }
    fc_markup(&page->main, NULL, "</p>");
}
