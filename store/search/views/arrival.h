/* One order of arrival for the public replica and private views. Each index numbers its documents
 * as they arrive. A view also records how far the public index had counted at the time, which
 * places its documents between the public ones. */
#ifndef FC_STORE_SEARCH_VIEWS_ARRIVAL_H
#define FC_STORE_SEARCH_VIEWS_ARRIVAL_H

#include "store/core/replica/replica.h"

/* Records that the entries which were added to `view` since the last call came after all that
 * `replica` has now. Entries without a record count as the newest; those that were recorded before
 * the public index was rebuilt count as the oldest. Needs the view's write transaction, and returns
 * the store's errors. */
FC_MUST_USE enum fc_err fc_arrival_mark_view(struct fc_replica *view,
                                             const struct fc_replica *replica);

struct fc_search_run;

/* Gets a document's place in that order: a number that is unique in the search, and greater for
 * later documents. The document may have been deleted. */
FC_MUST_USE enum fc_err fc_run_arrival(struct fc_search_run *run, uint32_t doc, uint64_t *arrival);

/* Finds a part's first document, in its own numbering, whose place is at least `arrival`. */
FC_MUST_USE enum fc_err fc_arrival_first_doc(struct fc_search_run *part, uint64_t arrival,
                                             uint32_t *doc);

#endif
