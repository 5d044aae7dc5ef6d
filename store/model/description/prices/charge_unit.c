#include "store/model/description/prices/charge_unit.h"

#include "store/model/description/prices/charge_flaws.h"
#include "store/model/description/prices/charge_quantity.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"

enum { UNIT_BYTES = 64 }; /* the parts of a joined unit are cut to this length */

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
    if (!text)
        return (struct fc_price_unit_parts){.quantity = 1};
    return fc_price_unit_read(fc_span_str(text));
}

/* Whether it counts "one" of UN/CEFACT, which is whatever the price is for. */
static bool counts_pieces(const struct fc_price_unit_parts *parts)
{
    static const char *const codes[] = {"C62", "H87", "EA", "each", nullptr};
    if (!parts->term)
        return false;
    /* The code may follow a number, as in "10 C62". */
    const uint8_t *space = memrchr(parts->counted.data, ' ', parts->counted.len);
    const size_t start = space ? (size_t)(space - parts->counted.data) + 1 : 0;
    return fc_ascii_is_one_of(fc_span_from(parts->counted, start), codes);
}

/* An empty span may have no data, and "%.*s" must not be given NULL. */
static const char *printable(struct fc_span text)
{
    return text.len > 0 ? (const char *)text.data : "";
}

/* Returns "GB/month", or either part alone if the other is empty. */
static const char *join(struct fc_describer *describer, struct fc_span counted,
                        struct fc_span period)
{
    counted = fc_span_head(counted, UNIT_BYTES);
    period = fc_ascii_trim(fc_span_head(period, UNIT_BYTES));
    const char *slash = counted.len > 0 && period.len > 0 ? "/" : "";
    return fc_desc_printf(describer, "%.*s%s%.*s", (int)counted.len, printable(counted), slash,
                          (int)period.len, printable(period));
}

/* A word that is not in the list of terms is compared as text: "4 cores" counts "cores". */
static bool count_same_thing(struct fc_describer *describer, const struct fc_price_unit_parts *base,
                             const struct fc_price_unit_parts *reference)
{
    if (base->term)
        return base->term == reference->term;
    return fc_span_ends(reference->counted, join(describer, base->counted, fc_span_str("")));
}

/* Applies a reference quantity to a unit. Returns NULL if they contradict each other.
 *
 *     unit       quantity   result
 *     GB         100        100 GB
 *     GB-month   100 GB     100 GB/month
 *     user       3 months   user/3 months
 *     hour       1 month    NULL
 */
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
    const bool have_same_term = count_same_thing(describer, &base, &reference);
    const bool things_differ = base.counted.len > 0 && reference.counted.len > 0 &&
                               !have_same_term && !counts_pieces(&base);
    const bool periods_differ =
        base.period && reference.period && strcmp(base.period, reference.period) != 0;
    if (things_differ || periods_differ)
        return nullptr;
    if (reference.is_fractional && base.counted.len == 0)
        return quantity;
    return join(describer, reference.counted.len > 0 ? reference.counted : base.counted,
                reference.period ? reference.period_text : base.period_text);
}

/* Returns the node's unit and reference quantity as one text, or NULL if it has neither. */
static const char *read_unit_and_quantity(struct fc_describer *describer,
                                          const struct fc_desc_node *node, struct fc_charge *charge)
{
    const char *unit = text_of(describer, node, FC_PROP_PRICE_UNIT, charge);
    const char *quantity = text_of(describer, node, FC_PROP_PRICE_QUANTITY, charge);
    if (!unit)
        return quantity;
    if (!quantity)
        return unit;
    const char *joined = apply_quantity(describer, unit, quantity);
    if (joined)
        return joined;
    if (!describer->failed)
        fc_desc_void_charge(charge,
                            fc_desc_objects_of(describer, node, FC_PROP_PRICE_QUANTITY).items);
    return unit;
}

bool fc_desc_read_charge_unit(struct fc_describer *describer, const struct fc_desc_node *node,
                              struct fc_charge *charge)
{
    const char *unit = read_unit_and_quantity(describer, node, charge);
    const char *period = nullptr;
    double number;
    if (!parts_of(unit).period)
        period = text_of(describer, node, FC_PROP_PRICE_PERIOD, charge);
    /* A bare number as the period is the length of the contract, not what the price is for. */
    if (is_number(period, &number))
        period = nullptr;
    /* TM Forum gives the number of periods separately: "3" and "month" become "3 month". */
    const char *periods = fc_desc_first_scalar(describer, node, FC_PROP_PRICE_PERIODS);
    if (period && periods && !(is_number(periods, &number) && (number == 1 || number == 0)))
        period = fc_desc_printf(describer, "%.*s %.*s", UNIT_BYTES, periods, UNIT_BYTES, period);
    if (period && unit)
        unit = join(describer, fc_span_str(unit), fc_span_str(period));
    else if (period)
        unit = period;

    /* One piece is implied, so "C62/month" becomes "month". */
    const struct fc_price_unit_parts parts = parts_of(unit);
    if (parts.period && parts.quantity == 1 && counts_pieces(&parts))
        unit = join(describer, fc_span_str(""), parts.period_text);
    if (unit)
        charge->written_unit = unit;
    return period != nullptr;
}
