/* Asking the index: a question gives hits, an exact count, facet counts and a cursor. Hidden
 * entries (freeze, lost membership) are never found; contested and revoked ones are, and say so. */
#ifndef FC_STORE_SEARCH_RUN_QUERY_H
#define FC_STORE_SEARCH_RUN_QUERY_H

#include "store/replica/replica.h"
#include "store/search/parse/question.h"
#include "store/search/read/result.h"

/* Reads from the open write transaction or from a read transaction of its own. Spans live as long
 * as the result. FC_E_MISSING: this replica keeps no index, or must rebuild it; FC_E_STALE: the
 * cursor is of another query or of an index that was rebuilt: start again; FC_E_FORMAT: it is no
 * cursor; FC_E_BOUND, FC_E_ARG: beyond the limits above; store errors. */
FC_MUST_USE enum fc_err fc_query_run(struct fc_replica *replica, const struct fc_query *query,
                                     struct fc_query_result **result);

#endif
