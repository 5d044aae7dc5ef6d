#include "store/search/parse/machine_ranges.h"

#include <math.h>
#include <stdio.h>

#include "store/model/document/country.h"
#include "store/search/parse/gpu_model.h"
#include "store/search/parse/ranges.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"
#include "store/util/text.h"

/* -- attributes -------------------------------------------------------------------------------- */

/* A column holds the steps plus one, because 0 means that there is no value. */
static constexpr uint32_t most_steps = UINT32_MAX - 1;

/* Returns the "TB" of "2 TB". */
static struct fc_span unit_of(struct fc_span amount)
{
    size_t len = amount.len;
    while (len > 0 && !fc_ascii_digit(amount.data[len - 1]))
        len--;
    return fc_ascii_trim(fc_span_from(amount, len));
}

/* The unit of the upper end also applies to the lower one, as in "1..2TB". */
static bool read_steps(struct fc_span text, struct fc_attribute_filter *out)
{
    const double steps_per_unit = fc_attribute_steps_per_unit(out->attribute);
    double low = 0, high = INFINITY;
    struct fc_range_ends ends;
    if (!fc_range_split(text, &ends) ||
        (ends.low.len > 0 &&
         !fc_attribute_read_amount(out->attribute, ends.low, unit_of(ends.high), &low)) ||
        (ends.high.len > 0 &&
         !fc_attribute_read_amount(out->attribute, ends.high, fc_span_str(""), &high)) ||
        low > high)
        return false;
    const bool excludes_low = ends.exclusive && ends.low.len > 0;
    const bool excludes_high = ends.exclusive && ends.high.len > 0;
    low = fc_range_lowest_whole(low * steps_per_unit, excludes_low);
    high = fc_range_highest_whole(high * steps_per_unit, excludes_high);
    out->low = (uint32_t)fmin(fmax(low, 0), most_steps);
    out->high = (uint32_t)fmin(fmax(high, 0), most_steps);
    return high >= 0;
}

bool fc_attribute_filter_read(enum fc_attribute attribute, struct fc_span text,
                              struct fc_attribute_filter *out)
{
    *out = (struct fc_attribute_filter){.attribute = attribute, .high = most_steps};
    if (fc_ascii_eq(text, FC_ATTRIBUTE_STATED))
        return true;
    if (fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY)
        return read_steps(text, out);
    const struct fc_attribute_value value = fc_attribute_read(attribute, text, fc_span_str(""));
    memcpy(out->code, value.code, sizeof out->code);
    return value.is_known;
}

bool fc_attribute_filter_has_code(const struct fc_attribute_filter *filter, struct fc_span code)
{
    const struct fc_span wanted = fc_span_str(filter->code);
    if (wanted.len == 0 || fc_span_eq(wanted, code))
        return true;
    return filter->attribute == FC_ATTRIBUTE_GPU && fc_gpu_model_matches(code, wanted);
}

bool fc_attribute_filter_passes(const struct fc_attribute_filter *filter,
                                const struct fc_attribute_values *values)
{
    const struct fc_attribute_value *value = &values->of[filter->attribute];
    return value->is_known && value->steps >= filter->low && value->steps <= filter->high &&
           fc_attribute_filter_has_code(filter, fc_span_str(value->code));
}

/* -- the default order and grouping ------------------------------------------------------------ */

/* Whether it filters by something in which the sizes of one service differ, such as `ram`. */
static bool is_size(enum fc_query_field field)
{
    const enum fc_attribute attribute = fc_field_attribute(field);
    return attribute < FC_ATTRIBUTES && fc_attributes[attribute].owner == FC_OF_FLAVOUR;
}

enum fc_query_sort fc_query_order(const struct fc_query *query)
{
    bool by_size = false;
    for (uint16_t i = 0; i < query->term_count; i++) {
        if (query->terms[i].field == FC_QUERY_ANY)
            return query->sort;
        by_size |= is_size(query->terms[i].field);
    }
    if (by_size && query->sort == FC_QUERY_BEST)
        return FC_QUERY_MONTHLY_UP;
    return query->sort;
}

enum fc_collapse fc_query_collapse(const struct fc_query *query)
{
    bool by_size = false, by_provider = false, by_service = false;
    if (query->collapse != FC_COLLAPSE_AUTO)
        return query->collapse;
    for (uint16_t i = 0; i < query->term_count; i++) {
        const enum fc_query_field field = query->terms[i].field;
        by_size |= is_size(field);
        by_provider |= field == FC_QUERY_PROVIDER || field == FC_QUERY_PARTICIPANT;
        by_service |= field == FC_QUERY_VARIANT_OF;
    }
    /* The query asks for what would be a single group. */
    if (by_service || (by_size && by_provider))
        return FC_COLLAPSE_NONE;
    /* A group's cheapest match would hide its largest or dearest. */
    if (query->sort == FC_QUERY_MONTHLY_DOWN || fc_sort_is_by_size(query->sort))
        return FC_COLLAPSE_NONE;
    return by_size ? FC_COLLAPSE_PROVIDER : FC_COLLAPSE_SERVICE;
}

/* -- near: ------------------------------------------------------------------------------------- */

static bool read_radius(struct fc_span text, double *km)
{
    const size_t unit_len = strlen("km");
    return text.len > unit_len && fc_ascii_eq(fc_span_from(text, text.len - unit_len), "km") &&
           fc_decimal_read(fc_ascii_trim(fc_span(text.data, text.len - unit_len)), km) && *km >= 0;
}

size_t fc_circle_radius_length(struct fc_span text)
{
    double km;
    if (!fc_span_has_at(text, 0, " "))
        return 0;
    struct fc_span rest = fc_span_from(text, 1);
    const struct fc_span word = fc_span_take(&rest, ' ');
    return read_radius(word, &km) ? 1 + word.len : 0;
}

static bool read_coordinates(struct fc_span text, struct fc_point *out)
{
    const struct fc_span latitude = fc_span_take(&text, '/');
    return fc_decimal_read(latitude, &out->latitude) && fc_decimal_read(text, &out->longitude) &&
           fabs(out->latitude) <= 90 && fabs(out->longitude) <= 180;
}

/* Finds "Halle", "Halle (DE)" or "Halle, Germany". The whole text is tried first, because a town's
 * own name may have brackets or a comma. */
static struct fc_town find_town(struct fc_span text)
{
    const struct fc_town town = fc_town_find(text, nullptr);
    const bool has_brackets = fc_span_ends(text, ")");
    const uint8_t *mark = memrchr(text.data, has_brackets ? '(' : ',', text.len);
    if (town.country || !mark)
        return town;
    const size_t at = (size_t)(mark - text.data);
    const char *country =
        fc_country_find(fc_ascii_trim(fc_span(mark + 1, text.len - at - 1 - has_brackets)));
    if (!country)
        return town;
    return fc_town_find(fc_ascii_trim(fc_span(text.data, at)), country);
}

bool fc_circle_read(struct fc_span text, struct fc_circle *out)
{
    *out = (struct fc_circle){.radius_km = FC_NEAR_DEFAULT_KM};
    text = fc_ascii_trim(text);
    /* The radius follows a "+" or a space, which is also what a "+" in a URL becomes. */
    for (size_t at = 1; at < text.len; at++) {
        const bool is_separator = text.data[at] == '+' || text.data[at] == ' ';
        double km;
        if (is_separator && read_radius(fc_span_from(text, at + 1), &km)) {
            out->radius_km = km;
            text = fc_ascii_trim(fc_span(text.data, at));
        }
    }
    if (text.len == 0 || fc_span_contains(text, "+"))
        return false;
    if (fc_span_is_made_of(text, "0123456789./-")) {
        out->has_centre = read_coordinates(text, &out->centre);
        return out->has_centre;
    }
    out->name = text;
    out->town = find_town(text);
    out->has_centre = out->town.country != nullptr;
    out->centre = out->town.point;
    return true;
}

void fc_query_note_towns(const struct fc_query *query, struct fc_query_fault *note)
{
    enum { NAME_BYTES = 40 };
    for (uint16_t i = 0; note && !note->text[0] && i < query->term_count; i++) {
        const struct fc_query_term *term = &query->terms[i];
        struct fc_circle circle;
        if (term->field != FC_QUERY_NEAR ||
            !fc_circle_read(fc_span(query->text + term->at, term->len), &circle))
            continue;
        const int len = (int)fc_utf8_fit(circle.name, NAME_BYTES);
        if (!circle.has_centre) {
            note->note = FC_QUERY_NOTE_TOWN;
            (void)snprintf(
                note->text, sizeof note->text,
                "near: the town \"%.*s\" is unknown, so nothing is found: name a larger one, "
                "or give coordinates such as 51.34/12.37",
                len, circle.name.data);
        } else if (circle.town.is_ambiguous) {
            note->note = FC_QUERY_NOTE_TOWNS;
            note->meant = circle.town.country;
            (void)snprintf(
                note->text, sizeof note->text,
                "near: several towns are called \"%.*s\", and this is the largest, in %s: for "
                "another, give its coordinates, or its country in brackets if that differs",
                len, circle.name.data, circle.town.country);
        }
    }
}
