/* The signing gate of one node, among simulated peers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/core/clock_skew.h"
#include "net/core/offered_heads.h"
#include "net/core/signing_gate.h"
#include "sim/world/priv.h"
#include "tests/support/inside.h"
#include "tests/support/world.h"

enum { PARIS, BERLIN, OSLO, ROME };
static constexpr uint64_t second_us = 1000000;
static constexpr uint64_t minute_us = 60000000;
static constexpr uint64_t hour_us = 3600000000;
static constexpr int64_t minute_ms = 60000;
static constexpr int64_t hour_ms = 3600000;
static constexpr int64_t day_ms = 86400000;

static struct {
    struct fc_world *world;
    struct fc_gate gate; /* of paris */
    bool is_oslo_unreachable;
    unsigned clock_messages;
} all;

static bool watch_message(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message)
{
    struct fc_wire wire;
    (void)ctx;
    if (all.is_oslo_unreachable && all.gate.is_running && from + to == PARIS + OSLO)
        return false;
    if (fc_wire_decode(fc_buf_span(message), &wire) != FC_OK)
        return true;
    all.clock_messages += wire.kind == FC_WIRE_CLOCK;
    return true;
}

static uint64_t wall_ms(void)
{
    return fc_world_wall_ms(all.world, all.world->nodes[PARIS]);
}

static uint64_t true_ms(void)
{
    return FC_WORLD_EPOCH_MS + (fc_world_now_us(all.world) / 1000);
}

static void run(uint64_t for_us)
{
    const uint64_t step_us = for_us > minute_us ? second_us : second_us / 10;
    for (uint64_t spent_us = 0; spent_us < for_us; spent_us += step_us) {
        fc_gate_update(&all.gate, fc_world_core(all.world, PARIS), fc_world_now_us(all.world),
                       wall_ms());
        fc_world_run(all.world, step_us);
    }
}

static struct fc_gate_verdict check(enum fc_gate_work work)
{
    return fc_gate_check(&all.gate, work, fc_world_now_us(all.world), wall_ms());
}

static enum fc_gate_state gate_state(void)
{
    return check(FC_GATE_UNATTENDED).state;
}

static enum fc_clock_view clock_view(void)
{
    return fc_gate_clock(&all.gate, fc_world_now_us(all.world), wall_ms()).view;
}

static void assert_date_is_true(void)
{
    assert_true(check(FC_GATE_COMMAND).is_allowed);
    assert_in_range(check(FC_GATE_COMMAND).time_ms, true_ms() - 2000, true_ms());
}

static void found(uint32_t count)
{
    static const char *const names[] = {"paris", "berlin", "oslo", "rome"};
    const struct fc_world_config config = {.seed = 1, .tamper = watch_message};
    assert_int_equal(fc_world_create(&config, &all.world), FC_OK);
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t bootstrap = i == PARIS ? FC_WORLD_NONE : PARIS;
        fc_world_admit(all.world, fc_world_add(all.world, names[i], bootstrap, false), PARIS);
    }
    assert_true(fc_world_converge(all.world, 30 * second_us));
}

/* Restarts paris with its clock off by so much. */
static void restart(int64_t skew_ms)
{
    const struct fc_gate_config config = {.alone_after_us = hour_us,
                                          .expects_peers = fc_world_count(all.world) > 1};
    struct fc_gate_memory memory = fc_gate_memory_of_last_run(wall_ms());
    if (all.gate.is_running)
        memory = fc_gate_memory(&all.gate, fc_world_now_us(all.world), wall_ms());
    fc_world_crash(all.world, PARIS);
    fc_world_skew(all.world, PARIS, skew_ms);
    fc_world_start(all.world, PARIS);
    fc_gate_init(&all.gate, fc_world_core(all.world, PARIS), &config, &memory,
                 fc_world_now_us(all.world), wall_ms());
}

static void open_among(uint32_t count)
{
    found(count);
    restart(0);
    run(10 * second_us);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
}

static int destroy_world(void **state)
{
    (void)state;
    fc_world_destroy(all.world);
    all.world = nullptr;
    all.gate = (struct fc_gate){};
    all.is_oslo_unreachable = false;
    all.clock_messages = 0;
    return 0;
}

static void without_a_peer_only_commands_sign(void **state)
{
    (void)state;
    found(3);
    fc_world_group(all.world, PARIS, 1);
    restart(0);
    run(second_us);
    assert_false(check(FC_GATE_COMMAND).is_allowed);
    run(20 * minute_us);
    assert_int_equal(gate_state(), FC_GATE_UNCONFIRMED);
    assert_true(check(FC_GATE_COMMAND).is_allowed);
    assert_true(check(FC_GATE_TIMESTAMP).is_allowed);
    assert_false(check(FC_GATE_LOCAL).is_allowed);

    run(41 * minute_us);
    assert_true(check(FC_GATE_LOCAL).is_allowed);
    assert_false(check(FC_GATE_UNATTENDED).is_allowed);
    all.gate.config.alone_after_us = UINT64_MAX;
    assert_false(check(FC_GATE_LOCAL).is_allowed);

    fc_world_heal(all.world);
    run(10 * minute_us);
    assert_true(check(FC_GATE_UNATTENDED).is_allowed);
}

static void one_peer_of_several_is_believed_after_30_seconds(void **state)
{
    (void)state;
    found(3);
    fc_world_crash(all.world, OSLO);
    restart(0);
    run(25 * second_us);
    assert_true(all.gate.evidence.has_peer);
    assert_int_equal(gate_state(), FC_GATE_UNCONFIRMED);
    run(15 * second_us);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
}

static void an_open_gate_stays_open_when_cut_off(void **state)
{
    (void)state;
    open_among(2);
    fc_world_crash(all.world, BERLIN);
    run(2 * hour_us);
    assert_true(check(FC_GATE_UNATTENDED).is_allowed);
}

static void a_jump_closes_the_gate_before_any_update(void **state)
{
    (void)state;
    open_among(3);
    fc_world_skew(all.world, PARIS, 8 * hour_ms);
    for (int i = 0; i < 2; i++) {
        assert_int_equal(gate_state(), i == 0 ? FC_GATE_JUMPED : FC_GATE_CLOCK_AHEAD);
        assert_false(check(FC_GATE_LOCAL).is_allowed);
        assert_false(check(FC_GATE_TIMESTAMP).is_allowed);
        assert_date_is_true();
        run(20 * minute_us);
    }
    assert_int_equal(clock_view(), FC_CLOCK_AHEAD);

    fc_world_skew(all.world, PARIS, -8 * hour_ms);
    assert_int_equal(gate_state(), FC_GATE_JUMPED);
    assert_int_equal(check(FC_GATE_COMMAND).time_ms, wall_ms());
    fc_world_skew(all.world, PARIS, 0);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
}

/* As when a virtual machine resumes: its monotonic clock stood still. */
static void peers_confirm_a_jump_to_the_right_time(void **state)
{
    (void)state;
    open_among(3);
    for (uint32_t node = PARIS; node <= OSLO; node++)
        fc_world_skew(all.world, node, day_ms);
    assert_int_equal(gate_state(), FC_GATE_JUMPED);
    run(25 * second_us);
    assert_int_equal(gate_state(), FC_GATE_JUMPED);
    assert_int_equal(check(FC_GATE_COMMAND).time_ms, wall_ms());
    run(10 * second_us);
    assert_int_equal(gate_state(), FC_GATE_OPEN);

    const unsigned sent = all.clock_messages;
    run(5 * second_us);
    assert_int_equal(all.clock_messages, sent); /* the exchange ends */
}

static void a_wrong_clock_at_the_start_keeps_the_gate_closed(void **state)
{
    (void)state;
    found(3);
    const int64_t errors_ms[] = {hour_ms, -hour_ms};
    for (size_t i = 0; i < 2; i++) {
        restart(errors_ms[i]);
        run(20 * minute_us);
        assert_false(check(FC_GATE_UNATTENDED).is_allowed);
        assert_false(check(FC_GATE_TIMESTAMP).is_allowed);
        assert_int_equal(clock_view(), i == 0 ? FC_CLOCK_AHEAD : FC_CLOCK_BEHIND);
    }
    fc_world_skew(all.world, PARIS, 0);
    run(35 * second_us);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
}

static void a_date_that_peers_would_refuse_is_never_signed(void **state)
{
    (void)state;
    found(3);
    fc_world_skew(all.world, PARIS, 25 * minute_ms); /* it has never had the right time */
    restart(25 * minute_ms);
    run(10 * second_us);
    assert_int_equal(gate_state(), FC_GATE_CLOCK_AHEAD);
    assert_date_is_true();

    fc_world_group(all.world, PARIS, 1);
    for (int i = 0; i < 2; i++) { /* without peers, and after a restart */
        run(2 * minute_us);
        assert_int_equal(gate_state(), FC_GATE_UNCONFIRMED);
        assert_date_is_true();
        restart(25 * minute_ms);
    }
}

static void machines_that_boot_wrong_together_get_time_to_be_corrected(void **state)
{
    (void)state;
    open_among(3);
    for (uint32_t node = BERLIN; node <= OSLO; node++)
        fc_world_skew(all.world, node, day_ms);
    restart(day_ms);
    run(25 * second_us);
    assert_int_equal(all.gate.evidence.votes.agreeing, 2);
    assert_false(check(FC_GATE_UNATTENDED).is_allowed);
    for (uint32_t node = PARIS; node <= OSLO; node++)
        fc_world_skew(all.world, node, 0);
    run(5 * second_us); /* it is back at the time that was confirmed */
    assert_int_equal(gate_state(), FC_GATE_OPEN);
}

static void the_wait_for_harvests_survives_restarts(void **state)
{
    (void)state;
    open_among(2);
    fc_world_crash(all.world, BERLIN);
    for (int i = 0; i < 6; i++) {
        restart(0);
        run(9 * minute_us);
        assert_false(check(FC_GATE_LOCAL).is_allowed);
    }
    restart(0);
    run(7 * minute_us);
    assert_true(check(FC_GATE_LOCAL).is_allowed);

    /* After a gap they wait 13 minutes again, but no more. */
    for (int i = 0; i < 3; i++) {
        restart(day_ms);
        run(4 * minute_us);
        assert_false(check(FC_GATE_LOCAL).is_allowed);
    }
    run(2 * minute_us);
    assert_true(check(FC_GATE_LOCAL).is_allowed);
    assert_date_is_true();
}

/* Oslo is heard only through berlin. */
static void a_new_checkpoint_counts_as_hearing_its_operator(void **state)
{
    (void)state;
    all.is_oslo_unreachable = true;
    found(3);
    assert_int_equal(fc_world_checkpoint(all.world, OSLO), FC_OK);
    restart(0);
    run(10 * second_us);
    assert_int_equal(all.gate.evidence.votes.agreeing, 1);
    assert_int_equal(gate_state(), FC_GATE_UNCONFIRMED);
    assert_int_equal(fc_world_checkpoint(all.world, OSLO), FC_OK);
    run(2 * second_us);
    assert_int_equal(all.gate.evidence.votes.agreeing, 2);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
}

static void one_liar_cannot_keep_the_gate_closed(void **state)
{
    (void)state;
    found(3);
    fc_world_skew(all.world, OSLO, -day_ms);
    restart(0);
    run(40 * second_us);
    assert_int_equal(all.gate.evidence.votes.disagreeing, 1);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
    assert_int_equal(clock_view(), FC_CLOCK_GOOD);
}

/* As with two virtual machines on one host. */
static void one_peer_cannot_confirm_a_wrong_clock_against_two(void **state)
{
    (void)state;
    open_among(4);
    for (uint32_t wrong = BERLIN; wrong <= ROME; wrong++) {
        fc_world_skew(all.world, wrong, hour_ms);
        fc_world_skew(all.world, PARIS, hour_ms);
        for (int round = 0; round < 2; round++) { /* after the jump, and after a start */
            run(2 * minute_us);
            assert_int_equal(all.gate.evidence.votes.agreeing, 1);
            assert_false(check(FC_GATE_UNATTENDED).is_allowed);
            restart(hour_ms);
        }
        fc_world_skew(all.world, wrong, 0);
        restart(0);
        run(minute_us);
        assert_int_equal(gate_state(), FC_GATE_OPEN);
    }
}

static void one_peer_cannot_overrule_a_confirmed_clock_but_two_can(void **state)
{
    (void)state;
    open_among(3);
    fc_world_crash(all.world, OSLO);
    fc_world_skew(all.world, BERLIN, -day_ms);
    for (int i = 0; i < 2; i++) { /* also after a restart */
        run(minute_us);
        assert_int_equal(all.gate.evidence.votes.disagreeing, 1);
        assert_int_equal(clock_view(), FC_CLOCK_GOOD);
        assert_true(check(FC_GATE_UNATTENDED).is_allowed);
        restart(0);
    }
    run(minute_us);
    const struct fc_hash berlin = fc_world_participant(all.world, BERLIN);
    assert_memory_equal(&all.gate.evidence.votes.dissenters[0].operator_id, &berlin, sizeof berlin);

    const uint64_t confirmed_ms = wall_ms();
    fc_world_skew(all.world, OSLO, -day_ms);
    fc_world_restart(all.world, OSLO);
    run(2 * minute_us);
    assert_int_equal(gate_state(), FC_GATE_CLOCK_AHEAD);
    assert_in_range(check(FC_GATE_COMMAND).time_ms, confirmed_ms - 1000, wall_ms() - 1000);
}

static void the_owner_overrides_a_sole_peer_until_the_next_jump(void **state)
{
    (void)state;
    found(2);
    fc_world_skew(all.world, BERLIN, -day_ms);
    restart(0);
    run(20 * minute_us);
    assert_int_equal(gate_state(), FC_GATE_CLOCK_AHEAD);
    fc_gate_confirm(&all.gate, fc_world_now_us(all.world));
    for (int i = 0; i < 2; i++) {
        run(minute_us);
        assert_int_equal(gate_state(), FC_GATE_OPEN);
        restart(0);
    }
    run(minute_us);
    fc_world_skew(all.world, PARIS, hour_ms);
    run(minute_us);
    assert_int_equal(gate_state(), FC_GATE_CLOCK_AHEAD);
}

static void a_confirmation_counts_as_a_completed_wait(void **state)
{
    (void)state;
    found(2);
    fc_world_crash(all.world, BERLIN);
    restart(0);
    run(second_us);
    fc_gate_confirm(&all.gate, fc_world_now_us(all.world));
    restart(0);
    run(5 * second_us);
    assert_true(check(FC_GATE_LOCAL).is_allowed);
    assert_false(check(FC_GATE_UNATTENDED).is_allowed); /* it may have been rolled back */
}

static void a_lone_node_waits_only_after_a_jump_or_a_days_downtime(void **state)
{
    (void)state;
    open_among(1);
    restart(23 * hour_ms);
    run(second_us / 10);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
    for (int64_t days = 3; days <= 6; days += 3) {
        if (days == 3)
            restart(days * day_ms);
        else
            fc_world_skew(all.world, PARIS, days * day_ms);
        run(12 * minute_us);
        assert_false(check(FC_GATE_UNATTENDED).is_allowed);
        assert_true(check(FC_GATE_COMMAND).is_allowed);
        run(2 * minute_us);
        assert_int_equal(gate_state(), FC_GATE_OPEN);
    }
}

static void a_clone_closes_the_gate_for_an_hour(void **state)
{
    (void)state;
    open_among(2);
    fc_gate_note_clone(&all.gate, fc_world_now_us(all.world));
    run(59 * minute_us);
    assert_int_equal(gate_state(), FC_GATE_CLONED);
    assert_false(check(FC_GATE_LOCAL).is_allowed);
    assert_true(check(FC_GATE_COMMAND).is_allowed);
    run(2 * minute_us);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
}

static void a_future_head_closes_only_its_own_feed(void **state)
{
    (void)state;
    open_among(2);
    const struct fc_world_op op = {.key = "urn:ahead", .content = "{}"};
    const struct fc_hash paris = fc_world_participant(all.world, PARIS);
    const struct fc_hash berlin = fc_world_participant(all.world, BERLIN);
    fc_world_skew(all.world, BERLIN, day_ms);
    assert_int_equal(fc_world_publish(all.world, BERLIN, BERLIN, &op, 1), FC_OK);
    fc_world_skew(all.world, BERLIN, 0);
    run(5 * second_us);
    restart(0);
    run(15 * second_us);
    assert_int_equal(gate_state(), FC_GATE_OPEN);
    assert_int_equal(fc_offered_heads_check(fc_world_core(all.world, PARIS), &berlin), FC_E_FUTURE);
    assert_int_equal(fc_offered_heads_check(fc_world_core(all.world, PARIS), &paris), FC_OK);
}

#define TEST(name) cmocka_unit_test_teardown(name, destroy_world)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(without_a_peer_only_commands_sign),
        TEST(one_peer_of_several_is_believed_after_30_seconds),
        TEST(an_open_gate_stays_open_when_cut_off),
        TEST(a_jump_closes_the_gate_before_any_update),
        TEST(peers_confirm_a_jump_to_the_right_time),
        TEST(a_wrong_clock_at_the_start_keeps_the_gate_closed),
        TEST(one_liar_cannot_keep_the_gate_closed),
        TEST(one_peer_cannot_confirm_a_wrong_clock_against_two),
        TEST(one_peer_cannot_overrule_a_confirmed_clock_but_two_can),
        TEST(a_date_that_peers_would_refuse_is_never_signed),
        TEST(machines_that_boot_wrong_together_get_time_to_be_corrected),
        TEST(the_wait_for_harvests_survives_restarts),
        TEST(a_new_checkpoint_counts_as_hearing_its_operator),
        TEST(a_confirmation_counts_as_a_completed_wait),
        TEST(the_owner_overrides_a_sole_peer_until_the_next_jump),
        TEST(a_lone_node_waits_only_after_a_jump_or_a_days_downtime),
        TEST(a_clone_closes_the_gate_for_an_hour),
        TEST(a_future_head_closes_only_its_own_feed),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
