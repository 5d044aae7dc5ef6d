/* Groups documents by how many of the query's words they have. */
#ifndef FC_STORE_SEARCH_RUN_PARTIAL_H
#define FC_STORE_SEARCH_RUN_PARTIAL_H

#include "store/search/read/run.h"

/* Sets `levels[n]`, for n up to the number of units, to those of `docs` that have at least n words.
 * A phrase counts once; general words and related concepts do not count. Finish `levels`
 * afterwards, also after an error. */
FC_MUST_USE enum fc_err fc_run_by_word_count(const struct fc_run *run, const struct fc_docs *docs,
                                             struct fc_docs *levels[FC_UNITS_MAX + 1]);
void fc_word_levels_finish(struct fc_docs *levels[FC_UNITS_MAX + 1]);

#endif
