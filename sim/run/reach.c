#include "sim/run/reach.h"

bool fc_reach_is_member(const struct fc_run *run, const struct fc_ledger *ledger, uint32_t node)
{
    struct fc_key key = fc_world_node_key(run->fleet.world, node);
    struct fc_node known;
    return fc_ledger_node(ledger, &key, &known) == FC_OK;
}

static const struct fc_ledger *ledger_of(const struct fc_run *run, uint32_t node)
{
    return fc_replica_ledger(fc_world_replica(run->fleet.world, node));
}

/* The peer is a running honest member that the node knows of, and one of them can be dialled. */
static bool knows_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node,
                       uint32_t peer)
{
    const struct fc_world *world = run->fleet.world;
    if (peer == node || !run->honest[peer] || !fc_world_is_up(world, peer) ||
        (fc_fleet_dials_only(&run->fleet, node) && fc_fleet_dials_only(&run->fleet, peer)) ||
        !fc_reach_is_member(run, present, peer))
        return false;
    return fc_reach_is_member(run, ledger_of(run, node), peer) ||
           (!run->left[peer] && fc_world_is_contact(world, node, peer));
}

static bool knows_any_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node)
{
    for (uint32_t peer = 0; peer < fc_world_count(run->fleet.world); peer++)
        if (knows_peer(run, present, node, peer))
            return true;
    return false;
}

static bool is_known_elsewhere(const struct fc_run *run, uint32_t node)
{
    const struct fc_world *world = run->fleet.world;
    for (uint32_t other = 0; other < fc_world_count(world); other++)
        if (other != node && run->honest[other] && fc_world_is_up(world, other) &&
            fc_reach_is_member(run, ledger_of(run, other), node))
            return true;
    return false;
}

/* A peer refuses a node until it learns of its membership. It never does if it knows no honest
 * member, like an eclipsed newcomer, or if the records are left only on the node itself. */
bool fc_reach_has_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node)
{
    for (uint32_t peer = 0; peer < fc_world_count(run->fleet.world); peer++)
        if (knows_peer(run, present, node, peer) &&
            (fc_reach_is_member(run, ledger_of(run, peer), node) ||
             (knows_any_peer(run, present, peer) && is_known_elsewhere(run, node))))
            return true;
    return false;
}
