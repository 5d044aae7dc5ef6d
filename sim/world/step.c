/* Runs one step of a full node. An event is passed to the node's protocol core inside a
 * transaction. The core returns effects (send, dial, close, log), which are carried out only after
 * the commit. If the step fails, its effects are discarded and the core is reset.
 *
 * With `batch_us` set, incoming messages are queued, and handled together in one transaction when
 * that time has passed or another event comes. */
#include <assert.h>
#include <stdlib.h>

#include "net/session/core_state.h"
#include "sim/world/priv.h"
#include "store/util/list.h"

/* Sets the node's timer to the core's next deadline, or to the end of the batch if that is
 * earlier. */
static void schedule_tick(struct fc_world *world, struct fc_world_node *node)
{
    uint64_t now_us = fc_world_now_us(world);
    uint64_t at_us = fc_core_deadline_us(node->core);
    if (node->batch.count > 0 && node->batch.due_us < at_us)
        at_us = node->batch.due_us;
    if (at_us < now_us)
        at_us = now_us;
    if (at_us == node->tick_at_us)
        return;
    node->tick_at_us = at_us;
    fc_network_timer(world->network, node->index, at_us);
}

static void apply_effects(struct fc_world *world, struct fc_world_node *node,
                          const struct fc_effects *effects);

/* Whether the event makes the node process its queued messages, followed by a tick. With batching,
 * all events do so except two:
 * - BLOCKED (a link cannot take a message) occurs while effects are being applied. The tick's
 * effects would overtake the remaining ones.
 * - RESET must not fail, and a tick can. */
static bool ends_batch(const struct fc_world_node *node, const struct fc_event *event)
{
    return node->world->config.batch_us != 0 && event->kind != FC_EVENT_BLOCKED &&
           event->kind != FC_EVENT_RESET;
}

/* With a `pace`, the wall clock outruns the monotonic one. The core would take that for a jump in
 * every step, and tell its peers, whose next steps would do the same. */
static void hide_pace(struct fc_world_node *node)
{
    if (node->world->config.pace > 1)
        node->core->jumps.has_offset = false;
}

/* Steps the core in a transaction, and commits it unless the step fails or a fault is injected. */
static enum fc_err try_step(struct fc_world_node *node, const struct fc_event *event,
                            struct fc_effects *effects)
{
    enum fc_err err = fc_replica_begin(node->replica);
    /* This index rises with each record that the replica stores. */
    uint64_t arrivals_before = fc_replica_arrival_mark(node->replica).index;
    if (err == FC_OK && ends_batch(node, event))
        err = fc_world_batch_step(&node->batch, node->core, event, effects);
    else if (err == FC_OK)
        err = fc_core_step(node->core, event, effects);
    fc_world_batch_finish(&node->batch);

    /* Injected faults. A full disk fails only the transactions that stored a record. */
    if (err == FC_OK && node->fail_commit != FC_OK)
        err = node->fail_commit;
    node->fail_commit = FC_OK;
    if (err == FC_OK && node->disk_full &&
        fc_replica_arrival_mark(node->replica).index != arrivals_before)
        err = FC_E_FULL;

    if (err == FC_OK)
        return fc_replica_commit(node->replica);
    fc_replica_abort(node->replica);
    return err;
}

void fc_world_step(struct fc_world *world, uint32_t index, struct fc_event event)
{
    struct fc_world_node *node = world->nodes[index];
    struct fc_effects effects = {};
    if (!node->up)
        return;

    event.now_us = fc_world_now_us(world);
    event.wall_ms = fc_world_wall_ms(world, node);
    if (world->config.batch_us != 0 && event.kind == FC_EVENT_MESSAGE) {
        if (node->batch.count == 0)
            node->batch.due_us = event.now_us + world->config.batch_us;
        fc_world_batch_add(&node->batch, &event);
        schedule_tick(world, node);
        return;
    }

    hide_pace(node);
    const uint64_t arrivals_before = fc_replica_arrival_mark(node->replica).index;
    enum fc_err err = try_step(node, &event, &effects);
    if (err != FC_OK) {
        fc_world_say(world, "%s: %s; starts afresh", node->name, fc_err_text(err));
        fc_effects_clear(&effects);
        event = (struct fc_event){
            .kind = FC_EVENT_RESET, .now_us = event.now_us, .wall_ms = event.wall_ms};
        err = try_step(node, &event, &effects);
        assert(err == FC_OK);
    }

    const struct fc_world_observer *observer = &world->config.observer;
    if (observer->stored && fc_replica_arrival_mark(node->replica).index != arrivals_before)
        observer->stored(observer->ctx, index);
    apply_effects(world, node, &effects);
    fc_effects_finish(&effects);
    if (node->up && world->config.gates != FC_WORLD_GATES_OFF)
        fc_world_gate_update(world, node);
    if (node->up)
        schedule_tick(world, node);
}

/* Makes a local change at node `at`, as its user would: runs `work` in a transaction, and then
 * notifies the core. */
enum fc_err fc_world_local(struct fc_world *world, uint32_t at,
                           enum fc_err (*work)(void *ctx, struct fc_replica *replica), void *ctx)
{
    struct fc_world_node *node = world->nodes[at];
    if (!node->up)
        return FC_E_CLOSED;
    if (node->disk_full)
        return FC_E_FULL;

    enum fc_err err = fc_replica_begin(node->replica);
    if (err == FC_OK)
        err = work(ctx, node->replica);
    if (err == FC_OK)
        err = fc_replica_commit(node->replica);
    else
        fc_replica_abort(node->replica);
    if (err == FC_OK)
        fc_world_step(world, at, (struct fc_event){.kind = FC_EVENT_LOCAL});
    return err;
}

/* -- effects ---------------------------------------------------------------------------------- */

/* Makes a dial to an unknown key or endpoint fail after a timeout. The dial is remembered in
 * `lost_dials`, and the alarm's tag carries its index there. `life` counts how often the node has
 * started. It is stored so that a dial from before a restart can be recognised. */
static void schedule_dial_timeout(struct fc_world *world, const struct fc_world_node *node,
                                  const struct fc_key *key)
{
    uint64_t silence_us = world->config.links.silence_us;
    uint64_t wait_us = silence_us ? silence_us : FC_NETWORK_DIAL_US;
    if (!fc_list_room_of(world->lost_dials, world->lost_count))
        abort();
    world->lost_dials[world->lost_count] = (struct fc_world_lost_dial){*key, node->life};
    fc_network_alarm(world->network, fc_world_now_us(world) + wait_us, node->index,
                     FC_WORLD_LOST_DIAL | world->lost_count++);
}

static void dial(struct fc_world *world, const struct fc_world_node *node,
                 const struct fc_effect *effect)
{
    /* For a dial, the effect's `bytes` hold the endpoint. */
    uint32_t to = fc_numbers_get(&world->by_key, effect->key.b);
    if (to == FC_NUMBERS_NONE ||
        !fc_span_eq(fc_span_str(world->nodes[to]->endpoint), effect->bytes))
        schedule_dial_timeout(world, node, &effect->key);
    else
        fc_network_dial(world->network, node->index, to);
}

/* A dishonest node may change or drop the message, through the `tamper` callback. */
static void send(struct fc_world *world, const struct fc_world_node *node, fc_link link,
                 struct fc_span bytes)
{
    struct fc_buf tampered = {};
    uint32_t to = fc_network_peer(world->network, node->index, link);
    struct fc_span sent = bytes;
    if (world->config.tamper && to != FC_WORLD_NONE) {
        fc_buf_append(&tampered, bytes.data, bytes.len);
        if (!world->config.tamper(world->config.ctx, node->index, to, &tampered)) {
            fc_buf_finish(&tampered);
            return;
        }
        sent = fc_buf_span(&tampered);
    }

    enum fc_err err = fc_network_send(world->network, node->index, link, sent);
    if (err == FC_E_AGAIN)
        fc_world_step(world, node->index,
                      (struct fc_event){.kind = FC_EVENT_BLOCKED, .link = link, .bytes = bytes});
    else if (err == FC_OK && world->config.observer.sent)
        world->config.observer.sent(world->config.observer.ctx, node->index, to, sent);
    fc_buf_finish(&tampered);
}

static void apply_effects(struct fc_world *world, struct fc_world_node *node,
                          const struct fc_effects *effects)
{
    for (size_t i = 0; i < effects->count; i++) {
        const struct fc_effect *effect = &effects->list[i];
        switch (effect->kind) {
        case FC_EFFECT_SEND:
            send(world, node, effect->link, effect->bytes);
            break;
        case FC_EFFECT_DIAL:
            dial(world, node, effect);
            break;
        case FC_EFFECT_CLOSE:
            fc_network_close(world->network, node->index, effect->link);
            break;
        case FC_EFFECT_LOG:
            if (world->config.log)
                fc_trace_log(world, node->index, effect->bytes);
            break;
        }
    }
}
