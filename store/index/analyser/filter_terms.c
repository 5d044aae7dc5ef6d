/* Filter terms: the facet values that an entry is counted and filtered by. A "value" appears in the
 * facet's counts, whereas an "alias" or a "filter" term only matches. A code is an item of a
 * controlled list, and its family is the broader code: CC-BY for CC-BY-4.0. */
#include "store/index/analyser/filter_terms.h"

#include <string.h>

#include "store/model/description/datasets/openness.h"
#include "store/model/document/text.h"
#include "store/util/pack.h"

/* Adds a value of a facet that is counted in folded form, which is lower case without accents. Of
 * an IRI only the last segment is used. `text` may be NULL. */
static void add_folded(struct fc_analyser *analyser, enum fc_facet facet, const char *text)
{
    char value[FC_INDEX_VALUE_BYTES];
    if (!text)
        return;
    if (fc_iri_ok(text))
        text = fc_iri_local(text);
    size_t len = fc_facet_normalise_cached(&analyser->values, facet, fc_span_str(text), value);
    fc_terms_add_value(analyser, facet, fc_span(value, len));
}

static void add_each_folded(struct fc_analyser *analyser, enum fc_facet facet, char *const *texts,
                            uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        add_folded(analyser, facet, texts[i]);
}

/* If an entry declares no language, the languages of its titles are used. */
static void add_languages(struct fc_analyser *analyser, const struct fc_document *document)
{
    const struct fc_description *about = &document->about;
    add_folded(analyser, FC_FACET_LANGUAGE, document->language);
    for (uint32_t i = 0; i < about->languages.count; i++) {
        const struct fc_desc_value *value = &about->languages.items[i];
        add_folded(analyser, FC_FACET_LANGUAGE,
                   value->code ? value->code->code : fc_desc_value_name(value, nullptr, nullptr));
    }
    for (uint32_t i = 0; about->languages.count == 0 && i < about->titles.count; i++)
        add_folded(analyser, FC_FACET_LANGUAGE, about->titles.items[i].language);
}

/* Adds a code and its family. */
static void add_code(struct fc_analyser *analyser, enum fc_facet facet, const struct fc_code *code)
{
    const struct fc_facet_definition *definition = &fc_facets[facet];
    if (definition->nested) {
        for (; code; code = fc_code_broader(definition->codes, code))
            fc_terms_add_value(analyser, facet, fc_span_str(code->code));
    } else if (facet == FC_FACET_HVD && code->family) {
        /* A high-value subcategory is counted under its category. */
        fc_terms_add_value(analyser, facet, fc_span_str(code->family));
        fc_terms_add_alias(analyser, facet, fc_span_str(code->code));
    } else {
        fc_terms_add_value(analyser, facet, fc_span_str(code->code));
        if (code->family)
            fc_terms_add_alias(analyser, facet, fc_span_str(code->family));
    }
}

/* Adds each value by its code. A value without a code is counted as "other" if the facet has a
 * closed list of values, and otherwise under its name. */
static void add_described_values(struct fc_analyser *analyser, enum fc_facet facet,
                                 struct fc_desc_values values, const char *language)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_code *code = values.items[i].code;
        if (code)
            add_code(analyser, facet, code);
        else if (fc_facets[facet].closed)
            fc_terms_add_value(analyser, facet, fc_span_str("other"));
        else
            fc_terms_add_names(analyser, facet, &values.items[i], language, true); /* counted */
    }
}

static void add_openness(struct fc_analyser *analyser, const struct fc_description *about)
{
    static const char *const values[] = {
        [FC_OPENNESS_CLOSED] = "no", [FC_OPENNESS_PARTLY] = "partly", [FC_OPENNESS_OPEN] = "yes"};
    const enum fc_openness openness = fc_openness_of(about);
    if (openness != FC_OPENNESS_UNKNOWN)
        fc_terms_add_value(analyser, FC_FACET_OPEN, fc_span_str(values[openness]));
}

/* Lets facet counts find a provider's name without reading documents that have none. */
static void add_named_provider(struct fc_analyser *analyser, const struct fc_document *document)
{
    char shortened[FC_INDEX_VALUE_BYTES];
    if (document->provider && document->provider_name)
        fc_terms_add_filter(analyser, FC_FILTER_NAMED_PROVIDER,
                            fc_facet_shorten(fc_span_str(document->provider), shortened));
}

static void add_keywords(struct fc_analyser *analyser, struct fc_desc_texts keywords)
{
    char shortened[FC_INDEX_VALUE_BYTES];
    for (uint32_t i = 0; i < keywords.count; i++)
        fc_terms_add_filter(analyser, FC_FILTER_KEYWORD,
                            fc_facet_shorten(fc_span_str(keywords.items[i].text), shortened));
}

void fc_filter_terms_add(struct fc_analyser *analyser, const struct fc_document *document)
{
    const struct fc_description *about = &document->about;
    add_folded(analyser, FC_FACET_KIND, document->kind);
    add_folded(analyser, FC_FACET_COUNTRY, document->country);
    add_each_folded(analyser, FC_FACET_THEME, document->themes, document->theme_count);
    add_each_folded(analyser, FC_FACET_LABEL, document->labels, document->label_count);
    add_named_provider(analyser, document);
    add_keywords(analyser, about->keywords);
    add_languages(analyser, document);

    /* Add the facets that come straight from a member of the description. `source` is that member's
     * offset, or 0 for the facets that have code of their own. */
    for (unsigned facet = 0; facet < FC_FACETS_INDEXED; facet++) {
        const void *values = (const char *)about + fc_facets[facet].source;
        if (fc_facets[facet].source != 0)
            add_described_values(analyser, (enum fc_facet)facet,
                                 *(const struct fc_desc_values *)values, about->language);
    }

    add_openness(analyser, about);
    if (fc_desc_has_exit_terms(about))
        fc_terms_add_value(analyser, FC_FACET_EXIT, fc_span_str("stated"));
    /* An offer that states no life-cycle stage counts as "current". */
    if (about->lifecycle || (document->kind && fc_document_is_offer(fc_span_str(document->kind))))
        fc_terms_add_value(analyser, FC_FACET_LIFECYCLE,
                           fc_span_str(about->lifecycle ? about->lifecycle->code : "current"));

    if (about->valid_from)
        fc_terms_add_item(&analyser->terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_HAS_START},
                          1);
    if (about->service_status != FC_SERVICE_ACTIVE) {
        const struct fc_filter_item item = fc_service_status_item(about->service_status);
        fc_terms_add_item(&analyser->terms, FC_TAG_FILTER, item.bytes, item.len);
    }

    fc_place_terms_add(analyser, about);
    fc_certificate_terms_add(analyser, about);
    fc_price_terms_add(analyser, about);
    fc_machine_terms_add(analyser, document);
    fc_range_terms_add(analyser, about);
}
