/* The steps that turn the charges of a document into plans and prices. They share an arena and a
 * budget, because a few dates, places and options can make very many plans. README.md
 * follows an example through them. */
#ifndef FC_STORE_MODEL_PRICE_PRICING_H
#define FC_STORE_MODEL_PRICE_PRICING_H

#include "store/model/price/periods.h"
#include "store/util/arena.h"

enum {
    FC_PRICE_DATES_MAX = 100, /* on which the prices of one offer start or end */
    /* The budget of work, in which examining one charge once costs 1. */
    FC_PRICING_WORK_BASE = 50000,
    FC_PRICING_WORK_PER_CHARGE = 200,
};

struct fc_pricing {
    struct fc_arena *arena;
    int64_t work;       /* what is left of the budget */
    bool sells_storage; /* the offer is storage, so that is never an extra */
    bool is_over_limit; /* the offer has too many dates, or needs too much work */
    bool failed;        /* out of memory */
};

/* Returns false once the budget is used up or memory has run out. */
static inline bool fc_pricing_spend(struct fc_pricing *pricing, size_t work)
{
    pricing->work -= (int64_t)work;
    pricing->is_over_limit |= pricing->work < 0;
    return !pricing->is_over_limit && !pricing->failed;
}

/* Returns NULL only if memory has run out, even if `count` is 0. */
static inline void *fc_pricing_alloc(struct fc_pricing *pricing, size_t count, size_t bytes)
{
    void *memory = fc_arena_alloc(pricing->arena, (count > 0 ? count : 1) * bytes);
    pricing->failed |= !memory;
    return memory;
}

/* Makes one charge of several that state the same price: its tiers, its net and gross amounts, or
 * mere repetitions. Sorts the rest by group, and returns their number (merge.c). */
uint32_t fc_price_merge_charges(struct fc_pricing *pricing, struct fc_charge *charges,
                                uint32_t count);

/* Forms the plans, and sorts them: free ones first, then by their main charges. They point into
 * `charges`. If `is_over_limit` gets set, each group is one void plan (grouping.c). */
struct fc_price_plans fc_price_form_plans(struct fc_pricing *pricing, struct fc_charge *charges,
                                          uint32_t count);

/* Cuts time at each plan's start and end, and prices each period. If `is_over_limit` gets set, the
 * result is empty (periods.c). */
struct fc_price_periods fc_price_form_periods(struct fc_pricing *pricing,
                                              struct fc_price_plans plans);

/* The cost of the plans that can be had on a day (monthly.c). */
struct fc_monthly fc_price_monthly(struct fc_pricing *pricing, struct fc_price_plans plans,
                                   int32_t day);

/* Collects the days on which something starts or has just ended (cuts.c). A price that is valid in
 * March gives cuts on 1 March and 1 April, and so three periods: before, during and after. */
struct fc_price_cuts {
    int32_t days[FC_PRICE_DATES_MAX]; /* ascending */
    uint32_t count;
};

void fc_price_cuts_add(struct fc_pricing *pricing, struct fc_price_cuts *cuts, struct fc_days days);

/* The periods are numbered from 0 to `cuts->count`. */
struct fc_days fc_price_cuts_period(const struct fc_price_cuts *cuts, uint32_t number);

#endif
