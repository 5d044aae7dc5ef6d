#include "sim/world/priv.h"

#include <assert.h>
#include <stdlib.h>

#include "net/wire/wire.h"
#include "store/kv/core/mem.h"

enum { IDLE_TICKS_MAX = 10000 }; /* at one moment: then the core spins */

static void happen(void *ctx, const struct fc_network_news *news);

/* -- life ------------------------------------------------------------------------------------- */

static uint64_t latency(void *ctx, uint32_t from, uint32_t to)
{
    const struct fc_world *world = ctx;
    return world->config.links.latency_us(world->config.ctx, from, to);
}

static bool accepts(void *ctx, uint32_t from, uint32_t to)
{
    const struct fc_world *world = ctx;
    return fc_core_admits(world->nodes[to]->core, &world->nodes[from]->node_key);
}

/* Which messages take a full node's verification time. */

static bool is_new_head(struct fc_replica *replica, const struct fc_record *record)
{
    struct fc_head head;
    struct fc_feed feed;
    return fc_head_parse(record, &head) == FC_OK &&
           (fc_replica_feed(replica, &head.participant, &feed) != FC_OK ||
            feed.version < head.version);
}

static bool world_needs_verifying(void *ctx, uint32_t node, uint64_t tag, struct fc_span bytes)
{
    struct fc_replica *replica = fc_world_replica(ctx, node);
    struct fc_wire message;
    struct fc_delta delta;
    struct fc_record record;
    (void)tag;
    if (fc_wire_decode(bytes, &message) != FC_OK)
        return false;
    if (message.kind == FC_WIRE_DELTA)
        return fc_delta_parse(message.delta.delta, &delta) == FC_OK &&
               is_new_head(replica, &delta.record);
    return message.kind == FC_WIRE_BLOCK && message.block.done &&
           fc_record_parse(message.block.head, &record) == FC_OK && is_new_head(replica, &record);
}

static enum fc_err make_network(struct fc_world *world)
{
    struct fc_network_config config = world->config.links;
    uint8_t seed[32];
    fc_world_derive(world, "network", 0, 0, seed);
    config.seed = fc_get_be64(seed);
    config.node_count = 0;
    config.ctx = world;
    if (config.latency_us)
        config.latency_us = latency;
    config.has_send_queues = true;
    config.tells_progress = true;
    config.happen = happen;
    config.soon = NULL;
    config.needs_verifying = world_needs_verifying;
    config.accepts = accepts;
    return fc_network_create(&config, &world->network);
}

enum fc_err fc_world_create(const struct fc_world_config *config, struct fc_world **out)
{
    uint8_t seed[32];
    *out = NULL;
    enum fc_err err = fc_crypto_init();
    struct fc_world *world = err == FC_OK ? calloc(1, sizeof *world) : NULL;
    if (!world)
        return err != FC_OK ? err : FC_E_NOMEM;
    world->config = *config;
    if (world->config.governors == 0)
        world->config.governors = 3;
    fc_world_derive(world, "world", 0, 0, seed);
    fc_rng_init(&world->rng, seed);
    fc_hasher_init(&world->trace, "fedcat.trace.1");
    err = make_network(world);
    if (err == FC_OK)
        err = fc_shared_create(fc_memo_verifier(&world->memo), &world->shared);
    if (err == FC_OK)
        err = fc_kv_mem_create(&world->blank);
    if (err != FC_OK) {
        fc_world_destroy(world);
        return err;
    }
    fc_world_found(world);
    *out = world;
    return FC_OK;
}

void fc_world_destroy(struct fc_world *world)
{
    if (!world)
        return;
    for (uint32_t i = 0; i < world->node_count; i++)
        fc_world_node_destroy(world->nodes[i]);
    fc_replica_close(world->seeded);
    fc_kv_close(world->blank);
    fc_shared_destroy(world->shared);
    fc_network_destroy(world->network);
    fc_memo_finish(&world->memo);
    free(world->chosen);
    fc_hash_map_finish(&world->by_key);
    fc_hash_map_finish(&world->by_participant);
    fc_buf_finish(&world->charter_record);
    free(world->lost_dials);
    free(world->nodes);
    free(world);
}

/* -- what happens ----------------------------------------------------------------------------- */

static void on_message(struct fc_world *world, const struct fc_network_news *news)
{
    struct fc_span bytes = fc_buf_span(news->bytes);
    fc_trace_arrival(world, news->peer, news->node, bytes);
    if (world->config.observer.arrived)
        world->config.observer.arrived(world->config.observer.ctx, news->peer, news->node, bytes);
    fc_world_step(world, news->node,
                  (struct fc_event){.kind = FC_EVENT_MESSAGE, .link = news->link, .bytes = bytes});
    fc_world_describe(world, news->node);
}

static void on_timer(struct fc_world *world, struct fc_world_node *node)
{
    uint64_t now_us = fc_world_now_us(world);
    node->tick_at_us = UINT64_MAX;
    node->idle_ticks = node->ticked_us == now_us ? node->idle_ticks + 1 : 0;
    node->ticked_us = now_us;
    assert(node->idle_ticks < IDLE_TICKS_MAX);
    fc_world_step(world, node->index, (struct fc_event){.kind = FC_EVENT_TICK});
    if (world->config.batch_us != 0) /* the batch may have brought its certificate */
        fc_world_describe(world, node->index);
}

static void on_alarm(struct fc_world *world, const struct fc_network_news *news)
{
    uint64_t number = news->tag & ~FC_WORLD_LOST_DIAL;
    if ((news->tag & FC_WORLD_LOST_DIAL) == 0) {
        if (world->config.observer.alarm)
            world->config.observer.alarm(world->config.observer.ctx, news->tag);
        return;
    }
    const struct fc_world_lost_dial dial = world->lost_dials[number];
    if (world->nodes[news->node]->life == dial.life)
        fc_world_step(world, news->node,
                      (struct fc_event){.kind = FC_EVENT_DIAL_FAILED, .key = dial.key});
}

static void happen(void *ctx, const struct fc_network_news *news)
{
    struct fc_world *world = ctx;
    struct fc_event event = {.link = news->link, .inbound = news->inbound};
    if (news->peer < world->node_count)
        event.key = world->nodes[news->peer]->node_key;
    switch (news->kind) {
    case FC_NEWS_MESSAGE:
        on_message(world, news);
        return;
    case FC_NEWS_PROGRESS:
        event.kind = FC_EVENT_PROGRESS;
        event.unread_bytes = news->size;
        break;
    case FC_NEWS_UP:
        event.kind = FC_EVENT_LINK_UP;
        fc_trace_event(world, news->node, news->peer, 2, (struct fc_span){0});
        break;
    case FC_NEWS_DOWN:
        event.kind = FC_EVENT_LINK_DOWN;
        break;
    case FC_NEWS_DIAL_FAILED:
        event.kind = FC_EVENT_DIAL_FAILED;
        event.link = 0;
        break;
    case FC_NEWS_WRITABLE:
        event.kind = FC_EVENT_WRITABLE;
        break;
    case FC_NEWS_TIMER:
        on_timer(world, world->nodes[news->node]);
        return;
    case FC_NEWS_ALARM:
        on_alarm(world, news);
        return;
    }
    fc_world_step(world, news->node, event);
}

/* -- time ------------------------------------------------------------------------------------- */

void fc_world_alarm(struct fc_world *world, uint64_t at_us, uint64_t tag)
{
    assert((tag & FC_WORLD_LOST_DIAL) == 0);
    fc_network_alarm(world->network, at_us, 0, tag);
}
