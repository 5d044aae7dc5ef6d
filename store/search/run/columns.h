/* Column scans: range filters, and the order by modification date. */
#ifndef FC_STORE_SEARCH_RUN_COLUMNS_H
#define FC_STORE_SEARCH_RUN_COLUMNS_H

#include "store/search/read/run.h"

/* Keeps those of `docs` whose value is in low..high. Only their pages are read. */
FC_MUST_USE enum fc_err fc_run_narrow(struct fc_run *run, enum fc_column column, uint32_t low,
                                      uint32_t high, struct fc_docs *docs);
/* The first `wanted` documents of run->found that come after `after`, in the query's order by
 * modification date; those without one come last. `list` has room for twice as many. */
FC_MUST_USE enum fc_err fc_run_by_modified(struct fc_run *run, struct fc_ranked after,
                                           uint32_t wanted, struct fc_ranked *list,
                                           uint32_t *count);

#endif
