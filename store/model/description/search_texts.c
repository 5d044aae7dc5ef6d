#include "store/model/description/search_texts.h"

#include <strings.h>

#include "store/model/document/text.h"
#include "store/util/text.h"

struct sink {
    void (*each)(void *ctx, const struct fc_document_text *text);
    void *ctx;
    size_t left; /* bytes */
};

static void emit(struct sink *sink, enum fc_document_tier tier, const char *text,
                 const char *language)
{
    if (!text || sink->left == 0)
        return;
    struct fc_span span = fc_span_str(text);
    if (span.len > sink->left) {
        span.len = fc_utf8_fit(span, sink->left);
        sink->left = span.len;
    }
    sink->left -= span.len;
    if (span.len > 0)
        sink->each(sink->ctx, &(struct fc_document_text){tier, language, span});
}

static void emit_texts(struct sink *sink, enum fc_document_tier tier, struct fc_desc_texts texts)
{
    for (uint32_t i = 0; i < texts.count && sink->left > 0; i++)
        if (!fc_iri_ok(texts.items[i].text))
            emit(sink, tier, texts.items[i].text, texts.items[i].language);
}

/* A web URL is found by its last part, and any other identifier ("doi:10.1/2") by all of them. */
static void emit_strings(struct sink *sink, enum fc_document_tier tier,
                         struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++) {
        const char *text = strings.items[i];
        bool is_url = strncasecmp(text, "http://", 7) == 0 || strncasecmp(text, "https://", 8) == 0;
        emit(sink, tier, is_url ? fc_iri_local(text) : text, NULL);
    }
}

static void emit_values(struct sink *sink, enum fc_document_tier tier, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        emit_texts(sink, tier, value->labels);
        if (value->iri && tier == FC_TIER_KEYWORD)
            emit(sink, tier, fc_iri_local(value->iri), NULL);
    }
}

static void emit_agent(struct sink *sink, const struct fc_desc_agent *agent)
{
    emit_texts(sink, FC_TIER_PROVIDER, agent->names);
    emit(sink, FC_TIER_PROVIDER, agent->iri, NULL);
}

static void emit_agents(struct sink *sink, const struct fc_description *about)
{
    emit_agent(sink, &about->provider);
    if (about->publisher.names.items != about->provider.names.items ||
        about->publisher.iri != about->provider.iri) {
        emit_agent(sink, &about->publisher);
    }
    for (uint32_t i = 0; i < about->creators.count; i++)
        emit_agent(sink, &about->creators.items[i]);
}

static void emit_details(struct sink *sink, const struct fc_description *about)
{
    const struct fc_desc_values values[] = {
        about->places,        about->audiences,   about->licenses,       about->rights,
        about->access_rights, about->legislation, about->data_protection};
    const char *const texts[] = {about->street, about->postcode, about->locality,
                                 about->price.details};
    emit_strings(sink, FC_TIER_DETAIL, about->identifiers);
    emit_strings(sink, FC_TIER_DETAIL, about->registration_numbers);
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++)
        emit_values(sink, FC_TIER_DETAIL, values[i]);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        emit(sink, FC_TIER_DETAIL, texts[i] && !fc_iri_ok(texts[i]) ? texts[i] : NULL, NULL);
    for (uint32_t i = 0; i < about->terms.count; i++) {
        emit(sink, FC_TIER_DETAIL, fc_iri_ok(about->terms.items[i]) ? NULL : about->terms.items[i],
             NULL);
    }
    for (uint32_t i = 0; i < about->contacts.count; i++)
        emit_texts(sink, FC_TIER_DETAIL, about->contacts.items[i].names);
    for (uint32_t i = 0; i < about->distribution_count; i++) {
        emit_texts(sink, FC_TIER_DETAIL, about->distributions[i].titles);
        emit_texts(sink, FC_TIER_DETAIL, about->distributions[i].descriptions);
    }
}

void fc_search_texts(const struct fc_description *about,
                     void (*each)(void *ctx, const struct fc_document_text *text), void *ctx)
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
    emit_texts(&sink, FC_TIER_TEXT, about->descriptions);
    emit_details(&sink, about);
    emit_texts(&sink, FC_TIER_DETAIL, about->other_texts);
}
