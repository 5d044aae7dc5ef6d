/* Disk snapshots of a simulated node: its store, and the signing counters of the feeds that it
 * publishes. A rollback restores both, so nothing at the node shows that it has signed more. */
#ifndef FC_SIM_WORLD_SNAPSHOT_H
#define FC_SIM_WORLD_SNAPSHOT_H

#include "sim/world/world.h"

struct fc_snapshot;

/* The node may be up or down. Returns NULL if it has never run. Aborts without memory or disk. */
struct fc_snapshot *fc_snapshot_create(struct fc_world *world, uint32_t node);

/* Replaces the disk of the snapshot's node, which must be down. A feed key that was replaced since
 * stays, with its counter, because owners recover at other nodes. */
void fc_snapshot_restore(const struct fc_snapshot *snapshot, struct fc_world *world);

void fc_snapshot_destroy(struct fc_snapshot *snapshot); /* accepts NULL */

#endif
