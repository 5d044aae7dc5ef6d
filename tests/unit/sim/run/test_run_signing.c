/* Clock jumps and rollbacks in simulated runs: the gate keeps the invariants, and they fail without
 * it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/run/check.h"
#include "sim/run/run.h"

#define FEDERATION                                                                                 \
    "federation: {nodes: 6, feeds: 12, start: seeded}\nrun: {for: 20 s, probe: yes}\n"
#define WORKLOAD "workload: [{rate: 12/s, content: 100, from: 3 s}]\n"

enum gates { HEEDED, IGNORED };

static struct fc_summary play_scenario(struct fc_scenario *scenario, enum gates gates)
{
    const struct fc_run_config config = {.scenario = scenario, .ignores_gates = gates == IGNORED};
    struct fc_summary summary;
    struct fc_error error;
    if (fc_run(&config, &summary, &error) != FC_OK)
        fail_msg("%s", error.text);
    fc_scenario_finish(scenario);
    return summary;
}

static struct fc_summary play(const char *yaml, enum gates gates)
{
    struct fc_scenario scenario;
    struct fc_error error;
    if (fc_scenario_parse("test", fc_span_str(yaml), &scenario, &error) != FC_OK)
        fail_msg("%s", error.text);
    return play_scenario(&scenario, gates);
}

static void expect_gate_prevents(const char *yaml, const char *failure)
{
    const struct fc_summary heeded = play(yaml, HEEDED), ignored = play(yaml, IGNORED);
    assert_string_equal(heeded.failure, "");
    if (!strstr(ignored.failure, failure))
        fail_msg("expected '%s', not '%s'", failure, ignored.failure);
}

static void a_jump_brings_on_no_heartbeat(void **state)
{
    (void)state;
    expect_gate_prevents(FEDERATION
                         "faults: [{at: 5 s, what: clock-jump, nodes: [2], skew: 2 d, for: 3 s}]\n",
                         "dated a head 172800 s ahead");
}

static void two_machines_that_jump_alike_do_not_confirm_each_other(void **state)
{
    (void)state;
    expect_gate_prevents(
        FEDERATION "faults: [{at: 5 s, what: clock-jump, nodes: [2, 5], skew: 2 d, for: 5 s}]\n",
        "dated a head 172800 s ahead");
}

static void a_jump_brings_on_no_checkpoint(void **state)
{
    (void)state;
    expect_gate_prevents(FEDERATION
                         "faults: [{at: 5 s, what: clock-jump, nodes: [2], skew: 8 h, for: 3 s}]\n",
                         "dated a checkpoint 28800 s ahead");
}

static void publishing_goes_on_during_a_jump(void **state)
{
    (void)state;
    const struct fc_summary summary =
        play(FEDERATION "workload: [{rate: 2/s, count: 8, from: 6 s}]\n"
                        "classes: [{name: one, nodes: [2]}, {name: rest, publishes: no}]\n"
                        "faults: [{at: 5 s, what: clock-jump, nodes: [2], skew: 8 h}]\n",
             HEEDED);
    assert_string_equal(summary.failure, "");
    assert_true(summary.value[FC_MEASURE_DELTAS] == 8);
    assert_true(summary.value[FC_MEASURE_DELIVERY] == 1);
}

static void a_node_that_starts_with_a_wrong_clock_waits(void **state)
{
    (void)state;
    expect_gate_prevents(FEDERATION WORKLOAD
                         "faults: [{at: 0, what: clock-jump, nodes: [2], skew: 8 h, for: 15 s}]\n",
                         "dated a head 28800 s ahead");
}

static void a_node_that_is_rolled_back_alone_waits(void **state)
{
    (void)state;
    expect_gate_prevents(FEDERATION WORKLOAD
                         "faults: [{at: 9 s, what: isolate, nodes: [2], for: 6 s},\n"
                         "         {at: 3 s, what: rollback, nodes: [2], for: 6 s}]\n",
                         "after a rollback");
}

/* No gate can help if all peers have the same wrong time, or have lost the same heads. */
static void a_node_that_its_peers_mislead_is_excused(void **state)
{
    (void)state;
    const struct fc_summary jumped =
        play(FEDERATION WORKLOAD "faults: [{at: 5 s, what: clock-jump, skew: 11 min, for: 3 s}]\n",
             HEEDED);
    const struct fc_summary rolled_back =
        play(FEDERATION WORKLOAD "faults: [{at: 4 s, what: rollback, for: 4 s}]\n", HEEDED);
    assert_string_equal(jumped.failure, "");
    assert_string_equal(rolled_back.failure, "");
}

/* All nodes mislead each other. A run that waited for their date would take hours. */
static void a_run_does_not_wait_for_a_head_of_next_year(void **state)
{
    (void)state;
    const struct fc_summary summary =
        play(FEDERATION WORKLOAD "faults: [{at: 5 s, what: clock-jump, skew: 365 d, for: 3 s}]\n",
             HEEDED);
    assert_string_equal(summary.failure, "");
}

/* In these seeds, a node publishes just after a jump, when the only peers that have answered have
 * wrong clocks too, or when their votes are tied. */
static void the_first_votes_after_a_jump_date_nothing_ahead(void **state)
{
    static const char *const seeds[] = {"240", "940", "1530"};
    (void)state;
    for (size_t i = 0; i < sizeof seeds / sizeof *seeds; i++) {
        struct fc_scenario scenario;
        struct fc_error error;
        assert_int_equal(fc_check_scenario(seeds[i], &scenario, &error), FC_OK);
        const struct fc_summary summary = play_scenario(&scenario, HEEDED);
        assert_string_equal(summary.failure, "");
    }
}

/* Node 0 returns with the longer branch, which the others refuse for its date. */
static void an_excused_fork_need_not_converge(void **state)
{
    (void)state;
    const struct fc_summary summary =
        play("federation: {nodes: 4, start: seeded}\n"
             "classes: [{name: one, nodes: [1]}, {name: rest, publishes: no}]\n"
             "workload: [{rate: 2/s, even: yes, from: 5 s, count: 6},\n"
             "           {from: 15 s, rate: 1/s, count: 1}]\n"
             "faults: [{at: 4 s, what: rollback, nodes: [1, 2, 3], for: 6 s},\n"
             "         {at: 9 s, what: crash, nodes: [0], for: 11 s}]\n"
             "run: {for: 25 s}\n",
             HEEDED);
    assert_string_equal(summary.failure, "");
    assert_true(summary.value[FC_MEASURE_DELTAS] == 7);
}

static void check_notices_nodes_that_ignore_their_gates(void **state)
{
    bool has_future_date = false, has_fork = false;
    (void)state;
    for (unsigned seed = 5; seed <= 500 && !(has_future_date && has_fork); seed += 5) {
        struct fc_scenario scenario;
        struct fc_error error;
        char text[16];
        (void)snprintf(text, sizeof text, "%u", seed);
        assert_int_equal(fc_check_scenario(text, &scenario, &error), FC_OK);
        const struct fc_summary summary = play_scenario(&scenario, IGNORED);
        has_future_date |= strstr(summary.failure, "s ahead") != nullptr;
        has_fork |= strstr(summary.failure, "after a rollback") != nullptr;
    }
    assert_true(has_future_date);
    assert_true(has_fork);
}

static void a_fast_calendar_is_refused(void **state)
{
    static const char yaml[] = "federation: {pace: 10}\nfaults: [{what: rollback, for: 1 s}]\n";
    struct fc_scenario scenario;
    struct fc_error error;
    (void)state;
    assert_int_not_equal(fc_scenario_parse("test", fc_span_str(yaml), &scenario, &error), FC_OK);
    assert_non_null(strstr(error.text, "needs federation.pace: 1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_jump_brings_on_no_heartbeat),
        cmocka_unit_test(two_machines_that_jump_alike_do_not_confirm_each_other),
        cmocka_unit_test(a_jump_brings_on_no_checkpoint),
        cmocka_unit_test(publishing_goes_on_during_a_jump),
        cmocka_unit_test(a_node_that_starts_with_a_wrong_clock_waits),
        cmocka_unit_test(a_node_that_is_rolled_back_alone_waits),
        cmocka_unit_test(a_node_that_its_peers_mislead_is_excused),
        cmocka_unit_test(a_run_does_not_wait_for_a_head_of_next_year),
        cmocka_unit_test(the_first_votes_after_a_jump_date_nothing_ahead),
        cmocka_unit_test(an_excused_fork_need_not_converge),
        cmocka_unit_test(check_notices_nodes_that_ignore_their_gates),
        cmocka_unit_test(a_fast_calendar_is_refused),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
