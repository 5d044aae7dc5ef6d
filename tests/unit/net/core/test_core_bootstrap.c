/* What a bootstrap peer is served, and that others cannot crowd out an honest one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/support/core_node.h"

enum { PEERS = 16, SECOND_US = 1000000 };

static struct {
    struct fc_test_federation fed;
    struct fc_test_party self, peers[PEERS];
    struct fc_bootstrap list[PEERS];
    struct core_node node;
    struct fc_buf record;
} scene;

static void start_core(uint32_t listed)
{
    const struct fc_core_config config = {.replica = scene.node.store.replica,
                                          .verifier = fc_verifier_plain(),
                                          .node_key = scene.self.node.pub,
                                          .bootstrap = scene.list,
                                          .bootstrap_count = listed};
    fc_core_destroy(scene.node.core);
    assert_int_equal(fc_core_create(&config, &scene.node.core), FC_OK);
}

static int begin(void **state)
{
    (void)state;
    memset(&scene, 0, sizeof scene);
    fc_test_federation_init(&scene.fed, "bootstrap", 1);
    fc_test_party_init(&scene.self, &scene.fed, "self");
    for (int i = 0; i < PEERS; i++) {
        char label[24];
        snprintf(label, sizeof label, "peer %d", i);
        fc_test_party_init(&scene.peers[i], &scene.fed, label);
        scene.list[i] =
            (struct fc_bootstrap){scene.peers[i].node.pub, fc_span_str("tcp://127.0.0.1:1")};
    }
    core_node_init(&scene.node, &scene.fed, &scene.self, (struct fc_core_config){});
    start_core(1);
    return 0;
}

static int end(void **state)
{
    (void)state;
    core_node_finish(&scene.node);
    for (int i = 0; i < PEERS; i++)
        fc_test_party_finish(&scene.peers[i]);
    fc_test_party_finish(&scene.self);
    fc_test_federation_finish(&scene.fed);
    fc_buf_finish(&scene.record);
    return 0;
}

static void add(const struct fc_buf *record)
{
    assert_int_equal(fc_test_add(&scene.node.store, record), FC_OK);
    assert_int_equal(core_node_step(&scene.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
}

static void remove_peer(void)
{
    fc_test_revocation(&scene.peers[0], &scene.fed, 0, FC_REVOKE_REMOVE, &scene.record);
    add(&scene.record);
}

/* Over link `peer` + 1, dialled by this node. `index` is the length of the peer's log. */
static void greet(uint32_t peer, bool certificate, uint64_t index)
{
    struct fc_wire hello = core_node_hello(&scene.fed, &scene.peers[peer]);
    hello.hello.index = index;
    if (certificate)
        hello.hello.certificate = fc_buf_span(&scene.peers[peer].certificate_record);
    core_node_link_up(&scene.node, peer + 1, &scene.peers[peer].node.pub, false);
    core_node_hear(&scene.node, peer + 1, &hello);
}

static void push(uint32_t peer, const struct fc_buf *record)
{
    const struct fc_wire message = {
        .kind = FC_WIRE_RECORD, .record = {.mark = {.epoch = 1}, .record = fc_buf_span(record)}};
    core_node_hear(&scene.node, peer + 1, &message);
}

static bool find_sent(uint32_t peer, enum fc_wire_kind kind, struct fc_wire *message)
{
    for (size_t i = 0; i < scene.node.effects.count; i++) {
        const struct fc_effect *effect = &scene.node.effects.list[i];
        if (effect->kind == FC_EFFECT_SEND && effect->link == peer + 1 &&
            fc_wire_decode(effect->bytes, message) == FC_OK && message->kind == kind)
            return true;
    }
    return false;
}

static bool sent(uint32_t peer, enum fc_wire_kind kind)
{
    struct fc_wire message;
    return find_sent(peer, kind, &message);
}

/* Meanwhile the peer answers pings, and the others are silent. */
static bool is_sent_within(uint32_t peer, enum fc_wire_kind kind, int seconds)
{
    const uint64_t until_us = scene.node.now_us + ((uint64_t)seconds * SECOND_US);
    while (!sent(peer, kind) && scene.node.now_us < until_us) {
        struct fc_wire ping;
        if (find_sent(peer, FC_WIRE_PING, &ping)) {
            const struct fc_wire pong = {.kind = FC_WIRE_PONG,
                                         .ping = {.nonce = ping.ping.nonce, .mark = {.epoch = 1}}};
            core_node_hear(&scene.node, peer + 1, &pong);
        } else {
            scene.node.now_us += SECOND_US / 10;
            core_node_tick(&scene.node);
        }
    }
    return sent(peer, kind);
}

static bool is_served(void)
{
    core_node_hear(&scene.node, 1, &(struct fc_wire){.kind = FC_WIRE_SYNC, .sync = {.epoch = 1}});
    return sent(0, FC_WIRE_PAGE);
}

static enum fc_bootstrap_state state_of(size_t index)
{
    struct fc_bootstrap_info info;
    fc_core_bootstrap_at(scene.node.core, index, &info);
    return info.state;
}

static void an_unknown_peer_is_read_but_not_served(void **state)
{
    (void)state;
    struct fc_core_status status;
    fc_test_admit(&scene.node.store, &scene.fed, &scene.self);
    fc_test_publish_one(&scene.node.store, &scene.self, "key", "content");
    greet(0, false, 1000);
    assert_true(sent(0, FC_WIRE_SYNC));
    assert_false(is_served());
    core_node_hear(&scene.node, 1,
                   &(struct fc_wire){.kind = FC_WIRE_FEED,
                                     .feed = {.id = 1, .participant = scene.self.id, .credit = 1}});
    assert_false(sent(0, FC_WIRE_BLOCK));
    add(&scene.peers[1].certificate_record);
    assert_false(sent(0, FC_WIRE_RECORD));
    fc_core_get_status(scene.node.core, &status);
    assert_int_equal(status.open, 0);
    assert_int_equal(state_of(0), FC_BOOTSTRAP_NOT_MEMBER);

    push(0, &scene.peers[0].certificate_record);
    assert_true(sent(0, FC_WIRE_PAGE)); /* the request from before */
    assert_int_equal(state_of(0), FC_BOOTSTRAP_CONNECTED);
    add(&scene.peers[2].certificate_record);
    assert_true(sent(0, FC_WIRE_RECORD));
}

static void a_peer_that_proves_nothing_loses_its_link(void **state)
{
    (void)state;
    struct fc_wire goodbye;
    greet(0, false, 0);
    assert_true(is_sent_within(0, FC_WIRE_GOODBYE, 30));
    assert_true(core_node_sent(&scene.node, FC_WIRE_GOODBYE, &goodbye));
    assert_int_equal(goodbye.goodbye.code, FC_GOODBYE_MEMBER);
}

static void a_removed_peer_gets_nothing_even_after_a_restart(void **state)
{
    (void)state;
    greet(0, true, 0);
    assert_true(is_served());
    remove_peer();
    assert_true(sent(0, FC_WIRE_GOODBYE));
    start_core(1);
    assert_false(fc_core_admits(scene.node.core, &scene.list[0].key));
    core_node_tick(&scene.node);
    greet(0, true, 0);
    assert_true(sent(0, FC_WIRE_GOODBYE));
    assert_int_equal(state_of(0), FC_BOOTSTRAP_NOT_MEMBER);
    assert_false(fc_core_admits(scene.node.core, &scene.list[0].key));
}

static void a_stale_revocation_does_not_shut_out_a_member(void **state)
{
    (void)state;
    add(&scene.peers[0].certificate_record);
    remove_peer();
    scene.peers[0].certificate.g++;
    scene.peers[0].certificate.incarnation++;
    fc_test_certify(&scene.peers[0], &scene.fed);
    greet(0, true, 0);
    assert_true(is_served());
}

static void the_list_can_be_replaced(void **state)
{
    (void)state;
    const struct fc_bootstrap list[] = {scene.list[1],
                                        {scene.self.node.pub, scene.list[1].endpoint},
                                        {scene.list[1].key, fc_span_str("tcp://127.0.0.1:2")}};
    struct fc_event failed = {.kind = FC_EVENT_DIAL_FAILED, .key = list[0].key};
    greet(0, false, 0);
    assert_int_equal(fc_core_set_bootstrap(scene.node.core, list, 3), FC_OK);
    assert_int_equal(fc_core_bootstrap_count(scene.node.core), 1);
    assert_int_equal(state_of(0), FC_BOOTSTRAP_UNTRIED);
    for (int i = 0; i < 2; i++) {
        core_node_tick(&scene.node);
        assert_int_equal(sent(0, FC_WIRE_GOODBYE), i == 0);
        const struct fc_effect *dial = core_node_effect(&scene.node, FC_EFFECT_DIAL);
        assert_non_null(dial);
        assert_true(fc_span_eq(dial->bytes, list[i ? 2 : 0].endpoint));
        failed.refused = i;
        assert_int_equal(core_node_step(&scene.node, failed), FC_OK);
        assert_int_equal(state_of(0), i ? FC_BOOTSTRAP_NOT_ADMITTED : FC_BOOTSTRAP_UNREACHABLE);
        scene.node.now_us += 2 * SECOND_US;
    }
    assert_int_equal(fc_core_set_bootstrap(scene.node.core, list, 1), FC_OK);
    assert_int_equal(state_of(0), FC_BOOTSTRAP_NOT_ADMITTED);
}

static void an_outdated_endpoint_does_not_hide_a_refusal(void **state)
{
    (void)state;
    const struct fc_bootstrap list[] = {scene.list[1],
                                        {scene.list[1].key, fc_span_str("tcp://127.0.0.1:2")}};
    assert_int_equal(fc_core_set_bootstrap(scene.node.core, list, 2), FC_OK);
    for (int i = 0; i < 3; i++) {
        struct fc_event failed = {
            .kind = FC_EVENT_DIAL_FAILED, .key = list[0].key, .refused = i == 0};
        core_node_tick(&scene.node);
        assert_int_equal(core_node_step(&scene.node, failed), FC_OK);
        assert_int_equal(state_of(0), i < 2 ? FC_BOOTSTRAP_NOT_ADMITTED : FC_BOOTSTRAP_UNREACHABLE);
        scene.node.now_us += 8 * SECOND_US;
    }
}

static void stalled_syncs_do_not_hold_up_the_last_peer(void **state)
{
    (void)state;
    start_core(PEERS);
    for (uint32_t i = 0; i < PEERS; i++)
        greet(i, true, 1000);
    assert_false(sent(PEERS - 1, FC_WIRE_SYNC));
    assert_true(is_sent_within(PEERS - 1, FC_WIRE_SYNC, 2));
}

static void offer_feed(uint32_t from, uint32_t owner)
{
    const struct fc_hash root = {{1}};
    fc_buf_clear(&scene.record);
    fc_test_next_head(&scene.peers[owner], (struct fc_span){}, &root, 1, 100000, &scene.record);
    push(from, &scene.record);
}

static void a_stalled_feed_is_taken_over(void **state)
{
    (void)state;
    start_core(PEERS);
    for (uint32_t i = 0; i < 3; i++)
        greet(i, true, 1000);
    offer_feed(0, 0);
    assert_true(sent(0, FC_WIRE_FEED));
    push(1, &scene.record);
    push(2, &scene.record);
    assert_true(is_sent_within(2, FC_WIRE_FEED, 7));
}

static void stalled_feeds_do_not_keep_the_budget(void **state)
{
    (void)state;
    start_core(PEERS);
    for (uint32_t i = 0; i < PEERS; i++)
        greet(i, true, 1000);
    for (uint32_t i = 0; i < PEERS - 1; i++)
        offer_feed(0, i);
    offer_feed(1, PEERS - 1);
    assert_false(sent(1, FC_WIRE_FEED));
    assert_true(is_sent_within(1, FC_WIRE_FEED, 1));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)
    const struct CMUnitTest tests[] = {
        TEST(an_unknown_peer_is_read_but_not_served),
        TEST(a_peer_that_proves_nothing_loses_its_link),
        TEST(a_removed_peer_gets_nothing_even_after_a_restart),
        TEST(a_stale_revocation_does_not_shut_out_a_member),
        TEST(the_list_can_be_replaced),
        TEST(an_outdated_endpoint_does_not_hide_a_refusal),
        TEST(stalled_syncs_do_not_hold_up_the_last_peer),
        TEST(a_stalled_feed_is_taken_over),
        TEST(stalled_feeds_do_not_keep_the_budget),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
