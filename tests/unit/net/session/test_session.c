#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "net/session/peer.h"
#include "net/session/session.h"
#include "tests/support/child.h"
#include "tests/support/peers_case.h"

static int begin(void **state)
{
    core_peers_init(&all, 1, (struct fc_core_config){});
    *state = core_peers_open(&all, 0);
    core_peers_begin(&all);
    return 0;
}

static struct fc_wire more(uint64_t id)
{
    return (struct fc_wire){.kind = FC_WIRE_MORE, .more = {.id = id, .credit = 1}};
}

/* In the order in which they leave. */
static uint64_t id_of(size_t at)
{
    struct fc_wire message;
    assert_true(at < all.node.effects.count);
    assert_int_equal(all.node.effects.list[at].kind, FC_EFFECT_SEND);
    assert_int_equal(fc_wire_decode(all.node.effects.list[at].bytes, &message), FC_OK);
    assert_int_equal(message.kind, FC_WIRE_MORE);
    return message.more.id;
}

static void refuse(struct fc_session *session, const struct fc_wire *message)
{
    struct fc_buf bytes = {};
    assert_int_equal(fc_wire_encode(message, &bytes), FC_OK);
    fc_session_blocked(all.node.core, session, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
}

static int move(void *context)
{
    const int *states = context;
    struct fc_session session = {.state = (enum fc_session_state)states[0]};
    if (!freopen("/dev/null", "w", stderr)) /* what the assertion says */
        return CHILD_SKIPPED;
    fc_session_move(&session, (enum fc_session_state)states[1]);
    return CHILD_OK;
}

static void only_declared_states_follow(void **state)
{
    static const char *const follows[] = {
        [FC_SESSION_GREETING] = "-+++",
        [FC_SESSION_CHARTERS] = "--++",
        [FC_SESSION_OPEN] = "---+",
        [FC_SESSION_CLOSED] = "----",
    };
    (void)state;
    for (int i = 0; i < 16; i++) {
        int states[] = {i / 4, i % 4};
        bool allowed = follows[states[0]][states[1]] == '+';
        assert_int_equal(child_run(move, states) == CHILD_OK, allowed);
    }
}

/* A link that takes nothing costs a bounded outbox, then the link. */
static void a_reader_that_never_reads_is_let_go(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire message = more(1);
    refuse(session, &message);
    for (uint32_t i = 1; i < FC_OUTBOX_MAX; i++)
        fc_session_send(all.node.core, session, &message);
    assert_int_equal(session->outbox_count, FC_OUTBOX_MAX);
    assert_int_equal(session->state, FC_SESSION_OPEN);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_SEND), 0);
    fc_session_send(all.node.core, session, &message);
    assert_int_equal(session->state, FC_SESSION_CLOSED);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_CLOSE), 1);
}

static void the_outbox_has_a_bound_in_bytes_too(void **state)
{
    struct fc_session *session = *state;
    fc_session_blocked(all.node.core, session, (struct fc_span){});
    for (uint32_t i = 0; i <= FC_OUTBOX_BYTES_MAX / FC_FRAME_BYTES_MAX; i++) {
        struct fc_buf large = {};
        assert_int_equal(session->state, FC_SESSION_OPEN);
        memset(fc_buf_extend(&large, FC_FRAME_BYTES_MAX), 0, FC_FRAME_BYTES_MAX);
        fc_session_send_bytes(all.node.core, session, &large);
        assert_null(large.data); /* taken over, whatever became of it */
    }
    assert_int_equal(session->state, FC_SESSION_CLOSED);
}

/* Refused messages come back one by one, while newer ones are kept already. */
static void what_was_refused_goes_out_first_and_in_order(void **state)
{
    struct fc_session *session = *state;
    static const uint64_t order[] = {1, 2, 3, 4, 5};
    struct fc_wire messages[] = {more(1), more(2), more(3), more(4), more(5)};
    refuse(session, &messages[0]);
    fc_session_send(all.node.core, session, &messages[3]);
    refuse(session, &messages[1]);
    fc_session_send(all.node.core, session, &messages[4]);
    refuse(session, &messages[2]);
    fc_session_writable(all.node.core, session);
    assert_int_equal(all.node.effects.count, 5);
    for (size_t i = 0; i < 5; i++)
        assert_int_equal(id_of(i), order[i]);
    assert_int_equal(session->outbox_count, 0);
    assert_int_equal(session->outbox_bytes, 0);
}

/* By the time the link takes messages again a push is likely superseded: its cursor finds it. */
static void pushes_are_not_kept(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire pushes[] = {{.kind = FC_WIRE_RECORD, .record = {.record = fc_span_str("r")}},
                               {.kind = FC_WIRE_DELTA, .delta = {.delta = fc_span_str("d")}}};
    for (int i = 0; i < 2; i++) {
        session->hole = false;
        session->deferred = true;
        session->told = 0;
        refuse(session, &pushes[i]);
        assert_int_equal(session->outbox_count, 0);
        assert_true(session->hole); /* the next mark shows that something is missing */
        assert_false(session->deferred);
        assert_int_equal(session->told, all.node.core->seen_index);
    }
}

/* Only what is dropped is to be made up for: one ping that waits is enough. */
static void a_refused_ping_makes_no_other(void **state)
{
    (void)state;
    core_peers_end(&all);
    struct fc_wire ping = {.kind = FC_WIRE_PING, .ping = {.nonce = 1}};
    struct fc_buf bytes = {};
    assert_int_equal(fc_wire_encode(&ping, &bytes), FC_OK);
    for (int round = 0; round < 3; round++) {
        struct fc_event event = {.kind = FC_EVENT_BLOCKED, .link = 1, .bytes = fc_buf_span(&bytes)};
        assert_int_equal(core_node_step(&all.node, event), FC_OK);
        event = (struct fc_event){.kind = FC_EVENT_WRITABLE, .link = 1};
        assert_int_equal(core_node_step(&all.node, event), FC_OK);
        assert_int_equal(core_peers_effects(&all, FC_EFFECT_SEND), 1);
    }
    fc_buf_finish(&bytes);
    core_peers_begin(&all);
}

static void a_goodbye_overtakes_and_is_the_last_word(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire message = more(1);
    refuse(session, &message);
    fc_session_close(all.node.core, session, FC_GOODBYE_BUSY, "enough");
    fc_session_send(all.node.core, session, &message);
    fc_session_close(all.node.core, session, FC_GOODBYE_SILENT, "again");
    fc_session_punish(all.node.core, session, "and again");
    fc_session_lost(all.node.core, session);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_BUSY));
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_SEND), 1);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_CLOSE), 1);
    assert_int_equal(session->peer->strikes, 0);
    assert_null(fc_session_find(all.node.core, 1));
    assert_null(fc_session_of(all.node.core, &all.peers[0].node.pub));
}

static void who_is_punished_is_avoided(void **state)
{
    struct fc_session *session = *state;
    fc_session_punish(all.node.core, session, "a lie");
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_INVALID));
    assert_int_equal(session->peer->strikes, 1);
    assert_int_equal(session->peer->avoid_until_us, all.node.now_us + FC_AVOID_US);
}

/* A fault of our own, and no reason to lose the link over it. */
static void a_message_beyond_a_frame_stays_here(void **state)
{
    struct fc_session *session = *state;
    struct fc_buf large = {};
    memset(fc_buf_extend(&large, FC_FRAME_BYTES_MAX), 0, FC_FRAME_BYTES_MAX);
    struct fc_wire message = {.kind = FC_WIRE_VIEW, .opaque = {fc_buf_span(&large)}};
    fc_session_send(all.node.core, session, &message);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_SEND), 0);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_LOG), 1);
    assert_int_equal(all.node.core->err, FC_OK);
    assert_int_equal(session->state, FC_SESSION_OPEN);
    fc_buf_finish(&large);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown_in_step)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_declared_states_follow),
        TEST(a_reader_that_never_reads_is_let_go),
        TEST(the_outbox_has_a_bound_in_bytes_too),
        TEST(what_was_refused_goes_out_first_and_in_order),
        TEST(pushes_are_not_kept),
        TEST(a_refused_ping_makes_no_other),
        TEST(a_goodbye_overtakes_and_is_the_last_word),
        TEST(who_is_punished_is_avoided),
        TEST(a_message_beyond_a_frame_stays_here),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
