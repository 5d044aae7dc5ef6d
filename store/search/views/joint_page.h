/* Paging in a search over several replicas (a joint run; store/search/read/joint_search.h). Each
 * replica's "part" finds its own next documents, and the lists are merged. Ties are broken by an
 * order of arrival that spans all replicas (arrival.h), so a position in one part can be translated
 * to all others. */
#ifndef FC_STORE_SEARCH_VIEWS_JOINT_PAGE_H
#define FC_STORE_SEARCH_VIEWS_JOINT_PAGE_H

#include "store/search/read/sort_by_name.h"

struct fc_page_start {          /* a page starts after this position */
    bool given;                 /* false for the first page */
    uint8_t tier;               /* store/search/run/steps/tiers.h */
    uint32_t score, doc, tie;   /* of the previous page's last hit */
    struct fc_name_cursor name; /* used instead when sorting by name */
};

/* Lists the first `wanted` matches (`run->found`) that follow `start`, and sets `*count`. `list`
 * has capacity for twice `wanted`. */
typedef enum fc_err fc_page_finder(struct fc_search_run *run, const struct fc_page_start *start,
                                   uint32_t wanted, struct fc_ranked *list, uint32_t *count);

/* Finds a page of a search over one replica or several, by calling `find` once for each replica.
 * Normally `find` gets that replica's part. When sorting by relevance it gets the joint run
 * instead, narrowed to that replica's matches, because only the joint run has the words'
 * weights. */
enum fc_err fc_run_joint_page(struct fc_search_run *run, fc_page_finder *find,
                              const struct fc_page_start *start, uint32_t wanted,
                              struct fc_ranked *list, uint32_t *count);

/* Whether older documents come first on a tie. */
static inline bool fc_sort_ascends(enum fc_query_sort sort)
{
    return sort == FC_QUERY_OLDEST || sort == FC_QUERY_NAME_UP;
}

#endif
