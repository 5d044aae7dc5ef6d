#include "sim/world/periodic_signing.h"

#include "sim/world/gate.h"
#include "sim/world/priv.h"
#include "store/core/replica/checkpoint.h"

enum { CHECKPOINT_FIRST_MS = 60 * 1000 }; /* after a start, at the earliest */

void fc_world_gate_poll(struct fc_world *world, uint32_t node)
{
    /* After a jump the core needs a step, to tell its peers. Each step ends with an update. */
    if (fc_world_has_unseen_jump(world, world->nodes[node]))
        fc_world_step(world, node, (struct fc_event){.kind = FC_EVENT_TICK});
    else
        fc_world_gate_update(world, world->nodes[node]);
}

static bool is_heartbeat_due(const struct fc_world_node *node, const struct fc_world_node *owner)
{
    struct fc_participant known;
    struct fc_feed feed;
    if (fc_ledger_participant(fc_replica_ledger(node->replica), &owner->participant, &known) !=
            FC_OK ||
        known.contested || known.revocation)
        return false;
    if (fc_replica_feed_kept(node->replica, &owner->participant, &feed) != FC_OK)
        return owner->counter == 0;
    return fc_world_wall_ms(node->world, node) >=
           feed.time_ms + known.certificate->certificate.heartbeat_ms;
}

void fc_world_heartbeat_if_due(struct fc_world *world, uint32_t at, uint32_t owner)
{
    if (owner < world->config.feeds && fc_world_gate_is_open(world, at) &&
        is_heartbeat_due(world->nodes[at], world->nodes[owner]))
        (void)fc_world_publish_as(world, FC_GATE_UNATTENDED, at, owner, nullptr, 0);
}

void fc_world_checkpoint_if_due(struct fc_world *world, uint32_t at)
{
    struct fc_world_node *node = world->nodes[at];
    const struct fc_ledger *ledger = fc_replica_ledger(node->replica);
    const uint64_t now_ms = fc_world_wall_ms(world, node);
    if (!fc_world_gate_is_open(world, at) || !fc_world_can_govern(world, at))
        return;
    if (node->checkpoint_due_ms == 0) {
        const uint64_t last_ms = fc_checkpoint_last_ms(ledger, &node->node_key);
        node->checkpoint_due_ms = fc_checkpoint_due_ms(
            &node->node_key, last_ms < now_ms ? last_ms : now_ms, now_ms + CHECKPOINT_FIRST_MS,
            fc_ledger_node_count(ledger), FC_CHECKPOINT_LEAST_MS);
    }
    if (now_ms < node->checkpoint_due_ms)
        return;

    node->checkpoint_due_ms = 0;
    const enum fc_err err = fc_world_checkpoint(world, at);
    if (err != FC_OK)
        fc_world_say(world, "%s makes no checkpoint: %s", node->name, fc_err_text(err));
}
