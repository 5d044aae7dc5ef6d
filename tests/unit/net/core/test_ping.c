#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/core/ping.h"
#include "tests/support/peers_case.h"

enum { EPOCH = 1 }; /* of the peers' hellos */

static int begin(void **state)
{
    core_peers_init(&all, 1, (struct fc_core_config){.spread = &core_peers_spread});
    *state = core_peers_open(&all, 0);
    return 0;
}

/* At the time of the next ping. */
static struct fc_wire next_ping(struct fc_session *session)
{
    struct fc_wire ping;
    all.node.now_us = session->ping_at_us;
    core_node_tick(&all.node);
    assert_true(core_node_sent(&all.node, FC_WIRE_PING, &ping));
    return ping;
}

static void answer(const struct fc_wire *ping, uint64_t after_us)
{
    struct fc_wire pong = {.kind = FC_WIRE_PONG,
                           .ping = {.nonce = ping->ping.nonce, .mark = {EPOCH, 0, 0}}};
    all.node.now_us += after_us;
    core_peers_hear(&all, 0, &pong);
}

static void round_trips_are_measured_in_the_mean(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire ping = next_ping(session);
    answer(&ping, 8000);
    assert_int_equal(session->round_trip_us, 8000);
    ping = next_ping(session);
    answer(&ping, 16000);
    assert_int_equal(session->round_trip_us, 9000); /* an eighth of the way */
    ping = next_ping(session);
    answer(&ping, 4000000); /* the link is full */
    ping = next_ping(session);
    answer(&ping, 9000); /* and free again */
    assert_int_equal(session->round_trip_us, 9000);
    ping = next_ping(session);
    ping.ping.nonce++;
    answer(&ping, 100); /* of no ping */
    assert_int_equal(session->round_trip_us, 9000);
    answer(&ping, 100);
    assert_true(session->ping_under_way);
}

static void three_without_an_answer_are_enough(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire ping = next_ping(session);
    for (int i = 1; i < FC_PINGS_LOST_MAX; i++)
        ping = next_ping(session);
    answer(&ping, 1000); /* one answer makes up for all */
    for (int i = 0; i < FC_PINGS_LOST_MAX; i++)
        next_ping(session);
    all.node.now_us = session->ping_at_us;
    core_node_tick(&all.node);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_SILENT));
}

static void a_ping_is_answered_with_its_nonce(void **state)
{
    (void)state;
    struct fc_wire ping = {.kind = FC_WIRE_PING, .ping = {.nonce = 77, .mark = {EPOCH, 0, 0}}};
    struct fc_wire pong;
    core_peers_hear(&all, 0, &ping);
    assert_true(core_node_sent(&all.node, FC_WIRE_PONG, &pong));
    assert_int_equal(pong.ping.nonce, 77);
    assert_int_equal(pong.ping.mark.index, fc_replica_arrival_mark(all.node.store.replica).index);
}

/* The spread pushed nothing: the mark has to say at once that there is something. */
static void a_hole_is_shown_at_once(void **state)
{
    (void)state;
    struct fc_wire ping;
    uint64_t before = fc_replica_arrival_mark(all.node.store.replica).index;
    fc_test_publish_one(&all.node.store, &all.self, "urn:1", "{}");
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
    assert_true(core_node_sent(&all.node, FC_WIRE_PING, &ping));
    assert_int_equal(ping.ping.mark.prev, before + 1); /* which the peer has not reached */
    assert_int_equal(ping.ping.mark.index, before + 1);
    core_node_tick(&all.node);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_PING), 0);
}

/* What is still to be announced stays above the marks, or the peer would take it for here. */
static void a_mark_waits_for_announcements(void **state)
{
    struct fc_session *session = *state;
    uint64_t told = session->told;
    session->deferred = true;
    fc_test_publish_one(&all.node.store, &all.self, "urn:1", "{}");
    struct fc_wire ping = next_ping(session);
    assert_int_equal(ping.ping.mark.prev, told);
    assert_int_equal(ping.ping.mark.index, told);
    session->deferred = false;
    answer(&ping, 1);
    ping = next_ping(session);
    assert_int_equal(ping.ping.mark.prev, told);
    assert_int_equal(ping.ping.mark.index, told + 1);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(round_trips_are_measured_in_the_mean), TEST(three_without_an_answer_are_enough),
        TEST(a_ping_is_answered_with_its_nonce),    TEST(a_hole_is_shown_at_once),
        TEST(a_mark_waits_for_announcements),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
