/* Tracks whether any content has been removed from the store since the last scrub. A scrub clears
 * the deleted data that remains in the database file (store/maintenance/scrub.h).
 *
 * After a scrub, a row in table META says that the store is clean. The first commit that removes
 * something deletes this row.
 *
 * An older release may write to the store too, and would not delete the row. To detect that, the
 * row holds the position of the last accepted record and the number of local takedowns. This
 * release keeps both values current. If they do not match when the store is opened, the store is
 * not considered clean. */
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

/* Updates or deletes the row. Call it in the write transaction, before each commit. */
enum fc_err fc_removals_write(struct fc_replica *replica);

/* Writes the row in the write transaction. Set `marked` and `scrubbed` once that is committed. */
enum fc_err fc_removals_mark(struct fc_replica *replica);

#endif
