/* What a spread may ask of the core, called as a spread would. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/core/internal.h"
#include "net/exchange/push.h"
#include "net/session/pending.h"
#include "tests/support/peers_case.h"

static struct fc_spread_host *host;
static struct fc_key key;

static int begin(void **state)
{
    core_peers_init(&all, 1, (struct fc_core_config){.spread = &core_peers_spread});
    *state = core_peers_open(&all, 0);
    host = &all.node.core->spread->host;
    key = all.peers[0].node.pub;
    fc_test_publish_one(&all.node.store, &all.self, "urn:1", "{\"a\":1}");
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
    core_peers_begin(&all);
    return 0;
}

static struct fc_spread_item own_head(fc_version version)
{
    return (struct fc_spread_item){fc_get_be64(all.self.id.b), version};
}

static struct fc_spread_item record(const struct fc_hash *hash)
{
    return (struct fc_spread_item){fc_get_be64(hash->b), 0};
}

static void an_item_is_held_in_its_version_or_a_newer_one(void **state)
{
    (void)state;
    struct fc_hash none = {{0xee}};
    const struct {
        struct fc_spread_item item;
        bool holds;
    } cases[] = {
        {own_head(fc_version_make(1, 1)), true},
        {own_head(1), true},
        {own_head(fc_version_make(1, 2)), false},
        {{fc_get_be64(all.peers[0].id.b), 1}, false}, /* it never published */
        {{0x1234, 1}, false},
        {record(&all.self.certificate_hash), true},
        {record(&all.fed.charter_hash), true},
        {record(&none), false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        fc_effects_clear(&all.node.effects);
        assert_int_equal(host->holds(host->ctx, &cases[i].item), cases[i].holds);
        assert_int_equal(host->push_item(host->ctx, &key, &cases[i].item, 9), cases[i].holds);
        assert_int_equal(core_peers_effects(&all, FC_EFFECT_SEND), cases[i].holds);
    }
}

static void a_head_goes_with_its_delta_and_contents(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread_item item = own_head(1);
    struct fc_wire delta;
    uint64_t told = session->told;
    assert_true(host->push_item(host->ctx, &key, &item, 0x1207));
    assert_true(core_node_sent(&all.node, FC_WIRE_DELTA, &delta));
    assert_int_equal(delta.delta.tag, 0x1207);
    assert_int_equal(delta.delta.contents.count, 1);
    assert_int_equal(delta.delta.mark.index, told); /* out of turn: the mark stays */
    assert_int_equal(session->told, told);
}

/* Nothing is pushed to a link that takes none, nor beyond what a step may hold. */
static void pushes_have_a_bound(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread_item item = own_head(1);
    session->blocked = true;
    assert_false(host->push_item(host->ctx, &key, &item, 1));
    assert_false(host->announce(host->ctx, &key, fc_span_str("news"), true));
    session->blocked = false;
    all.node.effects.bytes += FC_EFFECTS_BYTES_MAX + 1;
    assert_false(host->push_item(host->ctx, &key, &item, 1));
    assert_false(host->announce(host->ctx, &key, fc_span_str("news"), true));
    all.node.effects.bytes -= FC_EFFECTS_BYTES_MAX + 1;
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_SEND), 0);
    assert_true(session->hole); /* the next mark tells the peer that it missed something */
    assert_true(host->push_item(host->ctx, &key, &item, 1));
}

static void the_last_announcement_moves_the_mark(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire announce;
    session->told = 2;
    host->defer(host->ctx, &key);
    assert_true(session->deferred);
    assert_true(host->announce(host->ctx, &key, fc_span_str("some"), false));
    assert_true(core_node_sent(&all.node, FC_WIRE_ANNOUNCE, &announce));
    assert_int_equal(announce.announce.mark.index, 2);
    fc_effects_clear(&all.node.effects);
    assert_true(host->announce(host->ctx, &key, fc_span_str("the rest"), true));
    assert_true(core_node_sent(&all.node, FC_WIRE_ANNOUNCE, &announce));
    assert_int_equal(announce.announce.mark.prev, 2);
    assert_int_equal(announce.announce.mark.index, all.node.core->seen_index);
    assert_false(session->deferred);
}

static void what_is_deferred_may_be_settled(void **state)
{
    struct fc_session *session = *state;
    for (int known = 0; known < 2; known++) {
        session->told = 2;
        session->hole = false;
        host->defer(host->ctx, &key);
        host->settle(host->ctx, &key, known);
        assert_false(session->deferred);
        assert_int_equal(session->hole, !known); /* left to the cursor, which must hear of it */
        assert_int_equal(session->told, known ? 2 : all.node.core->seen_index);
    }
}

static void what_a_peer_announces_is_remembered(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread_item item = {5, 1};
    host->missing(host->ctx, &key, &item);
    assert_int_equal(session->news_count, 1);
    assert_int_equal(session->pending[0].wait, FC_WAIT_NEWS);
}

static void add_freeze(fc_version last_valid)
{
    struct fc_buf revocation = {};
    fc_test_revocation(&all.self, &all.fed, last_valid, FC_REVOKE_FREEZE, &revocation);
    core_peers_end(&all);
    assert_int_equal(fc_test_add(&all.node.store, &revocation), FC_OK);
    core_peers_begin(&all);
    fc_buf_finish(&revocation);
}

static void an_older_head_is_requested_if_a_freeze_makes_it_better(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread_item worse = own_head(fc_version_make(1, 1));
    struct fc_spread_item best = own_head(fc_version_make(1, 2));
    struct fc_spread_item held = own_head(fc_version_make(1, 3));
    core_peers_end(&all);
    fc_test_publish_one(&all.node.store, &all.self, "urn:2", "{}");
    fc_test_publish_one(&all.node.store, &all.self, "urn:3", "{}");
    core_peers_begin(&all);
    host->ignored(host->ctx, &key, &best);
    assert_int_equal(session->news_count, 0);
    add_freeze(best.version);
    host->ignored(host->ctx, &key, &worse);
    host->ignored(host->ctx, &key, &held);
    assert_int_equal(session->news_count, 0);
    host->ignored(host->ctx, &key, &best);
    assert_int_equal(session->news_count, 1);
    fc_pending_drop_news(all.node.core, session, &held); /* a higher version does not replace it */
    assert_int_equal(session->news_count, 1);
}

static void a_peer_is_dropped_or_punished(void **state)
{
    (void)state;
    host->drop(host->ctx, &key, "does nothing");
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_SILENT));
    assert_int_equal(all.node.core->spread->closed, 1); /* before the call returned */
    fc_effects_clear(&all.node.effects);
    host->punish(host->ctx, &key, "lies"); /* it is gone */
    host->send(host->ctx, &key, fc_span_str("hello"));
    host->defer(host->ctx, &key);
    (host->skip)(host->ctx, &key); /* cmocka has a macro of that name */
    host->settle(host->ctx, &key, true);
    assert_false(host->announce(host->ctx, &key, fc_span_str("news"), true));
    assert_int_equal(host->round_trip_us(host->ctx, &key), 0);
    assert_int_equal(all.node.effects.count, 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown_in_step)
    const struct CMUnitTest tests[] = {
        TEST(an_item_is_held_in_its_version_or_a_newer_one),
        TEST(a_head_goes_with_its_delta_and_contents),
        TEST(pushes_have_a_bound),
        TEST(the_last_announcement_moves_the_mark),
        TEST(what_is_deferred_may_be_settled),
        TEST(what_a_peer_announces_is_remembered),
        TEST(an_older_head_is_requested_if_a_freeze_makes_it_better),
        TEST(a_peer_is_dropped_or_punished),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
