/* Links between hubs and dial-only nodes. The test's parties have no endpoints. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/core/hub_failure_detector.h"
#include "net/session/table.h"
#include "tests/support/peers_case.h"

enum { LINKS = 4 };

static int begin(void **state)
{
    (void)state;
    core_peers_init(&all, CORE_PEERS_MAX,
                    (struct fc_core_config){.spread = &core_peers_spread, .links_max = LINKS});
    return 0;
}

static struct fc_session *dial(uint32_t at)
{
    struct fc_wire hello = core_node_hello(&all.fed, &all.peers[at]);
    core_node_link_up(&all.node, at + 1, &all.peers[at].node.pub, false);
    core_peers_hear(&all, at, &hello);
    assert_int_equal(core_peers_session(&all, at)->state, FC_SESSION_OPEN);
    return core_peers_session(&all, at);
}

static void next_deadline(void)
{
    uint64_t deadline_us = fc_core_deadline_us(all.node.core);
    if (deadline_us > all.node.now_us)
        all.node.now_us = deadline_us;
    core_node_tick(&all.node);
}

static uint64_t seconds_until_closed(void)
{
    uint64_t from_us = all.node.now_us;
    while (core_peers_session(&all, 0) && all.node.now_us - from_us < 100ULL * FC_SECOND_US)
        next_deadline();
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_SILENT));
    return (all.node.now_us - from_us) / FC_SECOND_US;
}

static void a_silent_hub_is_left_with_growing_patience(void **state)
{
    (void)state;
    dial(0);
    assert_int_equal(seconds_until_closed(), 6);
    dial(0);
    assert_int_equal(seconds_until_closed(), 9);
    dial(0);
    assert_int_equal(seconds_until_closed(), 15);
    all.node.now_us += FC_PROBE_MEMORY_US;
    dial(0);
    assert_int_equal(seconds_until_closed(), 6);
}

static void a_hub_that_answers_keeps_its_link(void **state)
{
    (void)state;
    struct fc_wire ping;
    uint32_t pings = 0;
    dial(0);
    for (uint64_t end_us = all.node.now_us + (30ULL * FC_SECOND_US); all.node.now_us < end_us;) {
        next_deadline();
        if (core_node_sent(&all.node, FC_WIRE_PING, &ping)) {
            struct fc_wire pong = {.kind = FC_WIRE_PONG,
                                   .ping = {.nonce = ping.ping.nonce, .mark = {1, 0, 0}}};
            core_peers_hear(&all, 0, &pong);
            pings++;
        }
    }
    assert_non_null(core_peers_session(&all, 0));
    assert_in_range(pings, 10, 15);
}

static void a_pause_of_this_node_does_not_close_the_link(void **state)
{
    (void)state;
    dial(0);
    all.node.now_us += 20ULL * FC_SECOND_US;
    core_node_tick(&all.node);
    core_node_tick(&all.node);
    assert_non_null(core_peers_session(&all, 0));
}

static void a_full_link_waits_for_regular_pings(void **state)
{
    (void)state;
    dial(0);
    struct fc_event blocked = {.kind = FC_EVENT_BLOCKED, .link = 1};
    assert_int_equal(core_node_step(&all.node, blocked), FC_OK);
    assert_int_equal(seconds_until_closed(), 51);
}

static void inbound_links_are_not_probed(void **state)
{
    (void)state;
    core_peers_open(&all, 0);
    assert_in_range(seconds_until_closed(), 30, 50);
}

static void dial_only_nodes_leave_room_for_others(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < LINKS - 1; i++)
        core_peers_open(&all, i);
    core_node_link_up(&all.node, LINKS, &all.peers[LINKS - 1].node.pub, true);
    assert_true(core_peers_left(&all, LINKS - 1, FC_GOODBYE_BUSY));
    dial(LINKS);
}

static void idle_sessions_are_skipped(void **state)
{
    (void)state;
    core_peers_open(&all, 2);
    core_peers_open(&all, 0);
    struct fc_session *last = core_peers_open(&all, 1);
    assert_null(fc_sessions_next_awake(all.node.core, 0));
    struct fc_event down = {.kind = FC_EVENT_LINK_DOWN, .link = 3};
    assert_int_equal(core_node_step(&all.node, down), FC_OK);
    assert_null(fc_session_find(all.node.core, 3));
    assert_ptr_equal(fc_session_find(all.node.core, 2), last);
    fc_session_wake(last);
    assert_ptr_equal(fc_sessions_next_awake(all.node.core, 0), last);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(a_silent_hub_is_left_with_growing_patience),
        TEST(a_hub_that_answers_keeps_its_link),
        TEST(a_pause_of_this_node_does_not_close_the_link),
        TEST(a_full_link_waits_for_regular_pings),
        TEST(inbound_links_are_not_probed),
        TEST(dial_only_nodes_leave_room_for_others),
        TEST(idle_sessions_are_skipped),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
