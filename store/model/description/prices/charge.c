#include "store/model/description/prices/charge.h"

#include "store/model/description/prices/charge_conditions.h"
#include "store/model/description/prices/charge_flaws.h"
#include "store/model/description/prices/charge_unit.h"
#include "store/model/document/text.h"

enum { AMOUNT_LEVELS = 2 }; /* how deeply an amount may be nested */

static bool is_named(const struct fc_desc_object *object, const char *name)
{
    return strcmp(object->name->local, name) == 0;
}

static bool has_nonzero_digit(const char *amount)
{
    return amount && strpbrk(amount, "123456789");
}

/* Takes in what the name of the amount's property says. */
static void read_amount_name(const struct fc_desc_object *object, struct fc_charge *out)
{
    static const char *const lowest[] = {"lowPrice", "minPrice", "hasMinCurrencyValue", nullptr};
    out->is_from |= fc_is_one_of(object->name->local, lowest);
    if (is_named(object, "taxIncludedAmount"))
        out->conditions.tax = FC_TAX_INCLUDED;
    else if (is_named(object, "dutyFreeAmount"))
        out->conditions.tax = FC_TAX_EXCLUDED;
}

/* Reads a node such as {"value": 5, "unit": "EUR"}. Its unit is the currency, unless it has both.
 */
static void read_money(struct fc_describer *describer, const struct fc_desc_node *money,
                       struct fc_charge *out)
{
    const enum fc_property currency =
        fc_desc_has(money, FC_PROP_CURRENCY) ? FC_PROP_CURRENCY : FC_PROP_UNIT;
    out->amount = fc_desc_first_scalar(describer, money, FC_PROP_VALUE);
    out->currency = fc_desc_first_scalar(describer, money, currency);
    (void)fc_desc_read_charge_unit(describer, money, out);
}

/* A number, {"value": 5, "unit": "EUR"}, or TM Forum's {"taxIncludedAmount": {...}}. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void read_amount(struct fc_describer *describer, const struct fc_desc_node *node,
                        unsigned levels, struct fc_charge *out)
{
    const struct fc_desc_objects amounts = fc_desc_objects_of(describer, node, FC_PROP_PRICE);
    for (uint32_t i = 0; !out->amount && i < amounts.count; i++) {
        struct fc_desc_object *object = &amounts.items[i];
        const struct fc_desc_node *money = object->node;
        if (money)
            read_money(describer, money, out);
        else
            out->amount = fc_desc_text(describer, object);
        if (out->amount)
            read_amount_name(object, out);
        else if (money && levels > 0)
            read_amount(describer, money, levels - 1, out);
        /* Of two values of one property, either could be meant. */
        if (out->amount && i + 1 < amounts.count && object[1].name == object->name)
            fc_desc_void_charge(out, object + 1);
    }
    if (!out->max_amount)
        out->max_amount = fc_desc_first_scalar(describer, node, FC_PROP_MAX_PRICE);
    /* Forms leave a zero in a field that was not filled in. */
    if (out->amount && !has_nonzero_digit(out->max_amount) && !out->is_from)
        out->max_amount = nullptr;
    /* "Up to 499" is a range that starts at zero. */
    if (!out->amount && out->max_amount)
        out->amount = "0";
    if (out->amount)
        return;
    const char *percentage = fc_desc_first_scalar(describer, node, FC_PROP_PERCENTAGE);
    if (has_nonzero_digit(percentage)) {
        out->amount = percentage;
        out->currency = "%";
    }
}

static void apply_type(const struct fc_code *term, struct fc_charge *charge)
{
    for (enum fc_charge_type type = FC_CHARGE_ONCE; type <= FC_CHARGE_USAGE; type++)
        if (fc_price_term_is(term, fc_charge_type_name(type)))
            charge->type = type;
    if (fc_price_term_is(term, "discount"))
        charge->role = FC_CHARGE_DISCOUNT;
    else if (fc_price_term_is(term, "list-price") && charge->role == FC_CHARGE_DUE)
        charge->role = FC_CHARGE_LIST_PRICE;
    else if (fc_price_term_is(term, "trial"))
        charge->conditions.is_trial = true;
    else if (fc_price_term_is(term, "interruptible"))
        charge->conditions.is_interruptible = true;
    else if (fc_price_term_is(term, "on-request") && !has_nonzero_digit(charge->amount))
        charge->amount = "on request";
}

static void read_types(struct fc_describer *describer, const struct fc_desc_node *node,
                       struct fc_charge *charge)
{
    const struct fc_desc_objects types = fc_desc_objects_of(describer, node, FC_PROP_PRICE_TYPE);
    for (uint32_t i = 0; i < types.count; i++) {
        const char *text = fc_desc_scalar(describer, &types.items[i]);
        if (!text)
            continue;
        const struct fc_code *term = fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(text));
        if (!term && fc_iri_ok(text))
            term = fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(fc_iri_local(text)));
        /* The list has units too. Its words without a family are types, such as "discount". */
        if (term && (!term->family || fc_price_term_is_in(term, "type")))
            apply_type(term, charge);
        else
            fc_desc_void_charge(charge, &types.items[i]);
    }
}

void fc_desc_charge_inherit(struct fc_charge *charge, const struct fc_charge *from)
{
    if (!charge->currency)
        charge->currency = from->currency;
    if (!charge->written_unit && charge->type != FC_CHARGE_ONCE)
        charge->written_unit = from->written_unit;
    if (charge->type == FC_CHARGE_UNSTATED)
        charge->type = from->type;
}

struct fc_charge fc_desc_read_charge(struct fc_describer *describer,
                                     const struct fc_desc_node *node,
                                     const struct fc_charge *parent)
{
    struct fc_charge charge = {.role = parent->role, .conditions = parent->conditions};
    read_amount(describer, node, AMOUNT_LEVELS, &charge);
    read_types(describer, node, &charge);
    if (node != describer->subject && charge.amount)
        charge.name = fc_desc_first_scalar(describer, node, FC_PROP_TITLE);

    /* What is stated within a nested amount takes precedence over what stands beside it. */
    const char *inner_unit = charge.written_unit;
    const bool is_duration_in_unit = fc_desc_read_charge_unit(describer, node, &charge);
    if (inner_unit)
        charge.written_unit = inner_unit;
    if (!charge.currency)
        charge.currency = fc_desc_first_scalar(describer, node, FC_PROP_CURRENCY);

    /* A parent with another amount is another charge, and shares only its currency. */
    if (!parent->amount || fc_desc_compare(parent->amount, charge.amount) == 0) {
        fc_desc_charge_inherit(&charge, parent);
    } else {
        fc_desc_charge_inherit(&charge, &(struct fc_charge){.currency = parent->currency});
        charge.conditions.band = (struct fc_price_band){};
    }
    fc_desc_read_conditions(describer, node, &charge, is_duration_in_unit);
    return charge;
}
