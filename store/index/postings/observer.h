/* Connects the search index to a replica. The replica reports every change to its observer,
 * fc_search_index, which updates the index in the same transaction. A replica has an active index
 * and, while that is being replaced, a second one. Changes are applied to both. */
#ifndef FC_STORE_INDEX_POSTINGS_OBSERVER_H
#define FC_STORE_INDEX_POSTINGS_OBSERVER_H

#include "store/core/replica/observer.h"

extern const struct fc_replica_observer fc_search_index;

/* Whether the index can be queried.
 *
 * NONE: the replica was opened without fc_search_index.
 * STALE: the index is missing, outdated or of another version, and must be rebuilt.
 * FILLING: the rebuild has begun. It resumes in whichever process opens the store next. */
enum fc_index_state { FC_INDEX_NONE, FC_INDEX_STALE, FC_INDEX_FILLING, FC_INDEX_READY };
enum fc_index_state fc_replica_index_state(const struct fc_replica *replica);

/* The phase of an online rebuild. While a ready index keeps serving queries, a second one is filled
 * and then replaces it; finally the old one is cleared. This also resumes after a restart. */
enum fc_index_renewal { FC_RENEWAL_NONE, FC_RENEWAL_FILLING, FC_RENEWAL_CLEARING };
enum fc_index_renewal fc_replica_index_renewal(const struct fc_replica *replica);

/* A new entry's terms first go into a row of their own, and are later merged into the index's
 * shared rows. Returns the number of entries that are not merged yet, which searches must read one
 * by one. */
uint32_t fc_replica_index_waiting(const struct fc_replica *replica);

/* Like fc_replica_index_waiting, but returns 0 if the index is stale. The number is approximate. A
 * commit merges entries when there are more than FC_INDEX_PENDING_MAX. */
uint32_t fc_replica_unmerged(const struct fc_replica *replica);

/* Merges the excess of unmerged entries, or all of them if `all` is set, and indexes what full
 * syncs have staged. Needs the write transaction. */
enum fc_err fc_replica_index_merge(struct fc_replica *replica, bool all);

#endif
