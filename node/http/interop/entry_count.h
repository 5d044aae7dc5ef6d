/* Entry counts from the search index; scanning a million entries instead would take a second. */
#ifndef FC_NODE_HTTP_INTEROP_ENTRY_COUNT_H
#define FC_NODE_HTTP_INTEROP_ENTRY_COUNT_H

#include "store/core/replica/replica.h"

/* Counts the visible entries with one of these statuses (a mask of 1 << enum fc_status; 0: any).
 * FC_E_MISSING: the index is incomplete. */
FC_MUST_USE enum fc_err fc_entry_count(struct fc_replica *replica, unsigned statuses,
                                       uint64_t *count);

/* Builds the query for those entries. Errors as fc_query_term. */
struct fc_query;
FC_MUST_USE enum fc_err fc_entry_count_query(struct fc_query *query, unsigned statuses);

/* Like fc_entry_count, for entries whose content is stored here. FC_E_MISSING also while contents
 * have yet to arrive. */
FC_MUST_USE enum fc_err fc_entry_count_whole(struct fc_replica *replica, unsigned statuses,
                                             uint64_t *count);

#endif
