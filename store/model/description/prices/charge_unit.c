/* Vocabularies spread a price's unit over four properties: a unit, a reference quantity, a billing
 * period, and a number of such periods. Each of the first two may hold what is counted, a period,
 * or both. They are joined into one text, such as "100 GB/month". */
#include "store/model/description/prices/charge.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"

enum { UNIT_BYTES = 64 }; /* the parts of a joined unit are cut to this length */

struct fc_desc_quantity fc_desc_read_quantity(struct fc_describer *describer,
                                              struct fc_desc_objects objects)
{
    struct fc_desc_quantity quantity = {.object = objects.count > 0 ? objects.items : NULL};
    const struct fc_desc_node *node =
        quantity.object ? fc_desc_node_of(describer, quantity.object) : NULL;
    if (!node) {
        quantity.value = quantity.object ? fc_desc_scalar(describer, quantity.object) : NULL;
        quantity.object = quantity.value ? quantity.object : NULL;
    }
    for (uint32_t i = 0; node && i < node->objects.count && fc_desc_spend_budget(describer); i++) {
        struct fc_desc_object *member = &node->objects.items[i];
        const enum fc_property property = member->property;
        const char **text = NULL;
        if (property == FC_PROP_VALUE)
            text = &quantity.value;
        else if (property == FC_PROP_MINIMUM)
            text = &quantity.min;
        else if (property == FC_PROP_MAXIMUM)
            text = &quantity.max;
        else if (property == FC_PROP_PRICE_UNIT || property == FC_PROP_UNIT)
            text = &quantity.unit;
        else if (property == FC_PROP_OTHER)
            quantity.is_unclear = true;
        if (text && !*text)
            *text = fc_desc_scalar(describer, member);
    }
    if (node && !quantity.value && !quantity.min && !quantity.max && !quantity.unit) {
        quantity.value = fc_desc_id(node); /* of a unit that the document also describes */
        quantity.is_unclear = !quantity.value;
    }
    quantity.is_unclear |= objects.count > 1 && objects.items[1].name == objects.items[0].name;
    return quantity;
}

static bool is_number(const char *text, double *number)
{
    return text && fc_decimal_read(fc_span_str(text), number);
}

/* Returns the property's text. A quantity such as {"amount": 100, "units": "GB"} becomes "100
 * GB". */
static const char *text_of(struct fc_describer *describer, const struct fc_desc_node *node,
                           enum fc_property property, struct fc_charge *charge)
{
    const struct fc_desc_quantity quantity =
        fc_desc_read_quantity(describer, fc_desc_preferred_objects(describer, node, property));
    double number;
    if (quantity.is_unclear || quantity.min || quantity.max)
        fc_desc_void_charge(charge, quantity.object);
    if (!quantity.unit)
        return quantity.value;
    if (!quantity.value || (is_number(quantity.value, &number) && number == 1))
        return quantity.unit;
    return fc_desc_printf(describer, "%.*s %.*s", UNIT_BYTES, quantity.value, UNIT_BYTES,
                          quantity.unit);
}

static struct fc_price_unit_parts parts_of(const char *text)
{
    return text ? fc_price_unit_read(fc_span_str(text))
                : (struct fc_price_unit_parts){.quantity = 1};
}

/* Whether it counts "one" of UN/CEFACT, which is whatever the price is for. */
static bool counts_pieces(const struct fc_price_unit_parts *parts)
{
    static const char *const codes[] = {"C62", "H87", "EA", "each", NULL};
    const uint8_t *space =
        parts->term ? memrchr(parts->counted.data, ' ', parts->counted.len) : NULL;
    const size_t start = space ? (size_t)(space - parts->counted.data) + 1 : 0;
    return parts->term && fc_ascii_is_one_of(fc_span_from(parts->counted, start), codes);
}

static const char *join(struct fc_describer *describer, struct fc_span counted,
                        struct fc_span period)
{
    counted = fc_span_head(counted, UNIT_BYTES);
    period = fc_ascii_trim(fc_span_head(period, UNIT_BYTES));
    return fc_desc_printf(describer, "%.*s%s%.*s", (int)counted.len,
                          counted.len > 0 ? (const char *)counted.data : "",
                          counted.len > 0 && period.len > 0 ? "/" : "", (int)period.len,
                          period.len > 0 ? (const char *)period.data : "");
}

/* Applies a reference quantity to a unit. Returns NULL if they contradict each other. */
static const char *apply_quantity(struct fc_describer *describer, const char *unit,
                                  const char *quantity)
{
    const struct fc_price_unit_parts base = parts_of(unit), reference = parts_of(quantity);
    double number = reference.quantity;
    const bool is_bare = is_number(quantity, &number);
    if (is_bare || (counts_pieces(&reference) && !reference.period)) {
        if (number == 1)
            return unit;
        if (is_bare || base.counted.len > 0)
            return fc_desc_printf(describer, "%.*s %.*s", (int)strcspn(quantity, " "), quantity,
                                  UNIT_BYTES, unit);
    }
    const bool have_same_term =
        base.term ? base.term == reference.term
                  : fc_span_ends(reference.counted, join(describer, base.counted, fc_span_str("")));
    if ((base.counted.len > 0 && reference.counted.len > 0 && !have_same_term &&
         !counts_pieces(&base)) ||
        (base.period && reference.period && strcmp(base.period, reference.period) != 0))
        return NULL;
    if (reference.is_fractional && base.counted.len == 0)
        return quantity;
    return join(describer, reference.counted.len > 0 ? reference.counted : base.counted,
                reference.period ? reference.period_text : base.period_text);
}

bool fc_desc_read_charge_unit(struct fc_describer *describer, const struct fc_desc_node *node,
                              struct fc_charge *charge)
{
    const char *unit = text_of(describer, node, FC_PROP_PRICE_UNIT, charge);
    const char *quantity = text_of(describer, node, FC_PROP_PRICE_QUANTITY, charge);
    const char *joined = unit && quantity ? apply_quantity(describer, unit, quantity) : NULL;
    double number;
    if (unit && quantity && !joined && !describer->failed)
        fc_desc_void_charge(charge,
                            fc_desc_objects_of(describer, node, FC_PROP_PRICE_QUANTITY).items);
    if (joined || !unit)
        unit = joined ? joined : quantity;

    /* A bare number as the period is the length of the contract, not what the price is for. */
    const char *period =
        parts_of(unit).period ? NULL : text_of(describer, node, FC_PROP_PRICE_PERIOD, charge);
    if (is_number(period, &number))
        period = NULL;
    /* TM Forum gives the number of periods separately: "3" and "month" become "3 month". */
    const char *periods = fc_desc_first_scalar(describer, node, FC_PROP_PRICE_PERIODS);
    if (period && periods && !(is_number(periods, &number) && (number == 1 || number == 0)))
        period = fc_desc_printf(describer, "%.*s %.*s", UNIT_BYTES, periods, UNIT_BYTES, period);
    if (period)
        unit = unit ? join(describer, fc_span_str(unit), fc_span_str(period)) : period;

    const struct fc_price_unit_parts parts = parts_of(unit);
    if (parts.period && parts.quantity == 1 && counts_pieces(&parts))
        unit = join(describer, fc_span_str(""), parts.period_text);
    if (unit)
        charge->written_unit = unit;
    return period != NULL;
}
