/* The readers that the rows name, and the table that is made from the rows. */
#include "store/search/parse/filter_syntax.h"

#include <stdio.h>
#include <string.h>

#include "store/derived/rules/verdict.h"
#include "store/index/analyser/filter_values.h"
#include "store/model/codes/schemes.h"
#include "store/model/document/country.h"
#include "store/model/document/country_set.h"
#include "store/search/parse/fields.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/parse/ranges.h"
#include "store/util/ascii.h"
#include "store/util/text/iso639.h"
#include "store/util/text/value_name.h"

/* Replaces the value with `name`, unless that is NULL. Returns whether it did. */
static bool replace(struct fc_span *value, const char *name)
{
    if (name)
        *value = fc_span_str(name);
    return name != nullptr;
}

static bool is_word(struct fc_span value, const char *word)
{
    return fc_query_is_same_name(value, fc_span_str(word));
}

/* Accepts one of the row's `values`. "true" and "1" also mean "yes", and "false" and "0" "no". */
static bool read_listed(enum fc_query_field field, struct fc_span *value)
{
    struct fc_span wanted = *value;
    if (is_word(wanted, "true") || is_word(wanted, "1"))
        wanted = fc_span_str("yes");
    else if (is_word(wanted, "false") || is_word(wanted, "0"))
        wanted = fc_span_str("no");

    for (struct fc_span rest = fc_span_str(fc_filter_syntaxes[field].values); rest.len > 0;) {
        const struct fc_span word = fc_ascii_trim(fc_span_take(&rest, ','));
        if (fc_query_is_same_name(wanted, word)) {
            *value = word;
            return true;
        }
    }
    return false;
}

static bool read_kind(enum fc_query_field field, struct fc_span *value)
{
    /* The index has this kind with a space, where the list of values has a hyphen. */
    if (is_word(*value, "data service"))
        return replace(value, "data service");
    return read_listed(field, value) || replace(value, fc_kind_named(*value));
}

static bool read_state(enum fc_query_field field, struct fc_span *value)
{
    return read_listed(field, value) || replace(value, fc_state_named(*value));
}

static bool read_country(enum fc_query_field field, struct fc_span *value)
{
    (void)field;
    return fc_country_find(*value) != nullptr;
}

static bool read_countries(enum fc_query_field field, struct fc_span *value)
{
    struct fc_country_set countries = {{0}};
    (void)field;
    return fc_country_set_read(&countries, *value);
}

/* An unknown language is valid too, because documents may declare any. */
static bool read_language(enum fc_query_field field, struct fc_span *value)
{
    char code[sizeof "deu"] = "";
    (void)field;
    if (value->len < sizeof code)
        memcpy(code, value->data, value->len);
    if (!replace(value, fc_iso639_alpha2(code)))
        (void)replace(value, fc_language_named(*value));
    return true;
}

static bool read_license(enum fc_query_field field, struct fc_span *value)
{
    (void)field;
    if (is_word(*value, "open"))
        *value = fc_span_str("open");
    return true;
}

/* Accepts a name from the facet's code list, or "other". */
static bool read_code(enum fc_query_field field, struct fc_span *value)
{
    if (is_word(*value, "other"))
        return replace(value, "other");
    return fc_facet_code(fc_field_facet(field), *value) != nullptr;
}

static bool read_scheme(enum fc_query_field field, struct fc_span *value)
{
    (void)field;
    return fc_scheme_find_exact(*value) != nullptr;
}

/* Accepts an unlisted scheme too, but no unlisted edition or level of a listed one. */
static bool read_certificate(enum fc_query_field field, struct fc_span *value)
{
    return read_scheme(field, value) || !fc_code_find(FC_CODES_SCHEME, *value);
}

static bool read_verdict(enum fc_query_field field, struct fc_span *value)
{
    (void)field;
    return replace(value, fc_verdict_name(fc_verdict_find(*value)));
}

static bool read_price(enum fc_query_field field, struct fc_span *value)
{
    struct fc_price_range range;
    return fc_range_price_read(*value, &range) || read_listed(field, value);
}

static bool read_monthly(enum fc_query_field field, struct fc_span *value)
{
    struct fc_monthly_range range;
    (void)field;
    return fc_range_monthly_read(*value, 0, &range);
}

static bool read_months(enum fc_query_field field, struct fc_span *value)
{
    uint32_t low, high;
    (void)field;
    return fc_range_months_read(*value, &low, &high);
}

static bool read_days(enum fc_query_field field, struct fc_span *value)
{
    int32_t low, high;
    (void)field;
    return fc_range_days(*value, &low, &high) && low <= high;
}

static bool read_circle(enum fc_query_field field, struct fc_span *value)
{
    struct fc_circle circle = {};
    (void)field;
    return fc_circle_read(*value, &circle);
}

static bool read_bbox(enum fc_query_field field, struct fc_span *value)
{
    struct fc_bbox box;
    (void)field;
    return fc_range_bbox(*value, &box);
}

static bool read_attribute(enum fc_query_field field, struct fc_span *value)
{
    struct fc_attribute_filter filter = {};
    return fc_attribute_filter_read(fc_field_attribute(field), *value, &filter);
}

/* What the rows write in the column for this table. */
#define SYNTAX(...) __VA_ARGS__
#define DATES                                                                                      \
    .read = read_days, .note = FC_QUERY_NOTE_DATE,                                                 \
    .values = "2026, 2026-12-31, >=2026-06, 2020..2026",                                           \
    .advice = "a date such as 2026 or 2026-12-31, optionally after <, <=, > or >=, or a range "    \
              "such as 2020..2026"
#define RANGES(first, second)                                                                      \
    .example = (first), .values = first ", " second, .is_single = true,                            \
    .advice = "a number or a range, such as " first " or " second
#define CHOICES(first, all) .example = (first), .values = (all)

#define FILTER(id, name, alias, text, syntax, ...)                                                 \
    [FC_QUERY_##id] = {.description = (text), syntax},
#define FACET(id, name, alias, text, syntax, ...)                                                  \
    [FC_QUERY_##id] = {.description = (text), .message = "facet.name." name, syntax},
#define ATTRIBUTE(id, name, alias, text, syntax, ...)                                              \
    [FC_QUERY_##id] = {.description = (text),                                                      \
                       .message = "field." name,                                                   \
                       .read = read_attribute,                                                     \
                       .is_strict = true,                                                          \
                       .counts_unstated = true,                                                    \
                       .note = FC_QUERY_NOTE_INVALID,                                              \
                       syntax},

/* clang-format off */
const struct fc_filter_syntax fc_filter_syntaxes[FC_QUERY_FIELDS] = {
    FC_FIELD_TABLE(FILTER)
    FC_FILTER_DATE_TABLE(FILTER)
    FC_FILTER_VALUE_TABLE(FILTER, ATTRIBUTE)
    FC_FACET_TABLE(FACET)
};
/* clang-format on */

const char *fc_query_field_message(enum fc_query_field field)
{
    return fc_filter_syntaxes[field].message;
}

bool fc_query_value(enum fc_query_field field, struct fc_span value, struct fc_span *known)
{
    const struct fc_filter_syntax *syntax = &fc_filter_syntaxes[field];
    *known = value;
    return !syntax->read || syntax->read(field, known);
}

struct fc_query_advice fc_query_advice(enum fc_query_field field)
{
    const struct fc_filter_syntax *syntax = &fc_filter_syntaxes[field];
    struct fc_query_advice advice = {"one of its values"};
    if (syntax->advice)
        (void)snprintf(advice.text, sizeof advice.text, "%s", syntax->advice);
    else if (syntax->values)
        (void)snprintf(advice.text, sizeof advice.text, "one of %s", syntax->values);
    return advice;
}

bool fc_query_set_unstated(struct fc_query *query, struct fc_span filter)
{
    enum fc_query_field field;
    if (fc_query_field_find(filter, &field) != FC_OK || !fc_filter_syntaxes[field].counts_unstated)
        return false;
    query->unstated = field;
    return true;
}
