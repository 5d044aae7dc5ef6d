/* Query words that name a filter's value: "Frankreich", "CSV", "certified". They also match the
 * entries that have the value, and the result suggests the filter.
 *
 * While the words are matched, fc_run_named records each such value and its documents as a
 * "property" in `run->properties`. Afterwards, fc_run_suggest turns those that any match has into
 * suggestions. A unit holds one query word's documents, and its `group` number links it to its
 * properties. */
#include <stdlib.h>
#include <string.h>

#include "store/model/document/country.h"
#include "store/search/run/priv.h"
#include "store/util/text/theme.h"
#include "store/util/text/value_name.h"

/* Concepts of the thesaurus, by their English names, that stand for a filter's value. The empty
 * value stands for any certification label. */
static const struct {
    const char *concept;
    enum fc_query_field field;
    const char *value;
} concept_filters[] = {
    {"certification", FC_QUERY_LABEL, ""},   {"European Union", FC_QUERY_COUNTRY, "EU"},
    {"Europe", FC_QUERY_COUNTRY, "EU"},      {"free of charge", FC_QUERY_PRICE, "free"},
    {"open licence", FC_QUERY_OPEN, "yes"},  {"CSV", FC_QUERY_FORMAT, "CSV"},
    {"JSON", FC_QUERY_FORMAT, "JSON"},       {"GeoJSON", FC_QUERY_FORMAT, "GEOJSON"},
    {"XML", FC_QUERY_FORMAT, "XML"},         {"PDF", FC_QUERY_FORMAT, "PDF"},
    {"KML", FC_QUERY_FORMAT, "KML"},         {"GML", FC_QUERY_FORMAT, "GML"},
    {"shapefile", FC_QUERY_FORMAT, "SHP"},   {"GeoPackage", FC_QUERY_FORMAT, "GPKG"},
    {"Parquet", FC_QUERY_FORMAT, "PARQUET"},
};

/* Adds the documents that have any label: the empty prefix matches all of the facet's values. It
 * searches each chunk of the index, and then the pending documents, which are not merged into it
 * yet. fc_run_gather calls this for each replica. */
static enum fc_err find_labelled_docs(struct fc_search_run *run, const void *ctx,
                                      struct fc_docs *docs)
{
    (void)ctx;
    const uint8_t tag = FC_TAG_FACET + FC_FACET_LABEL;
    const struct fc_span any = fc_span_str("");
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++) {
        const uint32_t chunk = run->merged_chunks[at];
        err = fc_run_prefix_chunk(run, chunk, fc_index_key_item(tag, chunk, any), docs);
    }
    fc_run_pending(run, tag, any, true, docs); /* true: match by prefix */
    return err;
}

/* Makes the documents that have `value` in `field` match the query word `typed`. They go into the
 * unit's set for a synonym in the keywords, and rank accordingly. The value and its documents are
 * also recorded in `run->properties`. */
static enum fc_err add_value(struct fc_search_run *run, struct fc_span typed,
                             enum fc_query_field field, const char *value, struct fc_unit *unit)
{
    struct fc_docs **matches = &unit->tiers[FC_TIERS + FC_TIER_KEYWORD];
    if (!*matches)
        *matches = fc_docs_create();
    if (!*matches)
        return FC_E_NOMEM;
    struct fc_docs *docs = fc_docs_create();
    if (!docs)
        return FC_E_NOMEM;

    enum fc_err err;
    if (value[0])
        err = fc_run_facet(run, field, fc_span_str(value), docs);
    else
        err = fc_run_gather(run, find_labelled_docs, nullptr, docs);
    fc_docs_or(*matches, docs);

    if (run->property_count < FC_QUERY_FILTERS && fc_docs_count(docs) > 0) {
        run->properties[run->property_count++] = (struct fc_run_property){
            fc_run_keep(run, typed), field, value, docs, run->origin.group};
    } else {
        fc_docs_destroy(docs);
    }
    return err;
}

/* Like add_value, but `value` may be NULL, and a country is tried in three fields: as the
 * provider's country, as where the data is stored, and as the place that it covers. */
static enum fc_err add_property(struct fc_search_run *run, struct fc_span typed,
                                enum fc_query_field field, const char *value, struct fc_unit *unit)
{
    if (!value)
        return FC_OK;
    enum fc_err err = add_value(run, typed, field, value, unit);
    if (err == FC_OK && field == FC_QUERY_COUNTRY) {
        err = add_value(run, typed, FC_QUERY_HOSTING, value, unit);
        if (err == FC_OK)
            err = add_value(run, typed, FC_QUERY_PLACE, value, unit);
    }
    return err;
}

struct named_values {
    const char *country, *theme, *language, *kind; /* what a text names; each may be NULL */
};

static void find_named_values(struct fc_span text, struct named_values *names)
{
    if (!fc_concepts_may_name_value(text))
        return;
    names->country = fc_country_find_by_name(text);
    names->theme = fc_theme_find(text);
    names->kind = fc_kind_named(text);
    if (!names->country) /* "Suomi" is both */
        names->language = fc_language_named(text);
}

/* Adds to the unit the documents with any filter value that the word `typed` names. `concept` is
 * the word's meaning in the thesaurus, or FC_CONCEPT_NONE. */
enum fc_err fc_run_named(struct fc_search_run *run, struct fc_span typed, uint16_t concept,
                         struct fc_unit *unit)
{
    struct named_values names = {}, of_concept = {};
    struct fc_span name = concept != FC_CONCEPT_NONE ? fc_concept(concept).name : fc_span_str("");
    find_named_values(typed, &names);
    /* An inflected name ("w Polsce") is recognised through its concept's English name. A theme
     * counts only if the typed text itself names it. */
    if (name.len > 0 && !names.country && !names.language && !names.kind) {
        find_named_values(name, &of_concept);
        of_concept.theme = names.theme;
        names = of_concept;
    }
    if (names.kind && !fc_document_is_offer(fc_span_str(names.kind)))
        names.kind = nullptr;

    const struct {
        enum fc_query_field field;
        const char *value;
    } found[] = {{FC_QUERY_COUNTRY, names.country},
                 {FC_QUERY_THEME, names.theme},
                 {FC_QUERY_LANGUAGE, names.language},
                 {FC_QUERY_KIND, names.kind}};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof found / sizeof found[0] && err == FC_OK; i++)
        err = add_property(run, typed, found[i].field, found[i].value, unit);
    for (size_t i = 0; i < sizeof concept_filters / sizeof concept_filters[0] && err == FC_OK; i++)
        if (!names.country && fc_span_eq(name, fc_span_str(concept_filters[i].concept)))
            err =
                add_property(run, typed, concept_filters[i].field, concept_filters[i].value, unit);
    return err;
}

/* Whether the unit's word names a filter's value. */
static bool is_filter_word(const struct fc_search_run *run, const struct fc_unit *unit)
{
    struct fc_span name =
        unit->concept != FC_CONCEPT_NONE ? fc_concept(unit->concept).name : fc_span_str("");
    for (size_t i = 0; i < sizeof concept_filters / sizeof concept_filters[0]; i++)
        if (fc_span_eq(name, fc_span_str(concept_filters[i].concept)))
            return true;
    for (uint32_t i = 0; i < run->property_count; i++)
        if (run->properties[i].group == unit->group)
            return true;
    return false;
}

/* Returns the documents that have a query word which names no filter: "storage", but not
 * "certified" or "EU". Related concepts, the sets from FC_PLACE_NEAR on, do not count. The caller
 * destroys the result, which is NULL if out of memory. */
struct fc_docs *fc_run_subject_docs(const struct fc_search_run *run)
{
    struct fc_docs *docs = fc_docs_create();
    for (uint32_t i = 0; docs && i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        if (is_filter_word(run, unit))
            continue;
        for (unsigned place = 0; place < FC_PLACE_NEAR; place++)
            if (unit->tiers[place])
                fc_docs_or(docs, unit->tiers[place]);
    }
    return docs;
}

static void add_suggestion(struct fc_query_result *result, struct fc_query_filter filter)
{
    for (uint32_t i = 0; i < result->filter_count; i++) {
        if (result->filters[i].field == filter.field &&
            fc_span_eq(result->filters[i].value, filter.value)) {
            return;
        }
    }
    if (filter.count > 0 && result->filter_count < FC_QUERY_FILTERS)
        result->filters[result->filter_count++] = filter;
}

/* Suggests the hits' most frequent values of a facet, if there are at least `values_min`. They are
 * counted with a temporary query, whose facet is then removed from the result. */
static enum fc_err suggest_values(struct fc_search_run *run, struct fc_span typed,
                                  enum fc_facet facet, uint32_t values_min)
{
    enum { VALUES_MAX = 3 };
    const struct fc_query *original = run->query;
    struct fc_query *query = malloc(sizeof *query);
    struct fc_query_result *result = run->result;
    if (!query)
        return FC_E_NOMEM;

    *query = *original;
    query->facets = 1u << facet;
    query->facet_values = VALUES_MAX;
    run->query = query;
    enum fc_err err = fc_run_facets(run);
    run->query = original;
    free(query);

    uint32_t count = result->facets[0].value_count;
    for (uint32_t i = 0; err == FC_OK && count >= values_min && i < count; i++) {
        const struct fc_query_value *value = &result->facets[0].values[i];
        add_suggestion(result, (struct fc_query_filter){typed, fc_facet_field(facet), value->value,
                                                        value->count});
    }
    result->facets[0] = (struct fc_query_facet){};
    result->facet_count = 0;
    return err;
}

static enum fc_err suggest_properties(struct fc_search_run *run)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->property_count && err == FC_OK; i++) {
        const struct fc_run_property *property = &run->properties[i];
        uint64_t count = fc_docs_count_and(property->docs, run->found);
        if (count == 0 || fc_query_has_field(run->query, property->field))
            continue;
        if (property->value[0]) {
            struct fc_span value = fc_run_keep(run, fc_span_str(property->value));
            add_suggestion(run->result, (struct fc_query_filter){property->typed, property->field,
                                                                 value, count});
        } else {
            /* The word stands for any label, so suggest the most frequent ones. */
            err = suggest_values(run, property->typed, FC_FACET_LABEL, 1);
        }
    }
    return err;
}

/* Fills in the result's suggested filters, which are normally based on the complete matches.
 *
 * A search without complete matches may still show partial hits, which lack some of the words. The
 * suggestions are then based on the partial hits with the most words. Such a result has no facets,
 * so if those hits are of at least two kinds, their kinds are suggested as filters too. */
enum fc_err fc_run_suggest(struct fc_search_run *run)
{
    struct fc_docs *found = run->found, *levels[FC_UNITS_MAX + 1];
    /* Use the complete matches if there are any (`total`), if there are no partial hits either, or
     * if the query has no search box words. */
    if (run->result->total > 0 || run->result->hit_count == 0 || !run->base)
        return suggest_properties(run);

    /* `run->base` has the matches of the query without its search box words. Of those, `levels[n]`
     * gets the ones with at least n of the words. */
    enum fc_err err = fc_run_by_word_count(run, run->base, levels);
    uint32_t words_max = run->unit_count;
    while (err == FC_OK && words_max > 0 && fc_docs_count(levels[words_max]) == 0)
        words_max--;
    if (err == FC_OK && words_max > 0) {
        /* Let the hits with the most words stand in for the matches. If they have three words or
         * more, include the hits that have one word fewer. */
        run->found = levels[words_max > 2 ? words_max - 1 : words_max];
        if (!fc_query_has_field(run->query, FC_QUERY_KIND))
            err = suggest_values(run, run->units[0].typed, FC_FACET_KIND, 2);
        if (err == FC_OK)
            err = suggest_properties(run);
        run->found = found;
    }
    fc_word_levels_finish(levels);
    return err;
}
