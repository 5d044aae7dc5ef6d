/* Restricted offers, groups and reading keys have no document in the index, so that they add
 * nothing to words, facets, totals or verdicts. A search finds them by their key alone. */
#ifndef FC_STORE_SEARCH_RUN_RESTRICTED_KEYS_H
#define FC_STORE_SEARCH_RUN_RESTRICTED_KEYS_H

#include "store/search/read/run.h"

/* If the query found nothing and is just such a key, its holders become the result's hits. `run` is
 * that of the public replica. Store errors. */
FC_MUST_USE enum fc_err fc_run_restricted_keys(struct fc_run *run);

#endif
