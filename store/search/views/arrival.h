/* One order of arrival for the documents of the public replica and of private views. A private view
 * is a separate replica that holds the restricted offers which a user may read. A search over
 * several replicas needs this order to sort by age and to break ties.
 *
 * Each replica's index numbers its own documents as they arrive. A view also records how far the
 * public index had counted at the time, which places its documents between the public ones. */
#ifndef FC_STORE_SEARCH_VIEWS_ARRIVAL_H
#define FC_STORE_SEARCH_VIEWS_ARRIVAL_H

#include "store/core/replica/replica.h"

/* Records that the entries added to `view` since the last call arrived after everything that the
 * public `replica` has now. Entries that have not been recorded count as the newest. If the public
 * index is rebuilt, those recorded earlier count as the oldest. Needs the view's write transaction,
 * and returns the store's errors. */
enum fc_err fc_arrival_mark_view(struct fc_replica *view, const struct fc_replica *replica);

struct fc_search_run;

/* Gets a document's place in that order: a number that is unique in the search, and greater for
 * later documents. The document may have been deleted. */
enum fc_err fc_run_arrival(struct fc_search_run *run, uint32_t doc, uint64_t *arrival);

/* Finds the first document of one replica whose place is at least `arrival`. `part` is the part of
 * a search that reads that replica, and `*doc` is in its numbering. If there is no such document,
 * `*doc` is the next unused number. */
enum fc_err fc_arrival_first_doc(struct fc_search_run *part, uint64_t arrival, uint32_t *doc);

#endif
