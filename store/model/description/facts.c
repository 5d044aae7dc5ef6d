/* Flattens a description into facts, for the API and the pages. A fact is a field of facts.h with
 * one text, such as (FC_FACT_FORMATS, "CSV"). A field with several values has several facts in a
 * row. */
#include "store/model/description/buyer_filters.h"
#include "store/model/description/describer.h"
#include "store/model/description/machine_json.h"
#include "store/model/description/origin.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/json/json.h"
#include "store/util/text/theme.h"

struct facts {
    struct fc_describer *describer;
    struct fc_desc_list list;
};

static void add_tagged_fact(struct facts *facts, enum fc_document_field field, const char *language,
                            const char *text)
{
    size_t bytes_max = field == FC_FACT_DESCRIPTIONS ? FC_SUMMARY_DESCRIPTION_BYTES_MAX
                                                     : FC_SUMMARY_FIELD_BYTES_MAX;
    struct fc_document_fact fact = {.field = (int)field,
                                    .text = fc_summary_truncate(facts->describer, text, bytes_max),
                                    .days = FC_ALL_DAYS};
    if (fact.text && fact.text[0]) {
        memcpy(fact.language, language, strnlen(language, sizeof fact.language - 1));
        fc_desc_append(facts->describer, &facts->list, &fact, sizeof fact);
    }
}

static void add_fact(struct facts *facts, enum fc_document_field field, const char *text)
{
    add_tagged_fact(facts, field, "", text);
}

static void add_strings(struct facts *facts, enum fc_document_field field,
                        struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++)
        add_fact(facts, field, strings.items[i]);
}

static struct fc_desc_strings first_of(struct fc_desc_strings strings)
{
    if (strings.count > 1)
        strings.count = 1;
    return strings;
}

static int compare_languages(const void *a, const void *b)
{
    return strcmp(((const struct fc_desc_text *)a)->language,
                  ((const struct fc_desc_text *)b)->language);
}

/* Adds the first text in each language. */
static void add_texts(struct facts *facts, enum fc_document_field field, struct fc_desc_texts texts)
{
    struct fc_desc_list tagged = {};
    for (uint32_t i = 0; i < texts.count; i++)
        if (texts.items[i].language)
            fc_desc_append(facts->describer, &tagged, &texts.items[i], sizeof texts.items[i]);
    fc_desc_dedup(facts->describer, &tagged, sizeof *texts.items, compare_languages);
    const struct fc_desc_text *items = tagged.items;
    for (uint32_t i = 0; i < tagged.count; i++)
        add_tagged_fact(facts, field, items[i].language, items[i].text);
}

static const char *local_name(const char *text)
{
    return fc_iri_ok(text) ? fc_iri_local(text) : text;
}

/* Returns how a value is written in a fact of this field, or NULL to leave it out. */
static const char *fact_text_of(const struct fc_describer *describer, enum fc_document_field field,
                                const struct fc_desc_value *value)
{
    const char *label = fc_summary_label(describer, value);
    if (value->code)
        return value->code->code;
    /* A place that is a country has its two-letter code as its first label. */
    if (field == FC_FACT_COVERAGE && value->labels.count > 0) {
        const char *first = value->labels.items[0].text;
        return strlen(first) == 2 && fc_country_find(fc_span_str(first)) ? first : label;
    }
    if (field == FC_FACT_LANGUAGES)
        return fc_language_ok(local_name(label)) ? local_name(label) : nullptr;
    /* In these fields, the last segment of an unknown IRI stands in for the code. */
    bool coded = field == FC_FACT_ACCESS || field == FC_FACT_FORMATS || field == FC_FACT_FREQUENCY;
    return coded ? local_name(label) : label;
}

static void add_values(struct facts *facts, enum fc_document_field field,
                       struct fc_desc_values values)
{
    struct fc_desc_list names = {};
    for (uint32_t i = 0; i < values.count; i++)
        fc_desc_add_string(facts->describer, &names,
                           fact_text_of(facts->describer, field, &values.items[i]));
    struct fc_desc_strings strings = fc_desc_dedup_strings(facts->describer, &names);
    const bool is_single_valued = field == FC_FACT_ACCESS || field == FC_FACT_FREQUENCY;
    add_strings(facts, field, is_single_valued ? first_of(strings) : strings);
}

static void add_flag(struct facts *facts, enum fc_document_field field, enum fc_desc_flag flag)
{
    if (flag != FC_DESC_UNKNOWN)
        add_fact(facts, field, flag == FC_DESC_YES ? "true" : "false");
}

/* A date that cannot be read is shown as it is written. */
static void add_date(struct facts *facts, enum fc_document_field field, const char *date,
                     enum fc_property property)
{
    add_fact(facts, field,
             date ? date
                  : fc_desc_first_scalar(facts->describer, facts->describer->subject, property));
}

/* Adds one contact, merged from all. A name that is really an e-mail address or an IRI is skipped,
 * and a contact's own IRI serves as its URL if none is stated. */
static void add_contact(struct facts *facts)
{
    const struct fc_description *about = facts->describer->result;
    struct fc_desc_agent merged = {};
    const char *name = nullptr;
    const char *web_iri = nullptr;
    /* Going backwards leaves each detail from the first contact that has it. */
    for (uint32_t i = about->contacts.count; i-- > 0;) {
        const struct fc_desc_agent *contact = &about->contacts.items[i];
        const struct fc_desc_text *text =
            fc_desc_text_for(contact->names, nullptr, about->language);
        name = text && !strchr(text->text, '@') && !fc_iri_ok(text->text) ? text->text : name;
        if (contact->email)
            merged.email = contact->email;
        if (contact->phone)
            merged.phone = contact->phone;
        if (contact->url)
            merged.url = contact->url;
        web_iri = fc_desc_is_web_url(contact->iri) ? contact->iri : web_iri;
    }
    add_fact(facts, FC_FACT_CONTACT, name);
    add_fact(facts, FC_FACT_EMAIL, merged.email);
    add_fact(facts, FC_FACT_PHONE, merged.phone);
    add_fact(facts, FC_FACT_CONTACT_URL, merged.url ? merged.url : web_iri);
}

static void add_jurisdictions(struct facts *facts, struct fc_desc_jurisdictions all)
{
    struct fc_desc_list countries = {};
    for (uint32_t i = 0; i < all.count; i++)
        fc_desc_add_string(facts->describer, &countries, all.items[i].country);
    add_strings(facts, FC_FACT_JURISDICTIONS, fc_desc_dedup_strings(facts->describer, &countries));
}

static void add_dated_fact(struct facts *facts, enum fc_document_field field, const char *text,
                           struct fc_days days)
{
    const uint32_t count = facts->list.count;
    add_fact(facts, field, text);
    if (facts->list.count > count)
        ((struct fc_document_fact *)facts->list.items)[count].days = days;
}

/* On any one day, each of these fields has at most one fact. */
static void add_main_charges(struct facts *facts, struct fc_price_periods prices)
{
    for (uint32_t i = 0; i < prices.count; i++) {
        const struct fc_price_period *period = &prices.items[i];
        char amount[FC_CHARGE_AMOUNT_BYTES];
        if (!period->main_charge)
            continue;
        const char *text = fc_charge_amount_text(period->main_charge, amount);
        add_dated_fact(facts, FC_FACT_PRICE, fc_desc_copy(facts->describer, text, strlen(text)),
                       period->days);
        add_dated_fact(facts, FC_FACT_CURRENCY, period->main_charge->currency, period->days);
        add_dated_fact(facts, FC_FACT_PRICE_UNIT, period->main_charge->written_unit, period->days);
    }
}

static void add_spot_marks(struct facts *facts, struct fc_price_periods prices)
{
    for (uint32_t i = 0; i < prices.count; i++) {
        const struct fc_price_period *period = &prices.items[i];
        if (period->main_plan && fc_price_plan_is_interruptible(period->main_plan))
            add_dated_fact(facts, FC_FACT_INTERRUPTIBLE, "true", period->days);
    }
}

/* Destroys `json`. */
static void add_json_fact(struct facts *facts, enum fc_document_field field, struct fc_json *json,
                          struct fc_days days)
{
    struct fc_describer *describer = facts->describer;
    struct fc_buf text = {};
    describer->failed |= fc_json_write(json, &text) != FC_OK;
    const struct fc_document_fact fact = {
        .field = (int)field,
        .text = describer->failed ? nullptr : fc_desc_copy(describer, (char *)text.data, text.len),
        .days = days};
    if (fact.text)
        fc_desc_append(describer, &facts->list, &fact, sizeof fact);
    fc_buf_finish(&text);
    fc_json_destroy(json);
}

static void add_machine(struct facts *facts, const struct fc_description *about)
{
    if (!fc_machine_is_described(about))
        return;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_machine_json(json, about, true);
    fc_json_end(json);
    add_json_fact(facts, FC_FIELD_MACHINE, json, FC_ALL_DAYS);
    for (uint32_t i = 0; i < about->site_count; i++)
        if (about->sites[i].has_point)
            add_fact(facts, FC_FIELD_POINT,
                     fc_desc_printf(facts->describer, "%.6f %.6f", about->sites[i].point.latitude,
                                    about->sites[i].point.longitude));
}

static void add_monthly(struct facts *facts, const struct fc_price_period *period)
{
    const struct fc_monthly monthly = fc_desc_monthly(facts->describer->result, period);
    if (!monthly.is_known)
        return;
    struct fc_json *json = fc_json_create();
    fc_monthly_json(json, nullptr, &monthly);
    add_json_fact(facts, FC_FIELD_MONTHLY, json, period->days);
}

static void add_monthly_costs(struct facts *facts, struct fc_price_periods prices)
{
    if (prices.count == 0)
        add_monthly(facts, fc_price_period_on(prices, 0));
    for (uint32_t i = 0; i < prices.count; i++)
        add_monthly(facts, &prices.items[i]);
}

/* In the order of FC_FACT_TABLE. */
static void add_table_facts(struct facts *facts, const struct fc_description *about)
{
    add_texts(facts, FC_FACT_NAMES, about->titles);
    add_texts(facts, FC_FACT_DESCRIPTIONS, about->descriptions);
    add_values(facts, FC_FACT_AUDIENCE, about->audiences);
    add_main_charges(facts, about->prices);
    add_fact(facts, FC_FACT_PRICING, about->pricing);
    add_flag(facts, FC_FACT_FREE, about->free);
    add_values(facts, FC_FACT_CERTIFIED, about->certifications);
    add_values(facts, FC_FACT_CATEGORIES, about->categories);
    add_jurisdictions(facts, about->jurisdictions);
    add_flag(facts, FC_FACT_EXIT, fc_desc_has_exit_terms(about) ? FC_DESC_YES : FC_DESC_UNKNOWN);
    add_values(facts, FC_FACT_CONFORMS, about->standards);
    add_strings(facts, FC_FACT_CONDITIONS, about->conditions);
    add_strings(facts, FC_FACT_LOCATIONS, about->hosting);
    add_values(facts, FC_FACT_PROTECTION, about->data_protection);
    add_flag(facts, FC_FACT_PERSONAL, about->personal_data);
    add_values(facts, FC_FACT_COVERAGE, about->places);
    add_values(facts, FC_FACT_ACCESS, about->access_rights);
    add_values(facts, FC_FACT_FORMATS, about->formats);
    add_values(facts, FC_FACT_FREQUENCY, about->frequencies);
    add_values(facts, FC_FACT_LANGUAGES, about->languages);
    add_date(facts, FC_FACT_ISSUED, about->issued, FC_PROP_ISSUED);
    add_date(facts, FC_FACT_MODIFIED, about->modified, FC_PROP_MODIFIED);
    add_strings(facts, FC_FACT_HOMEPAGE, first_of(about->homepages));
    add_strings(facts, FC_FACT_DOCUMENTATION, first_of(about->documentation));
    add_fact(facts, FC_FACT_CONNECTOR, about->connector);
    add_fact(facts, FC_FACT_OFFER_ID, about->offer_id);
    add_contact(facts);
    add_strings(facts, FC_FACT_REGISTRATION, about->registration_numbers);
    add_fact(facts, FC_FACT_STREET, about->street);
    add_fact(facts, FC_FACT_POSTCODE, about->postcode);
    add_fact(facts, FC_FACT_LOCALITY, about->locality);
    add_spot_marks(facts, about->prices);
}

/* Adds the themes under the names that they have in facets. */
static void add_themes(struct facts *facts, const struct fc_document *document)
{
    struct fc_desc_list names = {};
    for (uint32_t i = 0; i < document->theme_count; i++) {
        const char *theme = local_name(document->themes[i]);
        const char *code = fc_theme_find(fc_span_str(theme));
        fc_desc_add_string(facts->describer, &names,
                           code ? fc_theme_english(fc_span_str(code)) : theme);
    }
    add_strings(facts, FC_FIELD_THEMES, fc_desc_dedup_strings(facts->describer, &names));
}

/* Sets `out->facts`. `stored` is true for an entry that has been published. It then also gets the
 * facts that only search results and revocation checks use. */
static void add_origin(struct facts *facts, const struct fc_document *document)
{
    struct fc_origin_marks marks;
    char text[FC_ORIGIN_TEXT_BYTES];
    fc_origin_marks_of_offer(document, &marks);
    fc_origin_marks_to_text(&marks, text);
    if (marks.names_provider || marks.count > 0)
        add_fact(facts, FC_FIELD_ORIGIN, fc_desc_copy(facts->describer, text, strlen(text)));
    add_fact(facts, FC_FIELD_LIST, document->about.list);
}

void fc_summary_facts(struct fc_describer *describer, struct fc_document *out, bool stored)
{
    struct facts facts = {.describer = describer};
    if (stored)
        add_strings(&facts, FC_FIELD_STATUS, fc_summary_statuses(describer));
    add_table_facts(&facts, describer->result);
    if (stored) {
        add_fact(&facts, FC_FIELD_LICENSE, out->license);
        add_strings(&facts, FC_FIELD_IDENTIFIER, first_of(describer->result->identifiers));
        add_strings(&facts, FC_FIELD_SOURCE, describer->result->sources);
        add_machine(&facts, describer->result);
        add_origin(&facts, out);
        add_monthly_costs(&facts, describer->result->prices);
        add_themes(&facts, out);
        add_fact(&facts, FC_FIELD_ENDPOINT, out->endpoint);
    }
    out->facts = facts.list.items;
    out->fact_count = facts.list.count;
}
