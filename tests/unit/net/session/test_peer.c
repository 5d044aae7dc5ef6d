#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/session/peer.h"
#include "tests/support/peers_case.h"

static int begin(void **state)
{
    core_peers_init(&all, 1, (struct fc_core_config){});
    *state = core_peers_begin(&all);
    return 0;
}

static struct fc_key key_of(uint32_t number)
{
    struct fc_key key = {{0}};
    fc_put_be32(key.b, number * 2654435761u); /* out of order */
    fc_put_be32(key.b + 28, number);
    return key;
}

static void each_key_has_one_peer(void **state)
{
    struct fc_core *core = *state;
    struct fc_peer *peers[200];
    struct fc_key key = key_of(1);
    assert_null(fc_peer_find(core, &key));
    for (uint32_t i = 0; i < 200; i++) {
        key = key_of(i);
        peers[i] = fc_peer_get(core, &key);
        assert_non_null(peers[i]);
        assert_int_equal(peers[i]->dial_at_us, FC_NEVER); /* nobody wants it yet */
    }
    for (uint32_t i = 0; i < 200; i++) {
        key = key_of(i);
        assert_ptr_equal(fc_peer_find(core, &key), peers[i]);
        assert_ptr_equal(fc_peer_get(core, &key), peers[i]);
    }
    assert_int_equal(core->peer_count, 200);
}

/* Keys that begin with the same eight bytes are still told apart. */
static void keys_that_begin_alike_are_others(void **state)
{
    struct fc_core *core = *state;
    struct fc_key a = {{1, [31] = 1}}, b = {{1, [31] = 2}}, c = {{1, [31] = 3}};
    struct fc_peer *second = fc_peer_get(core, &b), *first = fc_peer_get(core, &a);
    assert_ptr_not_equal(first, second);
    assert_ptr_equal(fc_peer_find(core, &a), first);
    assert_ptr_equal(fc_peer_find(core, &b), second);
    assert_null(fc_peer_find(core, &c));
}

/* Strangers that come and go push out one another, not those on whom something hangs. */
static void the_longest_unused_gives_way(void **state)
{
    struct fc_core *core = *state;
    struct fc_session session;
    struct fc_key linked = key_of(1), wanted = key_of(2), avoided = key_of(3), unused = key_of(4);
    fc_peer_get(core, &linked)->session = &session;
    fc_peer_get(core, &wanted)->wanted = true;
    fc_peer_get(core, &avoided)->avoid_until_us = UINT64_MAX;
    for (uint32_t i = 4; core->peer_count < FC_PEERS_KEPT; i++) {
        struct fc_key key = key_of(i);
        core->now_us++;
        assert_non_null(fc_peer_get(core, &key));
    }
    struct fc_key next = key_of(1000000);
    assert_non_null(fc_peer_find(core, &unused));
    assert_non_null(fc_peer_get(core, &next));
    assert_int_equal(core->peer_count, FC_PEERS_KEPT);
    assert_null(fc_peer_find(core, &unused));
    assert_non_null(fc_peer_find(core, &linked));
    assert_non_null(fc_peer_find(core, &wanted));
    assert_non_null(fc_peer_find(core, &avoided));
    fc_peer_find(core, &linked)->session = nullptr;
}

static void strikes_double_up_to_a_bound(void **state)
{
    struct fc_core *core = *state;
    struct fc_key key = key_of(1);
    struct fc_peer *peer = fc_peer_get(core, &key);
    for (uint32_t i = 0; i < FC_AVOID_DOUBLINGS_MAX + 4; i++) {
        uint32_t doublings = i < FC_AVOID_DOUBLINGS_MAX ? i : FC_AVOID_DOUBLINGS_MAX;
        fc_peer_strike(core, peer);
        assert_int_equal(peer->avoid_until_us - core->now_us, (uint64_t)FC_AVOID_US << doublings);
    }
    fc_peer_dial_later(core, peer); /* not before it is over */
    assert_int_equal(peer->dial_at_us, peer->avoid_until_us);
}

static struct fc_span dialled(const struct core_peers *peers)
{
    const struct fc_effect *dial = core_node_effect(&peers->node, FC_EFFECT_DIAL);
    return dial ? dial->bytes : (struct fc_span){};
}

/* One of a node's endpoints may be out of reach from here: the next dial takes the next. */
static void endpoints_take_turns(void **state)
{
    struct fc_core *core = *state;
    static const char *const endpoints[] = {"tcp://192.0.2.1:1", "tcp://192.0.2.2:2"};
    struct fc_descriptor descriptor = {
        .federation = all.fed.id,
        .participant = all.peers[0].id,
        .node_key = all.peers[0].node.pub,
        .endpoint_count = 2,
        .endpoints = {fc_span_str("tcp://192.0.2.1:1"), fc_span_str("tcp://192.0.2.2:2")},
        .seq = 1,
        .time_ms = FC_TEST_NOW_MS};
    struct fc_buf body = {}, record = {};
    assert_int_equal(fc_descriptor_body(&descriptor, &body), FC_OK);
    fc_test_sign(FC_RECORD_DESCRIPTOR, &body, &all.peers[0].feed, 1, &record);
    struct fc_peer *peer = fc_peer_get(core, &all.peers[0].node.pub);
    peer->wanted = true;
    peer->dial_at_us = core->now_us;
    fc_peer_run(core);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_DIAL), 0);
    assert_int_equal(peer->dial_at_us, FC_NEVER); /* until its endpoints are known */
    assert_int_equal(fc_replica_add_record(core->config.replica, fc_buf_span(&record)), FC_OK);
    fc_peer_membership(core);
    for (int i = 0; i < 4; i++) {
        fc_effects_clear(&all.node.effects);
        fc_peer_run(core);
        assert_true(peer->dialling);
        assert_true(fc_span_eq(dialled(&all), fc_span_str(endpoints[(i + 1) % 2])));
        fc_peer_dial_later(core, peer);
        core->now_us = peer->dial_at_us;
    }
    fc_buf_finish(&body);
    fc_buf_finish(&record);
}

static void who_is_not_wanted_any_more_is_left_alone(void **state)
{
    struct fc_core *core = *state;
    struct fc_buf record = {};
    fc_test_descriptor(&all.peers[0], &all.peers[0].node, "tcp://192.0.2.1:1", 1, &record);
    assert_int_equal(fc_replica_add_record(core->config.replica, fc_buf_span(&record)), FC_OK);
    fc_buf_finish(&record);
    struct fc_peer *peer = fc_peer_get(core, &all.peers[0].node.pub);
    fc_peer_dial_later(core, peer);
    assert_int_equal(fc_peer_deadline_us(core), FC_NEVER);
    peer->wanted = true;
    core->peers_changed = true;
    assert_int_equal(fc_peer_deadline_us(core), peer->dial_at_us);
    peer->wanted = false;
    core->now_us = peer->dial_at_us;
    fc_peer_run(core);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_DIAL), 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown_in_step)
    const struct CMUnitTest tests[] = {
        TEST(each_key_has_one_peer),        TEST(keys_that_begin_alike_are_others),
        TEST(the_longest_unused_gives_way), TEST(strikes_double_up_to_a_bound),
        TEST(endpoints_take_turns),         TEST(who_is_not_wanted_any_more_is_left_alone),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
