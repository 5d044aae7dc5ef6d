#include "sim/run/reach.h"

bool fc_reach_is_member(const struct fc_run *run, const struct fc_ledger *ledger, uint32_t node)
{
    struct fc_key key = fc_world_node_key(run->fleet.world, node);
    struct fc_node known;
    return fc_ledger_node(ledger, &key, &known) == FC_OK;
}

bool fc_reach_has_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node)
{
    const struct fc_world *world = run->fleet.world;
    const struct fc_ledger *own = fc_replica_ledger(fc_world_replica(world, node));
    bool dials_only = fc_fleet_dials_only(&run->fleet, node);
    for (uint32_t peer = 0; peer < fc_world_count(world); peer++) {
        if (peer == node || !run->honest[peer] || !fc_world_is_up(world, peer) ||
            (dials_only && fc_fleet_dials_only(&run->fleet, peer)) ||
            !fc_reach_is_member(run, present, peer))
            continue;
        if (fc_reach_is_member(run, own, peer) ||
            (!run->left[peer] && fc_world_is_contact(world, node, peer)))
            return true;
    }
    return false;
}
