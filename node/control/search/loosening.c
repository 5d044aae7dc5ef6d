/* For a search without hits, counts what it would find without each of its parts. */
#include <stdio.h>

#include "node/control/search/filters.h"
#include "node/control/search/page_defaults.h"
#include "node/control/search/parameters.h"
#include "node/control/search/reading.h"
#include "store/util/append.h"

struct trial {
    struct fc_search_reading *reading;
    const struct fc_readable *readable;
    const struct fc_query *query;
};

static bool has_field(const struct fc_search_part *part, enum fc_query_field field)
{
    struct fc_query query;
    fc_query_init(&query);
    return fc_query_parse(&query, fc_buf_span(&part->query), nullptr) == FC_OK &&
           fc_query_has_field(&query, field);
}

/* A buyer is least free to give up these. */
static bool is_law_or_place(const struct fc_search_part *part)
{
    static const enum fc_query_field fields[] = {FC_QUERY_JURISDICTION, FC_QUERY_JURISDICTION_ONLY,
                                                 FC_QUERY_HOSTING,      FC_QUERY_HOSTING_ONLY,
                                                 FC_QUERY_NEAR,         FC_QUERY_COUNTRY};
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
        if (has_field(part, fields[i]))
            return true;
    return false;
}

static bool has_typed_words(const struct fc_query *query)
{
    for (uint16_t i = 0; i < query->clause_count; i++)
        if (query->clauses[i].typed)
            return true;
    return false;
}

/* Builds the changed query, with the options of the original. Returns FC_E_BOUND if it is too
 * complex. */
static enum fc_err build(const struct trial *trial, struct fc_search_change change,
                         struct fc_query *query)
{
    struct fc_buf text = {}, query_string = {};
    struct fc_search_parameters parameters = {};
    struct fc_search_filters filters = {};
    change.removed_kinds = 1U << FC_SEARCH_NOT_APPLIED | 1U << FC_SEARCH_UNSTATED;
    fc_search_parts_join(&trial->reading->parts, change, &text, &query_string);
    fc_search_parameters_add(&parameters, fc_buf_span(&query_string));

    *query = *trial->query;
    query->clause_count = query->term_count = 0;
    query->limit = query->offset = query->facets = query->attributes = 0;
    query->unstated = FC_QUERY_ANY;
    query->collapse = FC_COLLAPSE_NONE;
    enum fc_err err = fc_query_parse(query, fc_buf_span(&text), nullptr);
    if (!has_typed_words(trial->query))
        fc_query_demand(query);
    if (err == FC_OK &&
        !fc_search_filters_read(fc_search_parameter_at, &parameters, query, &filters))
        err = FC_E_BOUND;
    if (text.failed || query_string.failed || parameters.pairs.failed)
        err = FC_E_NOMEM;
    fc_search_parameters_finish(&parameters);
    fc_buf_finish(&query_string);
    fc_buf_finish(&text);
    return err;
}

static void read_cheapest(struct fc_span monthly, struct fc_search_loosening *loosening)
{
    struct fc_json_value *parsed = nullptr;
    struct fc_error error;
    if (monthly.len == 0 || fc_json_parse(monthly, &parsed, &error) != FC_OK)
        return;
    const struct fc_json_value *cost = fc_json_get(parsed, "converted");
    if (!cost)
        cost = parsed;
    const char *currency = fc_json_get_text(cost, "currency");
    if (currency) {
        loosening->cheapest = fc_json_as_real(fc_json_get(cost, "amount"));
        (void)snprintf(loosening->currency, sizeof loosening->currency, "%s", currency);
    }
    fc_json_free(parsed);
}

static enum fc_err try_change(const struct trial *trial, const struct fc_search_part *part,
                              struct fc_span other)
{
    struct fc_search_reading *reading = trial->reading;
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    enum fc_err err =
        build(trial, (struct fc_search_change){.removed = part, .added = other}, &query);
    if (err == FC_E_BOUND)
        return FC_OK;
    if (other.len == 0 && has_field(part, FC_QUERY_MONTHLY)) {
        query.limit = 1;
        query.snippets = true;
        query.sort = FC_QUERY_MONTHLY_UP;
        if (query.currency == 0)
            query.currency = fc_search_currency_default(trial->query);
    }
    if (err == FC_OK)
        err = fc_readable_search(trial->readable, &query, &result);
    if (err == FC_OK && result->total > 0) {
        struct fc_search_loosening *loosening = &reading->loosenings[reading->loosening_count++];
        *loosening = (struct fc_search_loosening){
            .part = part, .uses_other = other.len > 0, .total = result->total};
        if (result->hit_count > 0)
            read_cheapest(result->hits[0].monthly, loosening);
    }
    fc_query_result_destroy(result);
    return err;
}

static enum fc_err try_parts(const struct trial *trial, bool of_law_or_place, unsigned *tried)
{
    const struct fc_search_parts *parts = &trial->reading->parts;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < parts->count && *tried < FC_SEARCH_LOOSENED_PARTS_MAX && !err; i++) {
        const struct fc_search_part *part = &parts->items[i];
        const bool has_chip =
            part->kind == FC_SEARCH_FILTER || (part->kind == FC_SEARCH_WORDS && parts->is_sentence);
        if (!has_chip || is_law_or_place(part) != of_law_or_place)
            continue;
        (*tried)++;
        if (part->other.len > 0)
            err = try_change(trial, part, part->other);
        if (err == FC_OK)
            err = try_change(trial, part, fc_span(nullptr, 0));
    }
    return err;
}

enum fc_err fc_search_reading_loosen(struct fc_search_reading *reading,
                                     const struct fc_readable *readable,
                                     const struct fc_query *query,
                                     const struct fc_query_result *result)
{
    const struct trial trial = {reading, readable, query};
    unsigned tried = 0;
    if (result->total > 0 || result->next.len > 0 || query->cursor.len > 0)
        return FC_OK;
    const enum fc_err err = try_parts(&trial, false, &tried);
    if (err != FC_OK)
        return err;
    return try_parts(&trial, true, &tried);
}
