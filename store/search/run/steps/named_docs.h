/* The entries that a query names: their whole title is one of its words, or a run of them. */
#ifndef FC_STORE_SEARCH_RUN_STEPS_NAMED_DOCS_H
#define FC_STORE_SEARCH_RUN_STEPS_NAMED_DOCS_H

#include "store/search/read/search_run.h"

/* Finds their joint numbers. `*out` is NULL if there are none. The caller destroys it, even after
 * an error. */
enum fc_err fc_named_docs_find(struct fc_search_run *run, struct fc_docs **out);

#endif
