/* What `status` and `peers` show. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/session/pending.h"
#include "tests/support/peers_case.h"

static int begin(void **state)
{
    core_peers_init(&all, 3, (struct fc_core_config){});
    *state = core_peers_open(&all, 0);
    return 0;
}

static struct fc_core_status status(void)
{
    struct fc_core_status now;
    fc_core_get_status(all.node.core, &now);
    return now;
}

static struct fc_peer_info peer(size_t at)
{
    struct fc_peer_info info;
    fc_core_peer_at(all.node.core, at, &info);
    return info;
}

static void links_come_before_dials(void **state)
{
    (void)state;
    struct fc_buf record = {};
    core_node_link_up(&all.node, 2, &all.peers[1].node.pub, true); /* it has not said hello */
    fc_test_descriptor(&all.peers[2], &all.peers[2].node, "tcp://192.0.2.1:1", 1, &record);
    assert_int_equal(fc_test_add(&all.node.store, &record), FC_OK);
    fc_buf_finish(&record);
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
    all.node.now_us += 3 * (uint64_t)FC_SECOND_US; /* the view gives the other end time to dial */
    core_node_tick(&all.node);
    assert_int_equal(fc_core_peer_count(all.node.core), 3);
    static const enum fc_peer_state states[] = {FC_PEER_OPEN, FC_PEER_GREETING, FC_PEER_DIALLING};
    for (size_t i = 0; i < 3; i++) {
        struct fc_peer_info info = peer(i);
        assert_int_equal(info.state, states[i]);
        assert_true(fc_key_eq(&info.key, &all.peers[i].node.pub));
        assert_true(fc_hash_eq(&info.participant, &all.peers[i].id));
    }
    assert_int_equal(status().open, 1);
    assert_int_equal(status().dialling, 1);
}

static void being_behind_is_counted(void **state)
{
    struct fc_session *session = *state;
    assert_true(peer(0).in_sync);
    assert_int_equal(status().in_sync_with, 1);
    session->sync.index = 12;
    session->sync.reached = 4;
    assert_int_equal(peer(0).behind, 8);
    session->sync.needed = true;
    assert_false(peer(0).in_sync);
    assert_int_equal(status().in_sync_with, 0);
    session->sync.reached = 20; /* pushes came that the peer has not told of otherwise */
    assert_int_equal(peer(0).behind, 0);
}

static void a_link_that_leaves_is_not_active(void **state)
{
    struct fc_session *session = *state;
    assert_true(peer(0).active);
    session->leaving = true;
    assert_false(peer(0).active);
}

static void missing_contents_are_counted(void **state)
{
    (void)state;
    struct core_peers_hold hold;
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], "urn:1", "{}");
    struct fc_wire delta = core_peers_delta(&all, 0, &hold);
    delta.delta.contents = (struct fc_wire_list){};
    assert_int_equal(status().contents_wanted, 0);
    core_peers_hear(&all, 0, &delta);
    assert_int_equal(status().contents_wanted, 1);
    assert_int_equal(status().changed_us, all.node.now_us);
    core_peers_hold_finish(&hold);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(links_come_before_dials),
        TEST(being_behind_is_counted),
        TEST(a_link_that_leaves_is_not_active),
        TEST(missing_contents_are_counted),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
