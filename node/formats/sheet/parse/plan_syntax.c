/* Splits the text of a plan into its name and its charges. */
#include "node/formats/sheet/durations.h"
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
    return text[0] ? fc_sheet_copy_text(model, fc_span_str(text)) : nullptr;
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
    if (text.data[0] == ' ' && rest.len > 0 && fc_service_word_is(word, "until"))
        return word.len + 2; /* with the space on each side */
    return 0;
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

/* Returns the length of the first part of a charge, which ends at a bracket or at ", ". */
static size_t part_length(struct fc_span text)
{
    size_t len = 0;
    if (text.data[0] == '(') {
        for (int depth = 0; len < text.len && (len == 0 || depth > 0); len++)
            depth += (text.data[len] == '(') - (text.data[len] == ')');
        return len;
    }
    while (len < text.len && text.data[len] != '(' && !fc_span_has_at(text, len, ", "))
        len++;
    return len;
}

/* Lengths of time are read like units, so "9 EUR/month" would pass for nine months. */
static bool has_sign_of_price(struct fc_span text)
{
    char currency[4];
    for (struct fc_span rest = text; rest.len > 0;) {
        struct fc_span word = fc_span_take(&rest, ' ');
        while (word.len > 0 && fc_ascii_digit(word.data[0]))
            word = fc_span_from(word, 1);
        if (word.len > 0 && fc_local_parse_currency(word, currency))
            return true;
    }
    return fc_span_contains(text, "/");
}

/* Whether a part outside brackets is a condition that cannot mean anything else there. */
static bool is_tax_or_term(struct fc_span text)
{
    char rest[FC_PRICE_TEXT_BYTES], term[FC_LOCAL_BYTES];
    if (text.len >= sizeof rest)
        return false;
    (void)snprintf(rest, sizeof rest, "%.*s", (int)text.len, text.data);
    return (fc_sheet_read_term(text, term) && !has_sign_of_price(text)) ||
           (fc_price_words_take_tax(rest) != FC_SHEET_TAX_UNSTATED && !rest[0]);
}

struct parts {
    struct fc_span price;
    struct fc_span conditions[BRACKETS_MAX];
    size_t count;
};

static bool add_conditions(struct parts *parts, struct fc_span text)
{
    if (parts->count == BRACKETS_MAX)
        return false;
    parts->conditions[parts->count++] = text;
    return true;
}

/* Moves the longest tax word or term at either end of the price to the conditions. Returns false if
 * there is none, or no place for it. */
static bool take_condition(struct parts *parts)
{
    const struct fc_span text = parts->price;
    for (size_t len = text.len - 1; len > 0; len--) {
        const struct fc_span start = fc_span(text.data, len),
                             end = fc_span_from(text, text.len - len);
        if (text.data[len] == ' ' && is_tax_or_term(start) && add_conditions(parts, start)) {
            parts->price = fc_span_from(text, len + 1);
            return true;
        }
        if (text.data[text.len - len - 1] == ' ' && is_tax_or_term(end) &&
            add_conditions(parts, end)) {
            parts->price = fc_span(text.data, text.len - len - 1);
            return true;
        }
    }
    return false;
}

static bool add_price(struct parts *parts, struct fc_span text)
{
    if (parts->price.len > 0 || text.len == 0 || text.len >= FC_PRICE_TEXT_BYTES)
        return false;
    parts->price = text;
    while (parts->price.len > 0 && take_condition(parts))
        parts->price = fc_ascii_strip(parts->price);
    /* In "9 monthly minimum term 12 months", either number could be the term. */
    char duration[FC_LOCAL_BYTES];
    return parts->price.len > 0 &&
           (has_sign_of_price(parts->price) || !fc_sheet_read_duration(parts->price, duration));
}

/* Splits a charge whose parts are in another order, as in "net, 9 EUR/month (in FI), minimum term
 * 1 year". */
static bool split_any_order(struct fc_span text, struct parts *parts)
{
    *parts = (struct parts){};
    while (text.len > 0) {
        const size_t len = part_length(text);
        const struct fc_span part = fc_ascii_strip(fc_span(text.data, len));
        bool is_added;
        if (text.data[0] == '(')
            is_added = fc_span_ends(part, ")") &&
                       add_conditions(parts, fc_span(part.data + 1, part.len - 2));
        else if (is_tax_or_term(part))
            is_added = add_conditions(parts, part);
        else
            is_added = add_price(parts, part);
        if (!is_added)
            return false;
        text = fc_span_from(text, len);
        text = fc_ascii_strip(fc_span_from(text, fc_span_has_at(text, 0, ", ")));
    }
    return parts->price.len > 0;
}

/* Reads a charge's price, and finds its conditions. */
static bool split_charge(struct fc_sheet_model *model, struct fc_span text,
                         struct fc_sheet_charge *charge, struct parts *parts)
{
    *parts = (struct parts){.price = text};
    while (!read_price(model, parts->price, charge)) {
        if (parts->count == BRACKETS_MAX ||
            !fc_sheet_split_brackets(parts->price, &parts->price, &parts->conditions[parts->count]))
            return split_any_order(text, parts) && read_price(model, parts->price, charge);
        parts->count++;
    }
    return true;
}

/* Reads "[NAME:] PRICE (CONDITIONS)", and returns the remainder. Only a further charge may have a
 * name: that of the first would be the plan's. */
static struct fc_span add_charge(struct fc_sheet_model *model, struct fc_span text,
                                 struct fc_sheet_plan *plan)
{
    if (plan->charge_count == FC_SHEET_CHARGES_MAX || text.len > CHARGE_BYTES || text.len == 0)
        return text.len > 0 ? text : fc_span_str("+");
    struct fc_sheet_charge *charge = &plan->charges[plan->charge_count];
    struct parts parts;
    const char *name = nullptr;
    if (plan->charge_count > 0)
        text = fc_span_str(fc_sheet_split_plan_name(model, fc_sheet_copy_text(model, text), &name));
    *charge = (struct fc_sheet_charge){};
    if (!split_charge(model, text, charge, &parts))
        return text.len > 0 ? fc_sheet_price_remainder(text) : fc_span_str(":");

    charge->role = name ? fc_sheet_role_named(fc_span_str(name)) : FC_SHEET_DUE;
    charge->name = charge->role == FC_SHEET_DUE ? name : nullptr;
    while (parts.count > 0) {
        const struct fc_span conditions = parts.conditions[--parts.count];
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
    const char *colon = nullptr;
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
    *name = nullptr;
    if (!colon || starts_with_charge(before))
        return text;
    if (before.len > 0)
        *name = fc_sheet_copy_text(model, before);
    return colon + 1 + strspn(colon + 1, " ");
}
