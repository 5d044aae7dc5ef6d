#include "tests/support/core_peers.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void must(enum fc_err err)
{
    assert(err == FC_OK);
}

void core_peers_init(struct core_peers *all, uint32_t count, struct fc_core_config config)
{
    assert(count <= CORE_PEERS_MAX);
    memset(all, 0, sizeof *all);
    all->count = count;
    fc_test_federation_init(&all->fed, "peers", 1);
    fc_test_party_init(&all->self, &all->fed, "self");
    core_node_init(&all->node, &all->fed, &all->self, config);
    fc_test_admit(&all->node.store, &all->fed, &all->self);
    for (uint32_t i = 0; i < count; i++) {
        char label[16];
        snprintf(label, sizeof label, "peer %u", i);
        fc_test_party_init(&all->peers[i], &all->fed, label);
        fc_test_admit(&all->node.store, &all->fed, &all->peers[i]);
    }
    must(core_node_step(&all->node, (struct fc_event){.kind = FC_EVENT_LOCAL}));
}

void core_peers_finish(struct core_peers *all)
{
    core_node_finish(&all->node);
    for (uint32_t i = 0; i < all->count; i++) {
        if (all->stores[i].replica)
            fc_test_node_finish(&all->stores[i]);
        fc_test_party_finish(&all->peers[i]);
    }
    fc_test_party_finish(&all->self);
    fc_test_federation_finish(&all->fed);
}

struct fc_session *core_peers_open(struct core_peers *all, uint32_t at)
{
    struct fc_wire hello = core_node_hello(&all->fed, &all->peers[at]);
    core_node_link_up(&all->node, at + 1, &all->peers[at].node.pub, true);
    core_peers_hear(all, at, &hello);
    struct fc_session *session = core_peers_session(all, at);
    assert(session && session->state == FC_SESSION_OPEN);
    return session;
}

struct fc_session *core_peers_session(struct core_peers *all, uint32_t at)
{
    struct fc_core *core = all->node.core;
    for (uint32_t i = 0; i < core->session_count; i++)
        if (core->sessions[i]->link == at + 1)
            return core->sessions[i];
    return nullptr;
}

void core_peers_hear(struct core_peers *all, uint32_t at, const struct fc_wire *message)
{
    core_node_hear(&all->node, at + 1, message);
}

struct fc_test_node *core_peers_store(struct core_peers *all, uint32_t at)
{
    struct fc_test_node *store = &all->stores[at];
    if (store->replica)
        return store;
    fc_test_node_init(store, FC_TEST_MEMORY, &all->fed, all->peers[at].label);
    fc_test_admit(store, &all->fed, &all->self);
    for (uint32_t i = 0; i < all->count; i++)
        fc_test_admit(store, &all->fed, &all->peers[i]);
    return store;
}

struct fc_wire core_peers_delta(struct core_peers *all, uint32_t at, struct core_peers_hold *hold)
{
    struct fc_replica *replica = core_peers_store(all, at)->replica;
    const struct fc_hash *participant = &all->peers[at].id;
    struct fc_wire message = {.kind = FC_WIRE_DELTA, .delta = {.mark = {1, 0, 0}, .tag = 1}};
    struct fc_buf record = {}, ops_bytes = {};
    struct fc_ops ops;
    struct fc_op op;
    bool has_ops;
    *hold = (struct core_peers_hold){};
    must(fc_replica_head(replica, participant, &record, &ops_bytes, &has_ops));
    assert(has_ops);
    must(fc_delta_write(fc_buf_span(&record), fc_buf_span(&ops_bytes), &hold->delta));
    must(fc_ops_init(&ops, fc_buf_span(&ops_bytes)));
    while (fc_ops_next(&ops, &op)) {
        struct fc_buf frame = {};
        struct fc_content content;
        if (op.kind != FC_OP_PUT)
            continue;
        must(fc_replica_content_frame(replica, participant, &op.key_hash, &frame, &content));
        fc_wire_put_content(&hold->contents, nullptr, &content);
        message.delta.contents.count++;
        fc_buf_finish(&frame);
    }
    message.delta.delta = fc_buf_span(&hold->delta);
    message.delta.contents.bytes = fc_buf_span(&hold->contents);
    fc_buf_finish(&record);
    fc_buf_finish(&ops_bytes);
    return message;
}

void core_peers_hold_finish(struct core_peers_hold *hold)
{
    fc_buf_finish(&hold->delta);
    fc_buf_finish(&hold->contents);
}

/* -- a spread that counts ---------------------------------------------------------------------- */

static enum fc_err create(const struct fc_spread_host *host, struct fc_spread **spread)
{
    *spread = calloc(1, sizeof **spread);
    if (!*spread)
        return FC_E_NOMEM;
    (*spread)->host = *host;
    return FC_OK;
}

static void destroy(struct fc_spread *spread)
{
    free(spread);
}

static void on_open(struct fc_spread *spread, const struct fc_key *key, uint64_t now_us)
{
    (void)key, (void)now_us;
    spread->opened++;
}

static void on_closed(struct fc_spread *spread, const struct fc_key *key, uint64_t now_us)
{
    (void)key, (void)now_us;
    spread->closed++;
}

static void on_accepted(struct fc_spread *spread, const struct fc_arrival *arrival,
                        enum fc_spread_way way, const struct fc_key *from, uint32_t tag,
                        uint64_t now_us)
{
    (void)from, (void)tag, (void)now_us;
    spread->told[way]++;
    spread->last = *arrival;
}

static void on_duplicate(struct fc_spread *spread, const struct fc_arrival *arrival,
                         const struct fc_key *from, uint32_t tag, uint64_t now_us)
{
    (void)arrival, (void)from, (void)tag, (void)now_us;
    spread->duplicates++;
}

static void on_announce(struct fc_spread *spread, const struct fc_key *key, struct fc_span bytes,
                        uint64_t now_us)
{
    (void)key, (void)bytes, (void)now_us;
    spread->announcements++;
}

static void on_message(struct fc_spread *spread, const struct fc_key *key, struct fc_span bytes,
                       uint64_t now_us)
{
    (void)key, (void)bytes, (void)now_us;
    spread->messages++;
}

static void on_tick(struct fc_spread *spread, uint64_t now_us)
{
    (void)spread, (void)now_us;
}

static uint64_t deadline_us(const struct fc_spread *spread)
{
    (void)spread;
    return UINT64_MAX;
}

const struct fc_spread_ops core_peers_spread = {
    .name = "counting",
    .create = create,
    .destroy = destroy,
    .on_open = on_open,
    .on_closed = on_closed,
    .on_accepted = on_accepted,
    .on_duplicate = on_duplicate,
    .on_announce = on_announce,
    .on_message = on_message,
    .on_tick = on_tick,
    .deadline_us = deadline_us,
};

/* -- steps ------------------------------------------------------------------------------------- */

struct fc_core *core_peers_begin(struct core_peers *all)
{
    struct fc_core *core = all->node.core;
    fc_effects_clear(&all->node.effects);
    must(fc_replica_begin(all->node.store.replica));
    core->effects = &all->node.effects;
    core->err = FC_OK;
    core->now_us = all->node.now_us;
    core->wall_ms = FC_TEST_NOW_MS + all->node.now_us / 1000;
    return core;
}

void core_peers_end(struct core_peers *all)
{
    all->node.core->effects = nullptr;
    must(fc_replica_commit(all->node.store.replica));
}

uint32_t core_peers_effects(const struct core_peers *all, enum fc_effect_kind kind)
{
    uint32_t count = 0;
    for (size_t i = 0; i < all->node.effects.count; i++)
        count += all->node.effects.list[i].kind == kind;
    return count;
}

uint32_t core_peers_messages(const struct core_peers *all, enum fc_wire_kind kind)
{
    uint32_t count = 0;
    for (size_t i = 0; i < all->node.effects.count; i++) {
        struct fc_wire message;
        if (all->node.effects.list[i].kind != FC_EFFECT_SEND)
            continue;
        must(fc_wire_decode(all->node.effects.list[i].bytes, &message));
        count += message.kind == kind;
    }
    return count;
}

bool core_peers_left(const struct core_peers *all, uint32_t at, enum fc_goodbye code)
{
    bool said = false, closed = false;
    for (size_t i = 0; i < all->node.effects.count; i++) {
        const struct fc_effect *effect = &all->node.effects.list[i];
        struct fc_wire message;
        if (effect->link != at + 1)
            continue;
        closed = closed || effect->kind == FC_EFFECT_CLOSE;
        if (effect->kind == FC_EFFECT_SEND && fc_wire_decode(effect->bytes, &message) == FC_OK)
            said = said || (message.kind == FC_WIRE_GOODBYE && message.goodbye.code == code);
    }
    return said && closed;
}
