#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/session/cursor.h"
#include "net/session/peer.h"
#include "tests/support/peers_case.h"

enum { EPOCH = 7 };

static int begin(void **state)
{
    core_peers_init(&all, 2, (struct fc_core_config){});
    *state = core_peers_open(&all, 0);
    core_peers_open(&all, 1);
    core_peers_begin(&all);
    return 0;
}

static void stand_at(struct fc_session *session, uint64_t reached)
{
    session->sync = (struct fc_sync){.epoch = EPOCH, .reached = reached, .index = reached};
}

static void a_mark_moves_the_cursor_only_without_a_gap(void **state)
{
    struct fc_session *session = *state;
    static const struct {
        struct fc_wire_mark mark;
        uint64_t reached, index;
        bool needed;
    } cases[] = {
        {{EPOCH, 10, 12}, 12, 12, false}, /* the next ones */
        {{EPOCH, 3, 12}, 12, 12, false},  /* some of them are here already */
        {{EPOCH, 10, 10}, 10, 10, false}, {{EPOCH, 2, 5}, 10, 10, false}, /* it never goes back */
        {{EPOCH, 11, 12}, 10, 12, true}, /* the eleventh was missed */
        {{EPOCH + 1, 0, 4}, 0, 4, true}, /* another log */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        stand_at(session, 10);
        fc_cursor_mark(all.node.core, session, &cases[i].mark);
        assert_int_equal(session->sync.reached, cases[i].reached);
        assert_int_equal(session->sync.index, cases[i].index);
        assert_int_equal(session->sync.needed, cases[i].needed);
        assert_int_equal(session->sync.epoch, cases[i].mark.epoch);
        assert_int_equal(fc_cursor_is_synced(session), !cases[i].needed);
    }
}

/* What came by push above a gap need not be asked for again once the gap is closed. */
static void a_closed_gap_takes_what_came_above_it(void **state)
{
    struct fc_session *session = *state;
    for (uint64_t next = 14; next <= 15; next++) {
        stand_at(session, 10);
        fc_cursor_mark(all.node.core, session, &(struct fc_wire_mark){EPOCH, 15, 18});
        fc_cursor_mark(all.node.core, session, &(struct fc_wire_mark){EPOCH, 18, 20});
        session->sync.state = FC_SYNC_ASKED;
        session->sync.page_next = next;
        fc_cursor_answered(all.node.core, session);
        assert_int_equal(session->sync.reached, next == 15 ? 20 : 14);
        assert_int_equal(session->sync.needed, next != 15);
        assert_int_equal(session->sync.state, FC_SYNC_IDLE);
    }
}

/* A second gap above the first: only what follows the last one without a hole counts. */
static void a_second_gap_is_not_passed_over(void **state)
{
    struct fc_session *session = *state;
    stand_at(session, 10);
    fc_cursor_mark(all.node.core, session, &(struct fc_wire_mark){EPOCH, 12, 13});
    fc_cursor_mark(all.node.core, session, &(struct fc_wire_mark){EPOCH, 15, 18});
    session->sync.page_next = 12;
    fc_cursor_answered(all.node.core, session);
    assert_int_equal(session->sync.reached, 12);
    assert_true(session->sync.needed);
}

static void an_answer_that_will_not_do_moves_nothing(void **state)
{
    struct fc_session *session = *state;
    stand_at(session, 10);
    session->sync.index = session->sync.page_next = 30;
    session->sync.again = true;
    session->sync.compare_first = true;
    fc_cursor_answered(all.node.core, session);
    assert_int_equal(session->sync.reached, 10);
    assert_true(session->sync.needed);
    assert_true(session->sync.compare_first);
}

static void it_goes_back_below_what_may_be_missing(void **state)
{
    struct fc_session *session = *state;
    static const struct {
        uint64_t index, reached;
        enum fc_sync_state state;
        bool again, compare_first;
    } cases[] = {
        {95, 94, FC_SYNC_IDLE, false, false}, /* a few rows: their pages are short */
        {20, 19, FC_SYNC_IDLE, false, true},  /* many */
        {101, 100, FC_SYNC_IDLE, false, false},
        {0, 100, FC_SYNC_IDLE, false, false}, /* it is not in the log */
        {95, 94, FC_SYNC_ASKED, true, false}, /* the answer begins too high up */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        stand_at(session, 100);
        session->sync.state = cases[i].state;
        fc_cursor_rewind(session, cases[i].index);
        assert_int_equal(session->sync.reached, cases[i].reached);
        assert_int_equal(session->sync.again, cases[i].again);
        assert_int_equal(session->sync.compare_first, cases[i].compare_first);
        assert_true(session->sync.needed);
    }
}

static void all_begin_anew_and_so_do_those_to_come(void **state)
{
    struct fc_session *session = *state, *other = core_peers_session(&all, 1);
    struct fc_peer *peer = fc_peer_get(all.node.core, &all.self.node.pub);
    assert_non_null(peer);
    peer->cursor_epoch = EPOCH;
    peer->cursor_index = 40;
    stand_at(session, 10);
    session->sync.state = FC_SYNC_COMPARING;
    stand_at(other, 20);
    other->state = FC_SESSION_CHARTERS; /* it has no cursor yet */
    fc_cursor_restart_all(all.node.core);
    assert_int_equal(session->sync.reached, 0);
    assert_true(session->sync.needed && session->sync.again && session->sync.compare_first);
    assert_int_equal(other->sync.reached, 20);
    assert_false(other->sync.needed);
    assert_int_equal(peer->cursor_epoch, 0);
    other->state = FC_SESSION_OPEN;
    session->sync.state = FC_SYNC_IDLE;
}

static void in_sync_is_noted_with_its_time(void **state)
{
    struct fc_session *session = *state;
    stand_at(session, 10);
    session->synced_ms = all.node.core->synced_ms = 0;
    session->sync.state = FC_SYNC_ASKED;
    fc_cursor_note_synced(all.node.core, session);
    assert_int_equal(session->synced_ms, 0);
    session->sync.auditing = true; /* nothing was found lacking so far */
    fc_cursor_note_synced(all.node.core, session);
    assert_int_equal(session->synced_ms, all.node.core->wall_ms);
    assert_int_equal(all.node.core->synced_ms, all.node.core->wall_ms);
    session->sync = (struct fc_sync){};
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_mark_moves_the_cursor_only_without_a_gap, begin,
                                        peers_teardown_in_step),
        cmocka_unit_test_setup_teardown(a_closed_gap_takes_what_came_above_it, begin,
                                        peers_teardown_in_step),
        cmocka_unit_test_setup_teardown(a_second_gap_is_not_passed_over, begin,
                                        peers_teardown_in_step),
        cmocka_unit_test_setup_teardown(an_answer_that_will_not_do_moves_nothing, begin,
                                        peers_teardown_in_step),
        cmocka_unit_test_setup_teardown(it_goes_back_below_what_may_be_missing, begin,
                                        peers_teardown_in_step),
        cmocka_unit_test_setup_teardown(all_begin_anew_and_so_do_those_to_come, begin,
                                        peers_teardown_in_step),
        cmocka_unit_test_setup_teardown(in_sync_is_noted_with_its_time, begin,
                                        peers_teardown_in_step),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
