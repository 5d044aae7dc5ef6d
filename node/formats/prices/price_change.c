#include "node/formats/prices/price_change.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static void write_cost(const struct fc_monthly *cost, char out[FC_PRICE_COST_BYTES])
{
    static const char *const taxes[] = {
        [FC_TAX_UNSTATED] = "", [FC_TAX_EXCLUDED] = " excl. VAT", [FC_TAX_INCLUDED] = " incl. VAT"};
    char term[48] = "";
    if (cost->min_term_months > 1)
        (void)snprintf(term, sizeof term, " (minimum term %" PRIu32 " months)",
                       cost->min_term_months);
    if (!cost->is_known)
        (void)snprintf(out, FC_PRICE_COST_BYTES, "none");
    else if (!cost->currency)
        (void)snprintf(out, FC_PRICE_COST_BYTES, "0%s", term);
    else
        (void)snprintf(out, FC_PRICE_COST_BYTES, "%s %" PRIu64 ".%02" PRIu64 "%s%s", cost->currency,
                       cost->cents / 100, cost->cents % 100, taxes[cost->tax], term);
}

/* Either cost may have been rounded by half a cent, as a tenth of 29.99 is to 3.00. */
static bool is_far_below(uint64_t low_cents, uint64_t high_cents)
{
    return ((double)low_cents - 0.5) * FC_PRICE_SUSPICIOUS_FACTOR <= (double)high_cents + 0.5;
}

/* Returns the cost without its share of one-off fees, which would hide a wrong recurring price. */
static uint64_t recurring_cents(const struct fc_monthly *cost)
{
    if (!cost->plan)
        return cost->cents;
    const struct fc_charge **charges = calloc(cost->plan->count + 1, sizeof *charges);
    if (!charges)
        return cost->cents;
    struct fc_price_plan recurring = *cost->plan;
    recurring.charges = charges;
    recurring.count = 0;
    for (uint32_t i = 0; i < cost->plan->count; i++)
        if (cost->plan->charges[i]->type != FC_CHARGE_ONCE)
            charges[recurring.count++] = cost->plan->charges[i];
    const struct fc_monthly without = fc_monthly_of_plan(&recurring, cost->counts_storage);
    free((void *)charges);
    if (!without.is_known)
        return cost->cents;
    return without.cents;
}

/* Returns what is suspicious about a change between two known costs, or NULL. An offer that was
 * free may get any price, so that a wrong zero is easy to correct. */
static const char *find_suspicion(const struct fc_monthly *before, const struct fc_monthly *after)
{
    if (before->cents == 0)
        return nullptr;
    if (after->cents == 0)
        return "becomes zero";
    if (fc_price_compare_texts(before->currency, after->currency) != 0)
        return "changes its currency";
    if (is_far_below(after->cents, before->cents))
        return "falls to a tenth or less";
    if (is_far_below(before->cents, after->cents))
        return "rises tenfold or more";
    const uint64_t old_cents = recurring_cents(before), new_cents = recurring_cents(after);
    if (old_cents != 0 && is_far_below(new_cents, old_cents))
        return "falls to a tenth or less without its set-up fee";
    if (old_cents != 0 && is_far_below(old_cents, new_cents))
        return "rises tenfold or more without its set-up fee";
    if (before->tax != FC_TAX_UNSTATED && after->tax == FC_TAX_UNSTATED)
        return "loses its tax statement";
    if (before->min_term_months > 1 && after->min_term_months <= 1)
        return "loses its minimum term";
    return nullptr;
}

static void compare_costs(const struct fc_monthly *before, const struct fc_monthly *after,
                          struct fc_price_change *out)
{
    const char *event = nullptr;
    if (!before->is_known && !after->is_known)
        return;
    if (before->is_known && after->is_known) {
        event = find_suspicion(before, after);
        if (event)
            out->verdict = FC_PRICE_SUSPICIOUS;
    } else if (before->is_known) {
        event = "is lost";
        out->verdict = FC_PRICE_COST_LOST;
    }
    write_cost(before, out->before);
    write_cost(after, out->after);
    if (!event && strcmp(out->before, out->after) == 0)
        (void)snprintf(out->text, sizeof out->text, "the monthly cost stays %s", out->after);
    else
        (void)snprintf(out->text, sizeof out->text, "the monthly cost %s: from %s to %s",
                       event ? event : "changes", out->before, out->after);
}

void fc_price_change_find(const struct fc_description *before, const struct fc_description *after,
                          uint64_t now_ms, struct fc_price_change *out)
{
    const int32_t day = fc_day_of(now_ms);
    *out = (struct fc_price_change){};
    compare_costs(&fc_price_period_on(before->prices, day)->monthly,
                  &fc_price_period_on(after->prices, day)->monthly, out);
}
