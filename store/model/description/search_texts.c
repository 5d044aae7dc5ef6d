#include "store/model/description/search_texts.h"

#include "store/model/description/describer.h"
#include "store/model/description/document.h"
#include "store/model/document/text.h"
#include "store/util/text.h"
#include "store/util/url.h"

struct sink {
    void (*each)(void *ctx, const struct fc_document_text *text);
    void *ctx;
    size_t bytes_left;
};

static void emit(struct sink *sink, enum fc_document_tier tier, const char *text,
                 const char *language)
{
    if (!text || sink->bytes_left == 0)
        return;
    struct fc_span span = fc_span_str(text);
    if (span.len > sink->bytes_left) {
        span.len = fc_utf8_fit(span, sink->bytes_left);
        sink->bytes_left = span.len; /* so that nothing follows a truncated text */
    }
    sink->bytes_left -= span.len;
    if (span.len > 0)
        sink->each(sink->ctx, &(struct fc_document_text){tier, language, span});
}

static void emit_texts(struct sink *sink, enum fc_document_tier tier, struct fc_desc_texts texts)
{
    for (uint32_t i = 0; i < texts.count && sink->bytes_left > 0; i++)
        if (!fc_iri_ok(texts.items[i].text))
            emit(sink, tier, texts.items[i].text, texts.items[i].language);
}

/* Emits only the last segment of a web URL, but all of any other identifier ("doi:10.1/2"). */
static void emit_strings(struct sink *sink, enum fc_document_tier tier,
                         struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++) {
        const char *text = strings.items[i];
        bool is_url = fc_url_is_web(fc_span_str(text));
        emit(sink, tier, is_url ? fc_iri_local(text) : text, nullptr);
    }
}

/* Emits the values' labels. For keywords, such as themes, the last segment of the IRI is searched
 * too. */
static void emit_values(struct sink *sink, enum fc_document_tier tier, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        emit_texts(sink, tier, value->labels);
        if (value->iri && tier == FC_TIER_KEYWORD)
            emit(sink, tier, fc_iri_local(value->iri), nullptr);
    }
}

/* Emits each legal act's IRI, and its number ("2023/138") unless the IRI contains that. People
 * search for acts in both ways. */
static void emit_legislation(struct sink *sink, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        emit(sink, FC_TIER_DETAIL, value->iri, nullptr);
        if (value->code && !(value->iri && strstr(value->iri, value->code->code)))
            emit(sink, FC_TIER_DETAIL, value->code->code, nullptr);
    }
}

static void emit_agent(struct sink *sink, const struct fc_desc_agent *agent)
{
    emit_texts(sink, FC_TIER_PROVIDER, agent->names);
    emit_texts(sink, FC_TIER_PROVIDER, agent->aliases);
    emit(sink, FC_TIER_PROVIDER, agent->iri, nullptr);
}

static void emit_agents(struct sink *sink, const struct fc_description *about)
{
    struct fc_desc_agents providers = about->providers;
    for (uint32_t i = 0; i < providers.count; i++)
        emit_agent(sink, &providers.items[i]);
    /* Skip the publisher if it is the first provider. That is then a copy of it, so the pointers
     * are equal. */
    if (providers.count > 0 && (about->publisher.names.items != providers.items[0].names.items ||
                                about->publisher.iri != providers.items[0].iri)) {
        emit_agent(sink, &about->publisher);
    }
    for (uint32_t i = 0; i < about->creators.count; i++)
        emit_agent(sink, &about->creators.items[i]);
}

static void emit_prose(struct sink *sink, const char *text)
{
    if (text && !fc_iri_ok(text))
        emit(sink, FC_TIER_DETAIL, text, nullptr);
}

static void emit_offer_terms(struct sink *sink, const struct fc_description *about)
{
    for (uint32_t i = 0; i < about->certificates.count; i++)
        emit_prose(sink, about->certificates.items[i].auditor);
    for (uint32_t i = 0; i < about->jurisdictions.count; i++)
        emit_prose(sink, about->jurisdictions.items[i].party);
    for (size_t term = 0; term < FC_EXIT_TERMS; term++)
        for (uint32_t i = 0; i < about->exit_terms[term].count; i++)
            emit_prose(sink, about->exit_terms[term].items[i]);
    for (uint32_t i = 0; i < about->plans.count; i++) {
        const struct fc_price_plan *plan = &about->plans.items[i];
        emit_prose(sink, plan->name);
        for (uint32_t k = 0; k < plan->count; k++) {
            emit_prose(sink, plan->charges[k]->name);
            emit_prose(sink, plan->charges[k]->conditions.option);
        }
    }
}

static void emit_details(struct sink *sink, const struct fc_description *about)
{
    const struct fc_desc_values values[] = {
        about->places,        about->audiences,   about->licenses,       about->rights,
        about->access_rights, about->legislation, about->data_protection};
    const char *const texts[] = {about->street, about->postcode, about->locality, about->pricing};
    emit_strings(sink, FC_TIER_DETAIL, about->identifiers);
    emit_strings(sink, FC_TIER_DETAIL, about->registration_numbers);
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++)
        emit_values(sink, FC_TIER_DETAIL, values[i]);
    emit_legislation(sink, about->legislation);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        emit_prose(sink, texts[i]);
    for (uint32_t i = 0; i < about->terms.count; i++)
        emit_prose(sink, about->terms.items[i]);
    emit_offer_terms(sink, about);
    for (uint32_t i = 0; i < about->contacts.count; i++)
        emit_texts(sink, FC_TIER_DETAIL, about->contacts.items[i].names);
    for (uint32_t i = 0; i < about->distribution_count; i++) {
        emit_texts(sink, FC_TIER_DETAIL, about->distributions[i].titles);
        emit_texts(sink, FC_TIER_DETAIL, about->distributions[i].descriptions);
    }
}

void fc_desc_each_search_text(const struct fc_description *about,
                              void (*each)(void *ctx, const struct fc_document_text *text),
                              void *ctx)
{
    struct sink sink = {each, ctx, FC_DOCUMENT_TEXT_BYTES_MAX};
    emit_agents(&sink, about);
    emit_texts(&sink, FC_TIER_NAME, about->titles);
    emit_texts(&sink, FC_TIER_NAME, about->alternative_titles);
    emit_texts(&sink, FC_TIER_KEYWORD, about->keywords);
    emit_values(&sink, FC_TIER_KEYWORD, about->themes);
    emit_values(&sink, FC_TIER_KEYWORD, about->hvd_categories);
    emit_values(&sink, FC_TIER_KEYWORD, about->certifications);
    emit_values(&sink, FC_TIER_KEYWORD, about->standards);
    for (uint32_t i = 0; i < about->categories.count; i++)
        emit(&sink, FC_TIER_KEYWORD, about->categories.items[i].code->name, "en");
    emit_texts(&sink, FC_TIER_TEXT, about->descriptions);
    emit_details(&sink, about);
    emit_texts(&sink, FC_TIER_DETAIL, about->other_texts);
}
