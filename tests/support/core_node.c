#include "tests/support/core_node.h"

#include <assert.h>

void core_node_init(struct core_node *node, const struct fc_test_federation *fed,
                    const struct fc_test_party *party, struct fc_core_config config)
{
    *node = (struct core_node){.now_us = 1000000};
    fc_test_node_init(&node->store, FC_TEST_MEMORY, fed, party->label);
    enum fc_err err = fc_test_add(&node->store, &fed->charter_record);
    assert(err == FC_OK);
    config.replica = node->store.replica;
    config.verifier = fc_verifier_plain();
    config.node_key = party->node.pub;
    config.participant = party->id;
    fc_test_seed(party->label, 1, config.seed);
    err = fc_core_create(&config, &node->core);
    assert(err == FC_OK);
}

void core_node_finish(struct core_node *node)
{
    fc_effects_finish(&node->effects);
    fc_core_destroy(node->core);
    fc_test_node_finish(&node->store);
}

enum fc_err core_node_step(struct core_node *node, struct fc_event event)
{
    fc_effects_clear(&node->effects);
    event.now_us = node->now_us;
    event.wall_ms = FC_TEST_NOW_MS + node->now_us / 1000;
    enum fc_err err = fc_replica_begin(node->store.replica);
    if (err == FC_OK) {
        if (node->in_step)
            *node->in_step = true;
        err = fc_core_step(node->core, &event, &node->effects);
        if (node->in_step)
            *node->in_step = false;
        if (err == FC_OK)
            err = fc_replica_commit(node->store.replica);
        else
            fc_replica_abort(node->store.replica);
    }
    if (err != FC_OK)
        fc_effects_clear(&node->effects);
    return err;
}

static void must_step(struct core_node *node, struct fc_event event)
{
    enum fc_err err = core_node_step(node, event);
    assert(err == FC_OK);
}

void core_node_tick(struct core_node *node)
{
    must_step(node, (struct fc_event){.kind = FC_EVENT_TICK});
}

void core_node_link_up(struct core_node *node, fc_link link, const struct fc_key *key, bool inbound)
{
    must_step(node, (struct fc_event){
                        .kind = FC_EVENT_LINK_UP, .link = link, .key = *key, .inbound = inbound});
}

void core_node_hear(struct core_node *node, fc_link link, const struct fc_wire *message)
{
    struct fc_buf bytes = {};
    enum fc_err err = fc_wire_encode(message, &bytes);
    assert(err == FC_OK);
    must_step(node, (struct fc_event){
                        .kind = FC_EVENT_MESSAGE, .link = link, .bytes = fc_buf_span(&bytes)});
    fc_buf_finish(&bytes);
}

const struct fc_effect *core_node_effect(const struct core_node *node, enum fc_effect_kind kind)
{
    for (size_t i = 0; i < node->effects.count; i++)
        if (node->effects.list[i].kind == kind)
            return &node->effects.list[i];
    return nullptr;
}

bool core_node_sent(const struct core_node *node, enum fc_wire_kind kind, struct fc_wire *out)
{
    for (size_t i = 0; i < node->effects.count; i++) {
        const struct fc_effect *effect = &node->effects.list[i];
        if (effect->kind != FC_EFFECT_SEND)
            continue;
        enum fc_err err = fc_wire_decode(effect->bytes, out);
        assert(err == FC_OK);
        if (out->kind == kind)
            return true;
    }
    return false;
}

struct fc_wire core_node_hello(const struct fc_test_federation *fed,
                               const struct fc_test_party *party)
{
    return (struct fc_wire){.kind = FC_WIRE_HELLO,
                            .hello = {.version_min = FC_WIRE_VERSION,
                                      .version_max = FC_WIRE_VERSION,
                                      .federation = fed->id,
                                      .charter_version = fed->charter.version,
                                      .charter = fed->charter_hash,
                                      .node_key = party->node.pub,
                                      .epoch = 1}};
}
