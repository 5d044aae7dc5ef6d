/* Tracks whether any content has been removed from the store since the last scrub. A scrub clears
 * the deleted data that remains in the database file (store/maintenance/scrub.h).
 *
 * After a scrub, an empty row in table META says that the store is clean. The first commit that
 * removes something deletes this row. */
#ifndef FC_STORE_CORE_REPLICA_REMOVALS_H
#define FC_STORE_CORE_REPLICA_REMOVALS_H

#include "store/core/replica/replica.h"

struct fc_removals {
    uint64_t count;    /* goes up with every removal, also one that is rolled back */
    uint64_t scrubbed; /* the value of `count` that the last scrub covered */
    bool marked;       /* the store has the row */
};

/* Whether nothing has been removed since the last scrub. */
static inline bool fc_removals_none(const struct fc_removals *removals)
{
    return removals->marked && removals->count == removals->scrubbed;
}

/* Reads the row when the replica is opened. */
enum fc_err fc_removals_load(struct fc_replica *replica);

/* Deletes the row after a removal. Call it in the write transaction, before each commit. */
enum fc_err fc_removals_write(struct fc_replica *replica);

/* Writes the row in the write transaction. Set `marked` and `scrubbed` once that is committed. */
enum fc_err fc_removals_mark(struct fc_replica *replica);

#endif
