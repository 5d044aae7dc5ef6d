/* A run names the limits that it reaches, and no others. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/support/sim_play.h"

#define ONCE "workload: [{rate: 1/s, from: 6 s, count: 1, content: 100}]\nrun: {for: 8 s}\n"
#define STAR(kind, nodes, spread)                                                                  \
    "federation: {kind: " kind ", nodes: " nodes ", view: static, feeds: 1, spread: " spread "}\n" \
    "topology: {kind: star}\n" ONCE

static void each_warning_has_a_run_that_gives_it(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"plumtree-link-limit", STAR("light", "2050", "plumtree")},
        {"settle-limit", STAR("light", "2050", "plumtree")},
        {"path-sample-limit", STAR("light", "201", "flood")},
        {"mesh-limit", "federation: {nodes: 6, view: all, active: 4}\n" ONCE},
        {"queue-limit", "federation: {kind: light, spread: flood}\nlinks: {queue: 2}\n"
                        "workload: [{rate: 9/s, burst: 9, from: 6 s}]\nrun: {for: 8 s}"},
        {"retransmission-limit", "federation: {kind: light}\nlinks: {loss: 95 %}\n" ONCE},
        {"relay-rate-limit", "federation: {nodes: 2, feeds: 1}\nrun: {for: 8 s}\n"
                             "workload: [{rate: 2000/s, from: 5 s, count: 2200, content: 1}]"},
        {"fault-row-limit", "federation: {kind: light, nodes: 2}\nrun: {for: 28 h}\n"
                            "faults: [{what: restart, every: 1 s, nodes: [1]}]"},
        {"random-fault-limit", "federation: {kind: light, nodes: 2}\nrun: {for: 2 s}\n"
                               "faults: [{what: random, rate: 1000/s}]"},
        {"publication-skipped", "faults: [{what: crash, at: 5 s}]\n" ONCE},
        {"join-skipped", "faults: [{what: crash, at: 5 s}, {what: join, count: 1, at: 6 s}]"},
        {"nothing-measured", "run: {for: 3 s}"},
        {"nothing-measured", "measure: {from: 7 s}\n" ONCE},
        {"nothing-measured", "federation: {nodes: 1}\n" ONCE},
        {"start-up", "workload: [{rate: 5/s, for: 1 s}]\nrun: {for: 5 s}"},
        {"start-up", "federation: {kind: light, nodes: 30, view: static, spread: flood}\n"
                     "topology: {kind: ring}\nworkload: [{rate: 5/s}]\nrun: {for: 20 s}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_summary summary = sim_play(cases[i][1]);
        if (!fc_warnings_find(&summary.warnings, cases[i][0]))
            fail_msg("no %s in\n%s", cases[i][0], cases[i][1]);
    }
}

static void runs_within_the_limits_give_no_warning(void **state)
{
    (void)state;
    static const char *const cases[] = {
        STAR("light", "200", "plumtree"), STAR("full", "40", "plumtree"),
        STAR("light", "200", "flood"), ("federation: {nodes: 5, view: all, active: 4}\n" ONCE)};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_summary summary = sim_play(cases[i]);
        assert_string_equal(summary.warnings.list[0].code, "");
    }
}

static void hops_are_counted_beyond_a_byte(void **state)
{
    (void)state;
    struct fc_summary summary =
        sim_play("federation: {kind: light, nodes: 600, view: static, spread: flood}\n"
                 "topology: {kind: ring}\n" ONCE);
    assert_true(summary.value[FC_MEASURE_LDH_MAX] == 300);
}

static void latencies_of_hours_are_exact(void **state)
{
    (void)state;
    struct fc_summary summary =
        sim_play("federation: {nodes: 2, feeds: 1}\n"
                 "workload: [{rate: 1/s, from: 6 s, count: 1}]\n"
                 "faults: [{what: isolate, nodes: [1], at: 5 s, for: 2 h}]\n"
                 "run: {for: 121 min}");
    assert_true(summary.value[FC_MEASURE_LAST_MAX_US] > 7199e6);
    assert_true(summary.value[FC_MEASURE_LAST_MAX_US] == summary.value[FC_MEASURE_LATENCY_MAX_US]);
}

static void warnings_are_merged_by_code_and_survive_json(void **state)
{
    (void)state;
    struct fc_summary summary, parsed;
    struct fc_buf json = {};
    fc_summary_init(&summary);
    fc_warn(&summary.warnings, "never", 0, "no");
    fc_warn(&summary.warnings, "twice", 1, "first \"%s\"", "text");
    fc_warn(&summary.warnings, "twice", 2, "second text");
    for (int i = 0; i < FC_WARNINGS_MAX + 5; i++) {
        char code[24];
        snprintf(code, sizeof code, "code-%d", i);
        fc_warn(&summary.warnings, code, 1, "text");
    }
    fc_summary_write_json(&summary, &json);
    assert_int_equal(fc_summary_parse(fc_buf_span(&json), &parsed), FC_OK);
    fc_buf_finish(&json);
    assert_int_equal(parsed.warnings.count, FC_WARNINGS_MAX);
    assert_string_equal(parsed.warnings.list[0].text, "first \"text\"");
    assert_int_equal(parsed.warnings.list[0].count, 3);
    assert_int_equal(fc_warnings_find(&parsed.warnings, "more-warnings")->count, 7);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_warning_has_a_run_that_gives_it),
        cmocka_unit_test(runs_within_the_limits_give_no_warning),
        cmocka_unit_test(hops_are_counted_beyond_a_byte),
        cmocka_unit_test(latencies_of_hours_are_exact),
        cmocka_unit_test(warnings_are_merged_by_code_and_survive_json),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
