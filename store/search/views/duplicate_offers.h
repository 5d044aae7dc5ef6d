/* Copies: a restricted offer may be in several of a reader's private views, and must be found only
 * once, in the first of them. Each view caches which of its documents an earlier view has too, and
 * looks up only new ones after a commit. */
#ifndef FC_STORE_SEARCH_VIEWS_DUPLICATE_OFFERS_H
#define FC_STORE_SEARCH_VIEWS_DUPLICATE_OFFERS_H

#include "store/search/read/search_run.h"

void fc_copies_destroy(struct fc_copies *copies); /* NULL is fine */

/* Determines the visible documents of a search over several replicas, each of which is read by a
 * "part". It sets each part's `copies` to the documents that an earlier view has too, and its
 * `shown` to its other visible documents, in the joint numbering. `run->seen` becomes the union of
 * the latter. */
FC_MUST_USE enum fc_err fc_run_join_seen(struct fc_search_run *run);

#endif
