#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/network/distributions.h"
#include "sim/network/priv.h"

enum { PPM = 1000000 };

static struct fc_network_link *link_at(struct fc_network *network, uint32_t index)
{
    return &network->links[index];
}

bool fc_network_has_route(const struct fc_network *network, uint32_t a, uint32_t b)
{
    return network->nodes[a].group == network->nodes[b].group && !network->nodes[a].isolated && !network->nodes[b].isolated &&
           (!network->underlay.connected ||
            network->underlay.connected(network->underlay.ctx, a, b));
}

bool fc_network_reaches(const struct fc_network *network, uint32_t a, uint32_t b)
{
    return network->nodes[a].up && network->nodes[b].up && !network->nodes[b].frozen &&
           fc_network_has_route(network, a, b);
}

/* -- link records ----------------------------------------------------------------------------- */

static void grow(struct fc_network *network)
{
    uint32_t cap = network->link_cap ? 2 * network->link_cap : 64;
    struct fc_network_link *links = aligned_alloc(sizeof *links, cap * sizeof *links);
    assert(links && cap < FC_NONE / 2);
    if (network->links)
        memcpy(links, network->links, network->link_count * sizeof *links);
    free(network->links);
    network->links = links;
    network->link_cap = cap;
    if (network->config.has_send_queues) {
        network->send_queues = realloc(network->send_queues, cap * sizeof *network->send_queues);
        assert(network->send_queues);
        memset(network->send_queues + network->link_count, 0,
               (cap - network->link_count) * sizeof *network->send_queues);
    }
    if (network->config.bandwidth_bps == 0)
        return;
    network->wires = realloc(network->wires, cap * sizeof *network->wires);
    assert(network->wires);
}

static uint32_t new_link(struct fc_network *network)
{
    uint32_t index = network->free_first;
    if (index != FC_NONE) {
        network->free_first = network->links[index].end[0].next;
        if (network->free_first == FC_NONE)
            network->free_last = FC_NONE;
    } else {
        if (network->link_count == network->link_cap)
            grow(network);
        index = network->link_count++;
    }
    if (++network->stats.links > network->stats.links_max)
        network->stats.links_max = network->stats.links;
    network->links[index] = (struct fc_network_link){0};
    return index;
}

static void join_node(struct fc_network *network, uint32_t index, int end, uint32_t node)
{
    struct fc_network_end *at = &network->links[index].end[end];
    struct fc_network_node *owner = &network->nodes[node];
    at->node = node;
    at->listed = true;
    at->prev = FC_NONE;
    at->next = owner->first;
    if (at->next != FC_NONE)
        network->links[at->next / 2].end[at->next % 2].prev = 2 * index + (uint32_t)end;
    owner->first = 2 * index + (uint32_t)end;
    owner->degree++;
}

void fc_network_leave_link(struct fc_network *network, uint32_t index, int end)
{
    struct fc_network_end *at = &network->links[index].end[end];
    if (!at->listed)
        return;
    at->listed = at->open = false;
    if (at->next != FC_NONE)
        network->links[at->next / 2].end[at->next % 2].prev = at->prev;
    if (at->prev != FC_NONE)
        network->links[at->prev / 2].end[at->prev % 2].next = at->next;
    else
        network->nodes[at->node].first = at->next;
    network->nodes[at->node].degree--;
}

/* A record is another's when neither end knows its number and nothing refers to it. The one unused
 * for longest goes first, so that a number is not soon seen again. */
static void release(struct fc_network *network, uint32_t index)
{
    struct fc_network_link *link = link_at(network, index);
    if (link->end[0].listed || link->end[1].listed || link->end[0].pending != 0 ||
        link->end[1].pending != 0 || link->end[0].queued != 0 || link->end[1].queued != 0 ||
        link->end[0].node == FC_NONE)
        return;
    link->end[0].node = link->end[1].node = FC_NONE;
    link->end[0].silent = false;
    fc_network_send_queues_clear(network, index);
    link->end[0].next = FC_NONE;
    if (network->free_last != FC_NONE)
        network->links[network->free_last].end[0].next = index;
    else
        network->free_first = index;
    network->free_last = index;
    network->stats.links--;
}

static void put(struct fc_network *network, enum fc_network_kind kind, uint32_t index, int end,
                uint64_t at_us)
{
    assert(network->links[index].end[end].pending < FC_NETWORK_PENDING_MAX);
    network->links[index].end[end].pending++;
    fc_network_put(network, &(struct fc_happening){.at_us = at_us,
                                                   .kind = (uint16_t)kind,
                                                   .flags = (uint16_t)end,
                                                   .node = network->links[index].end[end].node,
                                                   .link = index});
}

void fc_network_lose_link(struct fc_network *network, uint32_t index, uint64_t noticed_us)
{
    struct fc_network_link *link = link_at(network, index);
    if (!link->end[0].cut) {
        link->end[0].cut = true;
        for (int end = 0; end < 2; end++)
            if (link->end[end].open)
                put(network, FC_HAPPENS_DOWN, index, end, network->now_us + noticed_us);
    }
    release(network, index);
}

/* -- on the wire ------------------------------------------------------------------------------ */

/* Even over 0..below-1 for all that matters here, without a division for each message. */
static uint64_t draw(struct fc_network *network, uint64_t below)
{
    if (below > UINT32_MAX)
        return fc_rng_below(&network->rng, below);
    return (fc_rng_next(&network->rng) >> 32) * below >> 32;
}

static bool chance(struct fc_network *network, uint64_t ppm)
{
    return ppm != 0 && draw(network, PPM) < ppm;
}

static uint64_t latency(struct fc_network *network, uint32_t from, uint32_t to)
{
    const struct fc_network_config *config = &network->config;
    uint64_t way_us =
        config->latency_us ? config->latency_us(config->ctx, from, to) : config->latency_same_us;
    return way_us < UINT32_MAX ? way_us : UINT32_MAX;
}

/* The same for every link between two nodes, whichever of them dials. */
static uint64_t bandwidth_bps(const struct fc_network *network, uint32_t a, uint32_t b)
{
    const struct fc_network_config *config = &network->config;
    uint64_t pair = a < b ? (uint64_t)a << 32 | b : (uint64_t)b << 32 | a;
    return fc_sample_keyed(~config->seed, pair, config->bandwidth_bps, config->bandwidth_bps_max);
}

static uint64_t factor_milli(const struct fc_network *network, const struct fc_network_link *link)
{
    uint32_t here = network->nodes[link->end[0].node].factor_milli;
    uint32_t there = network->nodes[link->end[1].node].factor_milli;
    return here > there ? here : there;
}

/* One way towards an end, as it comes out this time. */
static uint64_t way_us(struct fc_network *network, const struct fc_network_link *link, int end)
{
    uint64_t factor = factor_milli(network, link);
    const struct fc_network_config *config = &network->config;
    const struct fc_network_underlay *underlay = &network->underlay;
    struct fc_jitter jitter = {config->jitter_us, config->jitter_kind, config->jitter_shape_milli};
    if (underlay->jitter_us)
        jitter.us += underlay->jitter_us(underlay->ctx, link->end[0].node, link->end[1].node);
    uint64_t us = link->end[end].latency_us;
    if (jitter.us != 0)
        us = fc_jitter_add(&jitter, &network->rng, us);
    return factor == 1000 ? us : us * factor / 1000;
}

static uint64_t loss_ppm(const struct fc_network *network, const struct fc_network_link *link)
{
    const struct fc_network_underlay *underlay = &network->underlay;
    uint64_t ppm = network->config.loss_ppm;
    if (underlay->loss_ppm)
        ppm += underlay->loss_ppm(underlay->ctx, link->end[0].node, link->end[1].node);
    if (!network->uneven)
        return ppm;
    return ppm + network->nodes[link->end[0].node].loss_ppm +
           network->nodes[link->end[1].node].loss_ppm;
}

uint64_t fc_network_resend_us(const struct fc_network *network, uint32_t index, uint32_t losses)
{
    const struct fc_network_end *ends = network->links[index].end;
    uint64_t us = 2 * ((uint64_t)ends[0].latency_us + ends[1].latency_us);
    us = (us > FC_NETWORK_RESEND_MIN_US ? us : FC_NETWORK_RESEND_MIN_US) << losses;
    return losses == 0 || us < FC_NETWORK_RESEND_MAX_US ? us : FC_NETWORK_RESEND_MAX_US;
}

/* What its losses delay something by; false: it was given up after that. */
static bool resend(struct fc_network *network, uint32_t index, uint64_t *delay_us)
{
    uint64_t ppm = loss_ppm(network, link_at(network, index));
    *delay_us = 0;
    for (uint32_t losses = 0; chance(network, ppm); losses++) {
        if (losses == FC_NETWORK_RESENDS_MAX) {
            network->stats.given_up++;
            return false;
        }
        network->stats.lost++;
        *delay_us += fc_network_resend_us(network, index, losses);
        if (network->stats.resent_until_us < network->now_us + *delay_us)
            network->stats.resent_until_us = network->now_us + *delay_us;
    }
    return true;
}

/* The sender's lines and the route work in parallel: the slower one decides. */
static uint64_t departure_us(struct fc_network *network, uint32_t index, int end, uint64_t bytes)
{
    const struct fc_network_underlay *underlay = &network->underlay;
    const struct fc_network_end *ends = network->links[index].end;
    uint64_t line_us = fc_network_departure_us(network, index, end, bytes);
    if (!underlay->transmit)
        return line_us;
    uint64_t route_us = underlay->transmit(underlay->ctx, ends[1 - end].node, ends[end].node, bytes,
                                           network->now_us);
    return route_us > line_us ? route_us : line_us;
}

/* -- sending ---------------------------------------------------------------------------------- */

/* The end of the link that is the node's, or -1. */
static int end_of(const struct fc_network *network, uint32_t node, uint32_t number)
{
    if (number == 0 || number > network->link_count)
        return -1;
    const struct fc_network_link *link = &network->links[number - 1];
    for (int end = 0; end < 2; end++)
        if (link->end[end].node == node && link->end[end].open)
            return end;
    return -1;
}

/* On its way as a stream's next message. */
static bool stream(struct fc_network *network, struct fc_happening *message, int end)
{
    struct fc_network_link *link = link_at(network, message->link);
    struct fc_network_end *to = &link->end[end];
    uint64_t delay_us;
    const uint64_t leaves_us = departure_us(network, message->link, end, message->size);
    uint64_t at_us = leaves_us + way_us(network, link, end);
    if (network->send_queues)
        fc_network_send_queue_add(network, message->link, end, message->size, leaves_us);
    if (!resend(network, message->link, &delay_us)) {
        network->stats.dropped++;
        fc_network_lose_link(network, message->link, delay_us);
        return false;
    }
    if (chance(network, network->config.reorder_ppm)) {
        network->stats.reordered++;
        delay_us += draw(network, (uint64_t)to->latency_us + 1);
    }
    if (chance(network, network->config.duplicate_ppm))
        network->stats.duplicated++; /* the far end drops the copy */
    assert(to->queued < FC_NETWORK_QUEUED_MAX);
    to->queued++;
    to->last_us = fc_network_schedule(network, message, at_us + delay_us, to->last_us);
    return true;
}

static void copy_bytes(struct fc_happening *message, struct fc_span bytes)
{
    size_t prefix = message->flags & FC_HAPPENS_PREFIXED ? 4 : 0;
    uint8_t *data = malloc(prefix + bytes.len + 1);
    assert(data && bytes.len <= UINT32_MAX);
    if (prefix)
        fc_put_be32(data, (uint32_t)bytes.len);
    if (bytes.len)
        memcpy(data + prefix, bytes.data, bytes.len);
    message->data = data;
}

/* Whether the send queue towards `end` refuses a message. The first refusal blocks the queue. */
static bool refuses(struct fc_network *network, uint32_t index, int end, uint32_t bytes)
{
    struct fc_network_send_queue *queue = &network->send_queues[index][end];
    if (!queue->is_blocked && fc_network_send_queue_is_full(network, index, end, bytes)) {
        queue->is_blocked = true;
        put(network, FC_HAPPENS_WRITABLE, index, 1 - end,
            fc_network_send_queue_writable_us(network, index, end));
    }
    return queue->is_blocked;
}

static enum fc_err may_send(struct fc_network *network, uint32_t from, uint32_t number,
                            uint32_t bytes, int *out)
{
    int own = end_of(network, from, number);
    if (own < 0)
        return FC_E_CLOSED;
    struct fc_network_link *link = link_at(network, number - 1);
    *out = 1 - own;
    if (!link->end[0].cut && network->config.queue_max != 0 &&
        link->end[*out].queued >= network->config.queue_max) {
        link->end[*out].blocked = true;
        network->stats.blocked++;
        return FC_E_AGAIN;
    }
    if (!link->end[0].cut && network->send_queues && refuses(network, number - 1, *out, bytes))
        return FC_E_AGAIN;
    return FC_OK;
}

static void transmit(struct fc_network *network, struct fc_happening *message, int end)
{
    bool sent = false;
    message->flags |= (uint16_t)end;
    message->node = network->links[message->link].end[end].node;
    if (network->links[message->link].end[0].cut)
        network->stats.dropped++;
    else
        sent = stream(network, message, end);
    if (!sent)
        fc_network_forget(message);
}

enum fc_err fc_network_send(struct fc_network *network, uint32_t from, uint32_t number,
                            struct fc_span bytes)
{
    return fc_network_send_as(network, from, number, bytes, (uint32_t)bytes.len);
}

enum fc_err fc_network_send_as(struct fc_network *network, uint32_t from, uint32_t number,
                               struct fc_span bytes, uint32_t wire_bytes)
{
    struct fc_happening message = {.kind = FC_HAPPENS_MESSAGE,
                                   .flags = wire_bytes != bytes.len ? FC_HAPPENS_PREFIXED : 0,
                                   .link = number - 1,
                                   .size = wire_bytes};
    int end;
    enum fc_err err = may_send(network, from, number, wire_bytes, &end);
    if (err != FC_OK)
        return err;
    copy_bytes(&message, bytes);
    transmit(network, &message, end);
    return FC_OK;
}

enum fc_err fc_network_post(struct fc_network *network, uint32_t from, uint32_t number,
                            uint64_t tag, uint32_t wire_bytes)
{
    struct fc_happening message = {
        .kind = FC_HAPPENS_POSTED, .link = number - 1, .number = tag, .size = wire_bytes};
    int end;
    enum fc_err err = may_send(network, from, number, wire_bytes, &end);
    if (err == FC_OK)
        transmit(network, &message, end);
    return err;
}

/* -- making and ending links ------------------------------------------------------------------ */

static void fail_dial(struct fc_network *network, uint32_t from, uint32_t to, uint64_t after_us)
{
    fc_network_put(network, &(struct fc_happening){.at_us = network->now_us + after_us,
                                                   .kind = FC_HAPPENS_UNREACHED,
                                                   .node = from,
                                                   .link = to,
                                                   .size = network->nodes[from].life});
}

/* The machine of a crashed node refuses a dial; any other failure takes a timeout. */
static uint64_t unanswered_us(struct fc_network *network, uint32_t from, uint32_t to)
{
    if (network->config.silence_us != 0 || to >= network->node_count || network->nodes[to].up ||
        network->nodes[to].dials_only || !fc_network_has_route(network, from, to))
        return fc_network_dial_us(network);
    return latency(network, from, to) + latency(network, to, from);
}

void fc_network_observe_dials(struct fc_network *network,
                              const struct fc_network_dial_observer *observer)
{
    network->dial_observer = *observer;
}

static void observe_dial(const struct fc_network *network, uint32_t from, uint32_t to,
                         bool has_arrived)
{
    if (network->dial_observer.dialled)
        network->dial_observer.dialled(network->dial_observer.ctx, from, to, has_arrived);
}

void fc_network_dial(struct fc_network *network, uint32_t from, uint32_t to)
{
    uint64_t delay_us;
    if (!network->nodes[from].up)
        return;
    observe_dial(network, from, to, false);
    if (from == to || to >= network->node_count || network->nodes[to].dials_only ||
        !fc_network_reaches(network, from, to)) {
        fail_dial(network, from, to, unanswered_us(network, from, to));
        return;
    }
    uint32_t index = new_link(network);
    struct fc_network_link *link = link_at(network, index);
    join_node(network, index, 0, from);
    join_node(network, index, 1, to);
    link->end[0].latency_us = (uint32_t)latency(network, to, from);
    link->end[1].latency_us = (uint32_t)latency(network, from, to);
    if (network->wires)
        network->wires[index] = (struct fc_network_wire){.bps = bandwidth_bps(network, from, to)};
    uint64_t there_us = network->now_us + way_us(network, link, 1) +
                        network->config.handshake_trips *
                            ((uint64_t)link->end[0].latency_us + link->end[1].latency_us);
    uint64_t back_us = there_us + way_us(network, link, 0);
    if (!resend(network, index, &delay_us)) {
        fc_network_leave_link(network, index, 0);
        fc_network_leave_link(network, index, 1);
        release(network, index);
        fail_dial(network, from, to, delay_us);
        return;
    }
    link->end[0].last_us = back_us + delay_us;
    link->end[1].last_us = there_us + delay_us;
    put(network, FC_HAPPENS_DIALLED, index, 1, link->end[1].last_us);
}

void fc_network_close(struct fc_network *network, uint32_t from, uint32_t number)
{
    int own = end_of(network, from, number);
    if (own < 0)
        return;
    struct fc_network_link *link = link_at(network, number - 1);
    const struct fc_network_end *far = &link->end[1 - own];
    fc_network_leave_link(network, number - 1, own);
    if (!link->end[0].cut && far->listed) {
        uint64_t at_us = network->now_us + way_us(network, link, 1 - own);
        put(network, FC_HAPPENS_DOWN, number - 1, 1 - own,
            at_us > far->last_us ? at_us : far->last_us);
    }
    release(network, number - 1);
}

void fc_network_cut(struct fc_network *network, uint32_t a, uint32_t b)
{
    uint32_t node = network->nodes[a].degree < network->nodes[b].degree ? a : b;
    uint32_t other = node == a ? b : a;
    for (uint32_t at = network->nodes[node].first, next; at != FC_NONE; at = next) {
        const struct fc_network_end *far = &network->links[at / 2].end[1 - at % 2];
        next = network->links[at / 2].end[at % 2].next;
        if (far->node == other)
            fc_network_lose_link(network, at / 2, far->latency_us);
    }
}

void fc_network_cut_all(struct fc_network *network, uint32_t node)
{
    for (uint32_t at = network->nodes[node].first, next; at != FC_NONE; at = next) {
        next = network->links[at / 2].end[at % 2].next;
        fc_network_lose_link(network, at / 2, network->links[at / 2].end[1 - at % 2].latency_us);
    }
}

uint32_t fc_network_link(const struct fc_network *network, uint32_t node, uint32_t peer)
{
    uint32_t owner = network->nodes[node].degree < network->nodes[peer].degree ? node : peer;
    uint32_t other = owner == node ? peer : node;
    for (uint32_t at = network->nodes[owner].first; at != FC_NONE;) {
        const struct fc_network_link *link = &network->links[at / 2];
        if (link->end[1 - at % 2].node == other && link->end[0].open && link->end[1].open &&
            !link->end[0].cut)
            return at / 2 + 1;
        at = link->end[at % 2].next;
    }
    return 0;
}

uint32_t fc_network_peer(const struct fc_network *network, uint32_t node, uint32_t number)
{
    int own = end_of(network, node, number);
    return own < 0 ? FC_NONE : network->links[number - 1].end[1 - own].node;
}

void fc_network_mark(struct fc_network *network, uint32_t node, uint32_t number, uint32_t mark)
{
    int own = end_of(network, node, number);
    if (own >= 0)
        network->links[number - 1].end[own].mark = mark;
}

void fc_network_fetch(const struct fc_network *network, uint32_t number)
{
    if (number != 0)
        __builtin_prefetch(&network->links[number - 1], 1);
}

uint64_t fc_network_round_trip_us(const struct fc_network *network, uint32_t node, uint32_t number)
{
    int own = end_of(network, node, number);
    assert(own >= 0);
    const struct fc_network_link *link = &network->links[number - 1];
    uint64_t us = (uint64_t)link->end[0].latency_us + link->end[1].latency_us;
    return us * factor_milli(network, link) / 1000;
}

/* -- what happens ----------------------------------------------------------------------------- */

static void tell(struct fc_network *network, enum fc_news_kind kind, uint32_t index, int end)
{
    const struct fc_network_link *link = &network->links[index];
    fc_network_tell(network, &(struct fc_network_news){.kind = kind,
                                                       .node = link->end[end].node,
                                                       .link = index + 1,
                                                       .peer = link->end[1 - end].node,
                                                       .inbound = end == 1,
                                                       .mark = link->end[end].mark});
}

void fc_network_time_out(struct fc_network *network, uint32_t index, int end)
{
    struct fc_network_end *own = &network->links[index].end[end];
    if (!own->open)
        return;
    own->pending++; /* keeps the record until the node has heard */
    fc_network_close(network, own->node, index + 1);
    tell(network, FC_NEWS_DOWN, index, end);
    network->links[index].end[end].pending--;
    release(network, index);
}

static void deliver(struct fc_network *network, const struct fc_happening *at, int end)
{
    const struct fc_network_link *link = &network->links[at->link];
    struct fc_buf bytes = {0};
    struct fc_network_news news = {.kind = FC_NEWS_MESSAGE,
                                   .node = link->end[end].node,
                                   .link = at->link + 1,
                                   .peer = link->end[1 - end].node,
                                   .inbound = end == 1,
                                   .mark = link->end[end].mark};
    network->stats.messages++;
    network->stats.bytes += at->size;
    news.size = at->size;
    if (at->kind == FC_HAPPENS_POSTED) {
        news.tag = at->number;
        fc_network_tell(network, &news);
        return;
    }
    const struct fc_span held = fc_network_bytes_of(at);
    if (at->flags & FC_HAPPENS_PREFIXED)
        memmove(at->data, held.data, held.len);
    bytes = (struct fc_buf){.data = at->data, .len = held.len, .cap = held.len + 1};
    news.bytes = &bytes;
    fc_network_tell(network, &news);
    fc_buf_finish(&bytes);
}

void fc_network_hand_over(struct fc_network *network, struct fc_happening at, bool delivered)
{
    struct fc_network_link *link = link_at(network, at.link);
    int end = at.flags & FC_HAPPENS_AT_END;
    link->end[end].queued--;
    if (delivered) {
        deliver(network, &at, end);
    } else {
        network->stats.dropped++;
        fc_network_forget(&at);
    }
    link = link_at(network, at.link); /* the list may have moved */
    if (link->end[end].blocked && link->end[end].queued <= network->config.queue_max / 2) {
        link->end[end].blocked = false;
        if (link->end[1 - end].open)
            tell(network, FC_NEWS_WRITABLE, at.link, 1 - end);
    }
    release(network, at.link);
}

static void on_dialled(struct fc_network *network, uint32_t index)
{
    struct fc_network_link *link = link_at(network, index);
    const struct fc_network_config *config = &network->config;
    uint64_t back_us = link->end[0].last_us;
    bool taken = !link->end[0].cut;
    if (taken)
        observe_dial(network, link->end[0].node, link->end[1].node, true);
    if (link->end[0].cut)
        back_us += fc_network_dial_us(network);
    else if (config->accepts)
        taken = config->accepts(config->ctx, link->end[0].node, link->end[1].node);
    link = link_at(network, index);
    if (link->end[0].listed)
        put(network, FC_HAPPENS_ANSWERED, index, 0, back_us);
    if (taken) {
        link->end[1].open = true;
        tell(network, FC_NEWS_UP, index, 1);
    } else {
        link->end[0].cut = true;
        fc_network_leave_link(network, index, 1);
    }
    release(network, index);
}

static void on_answered(struct fc_network *network, uint32_t index)
{
    struct fc_network_link *link = link_at(network, index);
    if (link->end[0].cut && link->end[0].listed) {
        fc_network_leave_link(network, index, 0);
        tell(network, FC_NEWS_DIAL_FAILED, index, 0);
    } else if (link->end[0].listed) {
        link->end[0].open = true;
        tell(network, FC_NEWS_UP, index, 0);
    }
    release(network, index);
}

static void on_writable(struct fc_network *network, uint32_t index, int end)
{
    network->send_queues[index][1 - end].is_blocked = false;
    if (link_at(network, index)->end[end].open)
        tell(network, FC_NEWS_WRITABLE, index, end);
    release(network, index);
}

static void on_down(struct fc_network *network, uint32_t index, int end)
{
    const struct fc_network_link *link = link_at(network, index);
    const struct fc_network_end *at = &link->end[end];
    uint64_t later_us = at->open && at->queued > 0 && !link->end[0].cut
                            ? fc_network_busy_until_us(network, at->node)
                            : 0;
    if (later_us != 0) { /* an orderly close comes after the messages that were sent before it */
        put(network, FC_HAPPENS_DOWN, index, end, later_us);
    } else if (at->open) {
        fc_network_leave_link(network, index, end);
        tell(network, FC_NEWS_DOWN, index, end);
    }
    release(network, index);
}

void fc_network_on_link(struct fc_network *network, const struct fc_happening *at)
{
    network->links[at->link].end[at->flags & FC_HAPPENS_AT_END].pending--;
    if (at->kind == FC_HAPPENS_DIALLED)
        on_dialled(network, at->link);
    else if (at->kind == FC_HAPPENS_ANSWERED)
        on_answered(network, at->link);
    else if (at->kind == FC_HAPPENS_WRITABLE)
        on_writable(network, at->link, at->flags & FC_HAPPENS_AT_END);
    else
        on_down(network, at->link, at->flags & FC_HAPPENS_AT_END);
}
