/* Entry counts from the search index; scanning a million entries instead would take a second. */
#ifndef FC_NODE_HTTP_INTEROP_ENTRY_COUNT_H
#define FC_NODE_HTTP_INTEROP_ENTRY_COUNT_H

#include "store/core/replica/replica.h"

/* Counts the visible entries that have one of the `statuses`: a mask of 1 << enum fc_status, or 0
 * for any status. Returns FC_E_MISSING if the index is incomplete. */
enum fc_err fc_entry_count(struct fc_replica *replica, unsigned statuses, uint64_t *count);

struct fc_query;

/* Builds the query that fc_entry_count runs. Returns the errors of fc_query_term. */
enum fc_err fc_entry_count_query(struct fc_query *query, unsigned statuses);

/* Like fc_entry_count, but leaves out the entries whose content was taken down. Also returns
 * FC_E_MISSING while some contents have yet to arrive. */
enum fc_err fc_entry_count_whole(struct fc_replica *replica, unsigned statuses, uint64_t *count);

#endif
