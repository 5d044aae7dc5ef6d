/* Plans while they are formed. A draft holds for one period and at most one place. Drafts with the
 * same charges then become one plan. */
#ifndef FC_STORE_MODEL_PRICE_DRAFTS_H
#define FC_STORE_MODEL_PRICE_DRAFTS_H

#include "store/model/price/pricing.h"

struct fc_plan_draft {
    const struct fc_charge **charges; /* of one group, in the order of their addresses */
    uint32_t count;
    struct fc_days days;
    const char *place;
};

struct fc_plan_drafts {
    struct fc_plan_draft *items;
    uint32_t count, capacity;
};

/* The draft's array of charges is kept, not copied. */
void fc_plan_drafts_add(struct fc_pricing *pricing, struct fc_plan_drafts *drafts,
                        struct fc_plan_draft draft);

/* Joins adjacent periods and then places, and sorts the plans. */
struct fc_price_plans fc_plan_drafts_join(struct fc_pricing *pricing, struct fc_plan_drafts drafts);

/* Adds a draft for each choice that the charges leave to the buyer (choices.c). */
void fc_plan_drafts_add_choices(struct fc_pricing *pricing, struct fc_plan_drafts *drafts,
                                struct fc_plan_draft all);

#endif
