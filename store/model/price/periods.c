#include "store/model/price/periods.h"

#include <strings.h>

#include "store/model/price/pricing.h"

const struct fc_price_period *fc_price_period_on(struct fc_price_periods periods, int32_t day)
{
    static const struct fc_price_period without_price = {.days = {INT32_MIN, INT32_MAX}};
    for (uint32_t i = 0; i < periods.count; i++)
        if (fc_days_have(periods.items[i].days, day))
            return &periods.items[i];
    return &without_price;
}

/* A limited plan is_considered only if the offer has no other that costs something. */
static bool has_ordinary_plan(struct fc_price_plans plans, int32_t day)
{
    for (uint32_t i = 0; i < plans.count; i++) {
        const struct fc_price_plan *plan = &plans.items[i];
        if (fc_days_have(plan->days, day) && fc_price_plan_is_known(plan) &&
            !fc_price_plan_is_free(plan) && !fc_price_plan_is_limited(plan))
            return true;
    }
    return false;
}

/* Adds up a known plan's charges in each unit, unless one of them is in another currency. */
static void update_lowest_sums(struct fc_price_period *period, const struct fc_price_plan *plan)
{
    const char *currency = period->main_charge->currency ? period->main_charge->currency : "";
    double sums[FC_PRICE_UNITS] = {};
    bool has_unit[FC_PRICE_UNITS] = {false};
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        if (!fc_charge_is_due(charge))
            continue;
        if (charge->value > 0 &&
            strcasecmp(charge->currency ? charge->currency : "", currency) != 0)
            return;
        if ((unsigned)charge->per < FC_PRICE_UNITS) {
            sums[charge->per] += charge->value * fc_price_unit_scale(&charge->parts);
            has_unit[charge->per] = true;
        }
    }
    for (unsigned unit = 0; unit < FC_PRICE_UNITS; unit++)
        if (has_unit[unit] &&
            (period->lowest[unit] == FC_PRICE_NONE_IN_UNIT || sums[unit] < period->lowest[unit]))
            period->lowest[unit] = sums[unit];
}

/* Sets the period's flags from the plan. The plan's main charge becomes the period's if it has a
 * better rank than `*best_rank`, or the same rank and a lower amount. */
static void consider_plan(struct fc_price_period *period, const struct fc_price_plan *plan,
                          unsigned *best_rank)
{
    const struct fc_main_charge main = fc_price_plan_main_charge(plan);
    period->has_free_plan |= fc_price_plan_is_free(plan);
    period->has_interruptible_plan |= fc_price_plan_is_interruptible(plan);
    for (uint32_t i = 0; i < plan->count; i++)
        period->is_on_request |= fc_charge_is_due(plan->charges[i]) && plan->charges[i]->on_request;
    if (main.charge &&
        (!period->main_charge || main.rank < *best_rank ||
         (main.rank == *best_rank && main.charge->value < period->main_charge->value))) {
        period->main_charge = main.charge;
        period->main_plan = plan;
        *best_rank = main.rank;
    }
}

static bool is_considered(const struct fc_price_plan *plan, int32_t day, bool skips_limited)
{
    return fc_days_have(plan->days, day) && !(skips_limited && fc_price_plan_is_limited(plan));
}

static struct fc_price_period price_period(struct fc_pricing *pricing, struct fc_price_plans plans,
                                           struct fc_days days)
{
    struct fc_price_period period = {.days = days};
    const bool skips_limited = plans.count > 1 && has_ordinary_plan(plans, days.first);
    unsigned best_rank = 0;
    for (uint32_t i = 0; i < plans.count; i++)
        if (is_considered(&plans.items[i], days.first, skips_limited))
            consider_plan(&period, &plans.items[i], &best_rank);
    period.is_comparable = period.main_charge && period.main_charge->value > 0 &&
                           fc_price_plan_is_known(period.main_plan);

    for (unsigned unit = 0; unit < FC_PRICE_UNITS; unit++)
        period.lowest[unit] = FC_PRICE_NONE_IN_UNIT;
    for (uint32_t i = 0; period.is_comparable && i < plans.count; i++)
        if (is_considered(&plans.items[i], days.first, skips_limited) &&
            fc_price_plan_is_known(&plans.items[i]))
            update_lowest_sums(&period, &plans.items[i]);
    period.monthly = fc_price_monthly(pricing, plans, days.first);
    return period;
}

struct fc_price_periods fc_price_form_periods(struct fc_pricing *pricing,
                                              struct fc_price_plans plans)
{
    struct fc_price_cuts cuts = {.count = 0};
    size_t work = 0; /* for one period */
    for (uint32_t i = 0; i < plans.count; i++) {
        fc_price_cuts_add(pricing, &cuts, plans.items[i].days);
        work += plans.items[i].count + plans.items[i].places.count;
    }
    /* The work for the first period was spent when the plans were formed. */
    if (plans.count == 0 || !fc_pricing_spend(pricing, cuts.count * work))
        return (struct fc_price_periods){};
    struct fc_price_period *periods = fc_pricing_alloc(pricing, cuts.count + 1, sizeof *periods);
    if (!periods)
        return (struct fc_price_periods){};
    for (uint32_t i = 0; i <= cuts.count; i++)
        periods[i] = price_period(pricing, plans, fc_price_cuts_period(&cuts, i));
    return (struct fc_price_periods){periods, cuts.count + 1};
}
