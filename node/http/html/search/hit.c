#include "node/http/html/search/hit.h"

#include <stdio.h>
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/i18n/title.h"
#include "node/control/render/dataset_files.h"
#include "node/control/rows/sources.h"
#include "node/http/html/internal.h"
#include "node/http/html/page_facts.h"
#include "node/http/html/page_layout.h"
#include "node/http/html/values.h"
#include "node/http/v1/v1.h"
#include "node/state/restricted/readable.h"
#include "store/search/read/query_result.h"

/* A "reason" records how one word of the query matched a hit: `typed` is the query's word, `word`
 * is what it matched, `field` says where, and `via` says how. */
static bool is_field(const struct fc_query_reason *reason, const char *field)
{
    return fc_span_eq(reason->field, fc_span_str(field));
}

/* Returns the label of the field that matched, or else the field's name in the API. */
static struct fc_span field_label(const struct fc_html_page *page,
                                  const struct fc_query_reason *reason)
{
    /* Each pair is a text field and the message key of its label. Any other field is labelled as a
     * facet. */
    static const char *const keys[][2] = {
        {"name", "field.name"},         {"keyword", "field.keywords"},
        {"provider", "field.provider"}, {"description", "field.description"},
        {"other", "provenance.more"},   {"key", "field.identifiers"}};
    char facet[48];
    const char *key = facet;
    snprintf(facet, sizeof facet, "facet.name.%.*s", FC_SPAN_ARGS(reason->field));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (is_field(reason, keys[i][0]))
            key = keys[i][1];
    const char *label = fc_word(page->words, key);
    return label ? fc_span_str(label) : reason->field;
}

/* Returns the entry's word that matched. If the query's word named a filter's value instead
 * (FC_VIA_PROPERTY), as "France" does, returns that value's display name. */
static struct fc_span matched_word(const struct fc_html_page *page,
                                   const struct fc_query_reason *reason)
{
    char key[64];
    if (reason->via != FC_VIA_PROPERTY || reason->word.len == 0)
        return reason->word;
    if (is_field(reason, "country") || is_field(reason, "place") || is_field(reason, "hosting"))
        return fc_locale_country_name(page->words, reason->word);
    if (is_field(reason, "language"))
        return fc_locale_language_name(page->words, reason->word);
    snprintf(key, sizeof key, "%.*s.%.*s", FC_SPAN_ARGS(reason->field), FC_SPAN_ARGS(reason->word));
    const char *name = fc_word(page->words, key);
    return name ? fc_span_str(name) : reason->word;
}

/* Appends one reason for a match, such as "Name: Feuerwehr → brandweer". Related words get "≈"
 * instead of the arrow. */
static void put_reason(struct fc_html_page *page, const struct fc_query_reason *reason)
{
    struct fc_span label = field_label(page, reason);
    struct fc_span found = matched_word(page, reason);
    fc_markup(&page->main, nullptr, "%.*s: ", FC_SPAN_ARGS(label));
    /* The typed word is shown too, unless it matched directly. */
    if (reason->via != FC_VIA_WORD) {
        const char *arrow = reason->via == FC_VIA_RELATED ? " ≈ " : " → ";
        fc_markup(&page->main, nullptr, "<bdi>%.*s</bdi>%s", FC_SPAN_ARGS(reason->typed),
                  found.len > 0 ? arrow : "");
    }
    if (found.len > 0)
        fc_markup(&page->main, nullptr, "<bdi>%.*s</bdi>", FC_SPAN_ARGS(found));
}

/* Appends the line that says why a hit matched, as node/web/js/search_reasons.js does. Appends
 * nothing if the query has no words. */
static void put_hit_reasons(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    if (hit->reason_count == 0)
        return;
    fc_markup(&page->main, page->words, "<p class=\"small muted matched\">{hit.matched}");
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        fc_markup(&page->main, nullptr, "%s", i > 0 ? " · " : " – ");
        put_reason(page, &hit->reasons[i]);
    }
    fc_markup(&page->main, nullptr, "</p>");
}

/* Lists the other publishers of the same offer, each with a link to its entry. */
static void put_other_publishers(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    if (hit->other_count == 0)
        return;
    fc_markup(&page->main, page->words, "<p class=\"small muted others\">{hit.others}: ");
    for (uint32_t i = 0; i < hit->other_count; i++) {
        const struct fc_query_origin *other = &hit->others[i];
        char path[FC_API_PAGE_PATH_BYTES];
        fc_markup(&page->main, nullptr, "%s<a href=\"%s%s\"><bdi>%.*s</bdi></a>", i > 0 ? ", " : "",
                  page->root, fc_api_page_path(&other->participant, &other->key_hash, path),
                  FC_SPAN_ARGS(other->member.len > 0 ? other->member : other->key));
    }
    fc_markup(&page->main, nullptr, "</p>");
}

/* Lists up to `shown_max` values of a field, and "…" if there are more. `card` is the index's
 * packed summary of the entry's dates, licences and formats. Skips URLs, which tell the reader
 * nothing. */
static void put_names(struct fc_html_page *page, struct fc_span card, enum fc_card_field field,
                      unsigned shown_max)
{
    unsigned count = 0;
    while (count <= shown_max) {
        const char *name = fc_card_next(&card, field);
        if (!name)
            break;
        if (strcmp(name, "Public domain") == 0)
            name = fc_word(page->words, "license.public-domain");
        if (fc_files_is_link(name))
            continue;
        fc_markup(&page->main, nullptr, "<span>%s</span> ", count < shown_max ? name : "…");
        count++;
    }
}

/* Appends the texts of the rows about cost, or of all others. */
static void put_card_rows(struct fc_html_page *page, const struct fc_fact_rows *rows,
                          bool about_cost)
{
    for (uint32_t i = 0; i < rows->count; i++) {
        const struct fc_fact_row *row = &rows->list[i];
        const bool is_cost = strcmp(row->name, "price") == 0 || strcmp(row->name, "monthly") == 0;
        for (uint32_t k = 0; is_cost == about_cost && k < row->card.count; k++)
            fc_markup(&page->main, nullptr,
                      is_cost ? "<p class=\"cost\">%s</p>" : "<span>%s</span> ",
                      row->card.items[k]);
    }
}

static void put_card_facts(struct fc_html_page *page, const struct fc_query_hit *hit,
                           const struct fc_hit_rows *rows)
{
    struct fc_span card = hit->card;
    fc_page_card_certificates(page, &rows->rows);
    fc_markup(&page->main, nullptr, "<p class=\"file-facts\">");
    put_card_rows(page, &rows->rows, false);
    if (hit->has_distance)
        fc_markup(&page->main, nullptr, "<span>%s</span> ", rows->site_note);
    put_names(page, card, FC_CARD_FORMAT, 5);
    put_names(page, card, FC_CARD_LICENSE, 2);
    const char *modified = fc_card_next(&card, FC_CARD_MODIFIED);
    if (modified)
        fc_html_updated(
            &(struct fc_value_writer){&page->main, page->words, page->languages, nullptr},
            modified);
    fc_markup(&page->main, nullptr, "</p>");
}

void fc_page_hit_link(struct fc_html_page *page, const struct fc_query_hit *hit)
{
    /* `provider` falls back to the participant's name. The title uses it only if the entry states a
     * provider at all. */
    struct fc_span provider = fc_title_provider(hit->provider, hit->member);
    const struct fc_title title = {hit->name.text, hit->kind,
                                   hit->provider.len ? provider : hit->provider, hit->key};
    struct fc_buf name = {};
    fc_title_put(&name, page->words, &title);
    char path[FC_API_PAGE_PATH_BYTES];
    fc_api_page_path(&hit->participant, &hit->key_hash, path);
    fc_markup(&page->main, nullptr, "<a href=\"%s%s", page->root, path);
    if (page->currency && strcmp(page->currency, "EUR") != 0)
        fc_markup(&page->main, nullptr, "?currency=%s", page->currency);
    fc_markup(&page->main, nullptr, "\"><bdi");
    fc_markup_language(&page->main, hit->name.language);
    fc_markup(&page->main, nullptr, ">%.*s</bdi></a>", FC_SPAN_ARGS(name));
    fc_buf_finish(&name);
}

void fc_page_hit_more(struct fc_html_page *page, const struct fc_query_hit *hit,
                      const struct fc_hit_rows *rows)
{
    const char *message = fc_word(page->words, "hit.more"), *mark = strstr(message, "{count}");
    const struct fc_span filter = fc_hit_rows_group_filter(rows);
    char count[16];
    if (rows->group.len == 0 || !mark)
        return;
    (void)snprintf(count, sizeof count, "%u", hit->more);
    fc_markup(&page->main, nullptr,
              " <a class=\"siblings\" rel=\"nofollow\" "
              "href=\"%s/search?%.*s&amp;%.*s&amp;sort=%.*s\">%.*s%s%s</a>",
              page->root, FC_SPAN_ARGS(page->link_query), FC_SPAN_ARGS(filter),
              FC_SPAN_ARGS(page->sort), (int)(mark - message), message, count,
              mark + strlen("{count}"));
}

void fc_page_hit_badges(struct fc_html_page *page, const struct fc_query_hit *hit,
                        uint32_t warnings)
{
    fc_page_warnings(page, warnings, nullptr);
    /* A hit from a private view is a decrypted restricted offer. */
    if (hit->view != 0) {
        fc_markup(&page->main, page->words,
                  "<p><span class=\"badge restricted\">{state.restricted}</span></p>");
        page->restricted = true;
    }
    fc_page_verdict_badge(page, hit->verdict);
}

static void put_signer(struct fc_html_page *page, struct fc_span member)
{
    const char *text = fc_word(page->words, "hit.via");
    const char *placeholder = text ? strstr(text, "{name}") : nullptr;
    if (placeholder)
        fc_markup(&page->main, nullptr, " · %.*s%.*s%s", (int)(placeholder - text), text,
                  FC_SPAN_ARGS(member), placeholder + strlen("{name}"));
}

void fc_page_search_hit(struct fc_html_page *page, const struct fc_query_hit *hit,
                        const struct fc_hit_rows *rows, uint32_t warnings)
{
    const struct fc_span provider = fc_title_provider(hit->provider, hit->member);
    fc_markup(&page->main, nullptr, "<li class=\"card hit\"><h2>");
    fc_page_hit_link(page, hit);
    fc_markup(&page->main, nullptr, "</h2>");
    put_card_rows(page, &rows->rows, true);
    if (hit->snippet.text.len > 0) {
        fc_markup(&page->main, nullptr, "<p class=\"snippet\"");
        fc_markup_language(&page->main, hit->snippet.language);
        fc_markup(&page->main, nullptr, ">%.*s</p>", FC_SPAN_ARGS(hit->snippet.text));
    }
    put_card_facts(page, hit, rows);
    fc_page_hit_badges(page, hit, warnings);

    /* With FC_SAID_MEMBER, the hit's country is merely that of the publishing participant. It is
     * not shown beside the name of a different provider. */
    bool hide_country = hit->country_from == FC_SAID_MEMBER && !fc_span_eq(provider, hit->member);
    struct fc_span country = hide_country ? fc_span_str("") : hit->country;
    fc_markup(&page->main, nullptr, "<p class=\"origin\">%.*s%s%.*s", FC_SPAN_ARGS(provider),
              provider.len && country.len ? " · " : "",
              FC_SPAN_ARGS(fc_locale_country_name(page->words, country)));
    if (hit->origin == FC_OFFER_COPY)
        put_signer(page, hit->member);
    fc_markup(&page->main, nullptr, "</p>");
    fc_page_hit_more(page, hit, rows);
    put_hit_reasons(page, hit);
    put_other_publishers(page, hit);
    fc_markup(&page->main, nullptr, "</li>\n");
}
