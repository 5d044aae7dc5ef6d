/* Entries that a filter cannot judge, because they state nothing about its fact, or state it in
 * another currency or unit. Such a filter lets them pass at first, so that the other clauses apply
 * to them. Those that remain are then counted and dropped, so no filter drops them silently. */
#ifndef FC_STORE_SEARCH_RUN_FILTERS_UNJUDGED_H
#define FC_STORE_SEARCH_RUN_FILTERS_UNJUDGED_H

#include "store/search/read/search_run.h"

/* Adds what a clause cannot judge to `docs`, which are its matches. For a negated clause they pass
 * anyway, and are only noted. */
enum fc_err fc_unjudged_admit(struct fc_search_run *run, const struct fc_query_clause *clause,
                              struct fc_docs *docs);

/* These entries match on other grounds, so they are not dropped. */
void fc_unjudged_exempt(struct fc_search_run *run, const struct fc_docs *docs);

/* Call it when all clauses have been applied. It sets the result's counts and note, and leaves the
 * true matches in the run; or, if the query asks for them, those that are unstated. */
enum fc_err fc_unjudged_settle(struct fc_search_run *run);

void fc_unjudged_destroy(struct fc_unjudged *unjudged); /* NULL is fine */

#endif
