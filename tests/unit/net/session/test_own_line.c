#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/session/line.h"
#include "tests/support/peers_case.h"

enum { TICK_US = FC_SECOND_US / 5 };

static uint64_t unread_bytes;

/* A long message arrives from peer 0 at this rate. The other peers send nothing. */
static void receive_part(uint64_t bytes_per_s, uint64_t for_us)
{
    for (uint64_t passed_us = 0; passed_us < for_us; passed_us += TICK_US) {
        all.node.now_us += TICK_US;
        unread_bytes += bytes_per_s / 5;
        const struct fc_event event = {
            .kind = FC_EVENT_PROGRESS, .link = 1, .unread_bytes = unread_bytes};
        assert_int_equal(core_node_step(&all.node, event), FC_OK);
    }
}

static int begin(void **state)
{
    unread_bytes = 0;
    peers_setup(state);
    core_peers_open(&all, 1);
    return 0;
}

static void the_rate_counts_each_byte_once(void **state)
{
    struct fc_core *core = all.node.core;
    receive_part(30000, UINT64_C(3) * FC_SECOND_US);
    assert_int_equal(fc_line_rate(core), 30000);
    fc_line_note_message(core, *state, unread_bytes + 500, true);
    assert_int_equal(fc_line_rate(core), 30500);
    fc_line_note_message(core, *state, 700, false);
    assert_int_equal(fc_line_rate(core), 30500);

    core->now_us += UINT64_C(2) * FC_SECOND_US;
    assert_int_equal(fc_line_rate(core), 0);
    assert_true(fc_line_is_idle(core));
    assert_int_equal(fc_line_peak(core), 30500);
    core->now_us += FC_LINE_MEMORY_US;
    assert_int_equal(fc_line_peak(core), 0);
    assert_false(fc_line_is_slow(core));
}

static void a_full_line_excuses_silence_for_a_limited_time(void **state)
{
    (void)state;
    receive_part(30000, FC_LINE_EXCUSE_US - (UINT64_C(5) * FC_SECOND_US));
    assert_non_null(core_peers_session(&all, 1));
    receive_part(30000, UINT64_C(20) * FC_SECOND_US);
    assert_null(core_peers_session(&all, 1));
}

static void a_trickle_keeps_only_its_own_link(void **state)
{
    (void)state;
    receive_part(FC_LINE_BUSY_BYTES_PER_S / 2, UINT64_C(55) * FC_SECOND_US);
    assert_non_null(core_peers_session(&all, 0));
    assert_null(core_peers_session(&all, 1));
}

/* Asks whether the line has room for peer 1, whose answer to an echo takes this long. */
static bool has_room_after_echo(uint64_t took_us)
{
    struct fc_session *session = core_peers_session(&all, 1);
    struct fc_wire ping;
    receive_part(30000, TICK_US);
    (void)fc_line_has_room_for(core_peers_begin(&all), session);
    core_peers_end(&all);
    assert_true(core_node_sent(&all.node, FC_WIRE_PING, &ping));
    const struct fc_wire pong = {.kind = FC_WIRE_PONG,
                                 .ping = {.nonce = ping.ping.nonce, .mark = {.epoch = 1}}};
    receive_part(30000, took_us / TICK_US * TICK_US);
    all.node.now_us += took_us % TICK_US;
    core_peers_hear(&all, 1, &pong);
    return session->echo.prompt_count >= FC_ECHOES;
}

static void three_prompt_echoes_show_room(void **state)
{
    (void)state;
    receive_part(30000, FC_SECOND_US);
    assert_false(has_room_after_echo(30000));
    assert_false(has_room_after_echo(90000));
    assert_true(has_room_after_echo(40000));
    assert_true(fc_line_has_room_for(core_peers_begin(&all), core_peers_session(&all, 1)));
    core_peers_end(&all);
}

/* The echoes that are sent ever later during one long message. */
static void a_queue_that_drains_shows_no_room(void **state)
{
    (void)state;
    receive_part(30000, FC_SECOND_US);
    assert_false(has_room_after_echo(450000));
    assert_false(has_room_after_echo(250000));
    assert_false(has_room_after_echo(50000));
    assert_false(has_room_after_echo(450000));
}

static void a_standing_queue_shows_no_room(void **state)
{
    (void)state;
    receive_part(30000, FC_SECOND_US);
    for (int i = 0; i <= FC_ECHOES; i++)
        assert_false(has_room_after_echo(800000));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(the_rate_counts_each_byte_once),
        TEST(a_full_line_excuses_silence_for_a_limited_time),
        TEST(a_trickle_keeps_only_its_own_link),
        TEST(three_prompt_echoes_show_room),
        TEST(a_queue_that_drains_shows_no_room),
        TEST(a_standing_queue_shows_no_room),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
