#include "sim/run/excuses.h"

#include <stdlib.h>

#include "sim/run/priv.h"
#include "sim/world/gate.h"

/* The number of the node's peer at `index`, or FC_WORLD_NONE. */
static uint32_t peer_at(const struct fc_world *world, uint32_t node, size_t index,
                        enum fc_peer_state *state)
{
    struct fc_peer_info info;
    fc_core_peer_at(fc_world_core(world, node), index, &info);
    *state = info.state;
    return fc_world_node_of(world, &info.key);
}

/* -- dates ------------------------------------------------------------------------------------- */

static bool do_peers_share_error(const struct fc_world *world, uint32_t node)
{
    const int64_t error_ms = fc_world_clock_error_ms(world, node);
    uint32_t linked = 0, sharing = 0;
    for (size_t i = 0; i < fc_core_peer_count(fc_world_core(world, node)); i++) {
        enum fc_peer_state state;
        const uint32_t peer = peer_at(world, node, i, &state);
        if (peer == FC_WORLD_NONE || state != FC_PEER_OPEN)
            continue;
        linked++;
        sharing += llabs(fc_world_clock_error_ms(world, peer) - error_ms) <= FC_SKEW_MS;
    }
    return linked > 0 && 2 * sharing >= linked;
}

static void note_clocks(struct fc_run *run, uint32_t node)
{
    const struct fc_world *world = run->fleet.world;
    struct fc_excuses *record = &run->signing.records[node];
    if (fc_world_clock_error_ms(world, node) <= FC_SKEW_MS)
        record->is_misled = false;
    else if (!fc_world_gate(world, node)->config.expects_peers || do_peers_share_error(world, node))
        record->is_misled = true;
}

/* -- forks ------------------------------------------------------------------------------------- */

void fc_excuses_note_rollback(struct fc_run *run, uint32_t feed)
{
    run->signing.records[feed].was_rolled_back = true;
    run->signing.records[feed].restored = fc_world_last_signed(run->fleet.world, feed);
}

/* Whether the peer cannot or will not show a head that the rollback has lost. */
static bool lacks_lost_heads(const struct fc_run *run, uint32_t peer, uint32_t feed)
{
    const struct fc_world *world = run->fleet.world;
    const struct fc_hash owner = fc_world_participant(world, feed);
    struct fc_feed held;
    return !run->honest[peer] ||
           fc_replica_feed(fc_world_replica(world, peer), &owner, &held) != FC_OK ||
           held.version <= run->signing.records[feed].restored;
}

static void note_peers_heads(struct fc_run *run, uint32_t node, uint32_t feed)
{
    const struct fc_world *world = run->fleet.world;
    for (size_t i = 0; i < fc_core_peer_count(fc_world_core(world, node)); i++) {
        enum fc_peer_state state;
        const uint32_t peer = peer_at(world, node, i, &state);
        if (peer != FC_WORLD_NONE && state != FC_PEER_DIALLING && fc_world_is_up(world, peer) &&
            lacks_lost_heads(run, peer, feed))
            run->signing.records[feed].may_fork = true;
    }
}

void fc_excuses_note_evidence(void *ctx, uint32_t node)
{
    struct fc_run *run = ctx;
    note_clocks(run, node);
    if (!run->signing.records[node].was_rolled_back ||
        fc_world_gate(run->fleet.world, node)->has_opened)
        return;
    note_peers_heads(run, node, node);
    for (uint32_t feed = node + run->fleet.nodes; feed < run->fleet.feeds; feed += run->fleet.nodes)
        note_peers_heads(run, node, feed);
}

enum fc_fork_cause fc_excuses_note_fork(struct fc_run *run, uint32_t feed)
{
    if (!run->signing.records || !run->signing.records[feed].was_rolled_back)
        return FC_FORK_NO_ROLLBACK;
    run->signing.records[feed].has_forked = true;
    return run->signing.records[feed].may_fork ? FC_FORK_EXCUSED : FC_FORK_UNEXCUSED;
}

bool fc_excuses_may_diverge(const struct fc_run *run, const struct fc_hash *participant)
{
    if (!run->signing.records)
        return false;
    const uint32_t feed = fc_world_owner_of(run->fleet.world, participant);
    if (feed == FC_WORLD_NONE)
        return false;
    const uint32_t node = fc_fleet_host(&run->fleet, feed);
    return run->signing.records[feed].has_forked || run->signing.records[node].is_far_ahead;
}

bool fc_excuses_has_far_head(const struct fc_run *run)
{
    for (uint32_t node = 0; run->signing.records && node < run->total; node++)
        if (run->signing.records[node].is_far_ahead)
            return true;
    return false;
}
