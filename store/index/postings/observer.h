/* The search index as a replica's observer. A replica has an active index, and a second one during
 * a rebuild. All changes to entries and generations are applied to both. */
#ifndef FC_STORE_INDEX_POSTINGS_OBSERVER_H
#define FC_STORE_INDEX_POSTINGS_OBSERVER_H

#include "store/core/replica/observer.h"

extern const struct fc_replica_observer fc_search_index;

/* Whether there is an index to ask. One that is stale, of another version or not there yet while
 * the replica was opened with fc_search_index, must be made again first; while it is filling, that
 * has begun and goes on where it was, whoever opens the store next. */
enum fc_index_state { FC_INDEX_NONE, FC_INDEX_STALE, FC_INDEX_FILLING, FC_INDEX_READY };
enum fc_index_state fc_replica_index_state(const struct fc_replica *replica);
/* One that is ready can be made again while it is asked: a second is filled beside it and takes its
 * place, and then it is cleared. That, too, goes on whoever opens the store next. */
enum fc_index_renewal { FC_RENEWAL_NONE, FC_RENEWAL_FILLING, FC_RENEWAL_CLEARING };
enum fc_index_renewal fc_replica_index_renewal(const struct fc_replica *replica);
/* Entries that searches read one by one until they are merged into it. */
uint32_t fc_replica_index_waiting(const struct fc_replica *replica);
/* About how many entries wait in the search index. Beyond FC_INDEX_PENDING_MAX commits merge them.
 */
uint32_t fc_replica_unmerged(const struct fc_replica *replica);

/* [w] Merges what waits, everything with `all`, and indexes what full syncs have staged. */
FC_MUST_USE enum fc_err fc_replica_index_merge(struct fc_replica *replica, bool all);

/* [w] Starts a second index, to be cleared and filled. The first is complete. */
FC_MUST_USE enum fc_err fc_indexes_begin_next(struct fc_replica *replica);
/* [w] The second is complete: it becomes active, and the first is to be cleared. */
void fc_indexes_change_places(struct fc_replica *replica);
/* [w] Discards the second index once it needs no more work. */
FC_MUST_USE enum fc_err fc_indexes_end_second(struct fc_replica *replica);
/* [w] Resets to a single empty index: neither can be trusted or, with `complete`, the store is
 * empty. */
FC_MUST_USE enum fc_err fc_indexes_reset(struct fc_replica *replica, bool complete);

#endif
