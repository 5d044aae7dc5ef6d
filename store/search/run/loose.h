/* Loose matches: entries that only mention a synonym in passing, while others are named after what
 * the query asks for. They are left out and counted, unless the query says match:all. */
#ifndef FC_STORE_SEARCH_RUN_LOOSE_H
#define FC_STORE_SEARCH_RUN_LOOSE_H

#include "store/search/read/run.h"

/* Call it when all clauses have been applied. An entry that has a typed word always stays. */
FC_MUST_USE enum fc_err fc_run_drop_loose(struct fc_run *run);

#endif
