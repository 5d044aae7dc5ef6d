#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/exchange/sync.h"
#include "net/session/cursor.h"
#include "net/session/peer.h"
#include "tests/support/peers_case.h"

enum { EPOCH = 1 }; /* of the peers' hellos */

static int begin(void **state)
{
    core_peers_init(&all, CORE_PEERS_MAX, (struct fc_core_config){});
    *state = core_peers_open(&all, 0);
    return 0;
}

/* A ping shows that arrivals 6 to 10 were missed, of which the cursor is at 5. */
static void miss_something(uint32_t at)
{
    struct fc_wire ping = {.kind = FC_WIRE_PING, .ping = {.mark = {EPOCH, 10, 10}}};
    struct fc_sync *sync = &core_peers_session(&all, at)->sync;
    sync->reached = 5;
    sync->compare_first = false;
    core_peers_hear(&all, at, &ping);
}

static void a_gap_is_asked_for_from_the_cursor_on(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire sync;
    miss_something(0);
    assert_true(core_node_sent(&all.node, FC_WIRE_SYNC, &sync));
    assert_int_equal(sync.sync.epoch, EPOCH);
    assert_int_equal(sync.sync.after, 5);
    struct fc_wire page = {.kind = FC_WIRE_PAGE, .page = {.epoch = EPOCH, .next = 8, .index = 10}};
    core_peers_hear(&all, 0, &page);
    assert_true(core_node_sent(&all.node, FC_WIRE_SYNC, &sync)); /* there is more */
    assert_int_equal(sync.sync.after, 8);
    page.page.next = 10;
    core_peers_hear(&all, 0, &page);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_SYNC), 0);
    assert_true(fc_cursor_is_synced(session));
}

static struct fc_wire page_of(struct fc_buf *rows, uint64_t index, uint64_t next)
{
    struct fc_wire_row row = {.index = index,
                              .record = fc_buf_span(&all.peers[1].certificate_record)};
    fc_wire_put_row(rows, &row);
    return (struct fc_wire){
        .kind = FC_WIRE_PAGE,
        .page = {.epoch = EPOCH, .next = next, .index = 10, .rows = {1, fc_buf_span(rows)}}};
}

static void a_page_must_fit_what_it_says(void **state)
{
    static const struct {
        uint64_t row, next;
        bool fits;
    } cases[] = {
        {6, 6, true},  {10, 10, true}, {7, 6, false}, /* a row beyond what it covers */
        {0, 6, false},                                /* there is no arrival 0 */
        {5, 5, false}, /* it leads nowhere: the same would be asked for ever */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct fc_buf rows = {};
        begin(state);
        struct fc_wire page = page_of(&rows, cases[i].row, cases[i].next);
        miss_something(0);
        core_peers_hear(&all, 0, &page);
        assert_int_equal(core_peers_left(&all, 0, FC_GOODBYE_PROTOCOL), !cases[i].fits);
        fc_buf_finish(&rows);
        peers_teardown(state);
    }
}

static void a_page_that_nobody_asked_for_is_not_read(void **state)
{
    struct fc_session *session = *state;
    struct fc_buf rows = {};
    struct fc_wire page = page_of(&rows, 9, 1); /* it would not fit */
    core_peers_hear(&all, 0, &page);
    assert_int_equal(session->state, FC_SESSION_OPEN);
    assert_int_equal(session->sync.index, 0);
    fc_buf_finish(&rows);
}

/* The peer began its log anew: nothing that is known of the old one holds. */
static void another_epoch_begins_afresh(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire page = {.kind = FC_WIRE_PAGE, .page = {.epoch = 99, .index = 4}};
    miss_something(0);
    core_peers_hear(&all, 0, &page);
    assert_int_equal(session->sync.epoch, 99);
    assert_int_equal(session->sync.reached, 0);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_COMPARE), 1);
}

static void so_many_are_asked_at_once(void **state)
{
    (void)state;
    for (uint32_t i = 1; i < CORE_PEERS_MAX; i++)
        core_peers_open(&all, i);
    for (uint32_t i = 0; i < CORE_PEERS_MAX; i++) {
        miss_something(i);
        assert_int_equal(core_peers_messages(&all, FC_WIRE_SYNC), i < FC_SYNCS_MAX);
    }
    struct fc_wire page = {.kind = FC_WIRE_PAGE, .page = {.epoch = EPOCH, .next = 10, .index = 10}};
    core_peers_hear(&all, 0, &page);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_SYNC), 1); /* the next has its turn */
}

static void who_does_not_answer_loses_the_link(void **state)
{
    (void)state;
    miss_something(0);
    all.node.now_us += FC_ANSWER_US - 1;
    core_node_tick(&all.node);
    assert_false(core_peers_left(&all, 0, FC_GOODBYE_SILENT));
    all.node.now_us++;
    core_node_tick(&all.node);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_SILENT));
}

/* What waits from a peer must be settled before more of it is taken in. */
static void a_peer_with_much_pending_is_not_asked(void **state)
{
    struct fc_session *session = *state;
    session->pending_bytes = 5 * 1024 * 1024;
    miss_something(0);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_SYNC), 0);
    session->pending_bytes = 0;
    core_node_tick(&all.node);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_SYNC), 1);
}

/* Opens a session again under this hello. */
static struct fc_session *meet_again(const struct fc_wire *hello)
{
    struct fc_event down = {.kind = FC_EVENT_LINK_DOWN, .link = 1};
    assert_int_equal(core_node_step(&all.node, down), FC_OK);
    core_node_link_up(&all.node, 1, &all.peers[0].node.pub, true);
    core_peers_hear(&all, 0, hello);
    return core_peers_session(&all, 0);
}

static void the_cursor_outlives_the_link(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire hello = core_node_hello(&all.fed, &all.peers[0]), sync;
    session->sync.reached = session->sync.index = 7;
    hello.hello.index = 9;
    hello.hello.heads.b[0] = 1; /* a state that was never here */
    session = meet_again(&hello);
    assert_true(core_node_sent(&all.node, FC_WIRE_SYNC, &sync));
    assert_int_equal(sync.sync.after, 7);
    session->sync.reached = 7;
    hello.hello.epoch = 2; /* another log: what is held is compared */
    meet_again(&hello);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_SYNC), 0);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_COMPARE), 1);
    hello.hello.epoch = 3;
    hello.hello.index = 1000; /* next to nothing of it can be here: pages are shorter */
    meet_again(&hello);
    assert_true(core_node_sent(&all.node, FC_WIRE_SYNC, &sync));
    assert_int_equal(sync.sync.after, 0);
}

static void who_holds_the_same_is_not_asked(void **state)
{
    (void)state;
    struct fc_wire hello = core_node_hello(&all.fed, &all.peers[0]), own;
    core_node_link_up(&all.node, 9, &all.peers[1].node.pub, false);
    assert_true(core_node_sent(&all.node, FC_WIRE_HELLO, &own));
    hello.hello.heads = own.hello.heads;
    hello.hello.records = own.hello.records;
    hello.hello.index = 1000;
    struct fc_session *session = meet_again(&hello);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_SYNC), 0);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_COMPARE), 0);
    assert_true(fc_cursor_is_synced(session));
    assert_int_equal(session->sync.reached, 1000);
}

static void an_audit_that_never_ends_does_not_take_every_turn(void **state)
{
    struct fc_session *first = *state, *second = core_peers_open(&all, 1);
    first->sync.compared_us = second->sync.compared_us = 0;
    first->sync.audit = second->sync.audit = false;
    first->sync.state = second->sync.state = FC_SYNC_ASKED;
    first->sync.deadline_us = second->sync.deadline_us = UINT64_MAX;
    struct fc_core *core = core_peers_begin(&all);
    for (int turn = 0; turn < 2; turn++) {
        core->audit_at_us = ++core->now_us;
        fc_sync_run(core);
    }
    core_peers_end(&all);
    assert_true(first->sync.audit);
    assert_true(second->sync.audit);
}

static void a_peer_that_has_just_reconnected_is_audited_last(void **state)
{
    struct fc_session *reconnected = *state, *steady = core_peers_open(&all, 1);
    struct fc_core *core = core_peers_begin(&all);
    steady->opened_us = steady->sync.compared_us = steady->sync.audit_turn_us = ++core->now_us;
    reconnected->opened_us = ++core->now_us;
    reconnected->sync.compared_us = reconnected->sync.audit_turn_us = 0;
    core->audit_at_us = ++core->now_us;
    fc_sync_run(core);
    const uint64_t now_us = core->now_us;
    core_peers_end(&all);
    assert_int_equal(steady->sync.audit_turn_us, now_us);
    assert_int_equal(reconnected->sync.audit_turn_us, 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(a_gap_is_asked_for_from_the_cursor_on),
        cmocka_unit_test(a_page_must_fit_what_it_says),
        TEST(a_page_that_nobody_asked_for_is_not_read),
        TEST(another_epoch_begins_afresh),
        TEST(so_many_are_asked_at_once),
        TEST(who_does_not_answer_loses_the_link),
        TEST(a_peer_with_much_pending_is_not_asked),
        TEST(the_cursor_outlives_the_link),
        TEST(who_holds_the_same_is_not_asked),
        TEST(an_audit_that_never_ends_does_not_take_every_turn),
        TEST(a_peer_that_has_just_reconnected_is_audited_last),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
