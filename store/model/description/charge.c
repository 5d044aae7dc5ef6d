/* Reads one charge of a price plan: its amount, currency, type (once, recurring or by usage), unit
 * and period.
 *
 * Vocabularies spread the unit and period over different properties, so there are two steps.
 * fc_desc_read_charge joins them into one text, the written unit, such as "GB/month". After the
 * charge has inherited what it lacks from an enclosing price, fc_desc_charge_complete parses that
 * text. Its words are looked up in a multilingual list of price terms. */
#include <stdlib.h>
#include <strings.h>

#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"

enum {
    AMOUNT_LEVELS = 2, /* how deeply an amount may be nested */
    UNIT_BYTES = 64,   /* the parts of a composed unit are cut to this length */
    PERIODS_MAX = 9999,
};

static const struct fc_code *find_price_term(struct fc_span text)
{
    return fc_code_find(FC_CODES_PRICE_TERM, text);
}

/* Each term in codes/lists/price_terms.txt may have a family: "period" (month), "measure" (GB,
 * request), "item" (things bought singly: user, server) or "type" (once, recurring). `term` may be
 * NULL. */
static bool is_in_family(const struct fc_code *term, const char *family)
{
    return term && term->family && strcmp(term->family, family) == 0;
}

/* What a price is charged for. In "per user per 3 months", `counted` is "user", `period` is "month"
 * and `periods` is 3. */
struct unit {
    struct fc_span counted;     /* the text without its period */
    const struct fc_code *term; /* what `counted` is; may be NULL */
    const char *period;
    uint32_t periods;
    bool is_fractional; /* as in "1.5 months": `counted` then includes the period */
};

static bool is_separator(uint8_t c)
{
    return c == ' ' || c == '/' || c == '-' || c == '_' || c == '*';
}

/* Removes the last word from `*text`, and returns it. */
static struct fc_span take_last_word(struct fc_span *text)
{
    while (text->len > 0 && is_separator(text->data[text->len - 1]))
        text->len--;
    const size_t end = text->len;
    while (text->len > 0 && !is_separator(text->data[text->len - 1]))
        text->len--;
    return end > 0 ? fc_span(text->data + text->len, end - text->len) : *text;
}

/* Returns 0 if the text is not a number from 1 to PERIODS_MAX. */
static uint32_t parse_period_count(struct fc_span text)
{
    double number;
    const bool valid = fc_decimal_read(text, &number) && number >= 1 && number <= PERIODS_MAX;
    return valid ? (uint32_t)number : 0;
}

static bool is_fractional_count(struct fc_span text)
{
    double number;
    return fc_decimal_read(text, &number) && number > 0 && number <= PERIODS_MAX &&
           number > (uint32_t)number;
}

/* Reads an ISO 8601 duration of one part, such as "P3M" or "PT1H", in either case. */
static bool read_duration(struct fc_span text, struct unit *out)
{
    static const char *const periods[] = {"year", "month", "week", "day", "hour"};
    static const char letters[] = "ymwdh"; /* in the same order */
    if (text.len < 3 || !fc_ascii_begins(text, "P"))
        return false;
    const bool is_time = fc_ascii_begins(text, "PT");
    const size_t prefix_len = is_time ? 2 : 1;
    const char *letter = strchr(letters, text.data[text.len - 1] | 0x20); /* in lower case */
    const struct fc_span number = fc_span(text.data + prefix_len, text.len - prefix_len - 1);
    const uint32_t count = parse_period_count(number);
    /* Hours need the "T", and nothing else may have it: "PT1M" is a minute, not a month. */
    if (!letter || count == 0 || is_time != (*letter == 'h'))
        return false;
    *out = (struct unit){.period = periods[letter - letters], .periods = count};
    if (is_fractional_count(number))
        *out = (struct unit){.counted = text, .period = out->period, .is_fractional = true};
    return true;
}

static bool is_preposition(struct fc_span word)
{
    static const char *const words[] = {"per", "pro", "par", "por", "je",
                                        "a",   "al",  "and", "und", "et"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        if (fc_ascii_eq(word, words[i]))
            return true;
    return false;
}

/* Trims separators and one preposition from each end: "per user per" becomes "user". */
static struct fc_span without_prepositions(struct fc_span text)
{
    struct fc_span rest = text;
    if (is_preposition(take_last_word(&rest)))
        text = rest;
    while (text.len > 0 && is_separator(text.data[text.len - 1]))
        text.len--;
    while (text.len > 0 && is_separator(text.data[0]))
        text = fc_span(text.data + 1, text.len - 1);
    rest = text;
    return is_preposition(fc_span_take(&rest, ' ')) ? rest : text;
}

/* Parses a unit such as "month", "GB-month", "per user per 3 months" or "1000 requests". The
 * period, if any, must come last. */
static struct unit read_unit(struct fc_span text)
{
    struct unit unit = {0};
    const struct fc_code *whole_term = find_price_term(text);
    if (read_duration(text, &unit))
        return unit;
    if (is_in_family(whole_term, "period"))
        return (struct unit){.period = whole_term->code, .periods = 1};
    if (is_in_family(whole_term, "type"))
        return (struct unit){.counted = text, .term = whole_term};

    /* Remove a final period from the text, and the number before it if there is one. What remains
     * is the thing that is counted. */
    struct fc_span rest = text;
    const struct fc_code *last = find_price_term(take_last_word(&rest));
    if (is_in_family(last, "period")) {
        const struct fc_span whole = without_prepositions(text);
        text = rest;
        const struct fc_span number = take_last_word(&rest);
        if (is_fractional_count(number))
            return (struct unit){.counted = whole, .period = last->code, .is_fractional = true};
        unit = (struct unit){.period = last->code, .periods = parse_period_count(number)};
        if (unit.periods > 0)
            text = rest;
        else
            unit.periods = 1;
    }
    unit.counted = without_prepositions(text);
    unit.term = find_price_term(unit.counted);
    return unit;
}

/* Maps a unit to one of the few in which prices are compared. An item is disregarded, so "per user
 * per month" compares as a monthly price. The only measure that is compared is GB per month. */
static enum fc_price_unit comparable_unit(const struct unit *unit)
{
    const bool is_plain = unit->counted.len == 0 || is_in_family(unit->term, "item");
    if (!unit->period)
        return is_plain || is_in_family(unit->term, "type") ? FC_PER_NOTHING : FC_PER_OTHER;
    if (unit->periods != 1)
        return FC_PER_OTHER;
    const bool is_monthly = strcmp(unit->period, "month") == 0;
    if (is_monthly && unit->term && strcmp(unit->term->code, "GB") == 0)
        return FC_PER_GB_MONTH;
    if (!is_plain)
        return FC_PER_OTHER;
    if (is_monthly)
        return FC_PER_MONTH;
    if (strcmp(unit->period, "hour") == 0)
        return FC_PER_HOUR;
    return strcmp(unit->period, "year") == 0 ? FC_PER_YEAR : FC_PER_OTHER;
}

enum fc_price_unit fc_price_unit_find(struct fc_span text)
{
    const struct unit unit = read_unit(text);
    return comparable_unit(&unit);
}

/* Returns the property's text. A quantity such as {"amount": 100, "units": "GB"} becomes "100
 * GB". */
static const char *quantity_of(struct fc_describer *describer, const struct fc_desc_node *node,
                               enum fc_property property)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, property);
    const struct fc_desc_node *quantity = objects.count > 0 ? objects.items[0].node : NULL;
    const char *unit = fc_desc_first_scalar(describer, quantity, FC_PROP_PRICE_UNIT);
    if (!unit)
        unit = fc_desc_first_scalar(describer, quantity, FC_PROP_UNIT);
    if (!unit)
        return fc_desc_first_scalar(describer, node, property);
    const char *count = fc_desc_first_scalar(describer, quantity, FC_PROP_VALUE);
    double number = 1;
    if (!count || (fc_decimal_read(fc_span_str(count), &number) && number == 1))
        return unit;
    return fc_desc_printf(describer, "%.*s %.*s", UNIT_BYTES, count, UNIT_BYTES, unit);
}

/* Returns the unit and the period as one text, such as "GB/month", or NULL if the node states
 * neither. They come from four properties: a unit, a reference quantity (which may be "100 GB" or
 * "1 month"), a billing period, and a number of such periods. */
static const char *written_unit_of(struct fc_describer *describer, const struct fc_desc_node *node)
{
    const char *unit = quantity_of(describer, node, FC_PROP_PRICE_UNIT);
    const char *quantity = quantity_of(describer, node, FC_PROP_PRICE_QUANTITY);
    const char *period = quantity_of(describer, node, FC_PROP_PRICE_PERIOD);
    const char *periods = fc_desc_first_scalar(describer, node, FC_PROP_PRICE_PERIODS);

    /* A bare number as the period (schema:billingDuration) is the length of the contract, not what
     * the price is for. */
    double number;
    if (period && fc_decimal_read(fc_span_str(period), &number))
        period = NULL;
    /* TM Forum gives the number of periods separately: "3" and "month" become "3 month". */
    if (period && periods &&
        (parse_period_count(fc_span_str(periods)) > 1 || is_fractional_count(fc_span_str(periods))))
        period = fc_desc_printf(describer, "%s %.*s", periods, UNIT_BYTES, period);

    /* The reference quantity can stand for either the unit or the period. The three cases are:
     * - unit "month" and quantity "100 GB": the unit is really the period, giving "100 GB/month";
     * - no unit: the quantity is the unit;
     * - unit "GB", quantity "3 month" and no period: the quantity is the period. */
    if (unit && quantity && read_unit(fc_span_str(unit)).period &&
        !read_unit(fc_span_str(quantity)).period) {
        period = unit;
        unit = quantity;
    } else if (!unit) {
        unit = quantity;
    } else if (!period && quantity && read_unit(fc_span_str(quantity)).period) {
        period = quantity;
    }

    /* Join the two, unless one is missing or the unit already includes a period. */
    if (!unit || !period)
        return unit ? unit : period;
    if (read_unit(fc_span_str(unit)).period)
        return unit;
    return fc_desc_printf(describer, "%.*s/%.*s", UNIT_BYTES, unit, UNIT_BYTES, period);
}

/* A number, {"value": 5, "unit": "EUR"}, or TM Forum's {"taxIncludedAmount": {...}}. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void read_amount(struct fc_describer *describer, const struct fc_desc_node *node,
                        unsigned levels, struct fc_desc_charge *out)
{
    struct fc_desc_objects amounts = fc_desc_objects_of(describer, node, FC_PROP_PRICE);
    for (uint32_t i = 0; !out->amount && i < amounts.count; i++) {
        const struct fc_desc_node *money = amounts.items[i].node;
        if (!money) {
            out->amount = fc_desc_text(describer, &amounts.items[i]);
            continue;
        }
        out->amount = fc_desc_first_scalar(describer, money, FC_PROP_VALUE);
        out->currency = fc_desc_first_scalar(describer, money,
                                             fc_desc_has(money, FC_PROP_CURRENCY) ? FC_PROP_CURRENCY
                                                                                  : FC_PROP_UNIT);
        out->written_unit = written_unit_of(describer, money);
        if (!out->amount && levels > 0)
            read_amount(describer, money, levels - 1, out);
    }
}

static enum fc_charge_type type_of(const struct fc_code *term)
{
    for (enum fc_charge_type type = FC_CHARGE_ONCE; term && type <= FC_CHARGE_USAGE; type++)
        if (strcmp(term->code, fc_charge_type_name(type)) == 0)
            return type;
    return FC_CHARGE_UNSTATED;
}

static bool is_on_request(const struct fc_code *term)
{
    return term && strcmp(term->code, "on-request") == 0;
}

/* Reads the price that the node itself states. The result's amount may be missing. */
struct fc_desc_charge fc_desc_read_charge(struct fc_describer *describer,
                                          const struct fc_desc_node *node)
{
    struct fc_desc_charge charge = {0};
    read_amount(describer, node, AMOUNT_LEVELS, &charge);
    const char *type = fc_desc_first_scalar(describer, node, FC_PROP_PRICE_TYPE);
    const struct fc_code *term = type ? find_price_term(fc_span_str(type)) : NULL;
    /* What is stated within a nested amount takes precedence over what the node states beside
     * it. */
    const struct fc_desc_charge stated_on_node = {
        .currency = fc_desc_first_scalar(describer, node, FC_PROP_CURRENCY),
        .written_unit = written_unit_of(describer, node),
        .type = type_of(term)};
    fc_desc_charge_inherit(&charge, &stated_on_node);
    const bool has_nonzero_amount = charge.amount && strpbrk(charge.amount, "123456789");
    if (is_on_request(term) && !has_nonzero_amount)
        charge.amount = "on request";
    if (node != describer->subject && charge.amount)
        charge.name = fc_desc_first_scalar(describer, node, FC_PROP_TITLE);
    return charge;
}

/* Fills in the currency, unit and type that `charge` lacks. A one-off charge does not inherit a
 * unit. */
void fc_desc_charge_inherit(struct fc_desc_charge *charge, const struct fc_desc_charge *from)
{
    if (!charge->currency)
        charge->currency = from->currency;
    if (!charge->written_unit && charge->type != FC_CHARGE_ONCE)
        charge->written_unit = from->written_unit;
    if (charge->type == FC_CHARGE_UNSTATED)
        charge->type = from->type;
}

/* Reads a non-negative number such as "2.40", or "2,40" unless its comma could separate
 * thousands. */
static bool read_number(const char *text, double *value)
{
    char copy[32];
    const char *comma = strchr(text, ',');
    const size_t len = strlen(text);
    /* A comma before exactly three digits could separate thousands ("2,400"), unless the number
     * starts with a zero ("0,025"). */
    if (comma && len < sizeof copy && (strlen(comma + 1) != 3 || text[0] == '0')) {
        memcpy(copy, text, len + 1);
        copy[comma - text] = '.';
        text = copy;
    }
    return fc_decimal_read(fc_span_str(text), value) && *value >= 0;
}

static const char *currency_code(const char *text)
{
    if (text && fc_iri_ok(text))
        text = fc_iri_local(text);
    const bool is_euro = text && (strcasecmp(text, "Euro") == 0 || strcasecmp(text, "EUR") == 0 ||
                                  strcmp(text, "\u20ac") == 0);
    return is_euro ? "EUR" : text;
}

/* Infers a charge's type from its unit. The unit may name the type ("one-off"). Otherwise a price
 * for anything but items is by usage ("per GB"), and one for a period is recurring. */
static enum fc_charge_type implied_type(const struct unit *unit)
{
    if (is_in_family(unit->term, "type"))
        return type_of(unit->term);
    if (unit->counted.len > 0 && !unit->is_fractional && !is_in_family(unit->term, "item"))
        return FC_CHARGE_USAGE;
    return unit->period ? FC_CHARGE_RECURRING : FC_CHARGE_UNSTATED;
}

/* Fills in the members that are derived from the charge's texts: the amount as a number, the parts
 * of the written unit, and the type if none was stated. */
void fc_desc_charge_complete(struct fc_describer *describer, struct fc_desc_charge *charge)
{
    const struct unit unit =
        read_unit(fc_span_str(charge->written_unit ? charge->written_unit : ""));
    charge->currency = currency_code(charge->currency);
    charge->is_number = charge->amount && read_number(charge->amount, &charge->value);
    if (!charge->is_number) {
        charge->value = 0;
        charge->on_request =
            charge->amount && is_on_request(find_price_term(fc_span_str(charge->amount)));
    }

    if (charge->type == FC_CHARGE_UNSTATED)
        charge->type = implied_type(&unit);
    charge->period = unit.is_fractional ? NULL : unit.period;
    charge->periods = unit.periods;
    charge->per = comparable_unit(&unit);
    /* Measures and users get their standard names. Anything else that is counted stays as
     * written. */
    if (is_in_family(unit.term, "measure") || (unit.term && strcmp(unit.term->code, "user") == 0))
        charge->unit = unit.term->code;
    else if (unit.counted.len > 0 && !is_in_family(unit.term, "type"))
        charge->unit = fc_desc_copy(describer, (const char *)unit.counted.data, unit.counted.len);
}
