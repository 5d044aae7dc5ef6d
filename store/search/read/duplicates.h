/* Finds duplicates: entries that describe the same dataset, offered by several participants. Two
 * entries are duplicates if they have the same name, and one of these holds:
 * - they have the same key;
 * - they have the same identifier and the same publisher;
 * - one gives the other's key, a URL, as its source.
 * The relation is transitive.
 *
 * Of several duplicates, we prefer the likely original. That is an entry whose participant is named
 * by another duplicate: as publisher, as source or by a URL's domain. Among equals, the participant
 * that was admitted first wins. An entry's claims about its own participant are ignored, so that
 * nobody can promote their own entry. */
#ifndef FC_STORE_SEARCH_READ_DUPLICATES_H
#define FC_STORE_SEARCH_READ_DUPLICATES_H

#include "store/search/read/search_run.h"

/* If more entries share a name, none is treated as a duplicate. */
enum { FC_DUPLICATES_MAX = FC_QUERY_OTHERS_MAX + 1 };

struct fc_duplicate {
    uint32_t doc;                  /* the entry's number in the search index */
    struct fc_query_origin origin; /* its texts are owned by the search's result */
};

/* Lists all duplicates of `doc`, including itself, in order of preference. If it has none, `*count`
 * is 0 or 1. */
enum fc_err fc_run_duplicates(struct fc_search_run *run, uint32_t doc,
                              struct fc_duplicate duplicates[FC_DUPLICATES_MAX], uint32_t *count);

#endif
