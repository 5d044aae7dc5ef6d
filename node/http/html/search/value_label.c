#include "node/http/html/search/value_label.h"

#include "node/control/i18n/locale.h"
#include "node/control/i18n/title.h"
#include "node/control/rows/gpu_name.h"
#include "node/control/rows/value_names.h"
#include "node/control/search/labels.h"

static const char *unless_empty(struct fc_html_page *page, struct fc_span text)
{
    return text.len > 0 ? fc_page_copy(page, text) : nullptr;
}

/* The index stores URLs without their scheme, as in "example.org/terms". */
static const char *unless_address(struct fc_html_page *page, struct fc_span name)
{
    struct fc_span rest = name;
    const struct fc_span host = fc_span_take(&rest, '/');
    const bool is_address =
        memchr(host.data, '.', host.len) && fc_title_provider(host, fc_span(nullptr, 0)).len == 0;
    return is_address ? nullptr : unless_empty(page, name);
}

/* Translates an INSPIRE theme or an ISO topic category. Only INSPIRE's "ad" means addresses. */
static const char *theme_label(struct fc_html_page *page, const struct fc_query_value *value,
                               struct fc_span name)
{
    const char *text = fc_page_copy(page, name);
    const bool is_foreign_code =
        name.len == 2 && value->iri.len > 0 && !fc_span_contains(value->iri, "inspire");
    const char *message = fc_search_value_message(page->words, FC_QUERY_THEME, name);
    if (!message && !is_foreign_code)
        message = fc_word_of(page->words, "theme", name);
    if (message)
        return message;
    const bool is_code = text[strspn(text, "0123456789")] == '\0' || strncmp(text, "c_", 2) == 0;
    return value->iri.len > 0 || is_code ? nullptr : text;
}

const char *fc_page_value_label(struct fc_html_page *page, enum fc_query_field field,
                                const struct fc_query_value *value)
{
    const struct fc_span name = value->name.len > 0 ? value->name : value->value;
    const char *message = fc_search_value_message(page->words, field, value->value);
    const bool has_other =
        field == FC_QUERY_ACCESS || field == FC_QUERY_HVD || field == FC_QUERY_CATEGORY;
    struct fc_buf gpu = {};
    if (has_other && fc_span_eq(value->value, fc_span_str("other")))
        return fc_word(page->words, "kind.other");
    if (message)
        return message;
    if (field == FC_QUERY_PLACE || field == FC_QUERY_HOSTING || field == FC_QUERY_JURISDICTION ||
        fc_query_is_set(field))
        return unless_empty(page, fc_value_place_name(page->words, name));
    if (field == FC_QUERY_COUNTRY)
        return fc_page_country(page, value->value);
    if (field == FC_QUERY_LANGUAGE)
        return fc_page_copy(page, fc_locale_language_name(page->words, value->value));
    if (field == FC_QUERY_LICENSE && fc_span_eq(name, fc_span_str("Public domain")))
        return fc_word(page->words, "license.public-domain");
    if (field == FC_QUERY_LICENSE || field == FC_QUERY_LEGISLATION)
        return unless_address(page, name);
    if (field == FC_QUERY_PROVIDER)
        return unless_empty(page, fc_title_provider(name, fc_span(nullptr, 0)));
    if (field == FC_QUERY_THEME)
        return theme_label(page, value, name);
    if (field != FC_QUERY_GPU)
        return fc_page_copy(page, name);
    fc_gpu_name_append(value->value, &gpu);
    return fc_page_take(page, &gpu);
}

const char *fc_page_value_text(struct fc_html_page *page, enum fc_query_field field,
                               const struct fc_query_value *value)
{
    const char *label = fc_page_value_label(page, field, value);
    return label ? label : fc_page_copy(page, value->name.len > 0 ? value->name : value->value);
}
