/* Asking the index: a question gives hits, an exact count, facet counts and a cursor. Hidden
 * entries (freeze, lost membership) are never found; contested and revoked ones are, and say so. */
#ifndef FC_STORE_SEARCH_RUN_QUERY_H
#define FC_STORE_SEARCH_RUN_QUERY_H

#include "store/core/replica/replica.h"
#include "store/search/parse/query_types.h"
#include "store/search/read/query_result.h"
#include "store/search/run/match_check.h"

/* Reads from the open write transaction or from a read transaction of its own. Spans live as long
 * as the result. FC_E_MISSING: this replica keeps no index, or must rebuild it; FC_E_STALE: the
 * cursor is of another query or of an index that was rebuilt: start again; FC_E_FORMAT: it is no
 * cursor; FC_E_BOUND, FC_E_ARG: beyond the limits above; FC_E_BOUND also for a page with an
 * `offset` that would be short (FC_QUERY_SHORT_PAGE); store errors. */
enum fc_err fc_query_run(struct fc_replica *replica, const struct fc_query *query,
                         struct fc_query_result **result);

/* One search of the public replica and a reader's private views, with the answer that one index of
 * all their entries would give. An entry that several views hold is taken from the first. A cursor
 * belongs to the views in this order. The calling thread must be the one that uses all of them.
 * Errors as above; FC_E_BOUND: over FC_QUERY_VIEWS_MAX views; FC_E_ARG: one is not a derived
 * replica. */
enum fc_err fc_query_run_with(struct fc_replica *replica,
                              struct fc_replica *const *views, size_t view_count,
                              const struct fc_query *query,
                              struct fc_query_result **result);

/* The matches alone. `query` is borrowed, and the replica must not change, until they are closed.
 * Errors as fc_query_run, after which there is nothing to close. */
enum fc_err fc_query_matches_open(struct fc_replica *replica,
                                  const struct fc_query *query,
                                  struct fc_query_matches *matches);
void fc_query_matches_close(struct fc_query_matches *matches); /* all zero is fine */

#endif
