/* Reads the conditions in the brackets after a charge, which are separated by commas. Most are a
 * keyword and a value. The value's form tells "from 2028-01-01" and "from 50 GB" apart. */
#include "node/formats/sheet/durations.h"
#include "node/formats/sheet/plan.h"
#include "node/formats/sheet/words/partial_match.h"
#include "node/formats/sheet/words/site_text.h"
#include "store/model/price/unit.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

enum { KEYWORD_BYTES = 48 };

struct reader {
    struct fc_sheet_model *model;
    struct fc_sheet_plan *plan;
    struct fc_sheet_charge *charge;
    bool is_after_place; /* so a further place needs no "in" */
};

/* Returns false if the condition is already stated differently. */
static bool set_once(const struct reader *reader, const char **condition, struct fc_span text)
{
    if (*condition)
        return fc_span_eq(fc_span_str(*condition), text);
    *condition = fc_sheet_copy_text(reader->model, text);
    return true;
}

enum fc_sheet_role fc_sheet_role_named(struct fc_span text)
{
    const struct fc_code *term = fc_code_find(FC_CODES_PRICE_TERM, text);
    if (fc_price_term_is(term, "discount"))
        return FC_SHEET_DISCOUNT;
    if (fc_price_term_is(term, "trial"))
        return FC_SHEET_TRIAL;
    if (fc_price_term_is(term, "interruptible"))
        return FC_SHEET_INTERRUPTIBLE;
    return fc_price_word_is(text, "optional") ? FC_SHEET_OPTIONAL : FC_SHEET_DUE;
}

const char *fc_sheet_role_name(enum fc_sheet_role role)
{
    static const char *const names[] = {[FC_SHEET_TRIAL] = "trial",
                                        [FC_SHEET_INTERRUPTIBLE] = "interruptible",
                                        [FC_SHEET_OPTIONAL] = "optional",
                                        [FC_SHEET_DISCOUNT] = "discount"};
    return names[role];
}

/* A number such as 5000 is a valid year, but here it is a quantity without its unit. */
static bool is_date(const struct reader *reader, struct fc_span text)
{
    char date[FC_LOCAL_BYTES];
    const char *copy = fc_sheet_copy_text(reader->model, text);
    return (fc_local_parse_date(copy, false, "", date) ||
            fc_local_parse_date(copy, true, "", date)) &&
           strncmp(date, "2001", strlen("2001")) >= 0 && strncmp(date, "21", strlen("21")) < 0;
}

/* Reads "50 GB" as one end of a tier. A number of months would be a term, so it is no quantity. */
static bool read_quantity(const struct reader *reader, struct fc_span text, const char **end)
{
    char unit[FC_LOCAL_BYTES];
    size_t len = 0;
    while (len < text.len && (fc_ascii_digit(text.data[len]) || strchr("., ", text.data[len])))
        len++;
    if (len == 0 || !fc_ascii_digit(text.data[0]) ||
        !fc_sheet_normalise_unit(fc_span_from(text, len), unit))
        return false;
    const struct fc_code *term = fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(unit));
    if (!term || fc_price_term_is_in(term, "type") ||
        (fc_price_term_is_in(term, "period") && !fc_price_term_is(term, "hour")))
        return false;
    return set_once(reader, &reader->charge->quantity_unit, fc_span_str(unit)) &&
           set_once(reader, end, fc_ascii_trim(fc_span(text.data, len)));
}

static bool read_duration(const struct reader *reader, struct fc_span text, const char **condition)
{
    char duration[FC_LOCAL_BYTES];
    return fc_sheet_read_duration(text, duration) &&
           set_once(reader, condition, fc_span_str(duration));
}

static bool read_place(struct reader *reader, struct fc_span text)
{
    const struct fc_sheet_site site = fc_sheet_read_site(text);
    struct fc_sheet_plan *plan = reader->plan;
    struct fc_buf name = {};
    if (!site.country || plan->place_count == FC_SHEET_PLACES_MAX)
        return false;
    if (site.town.len > 0)
        fc_buf_format(&name, "%.*s (%s)", (int)site.town.len, site.town.data,
                      fc_sheet_code_after_town(site.town, site.country));
    else
        fc_buf_text(&name, site.country);
    plan->places[plan->place_count++] = fc_sheet_adopt_buf(reader->model, &name);
    reader->is_after_place = true;
    return true;
}

static bool read_keyword_and_value(struct reader *reader, struct fc_span keyword,
                                   struct fc_span value)
{
    struct fc_sheet_charge *charge = reader->charge;
    const bool is_from = fc_service_word_is(keyword, "from") || fc_price_word_is(keyword, "from");
    const bool is_until = fc_service_word_is(keyword, "until");
    if ((is_from || is_until) && is_date(reader, value))
        return set_once(reader, is_from ? &reader->plan->valid_from : &reader->plan->valid_until,
                        value);
    if (is_from || fc_price_word_is(keyword, "over"))
        return read_quantity(reader, value, &charge->min_quantity);
    if (is_until || fc_price_word_is(keyword, "upto"))
        return read_quantity(reader, value, &charge->max_quantity);
    if (fc_price_word_is(keyword, "first"))
        return read_duration(reader, value, &charge->length) ||
               read_quantity(reader, value, &charge->max_quantity);
    if (fc_price_word_is(keyword, "after"))
        return read_duration(reader, value, &charge->start) ||
               read_quantity(reader, value, &charge->min_quantity);
    return fc_price_word_is(keyword, "in") && read_place(reader, value);
}

static bool read_tax(const struct reader *reader, struct fc_span text)
{
    char rest[FC_PRICE_TEXT_BYTES];
    enum fc_sheet_tax *stated = &reader->charge->conditions.tax;
    (void)snprintf(rest, sizeof rest, "%.*s", (int)text.len, text.data);
    const enum fc_sheet_tax tax = fc_price_words_take_tax(rest);
    if (tax == FC_SHEET_TAX_UNSTATED || rest[0] ||
        (*stated != FC_SHEET_TAX_UNSTATED && *stated != tax))
        return false;
    *stated = tax;
    return true;
}

static bool read_condition(struct reader *reader, struct fc_span text)
{
    char term[FC_LOCAL_BYTES];
    const bool is_after_place = reader->is_after_place;
    reader->is_after_place = false;
    if (text.len == 0 || text.len >= FC_PRICE_TEXT_BYTES)
        return false;
    if (read_tax(reader, text))
        return true;
    if (fc_sheet_from_first_sign(text).len > 0)
        return false;
    if (fc_sheet_read_term(text, term))
        return set_once(reader, &reader->plan->min_term, fc_span_str(term));
    if (fc_sheet_role_named(text) != FC_SHEET_DUE && reader->charge->role == FC_SHEET_DUE) {
        reader->charge->role = fc_sheet_role_named(text);
        return true;
    }
    for (size_t at = 1; at < text.len && at < KEYWORD_BYTES; at++)
        if (text.data[at] == ' ' &&
            read_keyword_and_value(reader, fc_span(text.data, at), fc_span_from(text, at + 1)))
            return true;
    return is_after_place && read_place(reader, text);
}

/* A comma between digits is part of a number, and one before a year is part of a date. */
static size_t condition_length(struct fc_span text)
{
    for (size_t at = 0; at + 1 < text.len; at++) {
        struct fc_span rest = fc_span_from(text, at + 1);
        if (!strchr(",;", text.data[at]) || fc_ascii_digit(rest.data[0]))
            continue;
        const struct fc_span next = fc_ascii_trim(fc_span_take(&rest, ','));
        if (next.len != strlen("2027") || !fc_span_is_made_of(next, "0123456789"))
            return at;
    }
    return text.len;
}

struct fc_span fc_sheet_split_conditions(struct fc_sheet_model *model, struct fc_span text,
                                         struct fc_sheet_plan *plan, struct fc_sheet_charge *charge)
{
    struct reader reader = {model, plan, charge, false};
    if (text.len > FC_SHEET_CONDITIONS_BYTES)
        return text;
    while (text.len > 0) {
        const size_t len = condition_length(text);
        const struct fc_span condition = fc_ascii_strip(fc_span(text.data, len));
        if (!read_condition(&reader, condition))
            return condition.len > 0 ? condition : text;
        text = fc_span_from(text, len < text.len ? len + 1 : len);
    }
    return text;
}

const char *fc_sheet_possible_place(struct fc_sheet_model *model, const char *name,
                                    const char *charges)
{
    for (const char *at = strchr(charges, '('); at; at = strpbrk(at + 1, "(,")) {
        struct fc_span rest = fc_ascii_trim(fc_span(at + 1, strcspn(at + 1, ",()")));
        if (fc_price_word_is(fc_span_take(&rest, ' '), "in") && rest.len > 0)
            return fc_sheet_copy_text(model, rest);
    }
    return name && fc_sheet_names_place(fc_span_str(name)) ? name : nullptr;
}
