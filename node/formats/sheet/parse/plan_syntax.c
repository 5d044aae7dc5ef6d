/* Splits the text of a plan into its name and its charges. */
#include "node/formats/sheet/plan.h"
#include "store/model/price/unit.h"
#include "store/util/ascii.h"

enum {
    NAME_COLONS = 3, /* after which a plan's price is looked for */
    BRACKETS_MAX = 3,
    CHARGE_BYTES = FC_SHEET_CONDITIONS_BYTES + (2 * FC_PRICE_TEXT_BYTES),
};

static const char *copy_or_null(struct fc_sheet_model *model, const char *text)
{
    return text[0] ? fc_sheet_copy_text(model, fc_span_str(text)) : NULL;
}

/* -- one charge -------------------------------------------------------------------------------- */

static void set_price(struct fc_sheet_model *model, const struct fc_sheet_price *price,
                      struct fc_sheet_charge *charge)
{
    charge->amount = copy_or_null(model, price->amount);
    charge->currency = copy_or_null(model, price->currency);
    charge->unit = copy_or_null(model, price->unit);
    charge->conditions = price->conditions;
}

/* Returns the length of the dash, or of the " to ", that the text starts with; or 0. */
static size_t range_separator_length(struct fc_span text)
{
    if (fc_span_has_at(text, 0, "-"))
        return 1;
    if (fc_span_has_at(text, 0, "–"))
        return strlen("–");
    struct fc_span rest = fc_span_from(text, 1);
    const struct fc_span word = fc_span_take(&rest, ' ');
    return text.data[0] == ' ' && rest.len > 0 && fc_service_word_is(word, "until") ? word.len + 2
                                                                                    : 0;
}

static bool is_empty_or_equal(const char *text, const char *other)
{
    return !text[0] || !other[0] || strcmp(text, other) == 0;
}

/* Reads "10 – 20 EUR/month" or "from 10 € to 20 € per month". */
static bool read_range(struct fc_sheet_model *model, struct fc_span text,
                       struct fc_sheet_charge *charge)
{
    struct fc_sheet_price low, high;
    struct fc_span rest = text;
    if (fc_service_word_is(fc_span_take(&rest, ' '), "from"))
        text = rest;
    for (size_t at = 1; at < text.len && text.len < FC_PRICE_TEXT_BYTES; at++) {
        const size_t len = range_separator_length(fc_span_from(text, at));
        if (len == 0 || !fc_sheet_split_price(fc_ascii_trim(fc_span(text.data, at)), &low) ||
            !fc_sheet_split_price(fc_ascii_trim(fc_span_from(text, at + len)), &high) ||
            high.conditions.is_lowest || low.conditions.tax != FC_SHEET_TAX_UNSTATED ||
            !is_empty_or_equal(low.currency, high.currency) ||
            (low.unit[0] && strcmp(low.unit, high.unit) != 0))
            continue;
        set_price(model, &high, charge);
        charge->max_amount = charge->amount;
        charge->amount = copy_or_null(model, low.amount);
        charge->currency = copy_or_null(model, low.currency[0] ? low.currency : high.currency);
        charge->conditions.is_lowest = true;
        return true;
    }
    return false;
}

static bool read_price(struct fc_sheet_model *model, struct fc_span text,
                       struct fc_sheet_charge *charge)
{
    struct fc_sheet_price price;
    if (fc_sheet_split_price(text, &price)) {
        set_price(model, &price, charge);
        return true;
    }
    if (read_range(model, text, charge))
        return true;
    charge->amount = FC_SERVICE_ON_REQUEST;
    return fc_sheet_price_remainder(text).len == 0 && text.len > 0;
}

/* Without a period, a number of months would be read as what the price is for. */
static bool has_period(const struct fc_sheet_charge *charge)
{
    char unit[FC_LOCAL_BYTES];
    return charge->unit && fc_sheet_normalise_counted_unit(fc_span_str(charge->unit), unit) &&
           fc_price_unit_read(fc_span_str(unit)).period;
}

/* Reads "[NAME:] PRICE (CONDITIONS)", and returns the remainder. Only a further charge may have a
 * name: that of the first would be the plan's. */
static struct fc_span add_charge(struct fc_sheet_model *model, struct fc_span text,
                                 struct fc_sheet_plan *plan)
{
    if (plan->charge_count == FC_SHEET_CHARGES_MAX || text.len > CHARGE_BYTES || text.len == 0)
        return text.len > 0 ? text : fc_span_str("+");
    struct fc_sheet_charge *charge = &plan->charges[plan->charge_count];
    struct fc_span brackets[BRACKETS_MAX];
    size_t count = 0;
    const char *name = NULL;
    if (plan->charge_count > 0)
        text = fc_span_str(fc_sheet_split_plan_name(model, fc_sheet_copy_text(model, text), &name));
    *charge = (struct fc_sheet_charge){0};
    for (struct fc_span price = text; !read_price(model, price, charge); count++)
        if (count == BRACKETS_MAX || !fc_sheet_split_brackets(price, &price, &brackets[count]))
            return text.len > 0 ? fc_sheet_price_remainder(text) : fc_span_str(":");

    charge->role = name ? fc_sheet_role_named(fc_span_str(name)) : FC_SHEET_DUE;
    charge->name = charge->role == FC_SHEET_DUE ? name : NULL;
    while (count > 0) {
        const struct fc_span conditions = brackets[--count];
        const struct fc_span remainder = fc_sheet_split_conditions(model, conditions, plan, charge);
        if (remainder.len > 0)
            return remainder;
        if ((charge->start || charge->length) && (!has_period(charge) || charge->quantity_unit))
            return conditions;
    }
    plan->charge_count++;
    return fc_span_str("");
}

/* -- the plan ---------------------------------------------------------------------------------- */

/* Whether the text after a plus is a tax word, as in "40 EUR + VAT", and so no further charge. */
static bool starts_with_tax(const char *plus)
{
    char phrase[FC_PRICE_TEXT_BYTES], rest[FC_PRICE_TEXT_BYTES];
    const char *next = strstr(plus + 1, " + ");
    (void)snprintf(phrase, sizeof phrase, "%.*s", (int)(next ? next - plus : FC_PRICE_TEXT_BYTES),
                   plus);
    memcpy(rest, phrase, sizeof rest);
    return fc_price_words_take_tax(rest) != FC_SHEET_TAX_UNSTATED && rest[0] != '+';
}

/* Returns the length of the first charge, which ends at a " + " outside brackets. */
static size_t charge_length(const char *text)
{
    size_t len = 0;
    for (int depth = 0; text[len] && len <= CHARGE_BYTES; len++) {
        depth += (text[len] == '(') - (text[len] == ')');
        if (depth <= 0 && strncmp(text + len, " + ", strlen(" + ")) == 0 &&
            !starts_with_tax(text + len + 1))
            break;
    }
    return len;
}

struct fc_span fc_sheet_split_plan(struct fc_sheet_model *model, const char *text,
                                   struct fc_sheet_plan *plan)
{
    for (;;) {
        const size_t len = charge_length(text);
        const struct fc_span remainder =
            add_charge(model, fc_ascii_strip(fc_span(text, len)), plan);
        if (remainder.len > 0 || !text[len])
            return remainder;
        text += len + strlen(" + ");
    }
}

/* Returns the colon after a name, or NULL. A name may contain colons, so it is the first one that a
 * price follows, or else the last one outside brackets. */
static const char *find_colon(const char *text)
{
    const char *colon = NULL;
    bool is_in_brackets = false;
    size_t tries = 0;
    const char *last_bracket = strrchr(text, ')');
    for (const char *at = text; *at; at++) {
        if (*at == '(' || *at == ')')
            is_in_brackets = *at == '(';
        if (*at != ':' || (is_in_brackets && last_bracket && at < last_bracket))
            continue;
        colon = at;
        if (++tries > NAME_COLONS)
            continue;
        const struct fc_span rest = fc_ascii_strip(fc_span_str(at + 1));
        if (fc_sheet_price_remainder(rest).len < rest.len)
            break;
    }
    return colon;
}

/* Whether a supposed name is really a charge, as in "40 EUR/month + IPv4: 2 EUR/month". */
static bool starts_with_charge(struct fc_span name)
{
    struct fc_sheet_price price;
    const struct fc_span start = fc_span(name.data, name.len - fc_sheet_price_remainder(name).len);
    return fc_span_contains(name, " + ") && fc_sheet_split_price(fc_ascii_strip(start), &price) &&
           (price.currency[0] || price.unit[0] || fc_span_contains(name, "/"));
}

const char *fc_sheet_split_plan_name(struct fc_sheet_model *model, const char *text,
                                     const char **name)
{
    const char *colon = find_colon(text);
    const struct fc_span before = fc_ascii_trim(fc_span(text, colon ? (size_t)(colon - text) : 0));
    *name = NULL;
    if (!colon || starts_with_charge(before))
        return text;
    if (before.len > 0)
        *name = fc_sheet_copy_text(model, before);
    return colon + 1 + strspn(colon + 1, " ");
}
