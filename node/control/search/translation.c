#include "node/control/search/translation.h"

#include <stdio.h>

#include "node/control/search/filters.h"
#include "node/control/search/parameters.h"
#include "store/model/document/country.h"
#include "store/search/parse/dates.h"
#include "store/search/parse/fields.h"
#include "store/search/parse/filter_syntax.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/parse/ranges.h"
#include "store/util/append.h"

#define NUMERALS "0123456789."

enum { CURRENCY_LETTERS = 3 };

/* -- from a clause to parameters --------------------------------------------------------------- */

static bool is_number(struct fc_span text)
{
    return text.len > 0 && fc_span_is_made_of(text, NUMERALS);
}

static void add_suffixed(struct fc_buf *out, enum fc_query_field field, const char *suffix,
                         struct fc_span value)
{
    char name[48];
    (void)snprintf(name, sizeof name, "%s%s", fc_query_field_name(field), suffix);
    fc_search_query_string_add(out, name, value);
}

/* A country's checkbox has its code. */
static void add_country(struct fc_buf *out, enum fc_query_field field, struct fc_span country)
{
    const char *code = fc_country_find(country);
    if (code)
        country = fc_span_str(code);
    add_suffixed(out, field, "", country);
}

static bool add_quantity(struct fc_buf *out, enum fc_query_field field, struct fc_span range)
{
    const char *unit = fc_attribute_unit_symbol(fc_field_attribute(field));
    const bool is_lower = fc_span_has_at(range, 0, ">=");
    if ((!is_lower && !fc_span_has_at(range, 0, "<=")) || fc_span_contains(range, ","))
        return false;
    struct fc_span amount = fc_span_from(range, strlen(">="));
    if (fc_span_ends(amount, unit) && is_number(fc_span_head(amount, amount.len - strlen(unit))))
        amount.len -= strlen(unit);
    if (is_lower)
        add_suffixed(out, field, "_min", amount);
    else
        add_suffixed(out, field, "_max", amount);
    return true;
}

static bool add_budget(struct fc_buf *out, struct fc_span range)
{
    char text[48];
    if (!fc_span_has_at(range, 0, "<=") || range.len >= sizeof text)
        return false;
    const struct fc_span money = fc_span_from(range, strlen("<="));
    if (fc_search_may_group_thousands(money, '.')) /* a form would refuse it */
        return false;
    if (is_number(money)) {
        fc_search_query_string_add(out, "monthly_max", money);
        return true;
    }
    if (money.len <= CURRENCY_LETTERS)
        return false;
    const struct fc_span amount = fc_span_head(money, money.len - CURRENCY_LETTERS);
    const struct fc_span currency = fc_span_from(money, amount.len);
    if (!is_number(amount) || !fc_span_is_made_of(currency, "ABCDEFGHIJKLMNOPQRSTUVWXYZ"))
        return false;
    (void)snprintf(text, sizeof text, "%.*s %.*s", FC_SPAN_ARGS(amount), FC_SPAN_ARGS(currency));
    fc_search_query_string_add(out, "monthly_max", fc_span_str(text));
    return true;
}

static bool add_circle(struct fc_buf *out, struct fc_span circle)
{
    struct fc_span radius = circle;
    const struct fc_span town = fc_span_take(&radius, '+');
    if (!fc_span_ends(radius, "km"))
        return false;
    radius.len -= strlen("km");
    if (town.len == 0 || !is_number(radius))
        return false;
    fc_search_query_string_add(out, "near", town);
    fc_search_query_string_add(out, "near_km", radius);
    return true;
}

static bool add_dates(struct fc_buf *out, enum fc_query_field field, struct fc_span range)
{
    struct fc_range_ends ends;
    int32_t low, high;
    if (!fc_range_split(range, &ends) || ends.exclusive || !fc_range_days(range, &low, &high) ||
        low > high)
        return false;
    if (ends.low.len > 0)
        add_suffixed(out, field, "_from", ends.low);
    if (ends.high.len > 0)
        add_suffixed(out, field, "_to", ends.high);
    return true;
}

/* Returns false if no control has a parameter of its own for this value. */
static bool add_as_control(struct fc_buf *out, enum fc_query_field field, struct fc_span value)
{
    const enum fc_attribute attribute = fc_field_attribute(field);
    if (attribute < FC_ATTRIBUTES && fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY)
        return add_quantity(out, field, value);
    if (field == FC_QUERY_MONTHLY)
        return add_budget(out, value);
    if (field == FC_QUERY_NEAR)
        return add_circle(out, value);
    if (fc_query_is_date(field))
        return add_dates(out, field, value);
    return false;
}

static void add_term(struct fc_buf *out, const struct fc_query_term *term, struct fc_span value)
{
    if (term->field == FC_QUERY_PLACE && term->match == FC_QUERY_WORD)
        fc_search_query_string_add(out, "place_name", value);
    else if (fc_query_is_set(term->field) || term->field == FC_QUERY_COUNTRY)
        while (value.len > 0)
            add_country(out, term->field, fc_span_take(&value, ','));
    else if (!add_as_control(out, term->field, value))
        add_suffixed(out, term->field, "", value);
}

static bool has_parameter(const struct fc_query *query, const struct fc_query_term *term)
{
    struct fc_span known;
    if (term->field <= FC_QUERY_KEY || term->match == FC_QUERY_RANGE)
        return false;
    /* The parameter takes only a provider's whole name or IRI. */
    if (term->field == FC_QUERY_PROVIDER && term->match != FC_QUERY_EQUAL)
        return false;
    return fc_query_value(term->field, fc_search_term_value(query, term), &known);
}

/* Whether the field's control is a list of checkboxes, of which several can be ticked. */
static bool has_alternatives(enum fc_query_field field)
{
    const enum fc_attribute attribute = fc_field_attribute(field);
    if (attribute < FC_ATTRIBUTES)
        return fc_attributes[attribute].type != FC_ATTRIBUTE_QUANTITY;
    return (unsigned)fc_field_facet(field) < FC_FACETS && field != FC_QUERY_PLACE &&
           !fc_query_is_set(field);
}

void fc_search_clause_to_parameter(const struct fc_query *query,
                                   const struct fc_query_clause *clause, struct fc_buf *out)
{
    const struct fc_query_term *terms = &query->terms[clause->first];
    if (clause->negated || (clause->count > 1 && !has_alternatives(terms[0].field)))
        return;
    for (uint16_t i = 0; i < clause->count; i++)
        if (terms[i].field != terms[0].field || !has_parameter(query, &terms[i]))
            return;
    for (uint16_t i = 0; i < clause->count; i++)
        add_term(out, &terms[i], fc_search_term_value(query, &terms[i]));
}

/* -- from parameters to a query ---------------------------------------------------------------- */

static void put_value(struct fc_buf *out, enum fc_query_field field, struct fc_span value)
{
    const bool is_bound = fc_span_has_at(value, 0, "<") || fc_span_has_at(value, 0, ">");
    const bool may_have_comma = fc_query_is_set(field) || fc_filter_syntaxes[field].is_single;
    const bool needs_quotes = !is_bound && (fc_span_contains(value, " ") ||
                                            (fc_span_contains(value, ",") && !may_have_comma));
    if (needs_quotes)
        fc_buf_text(out, "\"");
    for (size_t i = 0; i < value.len; i++)
        if (value.data[i] != '"' && (value.data[i] != ' ' || needs_quotes))
            fc_buf_append(out, value.data + i, 1);
    if (needs_quotes)
        fc_buf_text(out, "\"");
}

/* A term has the days of "modified_from=2024", but not the date as it was written. */
static void put_date_bound(struct fc_buf *out, struct fc_span parameter)
{
    if (fc_span_ends(fc_span_take(&parameter, '='), "_from"))
        fc_buf_text(out, ">=");
    else
        fc_buf_text(out, "<=");
    fc_buf_put(out, parameter);
}

enum fc_query_field fc_search_parameter_to_query(struct fc_span query_string, struct fc_buf *out)
{
    struct fc_query query;
    struct fc_search_parameters parameters = {};
    struct fc_search_filters filters = {};
    fc_query_init(&query);
    fc_search_parameters_add(&parameters, query_string);
    const bool is_valid =
        fc_search_filters_read(fc_search_parameter_at, &parameters, &query, &filters);
    out->failed |= parameters.pairs.failed;
    fc_search_parameters_finish(&parameters);
    if (!is_valid || query.term_count == 0)
        return FC_QUERY_ANY;

    const enum fc_query_field field = query.terms[0].field;
    for (uint16_t i = 0; i < query.term_count; i++) {
        if (i == 0)
            fc_buf_format(out, "%s:", fc_query_field_name(field));
        else if (fc_filter_syntaxes[field].is_single)
            fc_buf_format(out, " OR %s:", fc_query_field_name(field));
        else
            fc_buf_text(out, ",");
        if (query.terms[i].match == FC_QUERY_RANGE)
            put_date_bound(out, query_string);
        else
            put_value(out, field, fc_search_term_value(&query, &query.terms[i]));
    }
    return field;
}
