#include "sim/light/light_fetch.h"

#include <stdlib.h>
#include <string.h>

#include "net/exchange/catchup.h"
#include "store/util/list.h"

/* The sizes of a full node's RECORD with a head, and of its FEED. */
enum { HEAD_BYTES = 345, FEED_BYTES = 50 };

enum offer_state {
    OFFERED,
    REQUESTED,
    BEING_SENT,
    STALLED, /* the peer has not answered in time */
};

struct fc_light_offer {
    uint32_t delta, peer;
    uint32_t hops; /* from the publisher to here, by way of this peer */
    enum offer_state state;
    uint64_t stalls_at_us; /* while it is REQUESTED */
};

static const struct fc_light_peer *find_open_peer(const struct fc_light_node *node, uint32_t index)
{
    const struct fc_light_peer *peer = fc_light_peer_find(node, index);
    if (peer && fc_light_peer_is_open(peer))
        return peer;
    return nullptr;
}

static void send_short(struct fc_light_node *node, const struct fc_light_peer *peer,
                       enum fc_light_kind kind, uint32_t delta, uint32_t hops)
{
    const uint32_t size = kind == FC_LIGHT_SAYS_HEAD ? HEAD_BYTES : FEED_BYTES;
    uint8_t bytes[FC_LIGHT_FETCH_MESSAGE_BYTES] = {(uint8_t)kind};
    fc_put_be32(bytes + 1, delta);
    fc_put_be32(bytes + 5, hops);
    enum fc_err err =
        fc_network_send_as(node->light->network, fc_light_index(node), peer->link[peer->current],
                           fc_span(bytes, sizeof bytes), size);
    fc_light_count_sent(node, peer->node, FC_LIGHT_SPREAD, size, err);
}

void fc_light_offer(struct fc_light_node *node, uint32_t delta, uint32_t from, uint32_t hops)
{
    const struct fc_light_sending head = {.delta = delta, .is_head = true};
    if (hops < FC_SPREAD_HOPS)
        hops++;
    for (uint32_t i = 0; i < node->peer_count; i++) {
        const struct fc_light_peer *peer = &node->peers[i];
        if (peer->active && peer->node != from && fc_light_passes(node, peer->node, head))
            send_short(node, peer, FC_LIGHT_SAYS_HEAD, delta, hops);
    }
}

/* Requests the delta from the first peer that has offered it, unless it is awaited already. */
static void request(struct fc_light_node *node, uint32_t delta)
{
    struct fc_light_offer *first = nullptr;
    for (uint32_t i = 0; i < node->offer_count; i++) {
        struct fc_light_offer *offer = &node->offers[i];
        if (offer->delta != delta)
            continue;
        if (offer->state == REQUESTED || offer->state == BEING_SENT)
            return;
        if (!first && offer->state == OFFERED && find_open_peer(node, offer->peer))
            first = offer;
    }
    if (!first)
        return;
    first->state = REQUESTED;
    first->stalls_at_us = fc_light_now_us(node) + FC_STALL_US;
    send_short(node, find_open_peer(node, first->peer), FC_LIGHT_SAYS_FEED, delta, first->hops);
}

static void note_being_sent(struct fc_light_node *receiver, uint32_t delta, uint32_t sender)
{
    for (uint32_t i = 0; i < receiver->offer_count; i++)
        if (receiver->offers[i].delta == delta && receiver->offers[i].peer == sender)
            receiver->offers[i].state = BEING_SENT;
}

static void serve(struct fc_light_node *node, uint32_t to, uint32_t delta, uint32_t hops)
{
    struct fc_light *light = node->light;
    const struct fc_light_peer *peer = find_open_peer(node, to);
    if (!peer || !fc_light_passes(node, to, (struct fc_light_sending){.delta = delta}))
        return;
    const uint32_t size = light->deltas[delta].packed_size;
    const uint64_t tag = (uint64_t)(hops | FC_LIGHT_TAG_FETCHED) << 32 | delta;
    enum fc_err err =
        fc_network_post(light->network, fc_light_index(node), peer->link[peer->current], tag, size);
    if (fc_light_count_sent(node, to, FC_LIGHT_PAYLOAD, size, err))
        note_being_sent(&light->nodes[to], delta, fc_light_index(node));
}

void fc_light_fetch_receive(struct fc_light_node *node, const struct fc_network_news *news)
{
    const uint8_t *bytes = news->bytes->data;
    const uint32_t delta = fc_get_be32(bytes + 1), hops = fc_get_be32(bytes + 5);
    if (bytes[0] == FC_LIGHT_SAYS_FEED) {
        serve(node, news->peer, delta, hops);
        return;
    }
    if (fc_light_holds(node, delta))
        return;
    if (!fc_list_room(node->offers, node->offer_count, node->offer_cap))
        abort();
    node->offers[node->offer_count++] =
        (struct fc_light_offer){.delta = delta, .peer = news->peer, .hops = hops};
    request(node, delta);
}

/* Keeps the order, because the peer that offered first is asked first. */
static void remove_offer(struct fc_light_node *node, uint32_t at)
{
    node->offer_count--;
    memmove(node->offers + at, node->offers + at + 1,
            (node->offer_count - at) * sizeof *node->offers);
}

void fc_light_fetch_done(struct fc_light_node *node, uint32_t delta)
{
    for (uint32_t i = node->offer_count; i-- > 0;)
        if (node->offers[i].delta == delta)
            remove_offer(node, i);
}

void fc_light_fetch_closed(struct fc_light_node *node, uint32_t peer)
{
    for (uint32_t i = node->offer_count; i-- > 0;) {
        const uint32_t delta = node->offers[i].delta;
        if (node->offers[i].peer != peer)
            continue;
        remove_offer(node, i);
        request(node, delta);
    }
}

void fc_light_fetch_tick(struct fc_light_node *node)
{
    for (uint32_t i = 0; i < node->offer_count; i++) {
        struct fc_light_offer *offer = &node->offers[i];
        if (offer->state != REQUESTED || offer->stalls_at_us > fc_light_now_us(node))
            continue;
        offer->state = STALLED;
        request(node, offer->delta);
    }
}

uint64_t fc_light_fetch_deadline_us(const struct fc_light_node *node)
{
    uint64_t deadline_us = UINT64_MAX;
    for (uint32_t i = 0; i < node->offer_count; i++)
        if (node->offers[i].state == REQUESTED)
            deadline_us = fc_earlier(deadline_us, node->offers[i].stalls_at_us);
    return deadline_us;
}
