#include "sim/light/light.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "net/core/hub_failure_detector.h"
#include "net/core/ping.h"
#include "sim/light/internal.h"
#include "sim/light/light_fetch.h"
#include "sim/light/light_join.h"
#include "sim/light/light_packet.h"
#include "store/util/list.h"

enum { IDLE_TICKS_MAX = 10000 }; /* at one moment: then a module spins */

/* -- deltas ----------------------------------------------------------------------------------- */

static void hold(struct fc_light_node *node, uint32_t delta)
{
    if (delta / 64 >= node->had_words) {
        uint32_t words = node->had_words + node->had_words / 2 + 1;
        words = words > delta / 64 + 1 ? words : delta / 64 + 1;
        node->had = realloc(node->had, words * sizeof *node->had);
        assert(node->had);
        memset(node->had + node->had_words, 0, (words - node->had_words) * sizeof *node->had);
        node->had_words = words;
    }
    node->had[delta / 64] |= UINT64_C(1) << delta % 64;
}

static void tell(struct fc_light_node *node, uint32_t delta, uint32_t from, uint32_t hops,
                 bool duplicate)
{
    struct fc_light *light = node->light;
    if (light->config.arrived)
        light->config.arrived(light->config.ctx,
                              &(struct fc_light_arrival){.node = fc_light_index(node),
                                                         .from = from,
                                                         .delta = delta,
                                                         .hops = hops,
                                                         .duplicate = duplicate,
                                                         .now_us = fc_light_now_us(node)});
}

static void accept(struct fc_light_node *node, uint32_t index, uint32_t from, uint32_t tag)
{
    struct fc_light *light = node->light;
    struct fc_light_delta *delta = &light->deltas[index];
    const struct fc_key key = fc_light_key(from);
    uint64_t now_us = fc_light_now_us(node);
    uint32_t hops = fc_spread_hops(tag);
    bool own = from == FC_LIGHT_NONE;
    hold(node, index);
    node->deltas++;
    delta->delivered++;
    delta->last_us = now_us;
    if (hops > delta->hops_max)
        delta->hops_max = hops;
    tell(node, index, from, hops, false);
    if (fc_light_protocol(node)->view->on_news)
        fc_light_protocol(node)->view->on_news(fc_light_view(node), now_us);
    if (delta->size > FC_LARGE_VERSION_BYTES)
        fc_light_fetch_done(node, index);
    if (fc_light_is_offered_by(node, index)) {
        fc_light_offer(node, index, from, hops);
        return;
    }
    fc_light_protocol(node)->spread->on_accepted(fc_light_spread(node), &light->arrivals[index],
                                                 own ? FC_SPREAD_OWN : FC_SPREAD_PUSHED,
                                                 own ? NULL : &key, tag, now_us);
}

static bool is_fetched_body(const struct fc_light *light, const struct fc_network_news *news)
{
    return light->deltas[(uint32_t)news->tag].size > FC_LARGE_VERSION_BYTES &&
           (news->tag >> 32 & FC_LIGHT_TAG_FETCHED);
}

static uint32_t payload_size(const struct fc_light *light, const struct fc_network_news *news)
{
    const struct fc_light_delta *delta = &light->deltas[(uint32_t)news->tag];
    if (is_fetched_body(light, news))
        return delta->packed_size;
    return delta->size;
}

static void on_delta(struct fc_light_node *node, const struct fc_network_news *news)
{
    struct fc_light *light = node->light;
    uint32_t delta = (uint32_t)news->tag, tag = (uint32_t)(news->tag >> 32);
    node->received++;
    node->received_bytes += payload_size(light, news);
    if (is_fetched_body(light, news))
        tag = fc_spread_hops(tag);
    if (!fc_light_holds(node, delta)) {
        accept(node, delta, news->peer, tag);
        return;
    }
    node->duplicates++;
    tell(node, delta, news->peer, fc_spread_hops(tag), true);
    if (!news->mark /* not active */ || !fc_light_protocol(node)->spread->on_duplicate ||
        fc_light_is_offered_by(node, delta))
        return;
    const struct fc_key key = fc_light_key(news->peer);
    fc_light_protocol(node)->spread->on_duplicate(fc_light_spread(node), &light->arrivals[delta],
                                                  &key, tag, fc_light_now_us(node));
}

void fc_light_assemble(struct fc_light_node *node, uint32_t delta, uint32_t from, uint32_t hops)
{
    if (!fc_light_holds(node, delta))
        accept(node, delta, from, hops);
}

static void grow_deltas(struct fc_light *light)
{
    if (light->delta_count < light->delta_cap)
        return;
    light->delta_cap = light->delta_cap ? 2 * light->delta_cap : 64;
    light->deltas = realloc(light->deltas, light->delta_cap * sizeof *light->deltas);
    light->arrivals = realloc(light->arrivals, light->delta_cap * sizeof *light->arrivals);
    assert(light->deltas && light->arrivals);
}

static void settle(struct fc_light_node *node);

uint32_t fc_light_publish(struct fc_light *light, uint32_t node, uint32_t feed, uint32_t size)
{
    return fc_light_publish_packed(light, node, feed, size, size);
}

uint32_t fc_light_publish_packed(struct fc_light *light, uint32_t node, uint32_t feed,
                                 uint32_t size, uint32_t packed_size)
{
    assert(node < light->config.nodes && feed < light->config.feeds && light->nodes[node].view);
    grow_deltas(light);
    if (size > FC_LARGE_VERSION_BYTES)
        light->has_large_deltas = true;
    uint32_t delta = light->delta_count++;
    struct fc_light_feed *versions = &light->feeds[feed];
    if (!fc_list_room(versions->deltas, versions->count, versions->cap))
        abort();
    versions->deltas[versions->count++] = delta;
    light->deltas[delta] =
        (struct fc_light_delta){.feed = feed,
                                .version = versions->count,
                                .size = size,
                                .packed_size = packed_size,
                                .node = node,
                                .published_us = fc_network_now_us(light->network)};
    light->arrivals[delta] = fc_light_arrival(delta, feed, versions->count);
    accept(&light->nodes[node], delta, FC_LIGHT_NONE, 0);
    settle(&light->nodes[node]);
    return delta;
}

const struct fc_light_delta *fc_light_delta(const struct fc_light *light, uint32_t delta)
{
    assert(delta < light->delta_count);
    return &light->deltas[delta];
}

/* -- what happens to a node ------------------------------------------------------------------- */

static void on_words(struct fc_light_node *node, const struct fc_network_news *news)
{
    const struct fc_key key = fc_light_key(news->peer);
    struct fc_span bytes = fc_span(news->bytes->data + 1, news->bytes->len - 1);
    uint64_t now_us = fc_light_now_us(node);
    enum fc_light_kind kind = (enum fc_light_kind)news->bytes->data[0];
    enum fc_light_class class = fc_light_class_of(kind);
    const struct fc_spread_ops *spread = fc_light_protocol(node)->spread;
    node->counts.received[class]++;
    node->counts.received_bytes[class] += news->size;
    if (kind == FC_LIGHT_SAYS_KNOWLEDGE)
        fc_light_learn(node->light, fc_light_index(node), bytes.data[0]);
    else if (kind == FC_LIGHT_SAYS_HEAD || kind == FC_LIGHT_SAYS_FEED)
        fc_light_fetch_receive(node, news);
    else if (kind == FC_LIGHT_SAYS_VIEW)
        fc_light_protocol(node)->view->on_message(fc_light_view(node), &key, bytes, now_us);
    else if (news->mark && kind == FC_LIGHT_SAYS_SPREAD && spread->on_message)
        spread->on_message(fc_light_spread(node), &key, bytes, now_us);
    else if (news->mark && kind == FC_LIGHT_SAYS_ANNOUNCE && spread->on_announce)
        spread->on_announce(fc_light_spread(node), &key, bytes, now_us);
}

static void tell_heard(const struct fc_light_node *node, const struct fc_network_news *news)
{
    const struct fc_light *light = node->light;
    struct fc_light_message message = {.from = news->peer, .to = fc_light_index(node)};
    if (news->bytes) {
        enum fc_light_kind kind = (enum fc_light_kind)news->bytes->data[0];
        message.class = fc_light_class_of(kind);
        message.packet = fc_light_is_packet(kind) ? (const void *)news->bytes->data : NULL;
        message.tells = kind == FC_LIGHT_SAYS_KNOWLEDGE;
        message.announces = news->bytes->data[0] == FC_LIGHT_SAYS_ANNOUNCE;
        message.size = news->size;
        message.bytes = fc_span(news->bytes->data + 1, news->bytes->len - 1);
        message.delta = FC_LIGHT_NONE;
        message.is_head = kind == FC_LIGHT_SAYS_HEAD;
        message.is_request = kind == FC_LIGHT_SAYS_FEED;
        if (message.is_head || message.is_request)
            message.delta = fc_get_be32(message.bytes.data);
    } else {
        message.class = FC_LIGHT_PAYLOAD;
        message.delta = (uint32_t)news->tag;
        message.size = payload_size(light, news);
        message.hops = fc_spread_hops((uint32_t)(news->tag >> 32));
    }
    light->config.heard(light->config.ctx, &message);
}

static void on_timer(struct fc_light_node *node)
{
    uint64_t now_us = fc_light_now_us(node);
    node->timer_us = UINT64_MAX;
    node->ticks = node->ticked_us == now_us ? node->ticks + 1 : 0;
    node->ticked_us = now_us;
    assert(node->ticks < IDLE_TICKS_MAX);
    fc_light_peer_tick(node);
    fc_light_fetch_tick(node);
    if (node->view_us <= now_us)
        fc_light_protocol(node)->view->on_tick(fc_light_view(node), now_us);
    if (node->spread_us <= now_us)
        fc_light_protocol(node)->spread->on_tick(fc_light_spread(node), now_us);
}

/* After anything that happened: when to look again. */
static void settle(struct fc_light_node *node)
{
    if (node->view_called)
        node->view_us = fc_light_protocol(node)->view->deadline_us(node->view);
    if (node->spread_called)
        node->spread_us = fc_light_protocol(node)->spread->deadline_us(node->spread);
    node->view_called = node->spread_called = false;
    uint64_t at_us = node->view_us < node->spread_us ? node->view_us : node->spread_us;
    uint64_t peers_us = fc_light_peer_deadline_us(node);
    at_us = peers_us < at_us ? peers_us : at_us;
    if (node->light->has_large_deltas)
        at_us = fc_earlier(at_us, fc_light_fetch_deadline_us(node));
    if (at_us == node->timer_us)
        return;
    node->timer_us = at_us;
    fc_network_timer(node->light->network, fc_light_index(node), at_us);
}

static void happen(void *ctx, const struct fc_network_news *news)
{
    struct fc_light *light = ctx;
    struct fc_light_node *node = &light->nodes[news->node];
    switch (news->kind) {
    case FC_NEWS_MESSAGE:
        if (light->config.heard)
            tell_heard(node, news);
        if (news->bytes && fc_light_is_packet((enum fc_light_kind)news->bytes->data[0]))
            fc_light_receive_packet(node, news);
        else if (news->bytes)
            on_words(node, news);
        else
            on_delta(node, news);
        break;
    case FC_NEWS_UP:
        fc_light_peer_up(node, news);
        fc_light_tell(node, news->peer);
        break;
    case FC_NEWS_DOWN:
        fc_light_peer_down(node, news);
        break;
    case FC_NEWS_DIAL_FAILED:
        fc_light_peer_failed(node, news);
        break;
    case FC_NEWS_PROGRESS:
    case FC_NEWS_WRITABLE:
        break;
    case FC_NEWS_TIMER:
        on_timer(node);
        break;
    case FC_NEWS_ALARM:
        if (light->config.alarm)
            light->config.alarm(light->config.ctx, news->node, news->tag);
        return;
    }
    settle(node);
}

static void soon(void *ctx, uint32_t index, uint64_t tag, int step)
{
    const struct fc_light *light = ctx;
    const struct fc_light_node *node = &light->nodes[index];
    uint32_t delta = (uint32_t)tag;
    if (step == 0) {
        __builtin_prefetch(node, 1);
        __builtin_prefetch(&node->view_us, 1);
    } else if (step == 1) {
        if (delta / 64 < node->had_words)
            __builtin_prefetch(&node->had[delta / 64], 1);
        __builtin_prefetch(node->peers);
        if (node->peer_count > 2)
            __builtin_prefetch(node->peers + 2);
        __builtin_prefetch(node->spread);
    } else if (!fc_light_holds(node, delta)) {
        for (uint32_t i = 0; i < node->peer_count && i < 16; i++)
            fc_network_fetch(light->network, node->peers[i].link[node->peers[i].current]);
    }
}

/* -- life ------------------------------------------------------------------------------------- */

static uint64_t latency_us(void *ctx, uint32_t from, uint32_t to)
{
    struct fc_light *light = ctx;
    return light->config.links.latency_us(light->config.ctx, from, to);
}

static bool needs_verifying(void *ctx, uint32_t node, uint64_t tag, struct fc_span bytes)
{
    const struct fc_light *light = ctx;
    return bytes.len == 0 && !fc_light_holds(&light->nodes[node], (uint32_t)tag);
}

/* When a daemon's pings would give up: net/core/ping.c and hub_failure_detector.c. */
static uint64_t timeout_us(void *ctx, const struct fc_network_silence *silence)
{
    struct fc_light *light = ctx;
    if (!silence->inbound && fc_network_dials_only(light->network, silence->node))
        return FC_PROBE_QUIET_US - silence->quiet_us % FC_PROBE_QUIET_US +
               FC_PROBE_WAITS * (FC_PROBE_WAIT_US + silence->round_trip_us);
    uint64_t wait_us = fc_rng_below(&light->rng, FC_PING_US);
    for (int i = 0; i < FC_PINGS_LOST_MAX; i++)
        wait_us += fc_rng_jitter(&light->rng, FC_PING_US);
    return wait_us;
}

/* Every node begins with the config's protocol, the first in the list. */
static enum fc_err take_protocol(struct fc_light *light)
{
    const struct fc_light_config *config = &light->config;
    light->protocols = malloc(sizeof *light->protocols);
    if (!light->protocols)
        return FC_E_NOMEM;
    light->protocols[light->protocol_count++] =
        (struct fc_node_protocol){.view = config->view,
                                  .spread = config->spread,
                                  .active_max = config->active_max,
                                  .fanout = config->fanout};
    return FC_OK;
}

static enum fc_err create_network(struct fc_light *light)
{
    struct fc_network_config config = light->config.links;
    config.seed = light->config.seed;
    config.node_count = light->config.nodes;
    config.ctx = light;
    if (config.latency_us)
        config.latency_us = latency_us;
    config.happen = happen;
    config.soon = soon;
    config.timeout_us = timeout_us;
    config.needs_verifying = needs_verifying;
    config.accepts = fc_light_accepts;
    return fc_network_create(&config, &light->network);
}

static enum fc_err take_edges(struct fc_light *light)
{
    const struct fc_light_config *config = &light->config;
    uint32_t *first = calloc((size_t)config->nodes + 2, sizeof *first);
    light->first_edge = first;
    if (!first || config->edge_count >= UINT32_MAX / 2)
        return first ? FC_E_BOUND : FC_E_NOMEM;
    light->neighbours = malloc((2 * config->edge_count + 1) * sizeof *light->neighbours);
    if (!light->neighbours)
        return FC_E_NOMEM;
    for (size_t i = 0; i < config->edge_count; i++)
        for (int end = 0; end < 2; end++) {
            if (config->edges[i][end] >= config->nodes)
                return FC_E_ARG;
            first[config->edges[i][end] + 2]++;
        }
    for (uint32_t i = 2; i < config->nodes + 2; i++)
        first[i] += first[i - 1];
    for (size_t i = 0; i < config->edge_count; i++)
        for (int end = 0; end < 2; end++)
            light->neighbours[first[config->edges[i][end] + 1]++] = config->edges[i][1 - end];
    return FC_OK;
}

enum fc_err fc_light_create(const struct fc_light_config *config, struct fc_light **out)
{
    uint8_t seed[32] = {'l', 'i', 'g', 'h', 't'};
    *out = NULL;
    if (config->nodes >= FC_NETWORK_NODES_MAX || config->feeds == FC_LIGHT_NONE)
        return FC_E_BOUND;
    struct fc_light *light = calloc(1, sizeof *light);
    if (!light)
        return FC_E_NOMEM;
    light->config = *config;
    light->registered = config->nodes - config->later;
    fc_put_be64(seed + 8, config->seed);
    fc_rng_init(&light->rng, seed);
    size_t bytes = ((size_t)config->nodes + 1) * sizeof *light->nodes;
    light->nodes = aligned_alloc(64, (bytes + 63) / 64 * 64);
    if (light->nodes)
        memset(light->nodes, 0, bytes);
    light->feeds = calloc((size_t)config->feeds + 1, sizeof *light->feeds);
    enum fc_err err = light->nodes && light->feeds ? create_network(light) : FC_E_NOMEM;
    if (err == FC_OK)
        err = take_edges(light);
    if (err == FC_OK)
        err = take_protocol(light);
    for (uint32_t i = 0; err == FC_OK && i < config->nodes; i++)
        light->nodes[i].light = light;
    light->config.edges = NULL;
    if (err == FC_OK)
        *out = light;
    else
        fc_light_destroy(light);
    return err;
}

static void stop(struct fc_light_node *node)
{
    if (node->view)
        fc_light_protocol(node)->view->destroy(node->view);
    if (node->spread)
        fc_light_protocol(node)->spread->destroy(node->spread);
    free(node->peers);
    free(node->bootstrap);
    free(node->offers);
    node->offers = NULL;
    node->offer_count = node->offer_cap = 0;
    node->view = NULL;
    node->spread = NULL;
    node->peers = NULL;
    node->bootstrap = NULL;
    node->peer_count = node->peer_cap = node->waiting = 0;
}

void fc_light_destroy(struct fc_light *light)
{
    if (!light)
        return;
    for (uint32_t i = 0; light->nodes && i < light->config.nodes; i++) {
        if (light->nodes[i].light)
            stop(&light->nodes[i]);
        free(light->nodes[i].had);
    }
    for (uint32_t i = 0; light->feeds && i < light->config.feeds; i++)
        free(light->feeds[i].deltas);
    fc_network_destroy(light->network);
    fc_buf_finish(&light->message);
    free(light->protocols);
    free(light->join);
    free(light->first_edge);
    free(light->neighbours);
    free(light->deltas);
    free(light->arrivals);
    free(light->feeds);
    free(light->reachable);
    free(light->nodes);
    free(light);
}

struct fc_network *fc_light_network(struct fc_light *light)
{
    return light->network;
}

uint32_t fc_light_count(const struct fc_light *light)
{
    uint32_t initial = light->config.nodes - light->config.later;
    return light->registered > initial ? light->registered : initial;
}

void fc_light_set_country(struct fc_light *light, uint32_t node, const char *country)
{
    if (country[0] != 0)
        memcpy(light->nodes[node].country, country, sizeof light->nodes[node].country);
}

void fc_light_set_protocol(struct fc_light *light, uint32_t node,
                           const struct fc_node_protocol *protocol)
{
    uint32_t at = 0, count = light->protocol_count;
    while (at < count && memcmp(&light->protocols[at], protocol, sizeof *protocol) != 0)
        at++;
    if (at == count) {
        light->protocols = realloc(light->protocols, (count + 1) * sizeof *protocol);
        assert(light->protocols && count < UINT16_MAX);
        light->protocols[light->protocol_count++] = *protocol;
    }
    light->nodes[node].protocol = (uint16_t)at;
}

void fc_light_start(struct fc_light *light, uint32_t index, uint32_t contact)
{
    struct fc_light_node *node = &light->nodes[index];
    struct fc_view_host view = fc_light_view_host(node);
    struct fc_spread_host spread = fc_light_spread_host(node);
    uint32_t first = light->first_edge[index], last = light->first_edge[index + 1];
    if (node->view)
        return;
    const uint32_t *contacts = &contact;
    uint32_t contact_count = fc_light_contacts(light, index, &contacts);
    if (index >= light->registered)
        light->registered = index + 1;
    node->bootstrap = calloc((size_t)last - first + contact_count + 1, sizeof *node->bootstrap);
    assert(node->bootstrap);
    for (uint32_t i = first; i < last; i++)
        node->bootstrap[view.bootstrap_count++].key = fc_light_key(light->neighbours[i]);
    for (uint32_t i = 0; i < contact_count; i++)
        node->bootstrap[view.bootstrap_count++].key = fc_light_key(contacts[i]);
    view.bootstrap = node->bootstrap;
    fc_network_up(light->network, index);
    enum fc_err err = fc_light_protocol(node)->view->create(&view, &node->view);
    if (err == FC_OK)
        err = fc_light_protocol(node)->spread->create(&spread, &node->spread);
    assert(err == FC_OK); /* out of memory */
    node->timer_us = UINT64_MAX;
    node->spread_called = true;
    fc_light_protocol(node)->view->on_membership(fc_light_view(node), fc_light_now_us(node));
    settle(node);
}

void fc_light_crash(struct fc_light *light, uint32_t node)
{
    fc_network_down(light->network, node);
    stop(&light->nodes[node]);
}

bool fc_light_is_up(const struct fc_light *light, uint32_t node)
{
    return light->nodes[node].view != NULL;
}

void fc_light_look(struct fc_light *light, uint32_t index)
{
    struct fc_light_node *node = &light->nodes[index];
    if (!node->view)
        return;
    node->view_called = node->spread_called = true;
    settle(node);
}

/* -- measures --------------------------------------------------------------------------------- */

uint32_t fc_light_neighbours(const struct fc_light *light, uint32_t node, uint32_t *out,
                             uint32_t max)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < light->nodes[node].peer_count; i++) {
        if (!light->nodes[node].peers[i].active || light->nodes[node].peers[i].leaving)
            continue;
        if (count < max)
            out[count] = light->nodes[node].peers[i].node;
        count++;
    }
    return count;
}

void fc_light_node_counts(const struct fc_light *light, uint32_t node, struct fc_light_counts *out)
{
    const struct fc_light_node *one = &light->nodes[node];
    *out = one->counts;
    out->sent[FC_LIGHT_PAYLOAD] = one->sent;
    out->sent_bytes[FC_LIGHT_PAYLOAD] = one->sent_bytes;
    out->received[FC_LIGHT_PAYLOAD] = one->received;
    out->received_bytes[FC_LIGHT_PAYLOAD] = one->received_bytes;
    out->deltas = one->deltas;
    out->duplicates = one->duplicates;
}

void fc_light_counts(const struct fc_light *light, struct fc_light_counts *out)
{
    *out = (struct fc_light_counts){0};
    for (uint32_t i = 0; i < light->config.nodes; i++) {
        struct fc_light_counts one;
        fc_light_node_counts(light, i, &one);
        for (int class = 0; class < FC_LIGHT_CLASSES; class ++) {
            out->sent[class] += one.sent[class];
            out->sent_bytes[class] += one.sent_bytes[class];
            out->received[class] += one.received[class];
            out->received_bytes[class] += one.received_bytes[class];
        }
        out->deltas += one.deltas;
        out->duplicates += one.duplicates;
        out->refused += one.refused;
        out->punished += one.punished;
    }
}
