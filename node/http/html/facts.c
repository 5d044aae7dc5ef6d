#include "node/http/html/facts.h"

#include <stdio.h>
#include <string.h>

#include "node/http/html/title.h"
#include "node/http/html/values.h"
#include "node/http/i18n/locale.h"
#include "node/http/i18n/price.h"
#include "store/util/url.h"

struct list {
    struct fc_html_page *page;
    const struct fc_description *about;
    struct fc_buf rows, value;
    struct fc_value_writer to; /* writes to `value` */
};

static void begin_list(struct list *list, struct fc_html_page *page,
                       const struct fc_description *about)
{
    *list = (struct list){.page = page, .about = about};
    list->to =
        (struct fc_value_writer){&list->value, page->words, page->languages, about->language};
}

static void end_list(struct list *list)
{
    struct fc_buf *out = &list->page->main;
    if (list->rows.len > 0) {
        fc_markup(out, NULL, "<dl class=\"facts card\">\n");
        fc_buf_append(out, list->rows.data, list->rows.len);
        fc_markup(out, NULL, "</dl>\n");
    }
    out->failed |= list->rows.failed;
    fc_buf_finish(&list->rows);
    fc_buf_finish(&list->value);
}

/* Makes a row of the value that was written, unless that is empty. `label`: a message's key. */
static void end_row(struct list *list, const char *label)
{
    if (list->value.len > 0) {
        fc_markup(&list->rows, NULL, "<dt>%s</dt><dd>", fc_word(list->page->words, label));
        fc_buf_append(&list->rows, list->value.data, list->value.len);
        fc_markup(&list->rows, NULL, "</dd>\n");
    }
    list->rows.failed |= list->value.failed;
    fc_buf_clear(&list->value);
}

static void next_line(struct list *list)
{
    if (list->value.len > 0)
        fc_markup(&list->value, NULL, "<br>");
}

static void add_line(struct list *list, const char *text)
{
    if (text) {
        next_line(list);
        fc_html_link(&list->value, text, text);
    }
}

static void text_row(struct list *list, const char *label, const char *text)
{
    add_line(list, text);
    end_row(list, label);
}

static void lines_row(struct list *list, const char *label, struct fc_desc_strings lines)
{
    for (uint32_t i = 0; i < lines.count; i++)
        add_line(list, lines.items[i]);
    end_row(list, label);
}

static void values_row(struct list *list, const char *label, struct fc_desc_values values,
                       enum fc_value_form form, const char *prefix)
{
    fc_html_values(&list->to, values, form, prefix);
    end_row(list, label);
}

static void day_row(struct list *list, const char *label, const char *date)
{
    fc_html_day(&list->to, date);
    end_row(list, label);
}

static const char *text_for(const struct list *list, struct fc_desc_texts texts)
{
    const struct fc_desc_text *text =
        fc_desc_text_for(texts, list->to.reader, list->about->language);
    return text ? text->text : NULL;
}

/* The untagged texts, and those in the language that suits the reader best. */
static void texts_row(struct list *list, const char *label, struct fc_desc_texts texts)
{
    const struct fc_desc_text *best =
        fc_desc_text_for(texts, list->to.reader, list->about->language);
    for (uint32_t i = 0; i < texts.count; i++) {
        const char *language = texts.items[i].language;
        if (!language || (best->language && strcmp(language, best->language) == 0))
            fc_markup(&list->value, NULL, "%s%s", list->value.len > 0 ? ", " : "",
                      texts.items[i].text);
    }
    end_row(list, label);
}

/* -- groups of rows ---------------------------------------------------------------------------- */

static bool is_dataset(const struct fc_description *about)
{
    return about->kind && strcmp(about->kind, "dataset") == 0;
}

/* "Unknown" says nothing, and contradicts a frequency beside it. */
static void frequency_row(struct list *list)
{
    struct fc_desc_values all = list->about->frequencies;
    for (uint32_t i = 0; i < all.count; i++) {
        if (all.items[i].code && strcmp(all.items[i].code->code, "UNKNOWN") == 0)
            continue;
        next_line(list);
        fc_html_values(&list->to, (struct fc_desc_values){&all.items[i], 1}, FC_VALUE_NAME,
                       "frequency");
    }
    end_row(list, "field.frequency");
}

static void data_rows(struct list *list)
{
    const struct fc_description *about = list->about;
    if (about->licenses.count == 0 && is_dataset(about))
        add_line(list, fc_word(list->page->words, about->rights.count + about->terms.count > 0
                                                      ? "license.see_terms"
                                                      : "license.none"));
    values_row(list, "field.license", about->licenses, FC_VALUE_LINK, "license");
    values_row(list, "field.access_rights", about->access_rights, FC_VALUE_NAME, "access");
    day_row(list, "field.modified", about->modified);
    if (about->issued)
        day_row(list, is_dataset(about) ? "field.published" : "field.issued", about->issued);
    else
        day_row(list, "field.valid_from", about->valid_from);
    frequency_row(list);
    for (uint32_t i = 0; i < about->period_count; i++) {
        next_line(list);
        fc_html_day(&list->to, about->periods[i].start);
        fc_markup(&list->value, NULL, "%s – ", about->periods[i].start ? "" : "…");
        fc_html_day(&list->to, about->periods[i].end ? about->periods[i].end : "…");
    }
    end_row(list, "field.period");
    values_row(list, "field.coverage", about->places, FC_VALUE_PLACE, NULL);
}

static void service_rows(struct list *list)
{
    const struct fc_description *about = list->about;
    fc_page_price(&about->price, list->page->words, &list->value);
    if (!about->price.amount && about->free == FC_DESC_YES)
        fc_markup(&list->value, list->page->words, "{price.free}");
    add_line(list, about->price.details);
    end_row(list, "field.price");
    values_row(list, "field.labels", about->certifications, FC_VALUE_NAME, NULL);
    fc_html_places(&list->to, about->hosting);
    end_row(list, "field.locations");
}

static void terms_rows(struct list *list)
{
    const struct fc_description *about = list->about;
    values_row(list, "field.audience", about->audiences, FC_VALUE_NAME, NULL);
    lines_row(list, "field.terms", about->terms);
    fc_html_rules(&list->to, about->conditions);
    end_row(list, "field.conditions");
    values_row(list, "field.rights", about->rights, FC_VALUE_LINK, NULL);
    values_row(list, "field.data_protection", about->data_protection, FC_VALUE_NAME, "regime");
    if (about->personal_data != FC_DESC_UNKNOWN)
        text_row(list, "field.personal_data",
                 fc_word(list->page->words, about->personal_data == FC_DESC_YES
                                                ? "offer.personal_yes"
                                                : "offer.personal_no"));
    values_row(list, "field.legislation", about->legislation, FC_VALUE_LINK, NULL);
    values_row(list, "field.hvd", about->hvd_categories, FC_VALUE_NAME, "hvd");
    day_row(list, "field.valid_until", about->valid_until);
}

static void content_rows(struct list *list)
{
    const struct fc_description *about = list->about;
    const struct fc_bbox *box = about->bbox;
    char corners[96];
    values_row(list, "field.formats", about->formats, FC_VALUE_FORMAT, NULL);
    values_row(list, "field.standards", about->standards, FC_VALUE_LINK, NULL);
    values_row(list, "field.languages", about->languages, FC_VALUE_TONGUE, NULL);
    if (box) {
        snprintf(corners, sizeof corners, "%g, %g, %g, %g", box->west, box->south, box->east,
                 box->north);
        text_row(list, "field.bbox", corners);
    }
    text_row(list, "provenance.version", about->version);
    texts_row(list, "field.alternative", about->alternative_titles);
    lines_row(list, "field.identifiers", about->identifiers);
    values_row(list, "field.themes", about->themes, FC_VALUE_THEME, NULL);
    texts_row(list, "field.keywords", about->keywords);
}

/* The provider, with a link to all its offers; many documents have only a name. */
static void provider_row(struct list *list, struct fc_span shown, struct fc_span member)
{
    const struct fc_desc_agent *provider = &list->about->provider;
    const struct fc_desc_text *own = fc_desc_text_for(provider->names, NULL, list->about->language);
    const char *id = provider->iri ? provider->iri : own ? own->text : NULL;
    struct fc_buf encoded = {0};
    if (own)
        shown = fc_title_provider(fc_span_str(text_for(list, provider->names)), member);
    if (!id || shown.len == 0)
        return;
    fc_percent_encode(fc_span_str(id), &encoded);
    fc_markup(&list->value, NULL, "<a href=\"%s/provider?id=%.*s\">%.*s</a>", list->page->root,
              TEXT(encoded), TEXT(shown));
    fc_buf_finish(&encoded);
    end_row(list, "field.provider");
}

/* The address is percent-encoded, so that it cannot add recipients or parameters. */
static void add_contact(struct list *list, const char *scheme, const char *address)
{
    char escape[4];
    if (!address)
        return;
    next_line(list);
    fc_markup(&list->value, NULL, "<a href=\"%s", scheme);
    for (const char *at = address; *at; at++) {
        snprintf(escape, sizeof escape, strchr("%?#&=,; ", *at) ? "%%%02X" : "%c",
                 (unsigned char)*at);
        fc_markup(&list->value, NULL, "%s", escape);
    }
    fc_markup(&list->value, NULL, "\">%s</a>", address);
}

static void agent_rows(struct list *list, struct fc_span provider, struct fc_span member)
{
    const struct fc_description *about = list->about;
    const char *publisher = text_for(list, about->publisher.names);
    const char *provider_name = text_for(list, about->provider.names);
    const char *country = about->country ? about->country : about->provider.country;
    provider_row(list, provider, member);
    for (uint32_t i = 0; about->several_providers && i < about->providers.count; i++)
        if (about->providers.items != about->creators.items)
            add_line(list, text_for(list, about->providers.items[i].names));
    if (!about->several_providers && publisher &&
        !(provider_name && strcmp(publisher, provider_name) == 0))
        add_line(list, publisher);
    end_row(list, "field.publisher");
    for (uint32_t i = 0; i < about->creators.count; i++)
        add_line(list, text_for(list, about->creators.items[i].names));
    end_row(list, "field.creators");
    add_line(list, about->street);
    add_line(list, about->postcode);
    add_line(list, about->locality);
    end_row(list, "field.address");
    fc_html_places(&list->to, (struct fc_desc_strings){&country, country != NULL});
    end_row(list, "field.country");
    lines_row(list, "field.registration", about->registration_numbers);
    for (uint32_t i = 0; i < about->contacts.count; i++) {
        const struct fc_desc_agent *contact = &about->contacts.items[i];
        add_line(list, text_for(list, contact->names));
        add_contact(list, "mailto:", contact->email);
        add_contact(list, "tel:", contact->phone);
        add_line(list, contact->url);
    }
    end_row(list, "field.contact");
}

/* -- the lists --------------------------------------------------------------------------------- */

void fc_page_key_facts(struct fc_html_page *page, const struct fc_description *about)
{
    struct list list;
    begin_list(&list, page, about);
    (is_dataset(about) ? data_rows : service_rows)(&list);
    end_list(&list);
}

void fc_page_facts(struct fc_html_page *page, const struct fc_description *about,
                   struct fc_span provider, struct fc_span member)
{
    struct list list;
    begin_list(&list, page, about);
    agent_rows(&list, provider, member);
    if (about->distribution_count == 0 || !is_dataset(about))
        lines_row(&list, "field.endpoint", about->endpoints);
    lines_row(&list, "field.documentation", about->documentation);
    lines_row(&list, "field.homepage", about->homepages);
    (is_dataset(about) ? service_rows : data_rows)(&list);
    terms_rows(&list);
    content_rows(&list);
    end_list(&list);
}

static void code_row(struct list *list, const char *label, const char *text)
{
    if (text)
        fc_markup(&list->value, NULL, "<code>%s</code>", text);
    end_row(list, label);
}

void fc_page_negotiation(struct fc_html_page *page, const struct fc_description *about,
                         const struct fc_json_value *negotiation)
{
    const char *connector =
        negotiation ? fc_json_get_text(negotiation, "connector") : about->connector;
    const struct fc_json_value *offers = fc_json_get(negotiation, "offer_ids");
    struct list list;
    if (!connector)
        return;
    if (negotiation)
        fc_markup(&page->main, page->words, "<p>{offer.negotiate}</p>\n");
    begin_list(&list, page, about);
    code_row(&list, "field.connector", connector);
    code_row(&list, "field.participant_id", fc_json_get_text(negotiation, "participant_id"));
    code_row(&list, "field.dataset_id", fc_json_get_text(negotiation, "asset_id"));
    for (size_t i = 0; i < fc_json_count(offers); i++)
        code_row(&list, "field.offer_id", fc_json_as_text(fc_json_at(offers, i)));
    end_list(&list);
}
