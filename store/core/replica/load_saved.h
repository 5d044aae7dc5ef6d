/* Saved loads: full syncs that survive a restart.
 *
 * A full sync writes a new copy of the feed's rows, called a generation. Until that is complete it
 * has a drop mark, a row which says that it may be purged (generation.c). Every commit stores how
 * far each saved load has come as the value of that mark. Opening the replica restores these loads,
 * so takedowns, index rebuilds and purging treat them like any other. A release that knows nothing
 * of this sees an ordinary drop mark and purges the rows. */
#ifndef FC_STORE_CORE_REPLICA_LOAD_SAVED_H
#define FC_STORE_CORE_REPLICA_LOAD_SAVED_H

#include "store/core/replica/replica.h"

enum { FC_LOAD_STARTS_MAX = 16 }; /* restarts without progress before a saved load is dropped */

struct fc_restored_load {
    struct fc_load *load; /* a full sync; fc_load_at returns where it continues */
    struct fc_hash participant;
    fc_version since; /* as given to fc_load_save */
};

/* Saves a full sync's progress with the next commit. Call it in the write transaction, after each
 * block that was added without an error. `since` is the version of the head under which the
 * transfer began. */
void fc_load_save(struct fc_load *load, fc_version since);

/* Hands the largest restored load to the caller, who finishes or aborts it. Returns FC_E_MISSING if
 * none is left. Needs the write transaction. */
enum fc_err fc_load_take_restored(struct fc_replica *replica, struct fc_restored_load *out);

/* Aborts the restored loads that nobody has taken. */
void fc_load_drop_restored(struct fc_replica *replica);

/* How many entries an unfinished load of this feed has staged, whether it is running or paused. */
uint64_t fc_load_staged_entries(const struct fc_replica *replica,
                                const struct fc_hash *participant);

/* The replica calls this when it is opened. */
enum fc_err fc_load_restore_all(struct fc_replica *replica);

/* The replica calls this before each commit. */
enum fc_err fc_load_write_saved(struct fc_replica *replica);

#endif
