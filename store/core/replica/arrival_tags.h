/* Arrival tags, which reveal that a position in the arrival log dates from before a rollback.
 *
 * A machine that is rolled back to a snapshot keeps its epoch, and uses the same indexes again for
 * other arrivals. So each process that writes to the store draws a random tag, which is stored with
 * the first arrival that it adds. Positions that leave the node include the tag of their arrival.
 * Those from before the snapshot stay valid, and later ones no longer match.
 *
 * An arrival has the tag 0 if a release up to 0.5 added it, or if its tag was dropped. */
#ifndef FC_STORE_CORE_REPLICA_ARRIVAL_TAGS_H
#define FC_STORE_CORE_REPLICA_ARRIVAL_TAGS_H

#include "store/core/replica/replica.h"

enum {
    FC_ARRIVAL_TAG_RANGE = 1000000, /* tags have six decimal digits */
    FC_ARRIVAL_TAGS_MAX = 4096,     /* that are stored; the oldest is dropped */
};

/* Derives the tag for further arrivals from `random`, which must be fresh entropy: the replica's
 * own seed is part of a snapshot of the memory. This needs no transaction, and writes nothing. */
void fc_arrival_tag_renew(struct fc_replica *replica, uint64_t random);

/* Returns the tag for further arrivals, or 0 if none was drawn. A reader gets the one that was
 * current at its commit. */
uint32_t fc_arrival_tag_current(const struct fc_replica *replica);

/* Stores the current tag, unless that has been done, as the tag of the arrivals from `index` on.
 * Needs the write transaction. Returns FC_E_NOMEM or a store error. */
enum fc_err fc_arrival_tag_store(struct fc_replica *replica, uint64_t index);

/* Gets the tag of the arrival at `index`. Returns the store's errors. */
enum fc_err fc_arrival_tag_at(struct fc_replica *replica, uint64_t index, uint32_t *tag);

/* Gets the epoch combined with the tag at `index`, for positions whose format has no space for a
 * tag. With the tag 0 it is the plain epoch. Returns the store's errors. */
enum fc_err fc_arrival_tagged_epoch(struct fc_replica *replica, uint64_t index,
                                    uint64_t *tagged_epoch);

/* Checks a position with such an epoch. A plain epoch is accepted for every index in the log.
 * Returns FC_E_UNKNOWN if the position is in another log, FC_E_STALE if it was lost in a rollback
 * or its tag was dropped, or a store error. */
enum fc_err fc_arrival_position_check(struct fc_replica *replica, uint64_t tagged_epoch,
                                      uint64_t index);

#endif
