/* Incremental repair. Each step has its own transaction, so that other writes can run in between:
 * first the data outside feeds, then each damaged feed, the arrival log and the index. A read-only
 * check (fc_replica_verify) finds the steps needed. */
#ifndef FC_STORE_MAINTENANCE_REPAIR_STEPS_H
#define FC_STORE_MAINTENANCE_REPAIR_STEPS_H

#include "store/core/replica/replica.h"

enum fc_verify_part {
    FC_VERIFY_ALL,
    FC_VERIFY_RECORDS, /* governance, feed rows and orphaned rows */
    FC_VERIFY_FEED,
    FC_VERIFY_ARRIVALS,
    FC_VERIFY_INDEX, /* a check found it damaged: rebuild it */
};

enum { FC_VERIFY_PARTS = FC_VERIFY_INDEX + 1 };

/* The findings for a wrong index, and for a damaged page structure, which must not be repaired. */
#define FC_DAMAGE_INDEX "the search index does not match the entries"
#define FC_DAMAGE_STRUCTURE                                                                        \
    "the store's structure is damaged: restore a backup, or start an empty store that syncs from " \
    "peers"

/* Runs one step of fc_replica_verify with `repair`. `participant` selects the feed for
 * FC_VERIFY_FEED. Needs the write transaction. */
enum fc_err fc_replica_repair(struct fc_replica *replica, enum fc_verify_part part,
                              const struct fc_hash *participant,
                              void (*found)(void *ctx, const struct fc_damage *damage), void *ctx);

#endif
