/* The faults of a virtual machine that the signing gate guards against: a clock that jumps, and a
 * rollback to a disk snapshot. sim/run/signing.h has their invariants. */
#include <stdlib.h>

#include "sim/run/priv.h"
#include "sim/world/gate.h"
#include "sim/world/snapshot.h"

void fc_fault_clock_jump(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    const int64_t jump_ms = phase == FC_PHASE_BEGIN ? fault->spec.skew_ms : 0;
    for (uint32_t i = 0; i < fault->count; i++)
        fc_world_jump(run->fleet.world, fault->nodes[i], jump_ms);
}

static void take_snapshots(struct fc_run *run, struct fc_active_fault *fault)
{
    fault->snapshots = (struct fc_snapshot **)calloc(fault->count + 1, sizeof *fault->snapshots);
    if (!fault->snapshots)
        abort();
    for (uint32_t i = 0; i < fault->count; i++)
        fault->snapshots[i] = fc_snapshot_create(run->fleet.world, fault->nodes[i]);
}

/* A node that another fault keeps down is rolled back too, and stays down. */
static void roll_back(struct fc_run *run, uint32_t node, const struct fc_snapshot *snapshot)
{
    fc_run_take_down(run, node);
    fc_snapshot_restore(snapshot, run->fleet.world);
    fc_excuses_note_rollback(run, node);
    for (uint32_t feed = node; feed < run->fleet.feeds; feed += run->fleet.nodes) {
        fc_excuses_note_rollback(run, feed);
        run->feeds[feed].acknowledged = 0; /* the node is not to blame for what it has lost */
    }
    fc_run_bring_back(run, node);
}

void fc_fault_rollback(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN) {
        take_snapshots(run, fault);
        return;
    }
    for (uint32_t i = 0; i < fault->count; i++)
        if (fault->snapshots[i])
            roll_back(run, fault->nodes[i], fault->snapshots[i]);
    fc_fault_free_snapshots(fault);
}

void fc_fault_free_snapshots(struct fc_active_fault *fault)
{
    for (uint32_t i = 0; fault->snapshots && i < fault->count; i++)
        fc_snapshot_destroy(fault->snapshots[i]);
    free((void *)fault->snapshots);
    fault->snapshots = nullptr;
}
