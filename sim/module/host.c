/* Translates the events of struct fc_spread_ops into calls of the module's callbacks. The opaque
 * struct fc_spread is a struct fc_module_node here. Its member `public` is the part that the module
 * sees. Its member `light` is the light node that it runs on, or NULL on a full node, and
 * `light->light` is the state that all light nodes share. */
#include "sim/module/host.h"

#include "sim/module/crash.h"
#include "sim/module/internal.h"
#include "store/util/list.h"

enum { TIMERS_PER_TICK_MAX = 1000000 }; /* more are taken for an endless loop */

static const struct fedcat_protocol no_callbacks = {};

/* Calls a function of the node's module, so that a crash in it is reported. */
#define CALL(node, callback, ...)                                                                  \
    do {                                                                                           \
        const struct fc_module_call call = {&(node)->host->module, #callback, (node)->public.id};  \
        const struct fc_module_call *outer = fc_module_call_begin(&call);                          \
        call.module->protocol->callback(__VA_ARGS__);                                              \
        fc_module_call_end(outer);                                                                 \
    } while (0)

static struct fc_module_node *node_of(struct fc_spread *spread)
{
    return (struct fc_module_node *)spread;
}

/* Prepares for an event, and returns the callbacks to use: none after a failure. A module is
 * started at its first event, because `create` is not given the time. */
static const struct fedcat_protocol *begin_event(struct fc_module_node *node, uint64_t now_us)
{
    const struct fedcat_protocol *protocol = node->host->module.protocol;
    node->now_us = now_us;
    if (!node->started && !node->host->failed) {
        node->started = true;
        if (protocol->on_start)
            CALL(node, on_start, &node->public);
    }
    return node->host->failed ? &no_callbacks : protocol;
}

/* The number by which the module knows a peer. A full node numbers its peers as they appear. */
static uint32_t find_or_add_peer(struct fc_module_node *node, const struct fc_key *key)
{
    if (!key)
        return FEDCAT_NONE;
    if (node->light)
        return fc_light_node_of(node->light->light, key);
    for (uint32_t i = 0; i < node->key_count; i++)
        if (fc_key_eq(&node->keys[i], key))
            return i;
    if (!fc_list_room(node->keys, node->key_count, node->key_cap))
        abort();
    node->keys[node->key_count] = *key;
    return node->key_count++;
}

/* Passes to the module a packet that its instance on another light node sent. `bytes` holds a
 * struct fc_light_packet, followed by the module's own data. */
static void on_packet(struct fc_spread *spread, uint32_t from, struct fc_span bytes)
{
    struct fc_module_node *node = node_of(spread);
    const struct fedcat_protocol *protocol = begin_event(node, fc_light_now_us(node->light));
    struct fc_light_packet header;
    memcpy(&header, bytes.data, sizeof header);
    if (!protocol->on_packet || header.protocol != node->host->protocol_hash)
        return;

    const struct fedcat_packet packet = {
        .kind = header.kind == FC_LIGHT_SAYS_PART ? FEDCAT_PART : FEDCAT_CONTROL,
        .type = header.type,
        .message = header.message,
        .part = header.part,
        .size = header.size,
        .data = bytes.len > sizeof header ? bytes.data + sizeof header : nullptr,
        .data_size = (uint32_t)(bytes.len - sizeof header)};
    /* Remember the hop count of a message that is still being assembled. `hops` is indexed by the
     * low byte of the message's number. */
    if (packet.kind == FEDCAT_PART && !fc_light_holds(node->light, packet.message))
        node->hops[(uint8_t)packet.message] = (uint8_t)header.hops;
    CALL(node, on_packet, &node->public, from, &packet);
}

static enum fc_err create(const struct fc_spread_host *spread, struct fc_spread **out)
{
    struct fc_module_host *host = spread->ops->ctx;
    struct fc_module_node *node = calloc(1, sizeof *node);
    size_t state_size = host->module.protocol->state_size;
    void *state = state_size > 0 ? calloc(1, state_size) : nullptr;
    if (!node || (state_size > 0 && !state)) {
        free(node);
        free(state);
        return FC_E_NOMEM;
    }

    node->host = host;
    node->spread = *spread;
    /* A light node passes itself as the context of its callbacks. */
    node->light = node->queue.node = host->config.light ? spread->ctx : nullptr;
    node->public =
        (struct fedcat_node){.state = state,
                             .param = host->module.param,
                             .id = node->light ? fc_light_index(node->light) : FEDCAT_NONE,
                             .nodes = node->light ? node->light->light->config.nodes : 0,
                             .fanout = spread->fanout,
                             .calls = &fc_module_calls};
    if (node->light)
        node->light->on_packet = on_packet;
    *out = (struct fc_spread *)node;
    return FC_OK;
}

static void destroy(struct fc_spread *spread)
{
    struct fc_module_node *node = node_of(spread);
    if (!node)
        return;
    node->stopping = true;
    if (node->started && node->host->module.protocol->on_stop)
        CALL(node, on_stop, &node->public);
    fc_send_queue_finish(&node->queue);
    free(node->public.state);
    free(node->timers);
    free(node->keys);
    free(node);
}

static void on_open(struct fc_spread *spread, const struct fc_key *key, uint64_t now_us)
{
    struct fc_module_node *node = node_of(spread);
    const struct fedcat_protocol *protocol = begin_event(node, now_us);
    if (protocol->on_connect)
        CALL(node, on_connect, &node->public, find_or_add_peer(node, key));
}

static void on_closed(struct fc_spread *spread, const struct fc_key *key, uint64_t now_us)
{
    struct fc_module_node *node = node_of(spread);
    const struct fedcat_protocol *protocol = begin_event(node, now_us);
    uint32_t peer = find_or_add_peer(node, key);
    /* Drop all packets that are queued for this peer, including control packets. */
    fc_send_queue_cancel(&node->queue, peer, FEDCAT_ANY, FEDCAT_ANY, true);
    if (protocol->on_disconnect)
        CALL(node, on_disconnect, &node->public, peer);
}

/* On a light node, an arrival's index is the message's number plus 1. */
static uint32_t message_number(const struct fc_module_node *node, const struct fc_arrival *arrival)
{
    return (uint32_t)arrival->index - (node->light ? 1 : 0);
}

/* The node has accepted a new message. `from` is NULL if no peer sent it. */
static void on_accepted(struct fc_spread *spread, const struct fc_arrival *arrival,
                        enum fc_spread_way way, const struct fc_key *from, uint32_t tag,
                        uint64_t now_us)
{
    struct fc_module_node *node = node_of(spread);
    const struct fedcat_protocol *protocol = begin_event(node, now_us);
    uint32_t message = message_number(node, arrival);
    (void)way;
    node->hops[(uint8_t)message] = (uint8_t)fc_spread_hops(tag);
    /* A full node needs the arrival if the module forwards the message during the call. */
    node->arrival = arrival;
    if (protocol->on_message)
        CALL(node, on_message, &node->public, message, find_or_add_peer(node, from));
    node->arrival = nullptr;
}

static void on_duplicate(struct fc_spread *spread, const struct fc_arrival *arrival,
                         const struct fc_key *from, uint32_t tag, uint64_t now_us)
{
    struct fc_module_node *node = node_of(spread);
    const struct fedcat_protocol *protocol = begin_event(node, now_us);
    (void)tag;
    if (protocol->on_duplicate && node->light)
        CALL(node, on_duplicate, &node->public, message_number(node, arrival),
             find_or_add_peer(node, from));
}

/* Handles a control message from a peer that runs a built-in protocol, which a module cannot read.
 * A full node penalises the peer, and a light node ignores the message. */
static void on_foreign_message(struct fc_spread *spread, const struct fc_key *key,
                               struct fc_span bytes, uint64_t now_us)
{
    const struct fc_module_node *node = node_of(spread);
    (void)bytes, (void)now_us;
    if (!node->light)
        node->spread.punish(node->spread.ctx, key, "not of this protocol");
}

/* The timers are sorted with the earliest last. */
static bool has_due_timer(const struct fc_module_node *node, uint64_t now_us)
{
    return node->timer_count > 0 && node->timers[node->timer_count - 1].at_us <= now_us;
}

/* Sends the queued packets that can leave, and fires the timers that are due. A timer without a
 * sender (`from`) was set by the module. One with a sender means that the message `tag`, which the
 * module assembled from parts, has now been verified and can be accepted. */
static void on_tick(struct fc_spread *spread, uint64_t now_us)
{
    struct fc_module_node *node = node_of(spread);
    begin_event(node, now_us);
    if (node->light)
        fc_send_queue_run(&node->queue);
    for (uint32_t fired = 0; !node->host->failed && has_due_timer(node, now_us); fired++) {
        const struct fc_module_timer timer = node->timers[--node->timer_count];
        if (fired == TIMERS_PER_TICK_MAX)
            fc_module_fail(node,
                           "its timers keep firing while no time passes; use a delay above 0");
        else if (timer.from == FEDCAT_NONE)
            CALL(node, on_timer, &node->public, timer.tag);
        else
            fc_light_assemble(node->light, (uint32_t)timer.tag, timer.from,
                              node->hops[(uint8_t)timer.tag]);
    }
}

static uint64_t deadline_us(const struct fc_spread *spread)
{
    const struct fc_module_node *node = (const struct fc_module_node *)spread;
    uint64_t at_us = fc_send_queue_deadline_us(&node->queue);
    if (node->host->failed)
        return UINT64_MAX;
    /* Ask for a tick at once, so that on_start runs even if no other event comes. */
    if (!node->started && node->host->module.protocol->on_start)
        return 0;
    if (node->timer_count > 0 && node->timers[node->timer_count - 1].at_us < at_us)
        return node->timers[node->timer_count - 1].at_us;
    return at_us;
}

void fc_module_host_init(struct fc_module_host *host, const struct fc_module *module,
                         const struct fc_module_host_config *config)
{
    *host = (struct fc_module_host){.ops = {.name = host->module.name,
                                            .ctx = host,
                                            .create = create,
                                            .destroy = destroy,
                                            .on_open = on_open,
                                            .on_closed = on_closed,
                                            .on_accepted = on_accepted,
                                            .on_duplicate = on_duplicate,
                                            .on_announce = on_foreign_message,
                                            .on_message = on_foreign_message,
                                            .on_tick = on_tick,
                                            .deadline_us = deadline_us},
                                    .module = *module,
                                    .config = *config};
    for (const char *at = module->protocol->name; *at; at++)
        host->protocol_hash = (host->protocol_hash ^ (uint8_t)*at) * 16777619u; /* as FNV-1a */
}
