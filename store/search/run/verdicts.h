/* The facet `conforms`, whose values are the stored verdicts (store/derived/rules) and not terms.
 */
#ifndef FC_STORE_SEARCH_RUN_VERDICTS_H
#define FC_STORE_SEARCH_RUN_VERDICTS_H

#include "store/search/read/run.h"

/* Opens run->verdicts and, if the query filters by them, notes in the result what is pending. */
FC_MUST_USE enum fc_err fc_run_verdicts_open(struct fc_run *run);
/* Adds the documents with the named verdict. FC_E_ARG: there is no such verdict. */
FC_MUST_USE enum fc_err fc_run_verdict_docs(struct fc_run *run, struct fc_span name,
                                            struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_run_verdict_of(const struct fc_run *run, uint32_t doc,
                                          enum fc_verdict *verdict);
/* Counts run->found by verdict. */
FC_MUST_USE enum fc_err fc_run_verdict_counts(const struct fc_run *run,
                                              uint64_t counts[FC_VERDICTS]);

#endif
