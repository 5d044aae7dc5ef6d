/* A plan is a set of charges that are all due. A buyer chooses one of an offer's plans. */
#ifndef FC_STORE_MODEL_PRICE_PLAN_H
#define FC_STORE_MODEL_PRICE_PLAN_H

#include "store/model/price/charge.h"

struct fc_price_plan {
    const char *name;
    const struct fc_charge *const *charges; /* with its discounts and add-ons */
    uint32_t count;
    struct fc_days days; /* on which it has exactly these charges */
    struct fc_price_places places;
};

struct fc_price_plans {
    const struct fc_price_plan *items;
    uint32_t count;
};

/* Whether the plan's full price is known, or for a range its lower end above zero. */
bool fc_price_plan_is_known(const struct fc_price_plan *plan);

/* Whether the plan is known, and costs nothing. */
bool fc_price_plan_is_free(const struct fc_price_plan *plan);

/* Whether it can be had only for a while. A plan without cost is a trial by its name too. */
bool fc_price_plan_is_trial(const struct fc_price_plan *plan);

/* Whether it is a spot price, by a condition of one of its charges or by its name. */
bool fc_price_plan_is_interruptible(const struct fc_price_plan *plan);

/* Whether an ordinary buyer cannot have it: it is a trial, or only for large quantities. */
bool fc_price_plan_is_limited(const struct fc_price_plan *plan);

/* Returns the longest minimum term that any of its due charges states, in months. */
uint32_t fc_price_plan_min_term(const struct fc_price_plan *plan);

/* The charge that stands for a plan's price, with a rank by which plans compete for that role;
 * lower is better. `charge` is NULL if none can be shown. */
struct fc_main_charge {
    const struct fc_charge *charge;
    unsigned rank;
};

struct fc_main_charge fc_price_plan_main_charge(const struct fc_price_plan *plan);

#endif
