/* Finds a page among matches whose phrases are unchecked (phrases.h), by checking them in order. */
#ifndef FC_STORE_SEARCH_RUN_STEPS_CHECKED_PAGE_H
#define FC_STORE_SEARCH_RUN_STEPS_CHECKED_PAGE_H

#include "store/search/views/joint_page.h"

struct fc_checked_page {
    struct fc_ranked *list; /* with capacity for twice `wanted` */
    uint32_t wanted; /* the hits to list, and one more to learn whether there is a next page */
    uint32_t count;  /* less than `wanted` */
    bool has_more;
    struct fc_ranked last; /* if it has: the next page starts after this match */
};

/* Lists the matches after `start` that satisfy the phrases. The page has more, but is not full, if
 * the search has read as much as it may. At least one match is checked, so paging always advances.
 */
enum fc_err fc_checked_page_find(struct fc_search_run *run, fc_page_finder *find,
                                 struct fc_page_start start, struct fc_checked_page *page);

/* The start of the page that follows a match. */
enum fc_err fc_page_start_after(struct fc_search_run *run, struct fc_ranked last,
                                struct fc_page_start *start);

#endif
