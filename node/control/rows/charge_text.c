#include "node/control/rows/charge_text.h"

#include <math.h>

#include "node/control/i18n/locale.h"
#include "store/util/append.h"

static constexpr double LARGEST = 1e15; /* the limit of fc_locale_append_money */

static const char *message(const struct fc_row_builder *builder, const char *key)
{
    return fc_word(builder->reader->words, key);
}

const char *fc_row_money_text(struct fc_row_builder *builder, double amount, const char *currency)
{
    struct fc_buf out = {};
    const bool is_percentage = currency && strcmp(currency, "%") == 0;
    fc_locale_append_money(builder->reader->words, fmin(amount, LARGEST - 1),
                           is_percentage ? nullptr : currency, &out);
    fc_buf_text(&out, is_percentage ? "\u00a0%" : "");
    return fc_row_take_buf(builder, &out);
}

const char *fc_row_tax_text(const struct fc_row_builder *builder, enum fc_tax tax)
{
    return tax == FC_TAX_UNSTATED ? nullptr
                                  : fc_row_message(builder, "price.tax", fc_tax_name(tax));
}

const char *fc_row_duration_text(struct fc_row_builder *builder, uint32_t count, char unit)
{
    char duration[24];
    struct fc_buf out = {};
    (void)snprintf(duration, sizeof duration, "P%s%u%c", unit == 'H' ? "T" : "", (unsigned)count,
                   unit);
    fc_locale_append_duration(builder->reader->words, duration, &out);
    return fc_row_take_buf(builder, &out);
}

static const char *in_brackets(struct fc_row_builder *builder, const char *text, const char *remark)
{
    return remark ? fc_row_join(builder, fc_row_join(builder, text, " (", remark), "", ")") : text;
}

/* -- units ------------------------------------------------------------------------------------- */

/* Returns "{price} per month" if the unit has a message, and otherwise "{price} / 100 GB". */
static const char *per_unit(struct fc_row_builder *builder, const char *price, const char *unit)
{
    char key[48];
    (void)snprintf(key, sizeof key, "price.per.%s", strcmp(unit, "GB") == 0 ? "gigabyte" : unit);
    if (message(builder, key))
        return fc_row_format_message(builder, key, price);
    return fc_row_join(builder, price, " / ", unit);
}

/* A size is shown by its symbol, and not by a code such as E34. */
static const char *counted_text(struct fc_row_builder *builder, const struct fc_charge *charge)
{
    if (charge->parts.quantity == 1 || fc_price_term_gigabytes(charge->parts.term) == 0)
        return charge->unit;
    return fc_row_join(builder, fc_row_money_text(builder, charge->parts.quantity, nullptr), " ",
                       charge->parts.term->code);
}

static const char *per_period(struct fc_row_builder *builder, const char *price,
                              const struct fc_charge *charge)
{
    static const char *const periods[] = {"year", "month", "week", "day", "hour", nullptr};
    static const char period_letters[] = "YMWDH";
    const int at = fc_span_index(fc_span_str(charge->period), periods);
    if (charge->parts.periods == 1)
        return per_unit(builder, price, charge->period);
    const char *duration;
    if (at >= 0)
        duration = fc_row_duration_text(builder, charge->parts.periods, period_letters[at]);
    else
        duration = fc_row_copy_text(builder, charge->parts.period_text);
    return fc_row_join(builder, price, " / ", duration);
}

static const char *with_unit(struct fc_row_builder *builder, const char *price,
                             const struct fc_charge *charge)
{
    if (charge->unit)
        price = per_unit(builder, price, counted_text(builder, charge));
    if (charge->period)
        return per_period(builder, price, charge);
    if (charge->type == FC_CHARGE_ONCE)
        return fc_row_format_message(builder, "price.once", price);
    if (charge->unit || charge->type == FC_CHARGE_UNSTATED)
        return price;
    return fc_row_format_message(
        builder, charge->type == FC_CHARGE_USAGE ? "price.by_usage" : "price.recurring", price);
}

/* -- tiers ------------------------------------------------------------------------------------- */

static const char *bound_text(struct fc_row_builder *builder, const struct fc_charge *charge,
                              double bound)
{
    const struct fc_price_band *band = &charge->conditions.band;
    const struct fc_code *unit = band->unit ? band->unit : charge->parts.term;
    const double days = bound * FC_HOURS_PER_MONTH / 24;
    if (band->basis == FC_BAND_MONTHS && bound == floor(bound))
        return fc_row_duration_text(builder, (uint32_t)fmin(bound, UINT32_MAX), 'M');
    if (band->basis == FC_BAND_MONTHS)
        return fc_row_duration_text(builder, (uint32_t)fmin(ceil(days - 0.01), UINT32_MAX), 'D');
    if (fc_price_term_is(unit, "hour"))
        return fc_row_duration_text(builder, (uint32_t)fmin(bound, UINT32_MAX), 'H');
    const bool has_symbol =
        fc_price_term_gigabytes(unit) > 0 || fc_price_term_is_in(unit, "period");
    return fc_row_join(builder, fc_row_money_text(builder, bound, nullptr), " ",
                       has_symbol ? unit->code : nullptr);
}

static const char *tier_range_text(struct fc_row_builder *builder, const struct fc_charge *charge,
                                   const struct fc_price_tier *tier)
{
    const bool is_of_months = charge->conditions.band.basis == FC_BAND_MONTHS;
    const char *from = tier->from > 0 ? bound_text(builder, charge, tier->from) : nullptr;
    const char *to = isfinite(tier->to) ? bound_text(builder, charge, tier->to) : nullptr;
    if (from && to)
        return tier->from == tier->to ? to : fc_row_join(builder, from, " – ", to);
    if (to && is_of_months)
        return fc_row_format_message(builder, "price.first", to);
    if (to)
        return fc_row_join(builder, "≤", " ", to);
    if (from && is_of_months)
        return fc_row_format_message(builder, "price.after", from);
    return from ? fc_row_join(builder, "≥", " ", from) : nullptr;
}

static const char *tiers_text(struct fc_row_builder *builder, const struct fc_charge *charge)
{
    struct fc_buf out = {};
    for (uint32_t i = 0; i < charge->tier_count; i++) {
        const struct fc_price_tier *tier = &charge->tiers[i];
        const char *price =
            with_unit(builder, fc_row_money_text(builder, tier->value, charge->currency), charge);
        const char *remark = fc_row_join(builder, charge->tier_count > 1 ? tier->name : nullptr,
                                         ": ", tier_range_text(builder, charge, tier));
        fc_buf_text(&out, i > 0 ? ", " : "");
        fc_buf_text(&out, in_brackets(builder, price, remark));
    }
    return fc_row_take_buf(builder, &out);
}

/* -- charges and plans ------------------------------------------------------------------------- */

static const char *rate_text(struct fc_row_builder *builder, const struct fc_charge *charge)
{
    if (!charge->is_number || charge->value >= LARGEST)
        return with_unit(builder, charge->amount, charge);
    if (charge->tier_count > 0 && !charge->is_from)
        return tiers_text(builder, charge);
    const char *price = fc_row_money_text(builder, charge->value, charge->currency);
    if (charge->max_amount && charge->max_value > charge->value)
        price = fc_row_join(builder, price, " – ",
                            fc_row_money_text(builder, charge->max_value, charge->currency));
    else if (charge->is_from)
        price = fc_row_format_message(builder, "price.from", price);
    const char *range = nullptr;
    if (charge->tier_count > 0)
        range = tier_range_text(builder, charge, charge->tiers);
    return in_brackets(builder, with_unit(builder, price, charge), range);
}

const char *fc_row_charge_text(struct fc_row_builder *builder, const struct fc_charge *charge,
                               bool with_name)
{
    if (!charge->amount)
        return message(builder, "price.unknown_part");
    const char *text =
        charge->on_request ? message(builder, "price.on-request") : rate_text(builder, charge);
    return in_brackets(builder, text, with_name ? charge->name : nullptr);
}

/* The parts of a plan's text, in their order. */
enum part { RUNNING, ONCE, OPTIONAL, DISCOUNT, PARTS };

static enum part part_of(const struct fc_charge *charge)
{
    if (!fc_charge_is_due(charge))
        return charge->role == FC_CHARGE_OPTIONAL ? OPTIONAL : DISCOUNT;
    return charge->type == FC_CHARGE_ONCE ? ONCE : RUNNING;
}

/* If all that costs something has the same tax, that is said once. */
static enum fc_tax common_tax(const struct fc_price_plan *plan)
{
    const struct fc_charge *first = nullptr;
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        if (!fc_charge_is_due(charge) || !fc_charge_has_cost(charge))
            continue;
        if (first && first->conditions.tax != charge->conditions.tax)
            return FC_TAX_UNSTATED;
        first = charge;
    }
    return first ? first->conditions.tax : FC_TAX_UNSTATED;
}

static void append_part(struct fc_row_builder *builder, const struct fc_price_plan *plan,
                        enum part part, struct fc_buf *out)
{
    const enum fc_tax shared_tax = common_tax(plan);
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan->count; i++)
        count += part_of(plan->charges[i]) == part;
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        if (part_of(charge) != part)
            continue;
        const bool has_own_name = fc_price_compare_texts(charge->name, plan->name) != 0;
        const char *text =
            fc_row_charge_text(builder, charge, has_own_name && (count > 1 || part > ONCE));
        if (charge->conditions.tax != shared_tax && fc_charge_has_cost(charge))
            text =
                fc_row_join(builder, text, " ", fc_row_tax_text(builder, charge->conditions.tax));
        if (part > ONCE)
            text = fc_row_format_message(
                builder, part == OPTIONAL ? "price.optional" : "price.discount", text);
        if (out->len > 0)
            fc_buf_text(out, part > ONCE ? "; " : " + ");
        fc_buf_text(out, text);
    }
}

const char *fc_row_plan_text(struct fc_row_builder *builder, const struct fc_price_plan *plan)
{
    struct fc_buf out = {};
    if (fc_price_plan_is_free(plan)) {
        fc_buf_text(&out, message(builder, "price.free"));
    } else {
        append_part(builder, plan, RUNNING, &out);
        append_part(builder, plan, ONCE, &out);
    }
    if (common_tax(plan) != FC_TAX_UNSTATED)
        fc_buf_format(&out, " %s", fc_row_tax_text(builder, common_tax(plan)));
    append_part(builder, plan, OPTIONAL, &out);
    append_part(builder, plan, DISCOUNT, &out);
    return fc_row_take_buf(builder, &out);
}
