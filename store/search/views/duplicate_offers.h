/* Copies: an offer that several of a reader's views hold is searched in the first of them. Each
 * view caches which of its documents another view has, and looks up only new ones after a commit.
 */
#ifndef FC_STORE_SEARCH_VIEWS_DUPLICATE_OFFERS_H
#define FC_STORE_SEARCH_VIEWS_DUPLICATE_OFFERS_H

#include "store/search/read/search_run.h"

void fc_copies_destroy(struct fc_copies *copies); /* NULL is fine */

/* Sets `copies` and `shown` of all parts of a joint run, and the run's `seen` to the union of
 * `shown`. */
FC_MUST_USE enum fc_err fc_run_join_seen(struct fc_search_run *run);

#endif
