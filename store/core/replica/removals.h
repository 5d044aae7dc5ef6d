/* Tracks whether any content has left the store since it was last scrubbed
 * (store/maintenance/scrub.h).
 *
 * A row of table META says that none has. The commit that removes something deletes it. Older
 * releases would not, so the row also follows the arrival log and the number of local takedowns,
 * and is valid only while it matches them. */
#ifndef FC_STORE_CORE_REPLICA_REMOVALS_H
#define FC_STORE_CORE_REPLICA_REMOVALS_H

#include "store/core/replica/replica.h"

struct fc_removals {
    uint64_t count;    /* goes up with every removal, also one that is rolled back */
    uint64_t scrubbed; /* the count that the last pass covered */
    bool marked;       /* the store has the row */
};

/* Whether nothing has been removed since the last scrub. */
static inline bool fc_removals_none(const struct fc_removals *removals)
{
    return removals->marked && removals->count == removals->scrubbed;
}

/* Reads the row when the replica is opened. */
FC_MUST_USE enum fc_err fc_removals_load(struct fc_replica *replica);

/* Updates or deletes the row. Call it in the write transaction, before each commit. */
FC_MUST_USE enum fc_err fc_removals_write(struct fc_replica *replica);

/* Writes the row in the write transaction. Set `marked` and `scrubbed` once that is committed. */
FC_MUST_USE enum fc_err fc_removals_mark(struct fc_replica *replica);

#endif
