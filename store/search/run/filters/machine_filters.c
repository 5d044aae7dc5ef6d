/* The filters by attribute, `near:` and `variant-of:`. An invalid value matches nothing. */
#include <math.h>

#include "store/index/analyser/machine_values.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/run/priv.h"

/* -- attributes -------------------------------------------------------------------------------- */

static bool has_code(struct fc_span value, const void *ctx)
{
    const struct fc_attribute_filter *filter = ctx;
    return value.len > 1 && value.data[0] == fc_attributes[filter->attribute].number &&
           fc_attribute_filter_has_code(filter, fc_span_from(value, 1));
}

static bool flavour_passes(struct fc_span value, const void *filter)
{
    struct fc_attribute_values values;
    fc_flavour_read(value, &values);
    return fc_attribute_filter_passes(filter, &values);
}

static enum fc_err add_quantity(struct fc_search_run *part,
                                const struct fc_attribute_filter *filter, struct fc_docs *docs)
{
    const uint8_t number = fc_attributes[filter->attribute].number;
    struct fc_docs *matches = fc_docs_create();
    if (!matches)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_filter_term(part, FC_FILTER_ATTRIBUTE, fc_span(&number, 1), matches);
    if (err == FC_OK)
        err = fc_run_narrow(part, fc_column_of_attribute(filter->attribute),
                            fc_column_of_steps(filter->low), fc_column_of_steps(filter->high),
                            matches);
    if (err == FC_OK)
        fc_docs_or(docs, matches);
    fc_docs_destroy(matches);
    if (err == FC_OK && fc_attributes[filter->attribute].owner == FC_OF_FLAVOUR)
        err = fc_run_tested_terms(part, FC_FILTER_FLAVOUR, flavour_passes, filter, docs);
    return err;
}

/* -- flavours ---------------------------------------------------------------------------------- */

static bool is_about_size(const struct fc_query *query, const struct fc_query_clause *clause)
{
    for (uint16_t i = 0; i < clause->count; i++) {
        const enum fc_attribute attribute =
            fc_field_attribute(query->terms[clause->first + i].field);
        if (attribute == FC_ATTRIBUTES || fc_attributes[attribute].owner != FC_OF_FLAVOUR)
            return false;
    }
    return clause->count > 0;
}

/* The query's clauses about size, with their terms read. A filter that passes nothing stands for an
 * invalid term. */
struct size_clauses {
    const struct fc_query *query;
    struct fc_attribute_filter filters[FC_QUERY_TERMS_MAX];
};

static bool passes_all_clauses(struct fc_span value, const void *ctx)
{
    const struct size_clauses *sizes = ctx;
    struct fc_attribute_values values;
    bool passes = value.len > 0;
    fc_flavour_read(value, &values);
    for (uint16_t i = 0; passes && i < sizes->query->clause_count; i++) {
        const struct fc_query_clause *clause = &sizes->query->clauses[i];
        bool matches = false;
        if (!is_about_size(sizes->query, clause))
            continue;
        for (uint16_t k = 0; k < clause->count; k++)
            matches =
                matches || fc_attribute_filter_passes(&sizes->filters[clause->first + k], &values);
        passes = matches != clause->negated;
    }
    return passes;
}

static enum fc_err add_flavoured(struct fc_search_run *part, const void *ctx, struct fc_docs *docs)
{
    (void)ctx;
    return fc_run_filter_term(part, FC_FILTER_FLAVOUR, fc_span("", 0), docs);
}

static enum fc_err add_fitting(struct fc_search_run *part, const void *ctx, struct fc_docs *docs)
{
    struct size_clauses sizes = {.query = part->query};
    (void)ctx;
    for (uint16_t i = 0; i < sizes.query->term_count; i++) {
        const struct fc_query_term *term = &sizes.query->terms[i];
        const enum fc_attribute attribute = fc_field_attribute(term->field);
        if (attribute < FC_ATTRIBUTES &&
            !fc_attribute_filter_read(attribute, fc_run_value(part, term), &sizes.filters[i]))
            sizes.filters[i] = (struct fc_attribute_filter){.attribute = attribute, .low = 1};
    }
    return fc_run_tested_terms(part, FC_FILTER_FLAVOUR, passes_all_clauses, &sizes, docs);
}

/* No price belongs to a flavour, so none passes a size filter together with `price:`. */
enum fc_err fc_run_judge_flavours(struct fc_search_run *run, const struct fc_query_clause *clause,
                                  struct fc_docs *docs)
{
    if (!is_about_size(run->query, clause))
        return FC_OK;
    struct fc_docs *flavoured = fc_docs_create(), *fitting = fc_docs_create();
    enum fc_err err =
        flavoured && fitting ? fc_run_gather(run, add_flavoured, nullptr, flavoured) : FC_E_NOMEM;
    if (err == FC_OK && fc_docs_count(flavoured) > 0 &&
        !fc_query_has_field(run->query, FC_QUERY_PRICE))
        err = fc_run_gather(run, add_fitting, nullptr, fitting);
    if (err == FC_OK && fc_docs_count(flavoured) > 0) {
        fc_docs_minus(docs, flavoured);
        fc_docs_minus(flavoured, fitting);
        fc_docs_or(docs, clause->negated ? flavoured : fitting);
    }
    fc_docs_destroy(flavoured);
    fc_docs_destroy(fitting);
    return err;
}

/* -- sites ------------------------------------------------------------------------------------- */

static bool is_in_circle(struct fc_span value, const void *ctx)
{
    const struct fc_circle *circle = ctx;
    struct fc_point point;
    return fc_point_read(value, &point) &&
           fc_point_distance_km(point, circle->centre) <= circle->radius_km;
}

void fc_run_measure_distance(const struct fc_search_run *run, struct fc_point site,
                             struct fc_query_hit *hit)
{
    const struct fc_query *query = run->query;
    for (uint16_t i = 0; i < query->term_count; i++) {
        struct fc_circle circle;
        if (query->terms[i].field != FC_QUERY_NEAR ||
            !fc_circle_read(fc_run_value(run, &query->terms[i]), &circle) || !circle.has_centre)
            continue;
        const uint32_t km = (uint32_t)round(fc_point_distance_km(site, circle.centre));
        if (!hit->has_distance || km < hit->distance_km)
            hit->distance_km = km;
        hit->has_distance = true;
    }
}

/* -- all of them ------------------------------------------------------------------------------- */

static enum fc_err add_matches(struct fc_search_run *part, const void *ctx, struct fc_docs *docs)
{
    const struct fc_query_term *term = ctx;
    const struct fc_span text = fc_run_value(part, term);
    struct fc_attribute_filter filter;
    struct fc_circle circle;
    if (term->field == FC_QUERY_VARIANT_OF) {
        const struct fc_filter_item item = fc_variant_item(text);
        return fc_run_item(part, FC_TAG_FILTER, fc_span(item.bytes, item.len), docs);
    }
    if (term->field == FC_QUERY_NEAR) {
        if (!fc_circle_read(text, &circle) || !circle.has_centre)
            return FC_OK;
        return fc_run_tested_terms(part, FC_FILTER_POINT, is_in_circle, &circle, docs);
    }
    if (!fc_attribute_filter_read(fc_field_attribute(term->field), text, &filter))
        return FC_OK;
    if (fc_attributes[filter.attribute].type == FC_ATTRIBUTE_QUANTITY)
        return add_quantity(part, &filter, docs);
    return fc_run_tested_terms(part, FC_FILTER_ATTRIBUTE, has_code, &filter, docs);
}

enum fc_err fc_run_machine_filter(struct fc_search_run *part, const struct fc_query_term *term,
                                  struct fc_docs *docs)
{
    uint8_t key[1 + FC_QUERY_TEXT_BYTES_MAX] = {(uint8_t)term->field};
    memcpy(key + 1, fc_run_value(part, term).data, term->len);
    return fc_run_cached_filter(part, fc_span(key, 1U + term->len), add_matches, term, docs);
}
