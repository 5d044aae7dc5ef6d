#include "node/http/html/search/unjudged.h"

#include <stdio.h>
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/search/filters.h"
#include "node/http/html/search/chips.h"
#include "node/http/html/search/column_choice.h"
#include "store/util/append.h"

/* Appends a message with the values in place of {n} and {what}, and {meant} as code. */
static void put_message(struct fc_html_page *page, const char *key, uint64_t count,
                        const char *value)
{
    struct fc_buf number = {};
    struct fc_span rest = fc_span_str(fc_word(page->words, key));
    fc_locale_append_money(page->words, (double)count, nullptr, &number);
    while (rest.len > 0) {
        fc_markup_text(&page->main, fc_span_take(&rest, '{'));
        const struct fc_span name = fc_span_take(&rest, '}');
        if (fc_span_eq(name, fc_span_str("n")))
            fc_markup_text(&page->main, fc_buf_span(&number));
        else if (fc_span_eq(name, fc_span_str("meant")))
            fc_markup(&page->main, nullptr, "<code>%s</code>", value);
        else if (name.len > 0)
            fc_markup(&page->main, nullptr, "%s", value);
    }
    page->main.failed |= number.failed;
    fc_buf_finish(&number);
}

static void put_note(struct fc_html_page *page, const struct fc_query_fault *note)
{
    char key[48];
    if (!note->text[0])
        return;
    (void)snprintf(key, sizeof key, "note.%s", fc_query_note_name(note->note));
    fc_markup(&page->main, nullptr, "<p class=\"small\">");
    if (fc_word(page->words, key))
        put_message(page, key, 0, note->meant ? note->meant : "");
    else
        fc_markup(&page->main, nullptr, "<span lang=\"en\">%s</span>", note->text);
    fc_markup(&page->main, nullptr, "</p>\n");
}

/* -- offers that state nothing ----------------------------------------------------------------- */

enum { LABEL_BYTES = 128 };

/* English has the label within a sentence, and the other languages after a colon. An abbreviation
 * keeps its capitals. */
static const char *in_sentence(const struct fc_html_page *page, enum fc_query_field field,
                               char out[LABEL_BYTES])
{
    (void)snprintf(out, LABEL_BYTES, "%s", fc_search_label_fact(page->words, field));
    if (strcmp(fc_words_language(page->words), "en") == 0 && out[0] >= 'A' && out[0] <= 'Z' &&
        out[1] >= 'a')
        out[0] = (char)(out[0] - 'A' + 'a');
    return out;
}

/* Opens a link to this search, with `unstated` as that parameter. */
static void begin_link(struct fc_html_page *page, const char *unstated)
{
    struct fc_buf address = {};
    const struct fc_search_change change = {.removed_kinds = 1U << FC_SEARCH_UNSTATED};
    fc_page_search_query_string(page, change, &address);
    fc_search_query_string_add(&address, "unstated", fc_span_str(unstated));
    fc_markup(&page->main, nullptr,
              "<a class=\"unstated\" rel=\"nofollow\" href=\"%s/search?%.*s\">", page->root,
              FC_SPAN_ARGS(address));
    page->main.failed |= address.failed;
    fc_buf_finish(&address);
}

static void put_stricter_filter(struct fc_html_page *page, const char *filter)
{
    char key[48];
    (void)snprintf(key, sizeof key, "facet.name.%s-only", filter);
    fc_markup(&page->main, page->words, " · {unstated.stricter} %s (<code>%s-only:</code>)",
              fc_word(page->words, key), filter);
}

static void put_count(struct fc_html_page *page, const struct fc_query_unstated *unstated)
{
    char key[48], label[LABEL_BYTES];
    const enum fc_query_field field = unstated->field;
    /* Only English words these messages by number. */
    (void)snprintf(key, sizeof key, "unstated.%s.%s",
                   unstated->is_included ? "included" : "left_out",
                   unstated->count == 1 ? "one" : "other");
    fc_markup(&page->main, nullptr, "<p class=\"small\">");
    begin_link(page, fc_query_field_name(field));
    put_message(page, key, unstated->count, in_sentence(page, field, label));
    fc_markup(&page->main, nullptr, "</a>");
    if (unstated->is_included && (field == FC_QUERY_HOSTING || field == FC_QUERY_JURISDICTION))
        put_stricter_filter(page, fc_query_field_name(field));
    fc_markup(&page->main, nullptr, "</p>\n");
}

static void put_listing_notice(struct fc_html_page *page, enum fc_query_field field)
{
    char label[LABEL_BYTES];
    fc_markup(&page->main, nullptr, "<p><strong>");
    put_message(page, "unstated.shown", 0, in_sentence(page, field, label));
    fc_markup(&page->main, nullptr, "</strong></p>\n");
}

/* -- the currency ------------------------------------------------------------------------------ */

static bool has_monthly_costs(const struct fc_query_result *result)
{
    for (uint32_t i = 0; i < result->hit_count; i++)
        if (result->hits[i].monthly.len > 0)
            return true;
    return false;
}

static void put_currency_form(struct fc_html_page *page, unsigned chosen,
                              const struct fc_rates *rates)
{
    fc_markup(&page->main, nullptr, "<form action=\"%s/search\" class=\"row currency\">",
              page->root);
    fc_page_search_hidden_fields(page, 1U << FC_SEARCH_CURRENCY);
    fc_page_columns_hidden_fields(page);
    fc_markup(&page->main, page->words,
              "<label for=\"plain-currency\" class=\"small muted\">{search.currency}</label> "
              "<select class=\"field\" id=\"plain-currency\" name=\"currency\">");
    for (unsigned rank = FC_EURO_RANK; fc_currency_of_rank(rank); rank++)
        if (rates->per_euro[rank] > 0 || rank == chosen)
            fc_markup(&page->main, nullptr, "<option%s>%s</option>",
                      rank == chosen ? " selected" : "", fc_currency_of_rank(rank));
    fc_markup(&page->main, page->words,
              "</select> <button class=\"button small\">{filter.apply}</button></form>\n");
}

void fc_page_unjudged(struct fc_html_page *page, const struct fc_query *query,
                      const struct fc_query_result *result)
{
    put_note(page, &result->note);
    if (query->unstated != FC_QUERY_ANY)
        put_listing_notice(page, query->unstated);
    for (uint32_t i = 0; i < result->unstated_count; i++)
        put_count(page, &result->unstated[i]);
    if (result->exchange.state == FC_EXCHANGE_CURRENT && has_monthly_costs(result))
        put_currency_form(page, query->currency, &result->exchange.rates);
}
