/* Converts the numbers, dates and units of a plan to their standard form, and checks that they fit
 * together. */
#include <stdlib.h>

#include "node/formats/sheet/plan.h"

static bool refuse(const struct fc_sheet_item *item, const char *problem, const char *remedy)
{
    fc_sheet_report(item->reading, item->cell, "unclear_value", false, "the plan \"%.80s\" %s: %s",
                    item->text, problem, remedy);
    return false;
}

/* `field` only tells the parser what to expect. Returns false after reporting an error. */
static bool resolve(const struct fc_sheet_item *item, enum fc_sheet_field_id field,
                    const char **text)
{
    if (!*text || strcmp(*text, FC_SERVICE_ON_REQUEST) == 0)
        return true;
    *text = fc_sheet_parse_date_or_number(item->reading, item->cell, field, *text);
    return *text != nullptr;
}

static bool resolve_numbers(const struct fc_sheet_item *item, const char **low, const char **high)
{
    if (!resolve(item, FC_COL_PRICE, low) || !resolve(item, FC_COL_PRICE, high))
        return false;
    return !*low || !*high || strtod(*low, nullptr) <= strtod(*high, nullptr) ||
           refuse(item, "has a range that ends below its start",
                  "put the lower number first, or write a discount like + 5 EUR/month (discount)");
}

/* An unknown unit is kept, with a warning. */
static void resolve_unit(const struct fc_sheet_item *item, const char **text)
{
    char unit[FC_LOCAL_BYTES];
    if (*text && fc_sheet_normalise_counted_unit(fc_span_str(*text), unit))
        *text = fc_sheet_copy_text(&item->reading->model, fc_span_str(unit));
    else if (*text)
        fc_sheet_report(item->reading, item->cell, "unclear_value", true,
                        "\"%.80s\" is not a known unit, and is kept as text: " FC_SHEET_UNIT_REMEDY,
                        *text);
}

static bool is_number(const struct fc_sheet_charge *charge)
{
    return strcmp(charge->amount, FC_SERVICE_ON_REQUEST) != 0;
}

static bool has_cost(const struct fc_sheet_charge *charge)
{
    return is_number(charge) && (strcmp(charge->amount, "0") != 0 || charge->conditions.is_lowest);
}

/* A plan that is free or on request needs no currency. */
static bool resolve_currency(const struct fc_sheet_item *item, struct fc_sheet_plan *plan,
                             const char *fallback)
{
    bool needs_currency = false, is_mixed = false;
    for (size_t i = 0; i < plan->charge_count; i++) {
        const char *currency = plan->charges[i].currency;
        needs_currency |= has_cost(&plan->charges[i]);
        is_mixed |= currency && plan->currency && strcmp(currency, plan->currency) != 0;
        if (currency)
            plan->currency = currency;
    }
    if (!plan->currency && needs_currency && fallback[0])
        plan->currency = fc_sheet_copy_text(&item->reading->model, fc_span_str(fallback));
    return (!is_mixed && (plan->currency || !needs_currency)) ||
           refuse(item, "needs one currency",
                  "fill in \"Currency\", or write it like " FC_SHEET_PLAN_EXAMPLE);
}

static bool is_due(const struct fc_sheet_charge *charge)
{
    return fc_sheet_role_is_due(charge->role);
}

static bool is_fee(const struct fc_sheet_charge *charge)
{
    return charge->unit && strcmp(charge->unit, FC_SERVICE_ONCE) == 0;
}

/* Moves the first running charge to the front, or else the first that is due. */
static bool choose_first_charge(const struct fc_sheet_item *item, struct fc_sheet_plan *plan)
{
    struct fc_sheet_charge *charges = plan->charges, *first = nullptr;
    for (size_t i = 0; i < plan->charge_count; i++)
        if (is_due(&charges[i]) && (!first || (is_fee(first) && !is_fee(&charges[i]))))
            first = &charges[i];
    if (!first)
        return refuse(item, "has nothing that is due",
                      "add it to a price, like 40 EUR/month + 5 EUR/month (discount)");
    const struct fc_sheet_charge chosen = *first;
    *first = charges[0];
    charges[0] = chosen;
    charges[0].name = nullptr;
    return true;
}

/* Readers take a charge that is stated twice for a repetition, and would count it once. */
static bool check_charges(const struct fc_sheet_item *item, struct fc_sheet_plan *plan)
{
    for (size_t i = 1; i < plan->charge_count; i++) {
        struct fc_sheet_charge *charge = &plan->charges[i];
        if (!charge->unit && !is_number(charge))
            charge->unit = FC_SERVICE_ONCE;
        if (!charge->unit)
            return refuse(item, "has a further charge without a unit",
                          "write it like " FC_SHEET_PLAN_EXAMPLE);
        for (const struct fc_sheet_charge *other = plan->charges; other < charge; other++)
            if (has_cost(charge) && is_due(charge) && is_due(other) &&
                strcmp(charge->amount, other->amount) == 0 &&
                (!other->unit || strcmp(charge->unit, other->unit) == 0))
                return refuse(item, "has two equal charges", "write their sum");
    }
    return true;
}

bool fc_sheet_resolve_plan(const struct fc_sheet_item *item, struct fc_sheet_plan *plan,
                           const char *currency, enum fc_sheet_tax tax)
{
    for (size_t i = 0; i < plan->charge_count; i++) {
        struct fc_sheet_charge *charge = &plan->charges[i];
        if (!resolve_numbers(item, &charge->amount, &charge->max_amount) ||
            !resolve_numbers(item, &charge->min_quantity, &charge->max_quantity))
            return false;
        resolve_unit(item, &charge->unit);
        if (charge->conditions.tax == FC_SHEET_TAX_UNSTATED && is_number(charge))
            charge->conditions.tax = tax;
    }
    if (!resolve(item, FC_COL_VALID_UNTIL, &plan->valid_from) ||
        !resolve(item, FC_COL_VALID_UNTIL, &plan->valid_until))
        return false;
    /* ISO dates sort as text. The end may be only a year. */
    if (plan->valid_from && plan->valid_until &&
        strncmp(plan->valid_from, plan->valid_until, strlen(plan->valid_until)) > 0)
        return refuse(item, "ends before it starts", "correct its dates");
    /* A tax word at the end of a sum is about all of it. */
    const enum fc_sheet_tax last_tax = plan->charges[plan->charge_count - 1].conditions.tax;
    for (size_t i = 0; i < plan->charge_count && last_tax == FC_SHEET_TAX_EXCLUDED; i++)
        if (plan->charges[i].conditions.tax == FC_SHEET_TAX_UNSTATED &&
            is_number(&plan->charges[i]))
            plan->charges[i].conditions.tax = last_tax;
    return resolve_currency(item, plan, currency) && choose_first_charge(item, plan) &&
           check_charges(item, plan);
}
