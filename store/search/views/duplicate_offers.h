/* Removes duplicates from a search over private views. A private view is a replica of restricted
 * offers that a user may read. The same offer may be in several of the user's views, and must be
 * found only once, in the first of them. Its occurrences in later views are called copies.
 *
 * Each view caches which of its documents are copies (struct fc_copies), and looks up only the new
 * documents after a commit. */
#ifndef FC_STORE_SEARCH_VIEWS_DUPLICATE_OFFERS_H
#define FC_STORE_SEARCH_VIEWS_DUPLICATE_OFFERS_H

#include "store/search/read/search_run.h"

void fc_copies_destroy(struct fc_copies *copies); /* NULL is fine */

/* Determines the visible documents of a search over several replicas, each of which is read by a
 * "part" of the search. It sets:
 * - each part's `copies` to its documents that an earlier view has too;
 * - each part's `shown` to its other visible documents, in the numbering of the whole search;
 * - `run->seen` to the union of all `shown` sets. */
enum fc_err fc_run_join_seen(struct fc_search_run *run);

#endif
