/* Rebuilds the search index from the entries, in steps. */
#ifndef FC_STORE_INDEX_POSTINGS_REBUILD_H
#define FC_STORE_INDEX_POSTINGS_REBUILD_H

#include "store/index/postings/observer.h"

/* What follows has transactions of its own: none may be open. FC_E_ARG without an index; store
 * errors, after which it may be called again. */
/* Does the next part of making the index again, about as much as `entries_max` entries take, until
 * it is ready and no renewal is under way. All else may happen between two parts. */
FC_MUST_USE enum fc_err fc_replica_index_build(struct fc_replica *replica, uint32_t entries_max);
/* Begins a renewal, unless an index is being made already. */
FC_MUST_USE enum fc_err fc_replica_index_renew(struct fc_replica *replica);
/* Gives the index up, to be made again. */
FC_MUST_USE enum fc_err fc_replica_index_discard(struct fc_replica *replica);
/* Whether the index has given out this many document numbers, mostly to documents that are gone. A
 * new index numbers them from 0 again. */
bool fc_replica_index_has_numbered(struct fc_replica *replica, uint32_t count);
struct fc_index_progress {
    uint64_t done, total; /* entries, about */
};
FC_MUST_USE enum fc_err fc_replica_index_progress(struct fc_replica *replica,
                                                  struct fc_index_progress *at);
/* The same of the second, while one is filled. */
FC_MUST_USE enum fc_err fc_replica_renewal_progress(struct fc_replica *replica,
                                                    struct fc_index_progress *at);
/* All of it at once. */
FC_MUST_USE enum fc_err fc_replica_reindex(struct fc_replica *replica,
                                           void (*progress)(void *ctx,
                                                            const struct fc_index_progress *at),
                                           void *ctx);

/* Like fc_replica_index_build, but asks `has_time` after every millisecond or so of work, and
 * commits once it says no. Work that cannot be divided runs on another thread. */
FC_MUST_USE enum fc_err fc_replica_index_build_while(struct fc_replica *replica,
                                                     bool (*has_time)(void *ctx), void *ctx);
/* Whether the rebuild waits for that thread. Until it ends, steps return at once. */
bool fc_replica_index_build_waits(const struct fc_replica *replica);

#endif
