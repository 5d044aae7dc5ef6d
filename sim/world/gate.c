#include "sim/world/gate.h"

#include "net/core/clock_skew.h"
#include "net/core/offered_heads.h"
#include "sim/world/priv.h"
#include "store/core/replica/checkpoint.h"

/* The daemon's intervals between updates of an open and a closed gate, and its default of
 * `sign_alone_after`. */
enum { OPEN_UPDATE_US = 1000 * 1000, CLOSED_UPDATE_US = 10 * 1000 };
static constexpr uint64_t alone_after_us = 24ULL * 3600 * 1000 * 1000;

void fc_world_jump(struct fc_world *world, uint32_t node, int64_t jump_ms)
{
    world->nodes[node]->jump_ms = jump_ms;
}

int64_t fc_world_clock_error_ms(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->skew_ms + world->nodes[node]->jump_ms;
}

/* -- verdicts ---------------------------------------------------------------------------------- */

const struct fc_gate *fc_world_gate(const struct fc_world *world, uint32_t node)
{
    return &world->nodes[node]->gate;
}

struct fc_gate_verdict fc_world_gate_check(const struct fc_world *world, uint32_t node,
                                           enum fc_gate_work work)
{
    const uint64_t wall_ms = fc_world_wall_ms(world, world->nodes[node]);
    if (world->config.gates != FC_WORLD_GATES_ON)
        return (struct fc_gate_verdict){FC_GATE_OPEN, true, wall_ms};
    return fc_gate_check(fc_world_gate(world, node), work, fc_world_now_us(world), wall_ms);
}

bool fc_world_gate_is_open(const struct fc_world *world, uint32_t node)
{
    return fc_world_gate_check(world, node, FC_GATE_UNATTENDED).is_allowed;
}

enum fc_err fc_world_gate_admit(const struct fc_world *world, uint32_t at, enum fc_gate_work work,
                                uint32_t owner, uint64_t *time_ms)
{
    const struct fc_gate_verdict verdict = fc_world_gate_check(world, at, work);
    *time_ms = verdict.time_ms;
    if (!world->nodes[at]->up)
        return FC_E_CLOSED;
    if (world->config.gates != FC_WORLD_GATES_ON)
        return FC_OK;
    if (!verdict.is_allowed)
        return FC_E_AGAIN;
    return fc_offered_heads_check(world->nodes[at]->core, &world->nodes[owner]->participant);
}

/* -- updates ----------------------------------------------------------------------------------- */

static enum fc_err note_acceptance(void *ctx, const struct fc_feed *feed)
{
    uint64_t *latest_ms = ctx;
    if (feed->accepted_ms > *latest_ms)
        *latest_ms = feed->accepted_ms;
    return FC_OK;
}

static bool expects_peers(const struct fc_world_node *node)
{
    const struct fc_ledger *ledger = fc_replica_ledger(node->replica);
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node other;
        fc_ledger_node_at(ledger, i, &other);
        if (other.descriptor && !fc_key_eq(&other.key, &node->node_key))
            return true;
    }
    return node->contact_count > 0;
}

static struct fc_gate_config gate_config(const struct fc_world_node *node)
{
    return (struct fc_gate_config){.alone_after_us = alone_after_us,
                                   .expects_peers = expects_peers(node),
                                   .needs_peer = fc_gate_has_other_operator(
                                       fc_replica_ledger(node->replica), &node->node_key)};
}

void fc_world_gate_start(struct fc_world *world, struct fc_world_node *node)
{
    if (world->config.gates == FC_WORLD_GATES_OFF)
        return;
    if (node->gate_memory.wall_ms == 0) {
        uint64_t last_run_ms =
            fc_checkpoint_last_ms(fc_replica_ledger(node->replica), &node->node_key);
        (void)!fc_replica_feeds(node->replica, note_acceptance, &last_run_ms);
        node->gate_memory = fc_gate_memory_of_last_run(last_run_ms);
    }
    const struct fc_gate_config config = gate_config(node);
    fc_gate_init(&node->gate, node->core, &config, &node->gate_memory, fc_world_now_us(world),
                 fc_world_wall_ms(world, node));
    node->gate_due_us = 0;
}

bool fc_world_has_unseen_jump(const struct fc_world *world, const struct fc_world_node *node)
{
    const int64_t offset_ms =
        fc_clock_offset_ms(fc_world_now_us(world), fc_world_wall_ms(world, node));
    return fc_clock_has_jumped(node->gate.evidence.offset_ms, offset_ms);
}

void fc_world_gate_update(struct fc_world *world, struct fc_world_node *node)
{
    const struct fc_world_observer *observer = &world->config.observer;
    const uint64_t now_us = fc_world_now_us(world), wall_ms = fc_world_wall_ms(world, node);
    node->gate.config = gate_config(node);
    if (observer->gate_evidence)
        observer->gate_evidence(observer->ctx, node->index);
    if (now_us < node->gate_due_us && !fc_world_has_unseen_jump(world, node))
        return;

    fc_gate_update(&node->gate, node->core, now_us, wall_ms);
    node->gate_memory = fc_gate_memory(&node->gate, now_us, wall_ms);
    const bool is_open = fc_gate_check(&node->gate, FC_GATE_UNATTENDED, now_us, wall_ms).is_allowed;
    node->gate_due_us = now_us + (is_open ? OPEN_UPDATE_US : CLOSED_UPDATE_US);
}
