/* What an offer costs on a given day. A description has no clock, so it holds the result for every
 * period in which no price starts or ends, and its readers choose today's. */
#ifndef FC_STORE_MODEL_PRICE_PERIODS_H
#define FC_STORE_MODEL_PRICE_PERIODS_H

#include "store/model/price/monthly.h"

enum { FC_PRICE_NONE_IN_UNIT = -1 };

struct fc_price_period {
    struct fc_days days;
    /* The one charge that stands for the offer's price, and its plan. Both may be NULL. */
    const struct fc_charge *main_charge;
    const struct fc_price_plan *main_plan;
    bool has_free_plan, has_interruptible_plan, is_on_request;
    /* The main charge costs something and its plan is known, so price ranges can match it. */
    bool is_comparable;
    /* If it is comparable: for each unit, the lowest sum of one plan's charges in that unit, or
     * FC_PRICE_NONE_IN_UNIT if no plan has such a charge. */
    double lowest[FC_PRICE_UNITS];
    struct fc_monthly monthly;
};

struct fc_price_periods { /* in order, and without gaps; or none at all */
    const struct fc_price_period *items;
    uint32_t count;
};

/* Never returns NULL. Without any periods, the result has no price. */
const struct fc_price_period *fc_price_period_on(struct fc_price_periods periods, int32_t day);

#endif
