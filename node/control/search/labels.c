#include "node/control/search/labels.h"

#include <ctype.h>
#include <stdio.h>

#include "node/control/i18n/locale.h"
#include "node/control/rows/gpu_name.h"
#include "node/control/rows/machine_columns.h"
#include "node/control/rows/value_names.h"
#include "node/control/search/translation.h"
#include "store/model/document/country.h"
#include "store/search/parse/fields.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/parse/ranges.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

enum { KEY_BYTES = 64 };

void fc_search_label_message(const struct fc_words *words, const char *key, struct fc_span value,
                             struct fc_buf *out)
{
    struct fc_span rest = fc_span_str(fc_word(words, key));
    fc_buf_put(out, fc_span_take(&rest, '{'));
    if (fc_span_take(&rest, '}').len > 0)
        fc_buf_put(out, value);
    fc_buf_put(out, rest);
}

/* -- values ------------------------------------------------------------------------------------ */

static const char *theme_message(const struct fc_words *words, struct fc_span theme)
{
    char code[sizeof "ENVI"] = "";
    if (theme.len != sizeof code - 1)
        return nullptr;
    for (size_t i = 0; i < theme.len; i++)
        code[i] = (char)toupper(theme.data[i]);
    return fc_word_of(words, "theme", fc_span_str(code));
}

const char *fc_search_value_message(const struct fc_words *words, enum fc_query_field field,
                                    struct fc_span value)
{
    static const char *const prefixes[FC_QUERY_FIELDS] = {
        [FC_QUERY_KIND] = "kind",         [FC_QUERY_STATE] = "state",
        [FC_QUERY_LIFECYCLE] = "state",   [FC_QUERY_OPEN] = "open",
        [FC_QUERY_ACCESS] = "access",     [FC_QUERY_HVD] = "hvd",
        [FC_QUERY_CATEGORY] = "category", [FC_QUERY_EXIT] = "exit",
        [FC_QUERY_PRICE] = "price",       [FC_QUERY_CONFORMS] = "verdict",
        [FC_QUERY_LICENSE] = "license",   [FC_QUERY_DEDICATED_CPU] = "answer"};
    if (fc_query_is_machine(field) && fc_ascii_eq(value, "stated"))
        return fc_word(words, "part.stated");
    if (field == FC_QUERY_THEME)
        return theme_message(words, value);
    if (field == FC_QUERY_LICENSE && fc_ascii_eq(value, "open"))
        return fc_word(words, "open.yes");
    if (field == FC_QUERY_RESTRICTED && fc_ascii_eq(value, "yes"))
        return fc_word(words, "access.RESTRICTED");
    if (field == FC_QUERY_RESTRICTED)
        return fc_word(words, "access.PUBLIC");
    if (!prefixes[field])
        return nullptr;
    const char *message = fc_word_of(words, prefixes[field], value);
    /* "price.from" and the like are no values. */
    if (message && strchr(message, '{'))
        return nullptr;
    return message;
}

/* Returns the name that the result or a code list has for a value, or else the value. */
static struct fc_span listed_name(const struct fc_query_result *result, enum fc_facet facet,
                                  struct fc_span value)
{
    for (uint32_t i = 0; result && i < result->facet_count; i++) {
        const struct fc_query_facet *counts = &result->facets[i];
        for (uint32_t k = 0; counts->facet == facet && k < counts->value_count; k++)
            if (fc_span_eq(counts->values[k].value, value) && counts->values[k].name.len > 0)
                return counts->values[k].name;
    }
    const struct fc_code *code = nullptr;
    if ((unsigned)facet < FC_FACETS && fc_facets[facet].has_codes)
        code = fc_code_find(fc_facets[facet].codes, value);
    if (code)
        return fc_span_str(code->name);
    return value;
}

static bool has_countries(enum fc_query_field field)
{
    return fc_query_is_set(field) || field == FC_QUERY_COUNTRY || field == FC_QUERY_PLACE ||
           field == FC_QUERY_HOSTING || field == FC_QUERY_JURISDICTION;
}

static void put_place(const struct fc_words *words, struct fc_span place, struct fc_buf *out)
{
    const char *code = fc_country_find(place);
    if (code && (place.len == strlen(code) || fc_country_find_by_name(place)))
        place = fc_span_str(code);
    struct fc_span name = fc_value_place_name(words, place);
    if (name.len == 0)
        name = place;
    fc_buf_put(out, name);
}

/* Appends "≥ 16 GB" for ">=16GB". `unit` is for an amount that has none. */
static void put_range(struct fc_span range, const char *unit, struct fc_buf *out)
{
    static const char *const signs[][2] = {{">=", "≥ "}, {"<=", "≤ "}, {">", "> "}, {"<", "< "}};
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (fc_span_has_at(range, 0, signs[i][0])) {
            fc_buf_text(out, signs[i][1]);
            range = fc_span_from(range, strlen(signs[i][0]));
        }
    }
    for (size_t i = 0; i < range.len; i++) {
        if (fc_span_has_at(range, i, "..")) {
            fc_buf_text(out, " – ");
            i++;
            continue;
        }
        if (i > 0 && fc_ascii_digit(range.data[i - 1]) && fc_ascii_letter(range.data[i]))
            fc_buf_text(out, " ");
        fc_buf_append(out, range.data + i, 1);
    }
    if (unit[0] && range.len > 0 && fc_ascii_digit(range.data[range.len - 1]))
        fc_buf_format(out, " %s", unit);
}

static void put_circle(const struct fc_words *words, struct fc_span value, struct fc_buf *out)
{
    struct fc_circle circle;
    struct fc_buf radius = {};
    if (!fc_circle_read(value, &circle)) {
        fc_buf_put(out, value);
        return;
    }
    if (circle.name.len == 0)
        circle.name = fc_span_take(&value, '+');
    fc_buf_format(out, "%.*s (", FC_SPAN_ARGS(circle.name));
    fc_locale_append_number(words, circle.radius_km, &radius);
    fc_search_label_message(words, "part.radius", fc_buf_span(&radius), out);
    fc_buf_text(out, ")");
    out->failed |= radius.failed;
    fc_buf_finish(&radius);
}

static void put_term_length(const struct fc_words *words, struct fc_span range, struct fc_buf *out)
{
    char duration[KEY_BYTES];
    if (fc_span_eq(range, fc_span_str("<=1"))) {
        fc_buf_text(out, fc_word(words, "filter.no_term"));
        return;
    }
    size_t digits_at = range.len;
    while (digits_at > 0 && fc_ascii_digit(range.data[digits_at - 1]))
        digits_at--;
    put_range(fc_span_head(range, digits_at), "", out);
    if (digits_at == range.len)
        return;
    (void)snprintf(duration, sizeof duration, "P%.*sM",
                   FC_SPAN_ARGS(fc_span_from(range, digits_at)));
    fc_locale_append_duration(words, duration, out);
}

static void put_value(const struct fc_search_labeller *labeller, enum fc_query_field field,
                      struct fc_span value, struct fc_buf *out)
{
    const struct fc_words *words = labeller->words;
    const enum fc_attribute attribute = fc_field_attribute(field);
    const char *message = fc_search_value_message(words, field, value);
    if (message) {
        fc_buf_text(out, message);
    } else if (fc_query_is_set(field)) {
        put_place(words, fc_span_take(&value, ','), out);
        while (value.len > 0) {
            fc_buf_text(out, ", ");
            put_place(words, fc_span_take(&value, ','), out);
        }
    } else if (has_countries(field)) {
        put_place(words, listed_name(labeller->result, fc_field_facet(field), value), out);
    } else if (field == FC_QUERY_LANGUAGE) {
        fc_buf_put(out, fc_locale_language_name(words, value));
    } else if (field == FC_QUERY_NEAR) {
        put_circle(words, value, out);
    } else if (field == FC_QUERY_MIN_TERM) {
        put_term_length(words, value, out);
    } else if (attribute == FC_ATTRIBUTE_GPU) {
        fc_gpu_name_append(value, out);
    } else if (attribute < FC_ATTRIBUTES &&
               fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY) {
        put_range(value, fc_attribute_unit_symbol(attribute), out);
    } else if (field == FC_QUERY_MONTHLY || field == FC_QUERY_PRICE || fc_query_is_date(field)) {
        put_range(value, "", out);
    } else {
        fc_buf_put(out, listed_name(labeller->result, fc_field_facet(field), value));
    }
}

/* -- queries ----------------------------------------------------------------------------------- */

/* Whether the terms have lost something of the text: a date, a quotation or a "*". */
static bool needs_own_text(const struct fc_query *query)
{
    for (uint16_t i = 0; i < query->term_count; i++) {
        const struct fc_query_term *term = &query->terms[i];
        if (term->field == FC_QUERY_ANY || term->match == FC_QUERY_RANGE ||
            term->match == FC_QUERY_PREFIX)
            return true;
    }
    return query->term_count == 0;
}

void fc_search_label_query(const struct fc_search_labeller *labeller, struct fc_span text,
                           struct fc_buf *out)
{
    struct fc_query query;
    enum fc_query_field named = FC_QUERY_ANY;
    fc_query_init(&query);
    if (fc_query_parse(&query, text, nullptr) != FC_OK || needs_own_text(&query)) {
        fc_buf_put(out, text);
        return;
    }
    for (uint16_t i = 0; i < query.clause_count && !query.clauses[i].instead; i++) {
        const struct fc_query_clause *clause = &query.clauses[i];
        if (i > 0)
            fc_buf_text(out, "; ");
        if (clause->negated)
            fc_buf_format(out, "%s – ", fc_word(labeller->words, "part.excluded"));
        for (uint16_t k = 0; k < clause->count; k++) {
            const struct fc_query_term *term = &query.terms[clause->first + k];
            if (k > 0 && term->field == named)
                fc_buf_text(out, ", ");
            else if (k > 0)
                fc_buf_text(out, " / ");
            if (term->field != named)
                fc_buf_format(
                    out, "%s: ", fc_word(labeller->words, fc_query_field_message(term->field)));
            named = term->field;
            put_value(labeller, term->field, fc_search_term_value(&query, term), out);
        }
    }
}

/* -- parts ------------------------------------------------------------------------------------- */

void fc_search_label_order(const struct fc_words *words, struct fc_span name, struct fc_buf *out)
{
    const bool descends = fc_span_has_at(name, 0, "-");
    const char *message = fc_word_of(words, "sort", name);
    const char *field = fc_word_of(words, "field", fc_span_from(name, descends));
    for (unsigned i = 0; !field && i < FC_MACHINE_COLUMNS; i++)
        if (fc_span_eq(fc_span_from(name, descends), fc_span_str(fc_machine_column_name(i))))
            field = fc_machine_column_label(i, words);
    if (message)
        fc_buf_text(out, message);
    else if (field && descends)
        fc_buf_format(out, "%s ↓", field);
    else if (field)
        fc_buf_format(out, "%s ↑", field);
    else
        fc_buf_put(out, name);
}

const char *fc_search_label_fact(const struct fc_words *words, enum fc_query_field field)
{
    if (field == FC_QUERY_NEAR)
        return fc_word(words, "machines.site");
    if (field == FC_QUERY_HOSTING || field == FC_QUERY_HOSTING_ONLY)
        return fc_word(words, "unstated.hosting");
    if (field == FC_QUERY_JURISDICTION || field == FC_QUERY_JURISDICTION_ONLY)
        return fc_word(words, "unstated.jurisdiction");
    return fc_word(words, fc_query_field_message(field));
}

/* Whether a budget has another figure than was typed, as one by the hour has. */
static bool is_converted_budget(const struct fc_search_part *part)
{
    char figure[KEY_BYTES] = "";
    size_t len = 0;
    const struct fc_span query = fc_buf_span(&part->query);
    if (part->typed.len == 0 || !fc_span_has_at(query, 0, "monthly:"))
        return false;
    for (size_t i = 0; i < query.len && len < sizeof figure - 1; i++)
        if (fc_ascii_digit(query.data[i]))
            figure[len++] = (char)query.data[i];
        else if (len > 0)
            break;
    return !fc_span_contains(part->typed, figure);
}

void fc_search_label_part(const struct fc_search_labeller *labeller,
                          const struct fc_search_part *part, struct fc_buf *out)
{
    const struct fc_words *words = labeller->words;
    struct fc_span value = fc_buf_span(&part->query);
    enum fc_query_field field;
    (void)fc_span_take(&value, ':');
    if (part->kind == FC_SEARCH_ORDER) {
        fc_buf_format(out, "%s: ", fc_word(words, "search.sort"));
        fc_search_label_order(words, value, out);
    } else if (part->kind == FC_SEARCH_CURRENCY) {
        fc_buf_format(out, "%s: %.*s", fc_word(words, "search.currency"), FC_SPAN_ARGS(value));
    } else if (part->kind == FC_SEARCH_UNSTATED && fc_query_field_find(value, &field) == FC_OK) {
        fc_buf_format(out, "%s: %s", fc_search_label_fact(words, field),
                      fc_word(words, "offer.unsaid"));
    } else {
        fc_search_label_query(labeller, fc_buf_span(&part->query), out);
    }
    if (is_converted_budget(part))
        fc_buf_format(out, " (%.*s)", FC_SPAN_ARGS(part->typed));
}
