/* The bandwidth model: the time a message spends on the sender's uplink, on the link and on the
 * receiver's downlink. Each of these three "lines" transmits one message at a time, and a rate of 0
 * means unlimited. network.h describes the model.
 *
 * The state of a line is the time at which it is next free. The uplink's is in the node
 * (`line_free_ns`). The link's is in `wires`, which is NULL if no link is limited. The downlink's
 * is in the node's `receiver`, which exists only if the node has a limited downlink or takes time
 * to verify messages.
 *
 * A struct fc_happening is an event in the network's queue; here it is a message in transit. A link
 * has the ends 0 and 1. `end` is always the receiver's, and `1 - end` the sender's. */
#include "sim/network/priv.h"

static constexpr uint64_t NEVER_NS = UINT64_C(1)
                                     << 62; /* 146 years: a longer backlog must not wrap around */

static uint64_t transmission_ns(uint64_t bytes, uint64_t bps)
{
    if (bps == 0)
        return 0;
    /* Divides in two steps, so that the nanoseconds do not overflow. */
    uint64_t microbits = bytes * 8 * 1000000, us = microbits / bps;
    return us >= NEVER_NS / 1000 ? NEVER_NS : us * 1000 + microbits % bps * 1000 / bps;
}

/* Queues a message that is ready at `at_ns` on a line that is busy until `*free_ns`. Returns when
 * its last bit has passed. */
static uint64_t occupy_line(uint64_t *free_ns, uint64_t at_ns, uint64_t bytes, uint64_t bps)
{
    if (bps == 0)
        return at_ns;
    uint64_t end_ns = (*free_ns > at_ns ? *free_ns : at_ns) + transmission_ns(bytes, bps);
    *free_ns = end_ns < NEVER_NS ? end_ns : NEVER_NS;
    return *free_ns;
}

static uint64_t ceil_us(uint64_t ns)
{
    return (ns + 999) / 1000;
}

void fc_network_set_access(struct fc_network *network, uint32_t index,
                           const struct fc_network_access *access)
{
    struct fc_network_node *node = &network->nodes[index];
    assert(node->degree == 0);
    node->up_bps = access->up_bps;
    node->dials_only = access->dials_only;
    if (!node->receiver && (access->down_bps != 0 || access->verify_us != 0)) {
        node->receiver = calloc(1, sizeof *node->receiver);
        assert(node->receiver);
        network->has_receivers = true;
    }
    if (node->receiver) {
        node->receiver->down_bps = access->down_bps;
        node->receiver->verify_us = access->verify_us;
    }
}

bool fc_network_dials_only(const struct fc_network *network, uint32_t node)
{
    return network->nodes[node].dials_only;
}

void fc_network_free_receiver(struct fc_network_receiver *receiver)
{
    if (!receiver)
        return;
    for (uint32_t i = receiver->first; i < receiver->count; i++)
        /* Free the data of the messages that are still waiting. */
        fc_network_forget(&receiver->inbox[i]);
    free(receiver->inbox);
    free(receiver);
}

/* -- the sender's side ------------------------------------------------------------------------ */

/* Queues a message on the sender's uplink and then on link `index`. Returns when its last bit
 * leaves. */
uint64_t fc_network_departure_us(struct fc_network *network, uint32_t index, int end,
                                 uint64_t bytes)
{
    struct fc_network_node *from = &network->nodes[network->links[index].end[1 - end].node];
    if (from->up_bps == 0 && !network->wires)
        return network->now_us;
    uint64_t at_ns = occupy_line(&from->line_free_ns, network->now_us * 1000, bytes, from->up_bps);
    if (network->wires)
        at_ns = occupy_line(&network->wires[index].free_ns[end], at_ns, bytes,
                            network->wires[index].bps);
    return ceil_us(at_ns);
}

/* Returns when a message can be sent without waiting anywhere: the uplink is free, and the link
 * will be free by the time the message has passed the uplink. Link 0 asks about the uplink
 * alone. */
uint64_t fc_network_ready_us(const struct fc_network *network, uint32_t from, uint32_t link,
                             uint32_t wire_bytes)
{
    const struct fc_network_node *node = &network->nodes[from];
    uint64_t ready_ns = node->line_free_ns;
    if (network->wires && link != 0) {
        /* `link` is a handle: the index plus 1. `end` is the receiver's. */
        int end = network->links[link - 1].end[0].node == from ? 1 : 0;
        uint64_t free_ns = network->wires[link - 1].free_ns[end];
        uint64_t uplink_ns = transmission_ns(wire_bytes, node->up_bps);
        if (free_ns > ready_ns + uplink_ns)
            ready_ns = free_ns - uplink_ns;
    }
    return ready_ns / 1000; /* rounded down, so that the line is not idle between messages */
}

/* -- the receiver's downlink ------------------------------------------------------------------ */

/* Returns the time between the arrival of a message's first bit and its last. That depends on the
 * link's rate or, if the link is unlimited, on the rate of the sender's uplink. */
static uint64_t duration_us(const struct fc_network *network, const struct fc_happening *message)
{
    int end = message->flags & FC_HAPPENS_AT_END; /* this bit holds the receiver's end */
    uint64_t bps = network->wires ? network->wires[message->link].bps : 0;
    if (bps == 0)
        bps = network->nodes[network->links[message->link].end[1 - end].node].up_bps;
    return transmission_ns(message->size, bps) / 1000;
}

/* Queues the events that tell a node how much of a message has arrived, for a message that arrives
 * between these times. They come before the message, which keeps the link's record in use. */
static void schedule_progress(struct fc_network *network, const struct fc_happening *message,
                              uint64_t first_bit_us, uint64_t last_bit_us)
{
    enum { INTERVAL_US = 200000, STEP_BYTES_MIN = 1024 }; /* as in net/transport */
    const uint64_t length_us = last_bit_us > first_bit_us ? last_bit_us - first_bit_us : 0;
    uint64_t steps = length_us / INTERVAL_US;
    if (steps > message->size / STEP_BYTES_MIN)
        steps = message->size / STEP_BYTES_MIN;
    for (uint64_t step = 1; network->config.tells_progress && step <= steps; step++) {
        const uint64_t at_us = first_bit_us + (length_us / (steps + 1) * step);
        if (at_us < network->now_us)
            continue;
        fc_network_put(network, &(struct fc_happening){
                                    .at_us = at_us,
                                    .kind = FC_HAPPENS_PROGRESS,
                                    .flags = message->flags & FC_HAPPENS_AT_END,
                                    .node = message->node,
                                    .link = message->link,
                                    .size = (uint32_t)(message->size * step / (steps + 1))});
    }
}

void fc_network_on_progress(struct fc_network *network, const struct fc_happening *at)
{
    const struct fc_network_end *ends = network->links[at->link].end;
    const int end = at->flags & FC_HAPPENS_AT_END;
    if (ends[0].cut || ends[0].silent || !ends[end].open)
        return;
    fc_network_tell(network, &(struct fc_network_news){.kind = FC_NEWS_PROGRESS,
                                                       .node = at->node,
                                                       .link = at->link + 1,
                                                       .peer = ends[1 - end].node,
                                                       .size = at->size});
}

/* Queues the event for a message's arrival, and returns when its last bit arrives. That is
 * `last_bit_us`, unless the message must be delayed: the event never comes before `not_before_us`,
 * so that the messages on a link keep their order.
 *
 * The event normally marks the last bit. `length_us` then stays 0, as if the whole message arrived
 * at once. If the receiver's downlink is limited, the event marks the first bit instead, and
 * fc_network_enter_downlink later determines when the message is complete. */
uint64_t fc_network_schedule(struct fc_network *network, struct fc_happening *message,
                             uint64_t last_bit_us, uint64_t not_before_us)
{
    const struct fc_network_receiver *receiver = fc_network_receiver_of(network, message->node);
    uint64_t length_us = 0;
    if (receiver && receiver->down_bps != 0) {
        length_us = duration_us(network, message);
        message->flags |= FC_HAPPENS_FIRST_BIT;
    }
    uint64_t first_bit_us = last_bit_us > length_us ? last_bit_us - length_us : 0;
    if (not_before_us < network->now_us)
        not_before_us = network->now_us;
    message->at_us = first_bit_us > not_before_us ? first_bit_us : not_before_us;
    if (network->config.tells_progress && !(message->flags & FC_HAPPENS_FIRST_BIT)) {
        const uint64_t takes_us = duration_us(network, message);
        schedule_progress(network, message, last_bit_us > takes_us ? last_bit_us - takes_us : 0,
                          last_bit_us);
    }
    fc_network_put(network, message);
    return message->at_us + length_us;
}

/* Handles the arrival of a message's first bit, and queues the event again for when the message is
 * complete. The downlink receives while the sender is still sending, so the message is complete
 * when the slower of the two has finished. */
void fc_network_enter_downlink(struct fc_network *network, struct fc_network_receiver *receiver,
                               struct fc_happening *message)
{
    uint64_t sent_us = network->now_us + duration_us(network, message);
    const uint64_t free_us = ceil_us(receiver->down_free_ns);
    uint64_t passed_us = ceil_us(occupy_line(&receiver->down_free_ns, network->now_us * 1000,
                                             message->size, receiver->down_bps));
    message->flags &= (uint16_t)~FC_HAPPENS_FIRST_BIT;
    message->at_us = passed_us > sent_us ? passed_us : sent_us;
    schedule_progress(network, message, free_us > network->now_us ? free_us : network->now_us,
                      message->at_us);
    fc_network_put(network, message);
}

uint64_t fc_network_downlink_takes_us(const struct fc_network *network, uint32_t link, int end,
                                      uint64_t bytes, uint64_t from_us)
{
    const struct fc_network_end *to = &network->links[link].end[end];
    const struct fc_network_receiver *receiver = fc_network_receiver_of(network, to->node);
    if (!receiver || receiver->down_bps == 0)
        return from_us;
    /* What other links have delivered to the downlink is ahead of the message. */
    const uint64_t free_us = ceil_us(receiver->down_free_ns);
    if (free_us > from_us + to->latency_us)
        from_us = free_us - to->latency_us;
    return from_us + (transmission_ns(bytes, receiver->down_bps) / 1000);
}

uint64_t fc_network_verify_us(const struct fc_network *network, uint32_t node)
{
    const struct fc_network_receiver *receiver = fc_network_receiver_of(network, node);
    return receiver ? receiver->verify_us : 0;
}

/* Returns when to check again on the messages that wait for the node's downlink or verification.
 * This is always in the future, or 0 if messages never wait at this node. */
uint64_t fc_network_busy_until_us(const struct fc_network *network, uint32_t node)
{
    const struct fc_network_receiver *receiver = fc_network_receiver_of(network, node);
    if (!receiver)
        return 0;
    uint64_t until_us = ceil_us(receiver->down_free_ns);
    until_us = until_us > receiver->verified_us ? until_us : receiver->verified_us;
    return until_us > network->now_us ? until_us : network->now_us + 1;
}
