/* Divides the matches into tiers, which are listed one after the other, each in the query's order.
 * That keeps what a buyer cannot use from burying the offers that they can. */
#ifndef FC_STORE_SEARCH_RUN_STEPS_TIERS_H
#define FC_STORE_SEARCH_RUN_STEPS_TIERS_H

#include "store/search/views/joint_page.h"

enum fc_result_tier {
    FC_RESULT_TIER_FIRST,
    FC_RESULT_TIER_OFF_SALE,
    FC_RESULT_TIER_SUPPORTING,
    FC_RESULT_TIERS
};

/* Sets `run->supporting`. Call it before the search finds anything. */
enum fc_err fc_run_find_supporting(struct fc_search_run *run);

/* Sets `run->off_sale` from the matches, in the orders that put those last. */
enum fc_err fc_run_find_off_sale(struct fc_search_run *run);

enum fc_result_tier fc_run_tier_of(const struct fc_search_run *run, uint32_t doc);

/* Like fc_run_joint_page, but one tier after the other, beginning with that of `start`. */
enum fc_err fc_run_tiered_page(struct fc_search_run *run, fc_page_finder *find,
                               const struct fc_page_start *start, uint32_t wanted,
                               struct fc_ranked *list, uint32_t *count);

#endif
