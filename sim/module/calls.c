/* The calls that a module can make. Each validates its arguments with the require_ functions, which
 * end the run with an error and return false.
 *
 * `node->light` is the light node that runs the module, or NULL on a full node.
 * `node->light->light` is the state that all light nodes share. A module's "message" is a delta
 * there, with the same number. */
#include <stdarg.h>
#include <stdio.h>

#include "sim/module/internal.h"
#include "store/util/list.h"

void fc_module_fail(struct fc_module_node *node, const char *format, ...)
{
    struct fc_module_host *host = node->host;
    char text[300];
    va_list args;
    if (host->failed)
        return;
    host->failed = true;
    int used = 0;
    if (node->light)
        used = snprintf(text, sizeof text, "at node %u: ", node->public.id);
    va_start(args, format);
    vsnprintf(text + used, sizeof text - (size_t)used, format, args);
    va_end(args);
    host->config.fail(host->config.ctx, host->module.name, text);
}

static struct fc_module_node *node_of(struct fedcat_node *public)
{
    return (struct fc_module_node *)public;
}

static bool require_light_node(struct fc_module_node *node, const char *call)
{
    if (!node->light)
        fc_module_fail(node, "%s needs light nodes; set federation.kind: light", call);
    return node->light != nullptr;
}

static bool require_valid_peer(struct fc_module_node *node, const char *call, uint32_t peer)
{
    bool valid = node->light ? peer < node->light->light->config.nodes && peer != node->public.id
                             : peer < node->key_count;
    if (!valid && peer == FEDCAT_NONE)
        fc_module_fail(node, "%s: the peer is FEDCAT_NONE; a publisher's message has no sender",
                       call);
    else if (!valid)
        fc_module_fail(node, "%s: %u is not the number of another node", call, peer);
    return valid;
}

static bool require_published(struct fc_module_node *node, const char *call, uint32_t message)
{
    if (!require_light_node(node, call))
        return false;
    if (message >= node->light->light->delta_count)
        fc_module_fail(node, "%s: message %u has not been published", call, message);
    return message < node->light->light->delta_count;
}

static struct fc_key key_of(const struct fc_module_node *node, uint32_t peer)
{
    return node->light ? fc_light_key(peer) : node->keys[peer];
}

static uint64_t call_now_us(struct fedcat_node *public)
{
    const struct fc_module_host_config *config = &node_of(public)->host->config;
    return config->now_us(config->ctx);
}

static uint64_t call_random(struct fedcat_node *public, uint64_t below)
{
    struct fc_module_node *node = node_of(public);
    if (below == 0) {
        fc_module_fail(node, "fedcat_random: there is no number below 0");
        return 0;
    }
    return node->spread.random(node->spread.ctx, below);
}

/* Inserts a timer into the array, which is sorted with the earliest last. Of timers that are due
 * together, the one that was set first fires first. */
static void add_timer(struct fc_module_node *node, struct fc_module_timer timer)
{
    if (!fc_list_room(node->timers, node->timer_count, node->timer_cap))
        abort();
    uint32_t at = node->timer_count++;
    for (; at > 0 && node->timers[at - 1].at_us <= timer.at_us; at--)
        node->timers[at] = node->timers[at - 1];
    node->timers[at] = timer;
}

static void call_timer(struct fedcat_node *public, uint64_t delay_us, uint64_t tag)
{
    struct fc_module_node *node = node_of(public);
    if (!node->host->module.protocol->on_timer)
        fc_module_fail(node, "fedcat_timer: the module has no on_timer");
    else if (delay_us > INT64_MAX)
        fc_module_fail(node, "fedcat_timer: the delay is negative");
    else
        add_timer(node, (struct fc_module_timer){node->now_us + delay_us, tag, FEDCAT_NONE});
}

/* Returns the hop count to send with a message: one more than it arrived with, up to a limit.
 * `hops` is indexed by the low byte of the message's number. */
static uint32_t next_hop_count(const struct fc_module_node *node, uint32_t message)
{
    uint32_t hops = node->hops[(uint8_t)message];
    return hops < FC_SPREAD_HOPS ? hops + 1 : hops;
}

/* A full node can only forward the message that is arriving. */
static bool send_on_full_node(struct fc_module_node *node, uint32_t peer,
                              const struct fedcat_packet *packet)
{
    const struct fc_key key = key_of(node, peer);
    if (packet->kind == FEDCAT_WHOLE && packet->immediate && node->arrival &&
        packet->message == (uint32_t)node->arrival->index)
        return node->spread.push(node->spread.ctx, &key, node->arrival,
                                 next_hop_count(node, packet->message));
    /* Any other way of sending needs a light node, so this call ends the run with an error. */
    return require_light_node(node, "any sending but a fedcat_forward of the arriving message "
                                    "within on_message");
}

static bool require_valid_packet(struct fc_module_node *node, const struct fedcat_packet *packet)
{
    const char *problem = nullptr;
    if (packet->kind != FEDCAT_CONTROL && !require_published(node, "fedcat_send", packet->message))
        return false;
    if ((unsigned)packet->kind > FEDCAT_WHOLE)
        problem = "the kind must be FEDCAT_CONTROL, FEDCAT_PART or FEDCAT_WHOLE";
    else if (packet->kind == FEDCAT_WHOLE)
        problem = fc_light_holds(node->light, packet->message)
                      ? nullptr
                      : "the node does not have the message that it sends";
    else if (packet->size == 0)
        problem = "the packet's size is 0; set it to the bytes on the wire";
    else if (packet->data_size > 0 && !packet->data)
        problem = "the packet has a data_size but no data";
    else if (!node->host->module.protocol->on_packet)
        problem = "the module has no on_packet to receive the packet";
    if (problem)
        fc_module_fail(node, "fedcat_send: %s", problem);
    return !problem;
}

static bool call_send(struct fedcat_node *public, uint32_t peer, const struct fedcat_packet *packet)
{
    struct fc_module_node *node = node_of(public);
    if (!packet)
        fc_module_fail(node, "fedcat_send: the packet is NULL");
    if (!packet || node->stopping || !require_valid_peer(node, "fedcat_send", peer))
        return false;
    if (!node->light)
        return send_on_full_node(node, peer, packet);
    const struct fc_light_peer *link = fc_light_peer_find(node->light, peer);
    if (!require_valid_packet(node, packet) || !link || !link->active)
        return false;

    bool whole = packet->kind == FEDCAT_WHOLE;
    /* A whole message is sent as an ordinary delta, so the header's `kind` does not matter for
     * it. */
    const struct fc_queued_packet queued = {
        .header = {.kind = packet->kind == FEDCAT_PART ? FC_LIGHT_SAYS_PART : FC_LIGHT_SAYS_CONTROL,
                   .protocol = node->host->protocol_hash,
                   .type = packet->type,
                   .message = packet->message,
                   .part = packet->part,
                   .size = whole ? node->light->light->deltas[packet->message].size : packet->size,
                   .hops = next_hop_count(node, packet->message)},
        .is_whole_message = whole,
        .peer = peer,
        .data = packet->data,
        .data_size = whole ? 0 : packet->data_size};
    if (packet->immediate)
        return fc_send_queue_bypass(&node->queue, &queued);
    return fc_send_queue_add(&node->queue, &queued);
}

static uint32_t call_cancel(struct fedcat_node *public, uint32_t peer, uint32_t message,
                            uint32_t part)
{
    struct fc_module_node *node = node_of(public);
    if (peer != FEDCAT_ANY && !require_valid_peer(node, "fedcat_cancel", peer))
        return 0;
    if (message != FEDCAT_ANY && !require_published(node, "fedcat_cancel", message))
        return 0;
    /* The last argument keeps control packets in the queue: a module cannot cancel them. */
    return fc_send_queue_cancel(&node->queue, peer, message, part, false);
}

/* Delivers a message that the module has assembled from parts. Like one that arrived whole, it must
 * first be verified, and a node verifies one message at a time. A timer marks the end of that
 * wait. */
static void call_deliver(struct fedcat_node *public, uint32_t message, uint32_t from)
{
    struct fc_module_node *node = node_of(public);
    if (!require_published(node, "fedcat_deliver", message) ||
        fc_light_holds(node->light, message) || !require_valid_peer(node, "fedcat_deliver", from))
        return;
    /* A timer that has a sender is a pending delivery, and its tag is the message. */
    for (uint32_t i = 0; i < node->timer_count; i++)
        if (node->timers[i].from != FEDCAT_NONE && node->timers[i].tag == message)
            return; /* its delivery is pending already */

    if (node->verified_us < node->now_us)
        node->verified_us = node->now_us;
    node->verified_us += fc_network_verify_us(node->light->light->network, public->id);
    add_timer(node, (struct fc_module_timer){node->verified_us, message, from});
}

static bool call_has(struct fedcat_node *public, uint32_t message)
{
    struct fc_module_node *node = node_of(public);
    return require_light_node(node, "fedcat_has") && fc_light_holds(node->light, message);
}

static uint32_t call_size(struct fedcat_node *public, uint32_t message)
{
    struct fc_module_node *node = node_of(public);
    if (!require_published(node, "fedcat_size", message))
        return 0;
    return node->light->light->deltas[message].size;
}

static uint64_t call_round_trip_us(struct fedcat_node *public, uint32_t peer)
{
    struct fc_module_node *node = node_of(public);
    if (node->stopping || !require_valid_peer(node, "fedcat_round_trip_us", peer))
        return 0;
    const struct fc_key key = key_of(node, peer);
    return node->spread.round_trip_us(node->spread.ctx, &key);
}

/* Adds to one of the module's own counters, once the run's measurement period has begun. */
static void call_count(struct fedcat_node *public, uint32_t counter, uint64_t amount)
{
    struct fc_module_node *node = node_of(public);
    struct fc_module_host *host = node->host;
    if (counter >= host->module.counter_count)
        fc_module_fail(node, "fedcat_count: there is no counter %u; the module declares %u",
                       counter, host->module.counter_count);
    else if (call_now_us(public) >= host->config.measure_us)
        host->counters[counter] += amount;
}

static void call_limit(struct fedcat_node *public, const char *text)
{
    const struct fc_module_host *host = node_of(public)->host;
    host->config.limit(host->config.ctx, host->module.name, text ? text : "");
}

static void call_fail(struct fedcat_node *public, const char *text)
{
    fc_module_fail(node_of(public), "%s", text ? text : "");
}

const struct fedcat_calls fc_module_calls = {
    .now_us = call_now_us,
    .random = call_random,
    .timer = call_timer,
    .send = call_send,
    .cancel = call_cancel,
    .deliver = call_deliver,
    .has = call_has,
    .size = call_size,
    .round_trip_us = call_round_trip_us,
    .count = call_count,
    .limit = call_limit,
    .end_run = call_fail,
};
