/* A query is a list of clauses, all of which must match. A clause is a list of terms, one of which
 * must match. Each filter becomes one clause, and each of its values one term. So
 * "format=CSV&format=JSON&license=cc-by" means (CSV or JSON) and cc-by. The `false` passed to
 * fc_query_clause means that the clause is not negated.
 *
 * The read_ functions return false after writing an error message. They also append each accepted
 * parameter to `filters->address`, the normalised query string. */
#include "node/control/search/filters.h"

#include <stdio.h>
#include <string.h>

#include "node/control/search/page_defaults.h"
#include "store/search/parse/dates.h"
#include "store/search/parse/ranges.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/text.h"
#include "store/util/url.h"

struct reader {
    fc_search_parameter_fn *parameter_at;
    const void *parameters;
    struct fc_query *query;
    struct fc_search_filters *filters;
    bool has_clause; /* the current filter has started its clause, which further values join */
};

void fc_search_query_string_add(struct fc_buf *query_string, const char *name, struct fc_span value)
{
    if (!query_string)
        return;
    if (query_string->len > 0)
        fc_buf_text(query_string, "&");
    fc_buf_text(query_string, name);
    fc_buf_text(query_string, "=");
    fc_percent_encode(value, query_string);
}

static bool value_at(const struct reader *reader, const char *name, size_t index,
                     struct fc_span *value)
{
    return reader->parameter_at(reader->parameters, name, index, value);
}

static bool first_value(const struct reader *reader, const char *name, struct fc_span *value)
{
    return value_at(reader, name, 0, value);
}

static bool refuse(struct reader *reader, const char *name, const char *advice,
                   struct fc_span value)
{
    snprintf(reader->filters->fault, sizeof reader->filters->fault,
             "\"%s\" must be %s, not \"%.*s\".", name, advice, (int)fc_utf8_fit(value, 40),
             (const char *)value.data);
    return false;
}

/* Returns true if adding to the query succeeded, and otherwise writes the error message. */
static bool check_added(struct reader *reader, enum fc_err err, const char *name)
{
    char *error = reader->filters->fault;
    if (err == FC_E_BOUND) {
        snprintf(error, FC_SEARCH_FAULT_BYTES,
                 "%s is too complex: a search can have at most %d words and filter values, and "
                 "%d bytes in total.",
                 name, FC_QUERY_TERMS_MAX, FC_QUERY_TEXT_BYTES_MAX);
    } else if (err != FC_OK) {
        snprintf(error, FC_SEARCH_FAULT_BYTES,
                 "%s has an invalid value: give a text in UTF-8, or leave the parameter out.",
                 name);
    }
    return err == FC_OK;
}

/* Adds the values of the parameter `name` as alternatives: a hit must have one of them.
 *
 * `is_facet` is set for a field whose values the results count, as in "CSV (12), JSON (3)". Its
 * clause is a "choice", which is ignored for those counts, so that the other values remain on
 * offer. Other parameters are matched like text that a user typed, so that a place is also found by
 * its words. */
static bool read_values(struct reader *reader, const char *name, enum fc_query_field field,
                        bool is_facet)
{
    struct fc_span given, value;
    for (size_t i = 0; value_at(reader, name, i, &given); i++) {
        enum fc_err err = FC_OK;
        if (given.len == 0 && reader->filters->from_form)
            continue;
        if (!fc_query_value(field, given, &value))
            return refuse(reader, name, fc_query_advice(field).text, given);

        if (!reader->has_clause && is_facet)
            err = fc_query_choice(reader->query);
        else if (!reader->has_clause)
            err = fc_query_clause(reader->query, false);
        reader->has_clause = true;
        if (err == FC_OK) {
            enum fc_query_match match =
                is_facet ? fc_query_match_of(field, value) : fc_query_typed_match(field, value);
            err = fc_query_term(reader->query, field, match, value);
        }

        if (!check_added(reader, err, name))
            return false;
        fc_search_query_string_add(reader->filters->address,
                                   is_facet ? fc_query_field_name(field) : name, value);
    }
    return true;
}

/* Reads "FIELD_to" if `is_upper`, and otherwise "FIELD_from". A date such as "2026" spans many
 * days: `*day` is set to the last of them for an upper bound, and to the first for a lower one. An
 * absent parameter leaves it unchanged. */
static bool read_date_bound(struct reader *reader, const char *field, bool is_upper, int32_t *day)
{
    char name[32];
    struct fc_span value, repeated;
    int32_t unused;
    snprintf(name, sizeof name, "%s_%s", field, is_upper ? "to" : "from");
    if (!first_value(reader, name, &value) || (value.len == 0 && reader->filters->from_form))
        return true;
    if (value_at(reader, name, 1, &repeated))
        return refuse(reader, name, "given once", repeated);
    int32_t *first_day = is_upper ? &unused : day;
    int32_t *last_day = is_upper ? day : &unused;
    if (!fc_days_read(value, first_day, last_day))
        return refuse(reader, name, "a date such as 2026, 2026-12 or 2026-12-31", value);
    fc_search_query_string_add(reader->filters->address, name, value);
    return true;
}

/* Reads FIELD, FIELD_from and FIELD_to. The last two form one range, in a clause of its own. */
static bool read_dates(struct reader *reader, enum fc_query_field field)
{
    const char *name = fc_query_field_name(field);
    int32_t low = FC_DAYS_BEFORE_ALL, high = FC_DAYS_AFTER_ALL;
    reader->has_clause = false;
    if (!read_values(reader, name, field, false) || !read_date_bound(reader, name, false, &low) ||
        !read_date_bound(reader, name, true, &high))
        return false;
    if (low > high) {
        snprintf(reader->filters->fault, sizeof reader->filters->fault,
                 "\"%s_from\" is later than \"%s_to\": swap the dates.", name, name);
        return false;
    }
    if (low == FC_DAYS_BEFORE_ALL && high == FC_DAYS_AFTER_ALL)
        return true;

    enum fc_err err = fc_query_clause(reader->query, false);
    if (err == FC_OK)
        err = fc_query_range(reader->query, field, low, high);
    return check_added(reader, err, name);
}

/* One end of a range, as a form sends it. "monthly_max=49,99 EUR" means "monthly=<=49.99EUR", and
 * applies in addition to any other such filter. */
struct bound {
    const char *name;
    enum fc_query_field field;
    const char *default_unit, *advice;
    bool is_lower; /* it is the lower end */
};

bool fc_search_may_group_thousands(struct fc_span amount, char separator)
{
    const struct fc_span whole = fc_span_take(&amount, separator);
    size_t digits = 0;
    while (digits < amount.len && fc_ascii_digit(amount.data[digits]))
        digits++;
    return digits == 3 && !fc_span_eq(whole, fc_span_str("0"));
}

static bool read_bound(struct reader *reader, const struct bound *bound)
{
    char text[80];
    struct fc_span given, known;
    if (!first_value(reader, bound->name, &given) || (given.len == 0 && reader->filters->from_form))
        return true;

    const int len = snprintf(text, sizeof text, "%c=%.*s%s", bound->is_lower ? '>' : '<',
                             (int)given.len, (const char *)given.data,
                             memchr(given.data, '/', given.len) ? "" : bound->default_unit);
    char *comma = strchr(text, ',');
    if (comma && !fc_search_may_group_thousands(given, ','))
        *comma = '.';
    /* Someone who types a budget of "1.000" does not mean one euro. */
    if (reader->filters->from_form && bound->field == FC_QUERY_MONTHLY &&
        fc_search_may_group_thousands(given, '.'))
        return refuse(reader, bound->name, bound->advice, given);
    if (len < 0 || (size_t)len >= sizeof text ||
        !fc_query_value(bound->field, fc_span_str(text), &known))
        return refuse(reader, bound->name, bound->advice, given);

    fc_search_query_string_add(reader->filters->address, bound->name, given);
    enum fc_err err = fc_query_clause(reader->query, false);
    if (err == FC_OK)
        err = fc_query_term(reader->query, bound->field, FC_QUERY_EQUAL, known);
    return check_added(reader, err, bound->name);
}

static bool read_range(struct reader *reader, enum fc_query_field field)
{
    reader->has_clause = false;
    return read_values(reader, fc_query_field_name(field), field, false);
}

static bool read_highest_costs(struct reader *reader)
{
    /* A price without a unit is per month, so that an hourly one does not pass. */
    static const struct bound price = {
        "price_max", FC_QUERY_PRICE, "/month",
        "an amount such as 10 EUR/month (or /hour, /year, /GB-month)"};
    static const struct bound monthly = {
        "monthly_max", FC_QUERY_MONTHLY, "",
        "an amount such as 50 or 49.99 CHF, without a thousands separator"};
    return read_bound(reader, &price) && read_bound(reader, &monthly);
}

/* Reads `near`. A form sends its radius apart, as near_km. */
static bool read_near(struct reader *reader)
{
    char text[160];
    struct fc_span town, radius, known;
    if (!first_value(reader, "near_km", &radius) || radius.len == 0)
        return read_range(reader, FC_QUERY_NEAR);
    if (!first_value(reader, "near", &town) || town.len == 0)
        return true;
    const int len = snprintf(text, sizeof text, "%.*s+%.*skm", (int)town.len, town.data,
                             (int)radius.len, radius.data);
    if (len < 0 || (size_t)len >= sizeof text ||
        !fc_query_value(FC_QUERY_NEAR, fc_span_str(text), &known))
        return refuse(reader, "near_km", "a number of kilometres around the town in \"near\"",
                      radius);
    fc_search_query_string_add(reader->filters->address, "near", town);
    fc_search_query_string_add(reader->filters->address, "near_km", radius);
    enum fc_err err = fc_query_clause(reader->query, false);
    if (err == FC_OK)
        err = fc_query_term(reader->query, FC_QUERY_NEAR, FC_QUERY_EQUAL, known);
    return check_added(reader, err, "near");
}

static bool read_attributes(struct reader *reader)
{
    static const char *const names[] = {FC_ATTRIBUTE_TABLE(FC_SEARCH_BOUND_NAMES)};
    for (size_t i = 0; i < FC_ATTRIBUTES; i++) {
        const enum fc_query_field field = fc_attribute_field((enum fc_attribute)i);
        const char *advice = "a number, for a quantity such as ram";
        if (!read_range(reader, field) ||
            !read_bound(reader, &(struct bound){names[2 * i], field, "", advice, true}) ||
            !read_bound(reader, &(struct bound){names[(2 * i) + 1], field, "", advice, false}))
            return false;
    }
    return true;
}

/* Reads the filters of FC_FILTER_TABLE. The normalised query string has them in the order of their
 * rows, except that the attributes come before `near`, and the dates last. */
static bool read_uncounted(struct reader *reader)
{
#define FIELD(id, ...) FC_QUERY_##id,
#define SKIP(...)
    static const enum fc_query_field fields[] = {FC_FILTER_VALUE_TABLE(FIELD, SKIP)};
    static const enum fc_query_field dates[] = {FC_FILTER_DATE_TABLE(FIELD)};
#undef FIELD
#undef SKIP
    bool is_valid = true;
    for (size_t i = 0; is_valid && i < sizeof fields / sizeof fields[0]; i++)
        if (fields[i] == FC_QUERY_NEAR)
            is_valid = read_attributes(reader) && read_near(reader);
        else
            is_valid = read_range(reader, fields[i]);
    for (size_t i = 0; is_valid && i < sizeof dates / sizeof dates[0]; i++)
        is_valid = read_dates(reader, dates[i]);
    return is_valid;
}

/* A value in the text of the query takes precedence, because the reader has typed it. */
static bool read_option(struct reader *reader, const char *name, const char *advice,
                        bool (*set)(struct fc_query *query, struct fc_span value), bool is_typed)
{
    struct fc_span value;
    if (!first_value(reader, name, &value) || (value.len == 0 && reader->filters->from_form))
        return true;
    if (!is_typed && !set(reader->query, value))
        return refuse(reader, name, advice, value);
    fc_search_query_string_add(reader->filters->address, name, value);
    return true;
}

/* "auto" depends on the budget, so all filters must have been read. */
static bool set_currency(struct fc_query *query, struct fc_span value)
{
    if (!fc_span_eq(value, fc_span_str("auto")))
        return fc_query_set_currency(query, value);
    query->currency = fc_search_currency_default(query);
    return true;
}

static bool read_options(struct reader *reader)
{
    const struct fc_query *query = reader->query;
    return read_option(reader, "currency", FC_QUERY_CURRENCY_ADVICE, set_currency,
                       query->currency != 0) &&
           read_option(reader, "unstated", FC_QUERY_UNSTATED_ADVICE, fc_query_set_unstated,
                       query->unstated != FC_QUERY_ANY);
}

bool fc_search_filters_read(fc_search_parameter_fn *parameter_at, const void *parameters,
                            struct fc_query *query, struct fc_search_filters *filters)
{
    struct reader reader = {parameter_at, parameters, query, filters, false};
    for (unsigned i = 0; i < FC_FACETS; i++) {
        enum fc_query_field field = fc_facet_field((enum fc_facet)i);
        reader.has_clause = false;
        if (!read_values(&reader, fc_query_field_name(field), field, true))
            return false;
        /* The British spelling adds to the same clause. */
        if (field == FC_QUERY_LICENSE && !read_values(&reader, "licence", field, true))
            return false;
    }

    reader.has_clause = false;
    if (!read_values(&reader, "place_name", FC_QUERY_PLACE, false))
        return false;

    return read_highest_costs(&reader) && read_uncounted(&reader) && read_options(&reader);
}

static unsigned find_facet(struct fc_span name)
{
    unsigned i = 0;
    if (fc_span_eq(name, fc_span_str("licence")))
        return FC_FACET_LICENSE;
    while (i < FC_FACETS && !fc_span_eq(name, fc_span_str(fc_facet_name((enum fc_facet)i))))
        i++;
    return i;
}

bool fc_search_facets(struct fc_span list, uint32_t *facets, uint32_t *attributes)
{
    if (fc_span_eq(list, fc_span_str("all"))) {
        *facets = FC_FACETS_ALL;
        *attributes = FC_ATTRIBUTES_ALL;
        return true;
    }
    while (list.len > 0) {
        const struct fc_span name = fc_span_take(&list, ',');
        if (find_facet(name) < FC_FACETS)
            *facets |= 1U << find_facet(name);
        else if (fc_attribute_named(name) < FC_ATTRIBUTES)
            *attributes |= 1U << fc_attribute_named(name);
        else
            return false;
    }
    return true;
}
