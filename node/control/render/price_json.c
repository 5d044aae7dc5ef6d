#include "node/control/render/price_json.h"

#include <math.h>
#include <stdio.h>

#include "store/model/description/buyer_filters.h"

static void put_text(struct fc_json *json, const char *key, const char *text)
{
    if (text)
        fc_json_text(json, key, text);
}

static void put_flag(struct fc_json *json, const char *key, bool is_set)
{
    if (is_set)
        fc_json_bool(json, key, true);
}

static void put_number(struct fc_json *json, const char *key, double number)
{
    char text[32];
    if (!isfinite(number))
        return;
    (void)snprintf(text, sizeof text, "%.15g", number);
    fc_json_made(json, key, fc_span_str(text));
}

static void put_places(struct fc_json *json, struct fc_price_places places)
{
    if (places.count == 0)
        return;
    fc_json_array(json, "places");
    for (uint32_t i = 0; i < places.count; i++)
        fc_json_text(json, nullptr, places.items[i]);
    fc_json_end(json);
}

static void put_tiers(struct fc_json *json, const struct fc_charge *charge)
{
    const struct fc_price_band *band = &charge->conditions.band;
    const bool is_of_months = band->basis == FC_BAND_MONTHS;
    if (charge->tier_count == 0)
        return;
    fc_json_array(json, "tiers");
    for (uint32_t i = 0; i < charge->tier_count; i++) {
        const struct fc_price_tier *tier = &charge->tiers[i];
        fc_json_object(json, nullptr);
        put_text(json, "name", tier->name);
        put_text(json, "amount", tier->amount);
        put_number(json, is_of_months ? "from_month" : "from", tier->from);
        put_number(json, is_of_months ? "to_month" : "to", tier->to);
        put_text(json, "unit", band->unit ? band->unit->code : nullptr);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void put_conditions(struct fc_json *json, const struct fc_charge *charge)
{
    const struct fc_price_conditions *conditions = &charge->conditions;
    put_flag(json, "from", charge->is_from);
    put_text(json, "max_amount", charge->max_amount);
    put_tiers(json, charge);
    put_text(json, "tax", fc_tax_name(conditions->tax));
    put_text(json, "valid_from", conditions->valid_from);
    put_text(json, "valid_until", conditions->valid_until);
    if (conditions->option) {
        fc_json_object(json, "option");
        put_text(json, "name", conditions->option_name);
        put_text(json, "value", conditions->option);
        fc_json_end(json);
    }
    put_places(json, conditions->places);
    if (conditions->min_term_months > 0)
        fc_json_uint(json, "min_term_months", conditions->min_term_months);
    put_flag(json, "discount", charge->role == FC_CHARGE_DISCOUNT);
}

static void put_charge(struct fc_json *json, const struct fc_charge *charge)
{
    const struct fc_price_unit_parts *parts = &charge->parts;
    fc_json_object(json, nullptr);
    put_text(json, "name", charge->name);
    put_text(json, "type", fc_charge_type_name(charge->type));
    put_text(json, "amount", charge->amount);
    put_flag(json, "on_request", charge->on_request);
    put_text(json, "currency", charge->currency);
    put_text(json, "unit", charge->unit);
    put_text(json, "period", charge->period);
    if (parts->periods > 1)
        fc_json_uint(json, "periods", parts->periods);
    if (parts->quantity != 1 || parts->periods > 1) {
        fc_json_object(json, "per_quantity");
        put_number(json, "value", parts->quantity != 1 ? parts->quantity : parts->periods);
        put_text(json, "unit", parts->quantity != 1 ? parts->term->code : charge->period);
        fc_json_end(json);
    }
    put_conditions(json, charge);
    fc_json_end(json);
}

/* Add-ons stand apart, because programs add up a plan's components. */
static void put_charges(struct fc_json *json, const struct fc_price_plan *plan, bool add_ons)
{
    bool is_open = !add_ons;
    if (is_open)
        fc_json_array(json, "components");
    for (uint32_t i = 0; i < plan->count; i++) {
        if ((plan->charges[i]->role == FC_CHARGE_OPTIONAL) != add_ons)
            continue;
        if (!is_open)
            fc_json_array(json, "add_ons");
        is_open = true;
        put_charge(json, plan->charges[i]);
    }
    if (is_open)
        fc_json_end(json);
}

static void put_plan(struct fc_json *json, const struct fc_price_plan *plan, int32_t today)
{
    fc_json_object(json, nullptr);
    put_text(json, "name", plan->name);
    fc_json_bool(json, "free", fc_price_plan_is_free(plan));
    put_flag(json, "trial", fc_price_plan_is_trial(plan));
    put_flag(json, "interruptible", fc_price_plan_is_interruptible(plan));
    if (!fc_days_have(plan->days, today)) {
        const bool has_ended = plan->days.last < today;
        put_text(json, "state",
                 fc_desc_validity_name(has_ended ? FC_VALIDITY_EXPIRED : FC_VALIDITY_NOT_YET));
    }
    put_places(json, plan->places);
    put_charges(json, plan, false);
    put_charges(json, plan, true);
    fc_json_end(json);
}

static void put_plans(struct fc_json *json, struct fc_price_plans plans, int32_t today)
{
    if (plans.count == 0)
        return;
    fc_json_array(json, "prices");
    for (uint32_t i = 0; i < plans.count; i++)
        if (fc_days_have(plans.items[i].days, today))
            put_plan(json, &plans.items[i], today);
    for (uint32_t i = 0; i < plans.count; i++)
        if (!fc_days_have(plans.items[i].days, today))
            put_plan(json, &plans.items[i], today);
    fc_json_end(json);
}

void fc_prices_json(struct fc_json *json, const struct fc_description *about, uint64_t now_ms)
{
    const struct fc_price_period *period = fc_price_period_on(about->prices, fc_day_of(now_ms));
    const struct fc_monthly monthly = fc_desc_monthly(about, period);
    const struct fc_charge *charge = period->main_charge;
    char amount[FC_CHARGE_AMOUNT_BYTES];
    if (charge || about->pricing) {
        fc_json_object(json, "price");
        put_text(json, "amount", charge ? fc_charge_amount_text(charge, amount) : nullptr);
        put_text(json, "currency", charge ? charge->currency : nullptr);
        put_text(json, "unit", charge ? charge->written_unit : nullptr);
        put_text(json, "details", about->pricing);
        fc_json_end(json);
    }
    put_plans(json, about->plans, fc_day_of(now_ms));
    if (monthly.is_known)
        fc_monthly_json(json, "monthly", &monthly);
}
