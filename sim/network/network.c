#include "sim/network/network.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/network/priv.h"
#include "store/util/list.h"

enum { AHEAD = 18 };

static void grow(struct fc_network *network, uint32_t count)
{
    if (count <= network->node_cap)
        return;
    uint32_t cap = network->node_cap ? 2 * network->node_cap : 16;
    network->node_cap = cap > count ? cap : count;
    network->nodes = realloc(network->nodes, network->node_cap * sizeof *network->nodes);
    assert(network->nodes);
}

enum fc_err fc_network_create(const struct fc_network_config *config, struct fc_network **out)
{
    uint8_t seed[32] = {'n', 'e', 't', 'w', 'o', 'r', 'k'};
    *out = NULL;
    if (config->node_count > FC_NETWORK_NODES_MAX)
        return FC_E_BOUND;
    struct fc_network *network = calloc(1, sizeof *network);
    if (!network)
        return FC_E_NOMEM;
    network->config = *config;
    if (network->config.latency_same_us == 0)
        network->config.latency_same_us = 10000;
    fc_put_be64(seed + 8, config->seed);
    fc_rng_init(&network->rng, seed);
    network->free_first = network->free_last = FC_NONE;
    for (int i = 0; i < FC_NETWORK_AHEAD; i++)
        network->ahead[i].node = FC_NONE;
    grow(network, config->node_count);
    for (uint32_t i = 0; i < config->node_count; i++)
        fc_network_add(network);
    *out = network;
    return FC_OK;
}

void fc_network_destroy(struct fc_network *network)
{
    struct fc_happening at;
    if (!network)
        return;
    while (fc_queue_take(&network->queue, UINT64_MAX, &at))
        fc_network_forget(&at);
    fc_queue_finish(&network->queue);
    fc_network_free_backlogs(network);
    for (uint32_t i = 0; i < network->link_count; i++)
        fc_network_send_queues_clear(network, i);
    free(network->send_queues);
    free(network->timers);
    free(network->links);
    free(network->wires);
    for (uint32_t i = 0; i < network->node_count; i++)
        fc_network_free_receiver(network->nodes[i].receiver);
    free(network->nodes);
    free(network);
}

/* -- nodes ------------------------------------------------------------------------------------ */

uint32_t fc_network_add(struct fc_network *network)
{
    assert(network->node_count < FC_NETWORK_NODES_MAX);
    grow(network, network->node_count + 1);
    network->nodes[network->node_count] =
        (struct fc_network_node){.up_bps = network->config.access_bps,
                                 .first = FC_NONE,
                                 .factor_milli = 1000,
                                 .timer = FC_NONE};
    return network->node_count++;
}

void fc_network_up(struct fc_network *network, uint32_t node)
{
    network->nodes[node].up = true;
}

void fc_network_down(struct fc_network *network, uint32_t index)
{
    struct fc_network_node *node = &network->nodes[index];
    if (!node->up)
        return;
    fc_network_freeze(network, index, false);
    node->up = false;
    node->life++;
    node->line_free_ns = 0;
    if (node->receiver)
        node->receiver->down_free_ns = 0;
    fc_network_timer(network, index, UINT64_MAX);
    while (node->first != FC_NONE) {
        uint32_t link = node->first / 2;
        int end = (int)(node->first % 2);
        fc_network_leave_link(network, link, end);
        fc_network_lose_link(network, link, network->links[link].end[1 - end].latency_us);
    }
}

void fc_network_group(struct fc_network *network, uint32_t node, uint32_t group)
{
    network->nodes[node].group = group;
    fc_network_review(network, node, false);
}

void fc_network_isolate(struct fc_network *network, uint32_t node, bool isolated)
{
    network->nodes[node].isolated = isolated;
    fc_network_review(network, node, false);
}

void fc_network_heal(struct fc_network *network, bool isolation_too)
{
    for (uint32_t i = 0; i < network->node_count; i++) {
        network->nodes[i].group = 0;
        network->nodes[i].isolated &= !isolation_too;
    }
    for (uint32_t i = 0; i < network->node_count; i++)
        fc_network_review(network, i, false);
}

void fc_network_slow(struct fc_network *network, uint32_t node, uint32_t factor_milli)
{
    network->nodes[node].factor_milli = factor_milli;
    network->uneven = true;
}

void fc_network_lose(struct fc_network *network, uint32_t node, uint32_t loss_ppm)
{
    network->nodes[node].loss_ppm = loss_ppm;
    network->uneven = true;
}

/* -- time ------------------------------------------------------------------------------------- */

uint64_t fc_network_now_us(const struct fc_network *network)
{
    return network->now_us;
}

void fc_network_alarm(struct fc_network *network, uint64_t at_us, uint32_t node, uint64_t tag)
{
    if (at_us < network->now_us)
        at_us = network->now_us;
    fc_network_put(network,
                   &(struct fc_happening){
                       .at_us = at_us, .kind = FC_HAPPENS_ALARM, .node = node, .number = tag});
}

/* Arriving messages: after the downlink, a node verifies them one at a time. */

static bool can_arrive(const struct fc_network *network, const struct fc_happening *message)
{
    const struct fc_network_link *link = &network->links[message->link];
    return !link->end[0].cut && link->end[message->flags & FC_HAPPENS_AT_END].open;
}

static bool needs_verifying(const struct fc_network *network, const struct fc_happening *message)
{
    const struct fc_network_config *config = &network->config;
    bool posted = message->kind == FC_HAPPENS_POSTED;
    if (!config->needs_verifying)
        return true;
    return config->needs_verifying(config->ctx, message->node, posted ? message->number : 0,
                                   posted ? fc_span(NULL, 0) : fc_network_bytes_of(message));
}

/* A message in the inbox has arrived: it is lost only once the node has seen its link close. */
static bool is_awaited(const struct fc_network *network, const struct fc_happening *message)
{
    return network->links[message->link].end[message->flags & FC_HAPPENS_AT_END].open;
}

static void hand_over_first(struct fc_network *network, struct fc_network_receiver *receiver)
{
    struct fc_happening message = receiver->inbox[receiver->first++];
    if (2 * (uint64_t)receiver->first >= receiver->count) {
        receiver->count -= receiver->first;
        memmove(receiver->inbox, receiver->inbox + receiver->first,
                receiver->count * sizeof *receiver->inbox);
        receiver->first = 0;
    }
    fc_network_hand_over(network, message, is_awaited(network, &message));
}

/* Hands over messages up to the next one that needs verifying, and begins to verify that one. */
static void serve(struct fc_network *network, struct fc_network_receiver *receiver)
{
    while (receiver->first < receiver->count) {
        const struct fc_happening *message = &receiver->inbox[receiver->first];
        if (is_awaited(network, message) && needs_verifying(network, message)) {
            receiver->verified_us = network->now_us + receiver->verify_us;
            fc_network_put(network, &(struct fc_happening){.at_us = receiver->verified_us,
                                                           .kind = FC_HAPPENS_VERIFIED,
                                                           .node = message->node});
            return;
        }
        hand_over_first(network, receiver);
    }
}

static void network_on_verified(struct fc_network *network, uint32_t node)
{
    struct fc_network_receiver *receiver = network->nodes[node].receiver;
    hand_over_first(network, receiver);
    serve(network, receiver);
}

static void network_receive(struct fc_network *network, struct fc_happening message)
{
    struct fc_network_receiver *receiver = fc_network_receiver_of(network, message.node);
    bool arrives = can_arrive(network, &message);
    if (arrives && receiver && (message.flags & FC_HAPPENS_FIRST_BIT)) {
        fc_network_enter_downlink(network, receiver, &message);
    } else if (arrives && receiver && receiver->verify_us != 0) {
        if (!fc_list_room(receiver->inbox, receiver->count, receiver->cap))
            abort();
        receiver->inbox[receiver->count++] = message;
        if (receiver->count - receiver->first == 1)
            serve(network, receiver);
    } else {
        fc_network_hand_over(network, message, arrives);
    }
}

/* Few events reach a frozen node other than over a silent link. They try again later. */
static bool must_wait(struct fc_network *network, const struct fc_happening *at)
{
    if (at->kind <= FC_HAPPENS_DOWN && network->links[at->link].end[0].silent) {
        fc_network_hold(network, at);
        return true;
    }
    if (network->frozen_count == 0 || at->kind >= FC_HAPPENS_ALARM || at->kind == FC_HAPPENS_DIALLED ||
        !network->nodes[at->node].frozen)
        return false;
    struct fc_happening later = *at;
    later.at_us = network->now_us + FC_NETWORK_RESEND_MIN_US;
    fc_network_put(network, &later);
    return true;
}

static void happen(struct fc_network *network, const struct fc_happening *at)
{
    if (must_wait(network, at))
        return;
    switch ((enum fc_network_kind)at->kind) {
    case FC_HAPPENS_MESSAGE:
    case FC_HAPPENS_POSTED:
        network_receive(network, *at);
        break;
    case FC_HAPPENS_DIALLED:
    case FC_HAPPENS_ANSWERED:
    case FC_HAPPENS_WRITABLE:
    case FC_HAPPENS_DOWN:
        fc_network_on_link(network, at);
        break;
    case FC_HAPPENS_UNREACHED:
        if (network->nodes[at->node].life == at->size && network->nodes[at->node].up)
            fc_network_tell(network, &(struct fc_network_news){.kind = FC_NEWS_DIAL_FAILED,
                                                               .node = at->node,
                                                               .peer = at->link});
        break;
    case FC_HAPPENS_VERIFIED:
        network_on_verified(network, at->node);
        break;
    case FC_HAPPENS_RESEND:
    case FC_HAPPENS_TIMEOUT:
{
        struct fc_network_backlog backlog = fc_network_on_silence(network, at);
        for (uint32_t i = 0; i < backlog.count; i++)
            happen(network, &backlog.held[i]);
        free(backlog.held);
        break;
}
    case FC_HAPPENS_PROGRESS:
        fc_network_on_progress(network, at);
        break;
    case FC_HAPPENS_ALARM:
        fc_network_tell(network, &(struct fc_network_news){
                                     .kind = FC_NEWS_ALARM, .node = at->node, .tag = at->number});
        break;
    }
}

/* Events come from all over memory: what they will touch is on its way when they are reached. What
 * is found ahead now is nearer some steps later. */
static void look_ahead(struct fc_network *network)
{
    static const uint32_t later[] = {0, 7, 13};
    struct fc_network_ahead *ring = network->ahead;
    uint32_t place = network->ahead_at++;
    const struct fc_happening *at = fc_queue_ahead(&network->queue, AHEAD);
    bool is_link = at && at->kind <= FC_HAPPENS_DOWN;
    ring[place % FC_NETWORK_AHEAD] = is_link ? (struct fc_network_ahead){at->number, at->node}
                                             : (struct fc_network_ahead){0, FC_NONE};
    if (is_link)
        fc_network_fetch(network, at->link + 1);
    for (int step = 0; step < 3 && network->config.soon; step++) {
        const struct fc_network_ahead *one = &ring[(place - later[step]) % FC_NETWORK_AHEAD];
        if (one->node != FC_NONE)
            network->config.soon(network->config.ctx, one->node, one->tag, step);
    }
}

bool fc_network_step(struct fc_network *network, uint64_t until_us)
{
    struct fc_happening at;
    uint64_t timer_us = fc_network_timer_next_us(network);
    uint64_t limit_us = timer_us < until_us ? timer_us : until_us;
    if (fc_queue_take(&network->queue, limit_us, &at)) {
        network->now_us = at.at_us;
        network->stats.events++;
        look_ahead(network);
        happen(network, &at);
        return true;
    }
    if (limit_us > network->now_us)
        network->now_us = limit_us;
    if (timer_us > until_us)
        return false;
    uint32_t node = fc_network_timer_take(network);
    network->stats.events++;
    if (!network->nodes[node].frozen)
        fc_network_tell(network, &(struct fc_network_news){.kind = FC_NEWS_TIMER, .node = node});
    return true;
}

void fc_network_run(struct fc_network *network, uint64_t until_us)
{
    while (fc_network_step(network, until_us))
        ;
}

void fc_network_get_stats(const struct fc_network *network, struct fc_network_stats *out)
{
    *out = network->stats;
    out->under_way_max = network->queue.count_max;
    out->memory_bytes = sizeof *network + fc_queue_memory_bytes(&network->queue) +
                        network->node_cap * sizeof *network->nodes +
                        network->link_cap * sizeof *network->links +
                        (network->wires ? network->link_cap * sizeof *network->wires : 0) +
                        network->timer_cap * sizeof *network->timers;
}
