/* Duplicate detection: entries that describe the same dataset, offered by several participants.
 * Duplicates have the same name, and also the same key, or the same identifier and publisher, or
 * one gives the other's URL as its source. The relation is transitive.
 *
 * The preferred entry is that of the participant whom the others name (as publisher, as source or
 * by a URL's domain), then that of the participant admitted first. An entry's claims about its own
 * participant are ignored, so that nobody can promote their own entry. */
#ifndef FC_STORE_SEARCH_READ_DUPLICATES_H
#define FC_STORE_SEARCH_READ_DUPLICATES_H

#include "store/search/read/search_run.h"

/* If more entries share a name, none is treated as a duplicate. */
enum { FC_DUPLICATES_MAX = FC_QUERY_OTHERS_MAX + 1 };

struct fc_duplicate {
    uint32_t doc;
    struct fc_query_origin origin; /* owned by the result */
};

/* Lists all duplicates of `doc`, including itself, in order of preference. If it has none, `*count`
 * is 0 or 1. */
FC_MUST_USE enum fc_err fc_run_duplicates(struct fc_search_run *run, uint32_t doc,
                                          struct fc_duplicate duplicates[FC_DUPLICATES_MAX],
                                          uint32_t *count);

#endif
