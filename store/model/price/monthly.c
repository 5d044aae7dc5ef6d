/* Chooses the plan whose cost is the offer's: among those with the shortest minimum term, the
 * cheapest at each place, and of those the dearest. Plans without a place count as one more place.
 * Plans with tax go before those without. If plans are in several currencies, only the first in the
 * order of currency.h counts. */
#include <stdlib.h>

#include "store/model/price/currency.h"
#include "store/model/price/pricing.h"

/* Whether a plan can give the offer's figure. At each place, the first of these is preferred. */
enum standing {
    ELIGIBLE,
    OTHER_TERMS,    /* it has a cost, but in another currency or with a longer commitment */
    NOT_UNDERSTOOD, /* it has no cost, because an amount or a condition could not be read */
    WITHOUT_COST,   /* it has none for another reason: it is a trial, on request or the like */
};

/* A plan at one of its places. */
struct candidate {
    const char *place; /* NULL if the plan names none */
    const struct fc_monthly *cost;
    enum standing standing;
    bool is_net_beside_gross; /* it excludes tax, and another plan includes it */
};

/* A term of a month counts as none. */
static uint32_t commitment_of(const struct fc_monthly *cost)
{
    return cost->min_term_months > 1 ? cost->min_term_months : 0;
}

static int compare_candidates(const void *left, const void *right)
{
    const struct candidate *a = left, *b = right;
    int order = fc_price_compare_texts(a->place, b->place);
    if (order == 0)
        order = (int)a->standing - (int)b->standing;
    if (order == 0)
        order = FC_PRICE_ORDER(a->is_net_beside_gross, b->is_net_beside_gross);
    if (order == 0)
        order = FC_PRICE_ORDER(a->cost->cents, b->cost->cents);
    if (order == 0)
        order = FC_PRICE_ORDER(a->cost->min_term_months, b->cost->min_term_months);
    if (order == 0) /* the costs are stored in the order of the plans */
        order = FC_PRICE_ORDER(a->cost, b->cost);
    return order;
}

static void mark_net_beside_gross(struct candidate *candidates, uint32_t count)
{
    bool has_gross = false;
    for (uint32_t i = 0; i < count; i++)
        has_gross |= candidates[i].cost->tax == FC_TAX_INCLUDED;
    for (uint32_t i = 0; i < count; i++)
        candidates[i].is_net_beside_gross = has_gross && candidates[i].cost->tax == FC_TAX_EXCLUDED;
}

/* A free plan has no currency, so it stays eligible beside any. */
static void keep_first_currency(struct candidate *candidates, uint32_t count)
{
    unsigned first_rank = FC_CURRENCIES_MAX;
    for (uint32_t i = 0; i < count; i++) {
        const char *currency = candidates[i].cost->currency;
        if (candidates[i].standing == ELIGIBLE && currency &&
            fc_currency_rank(currency) < first_rank)
            first_rank = fc_currency_rank(currency);
    }
    for (uint32_t i = 0; i < count; i++) {
        const char *currency = candidates[i].cost->currency;
        if (candidates[i].standing == ELIGIBLE && currency &&
            fc_currency_rank(currency) != first_rank)
            candidates[i].standing = OTHER_TERMS;
    }
}

static void keep_shortest_commitment(struct candidate *candidates, uint32_t count)
{
    uint32_t shortest = UINT32_MAX;
    for (uint32_t i = 0; i < count; i++)
        if (candidates[i].standing == ELIGIBLE && commitment_of(candidates[i].cost) < shortest)
            shortest = commitment_of(candidates[i].cost);
    for (uint32_t i = 0; i < count; i++)
        if (candidates[i].standing == ELIGIBLE && commitment_of(candidates[i].cost) > shortest)
            candidates[i].standing = OTHER_TERMS;
}

/* The candidates are sorted, so the first at each place is its best. */
static struct fc_monthly dearest_place(const struct candidate *candidates, uint32_t count)
{
    struct fc_monthly dearest = {};
    bool has_unpriced_place = false, has_price_elsewhere = false, prices_differ = false;
    for (uint32_t i = 0; i < count; i++) {
        const struct candidate *best = &candidates[i];
        if (i > 0 && fc_price_compare_texts(candidates[i - 1].place, best->place) == 0)
            continue;
        /* This place has a price of its own, so a plan for all places cannot stand in for it. */
        if (best->standing == NOT_UNDERSTOOD && best->place)
            return (struct fc_monthly){};
        has_unpriced_place |= best->standing == WITHOUT_COST && best->place;
        if (best->standing != ELIGIBLE)
            continue;
        has_price_elsewhere |= !best->place;
        prices_differ |= dearest.is_known && best->cost->cents != dearest.cents;
        if (!dearest.is_known || best->cost->cents > dearest.cents)
            dearest = *best->cost;
    }
    if (prices_differ)
        dearest.assumptions |= 1U << FC_ASSUMES_DEAREST_PLACE;
    /* A place without a cost may be the dearest, unless a plan for all places applies there. */
    if (has_unpriced_place && !has_price_elsewhere)
        return (struct fc_monthly){};
    return dearest;
}

static bool is_understood(const struct fc_price_plan *plan)
{
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        if (fc_charge_is_due(charge) &&
            ((!charge->is_number && !charge->on_request) || charge->conditions.is_void ||
             charge->conditions.is_doubtful))
            return false;
    }
    return true;
}

struct fc_monthly fc_price_monthly(struct fc_pricing *pricing, struct fc_price_plans plans,
                                   int32_t day)
{
    uint32_t capacity = 0, plan_count = 0, count = 0;
    for (uint32_t i = 0; i < plans.count; i++) {
        if (fc_days_have(plans.items[i].days, day)) {
            capacity += 1 + plans.items[i].places.count;
            plan_count++;
        }
    }
    struct fc_monthly *cost = fc_pricing_alloc(pricing, plan_count, sizeof *cost);
    struct candidate *candidates = fc_pricing_alloc(pricing, capacity, sizeof *candidates);
    if (!cost || !candidates)
        return (struct fc_monthly){};

    for (uint32_t i = 0; i < plans.count; i++) {
        const struct fc_price_plan *plan = &plans.items[i];
        if (!fc_days_have(plan->days, day))
            continue;
        *cost = fc_monthly_of_plan(plan, pricing->sells_storage);
        struct candidate candidate = {.cost = cost, .standing = ELIGIBLE};
        if (!cost->is_known)
            candidate.standing = is_understood(plan) ? WITHOUT_COST : NOT_UNDERSTOOD;
        if (plan->places.count == 0)
            candidates[count++] = candidate;
        for (uint32_t k = 0; k < plan->places.count; k++) {
            candidate.place = plan->places.items[k];
            candidates[count++] = candidate;
        }
        cost++;
    }
    mark_net_beside_gross(candidates, count);
    keep_first_currency(candidates, count);
    keep_shortest_commitment(candidates, count);
    qsort(candidates, count, sizeof *candidates, compare_candidates);
    return dearest_place(candidates, count);
}
