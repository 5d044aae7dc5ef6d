/* Classes of nodes: assignment, validation, and runs whose results are known in closed form. */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/run/classes.h"

static void parse(const char *yaml, struct fc_scenario *scenario)
{
    struct fc_error wrong;
    if (fc_scenario_parse("test", fc_span_str(yaml), scenario, &wrong) != FC_OK)
        fail_msg("%s", wrong.text);
}

static enum fc_err try_run(const char *yaml, struct fc_summary *summary, struct fc_error *error)
{
    struct fc_scenario scenario;
    parse(yaml, &scenario);
    enum fc_err err = fc_run(&(struct fc_run_config){.scenario = &scenario}, summary, error);
    fc_scenario_finish(&scenario);
    return err;
}

static void play(const char *yaml, struct fc_summary *summary)
{
    struct fc_error error;
    if (try_run(yaml, summary, &error) != FC_OK)
        fail_msg("%s", error.text);
    assert_string_equal(summary->failure, "");
}

#define OF(summary, class, measure) (summary).classes[class].value[FC_CLASS_MEASURE_##measure]

static void nodes_are_assigned_by_size_and_role(void **state)
{
    (void)state;
    struct fc_scenario scenario;
    struct fc_classes classes;
    struct fc_error error;
    uint32_t sizes[5] = {};
    uint64_t low = UINT64_MAX, high = 0;
    parse("federation: {nodes: 100, feeds: 8}\n"
          "links: {access: 50 Mbit/s .. 150 Mbit/s}\n"
          "classes:\n"
          "  - {name: attacker, share: 20 %, publishes: no}\n"
          "  - {name: phone, count: 30, dials_only: yes, publishes: no, up: any}\n"
          "  - {name: hub, count: 4}\n"
          "  - {name: probe, nodes: [17, 99]}\n"
          "dishonest: [{what: withhold, class: attacker}]\n",
          &scenario);
    assert_int_equal(fc_classes_init(&classes, &scenario, 101, &error), FC_OK);
    for (uint32_t node = 0; node < 100; node++) {
        uint64_t up_bps = fc_classes_draw(&classes, node).up_bps;
        sizes[fc_classes_of(&classes, node)]++;
        assert_true(node >= 8 || fc_classes_spec(&classes, node)->publishes);
        assert_int_equal(up_bps == 0, fc_classes_match(&classes, node, "phone"));
        low = up_bps != 0 && up_bps < low ? up_bps : low;
        high = up_bps > high ? up_bps : high;
    }
    assert_memory_equal(sizes, ((uint32_t[]){20, 30, 4, 2, 44}), sizeof sizes);
    assert_in_range(low, 50000000, 60000000);
    assert_in_range(high, 140000000, 150000000);
    assert_true(fc_classes_match(&classes, 0, "hub"));
    assert_true(fc_classes_match(&classes, 17, "probe"));
    assert_int_equal(fc_classes_of(&classes, 100), FC_CLASS_NONE);
    fc_classes_finish(&classes);
    fc_scenario_finish(&scenario);
}

static void mistakes_are_named(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"classes: [{count: 2}]", "'name' is missing"},
        {"classes: [{name: 'a,b'}]", "name must be 1 to 31 letters"},
        {"classes: [{name: a, count: 1}, {name: a}]", "as in classes.0"},
        {"classes: [{name: a}, {name: b}]", "class a already takes the rest"},
        {"classes: [{name: a, count: 7}, {name: b, share: 50 %}]", "more than the 12 nodes"},
        {"classes: [{name: a, nodes: [1, 3]}, {name: b, nodes: [3]}]", "already in class a"},
        {"classes: [{name: a, nodes: [12]}]", "the last node is 11"},
        {"classes: [{name: other, count: 1}]", "reserved"},
        {"classes: [{name: a, view: hyparview}]", "cannot form links"},
        {"classes: [{name: a, spread: rumour}]", "rumour"},
        {"classes: [{name: a, up: 2 Mbit/s..1 Mbit/s}]", "smaller bandwidth first"},
        {"classes: [{name: a, up: 0..1 Mbit/s}]", "out of range"},
        {"classes: [{name: hub}]\nfaults: [{what: crash, class: hubs}]", "did you mean 'hub'"},
        {"classes: [{name: a, count: 2}]\nfaults: [{what: crash, class: a, count: 3}]",
         "has 2 nodes"},
        {"classes: [{name: a}]\nfaults: [{what: crash, class: a, nodes: [1]}]", "combined"},
        {"classes: [{name: a, publishes: no}]\nworkload: [{rate: 1/s, class: a}]", "publishes: no"},
        {"links: {jitter: 1 ms, jitter_kind: pareto, jitter_shape: 1}", "must be above 1"},
        {"workload: [{rate: 1/s, content: 2 MiB}]", "set federation.kind: light"},
        {"federation: {kind: light}\nworkload: [{rate: 1/s, content: 1 GiB, ops: 2}]", "1 GiB per"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_scenario scenario;
        struct fc_error wrong = {};
        assert_int_not_equal(fc_scenario_parse("test", fc_span_str(cases[i][0]), &scenario, &wrong),
                             FC_OK);
        if (!strstr(wrong.text, cases[i][1]))
            fail_msg("%s: %s", cases[i][0], wrong.text);
    }
}

static void a_run_needs_a_contact_and_a_publisher(void **state)
{
    (void)state;
    struct fc_summary summary;
    struct fc_error error;
    assert_int_equal(
        try_run("classes: [{name: a, dials_only: yes}]\nworkload: [{rate: 1/s}]", &summary, &error),
        FC_E_ARG);
    assert_non_null(strstr(error.text, "node 0"));
    assert_int_equal(
        try_run("classes: [{name: a, publishes: no}]\nworkload: [{rate: 1/s}]", &summary, &error),
        FC_E_ARG);
    assert_non_null(strstr(error.text, "no publisher"));
}

/* One hop of 10 ms, 1 GB at the receiver's rate, and its verification. Five exceed 32 bits. */
static void light_nodes_receive_gigabytes_in_closed_form_time(void **state)
{
    (void)state;
    struct fc_summary summary, again;
    struct fc_buf json = {};
    play("federation: {nodes: 3, kind: light, view: all, spread: flood}\n"
         "topology: {latency: 10 ms}\n"
         "classes:\n"
         "  - {name: source, count: 1}\n"
         "  - {name: fast, count: 1, down: 8 Gbit/s, verify: 30 ms, publishes: no}\n"
         "  - {name: slow, down: 1 Gbit/s, publishes: no}\n"
         "workload: [{rate: 1/min, even: yes, count: 5, content: 1 GB, from: 10 s}]\n"
         "run: {for: 5 min}\n",
         &summary);
    assert_int_equal(summary.class_count, 3);
    assert_true(OF(summary, 0, PUBLISHED) == 5 && isnan(OF(summary, 0, DELIVERY)));
    /* Each delta is offered by a head of 345 bytes and then requested, which takes a round trip. */
    assert_true(OF(summary, 0, BYTES_UP) == 10 * (1e9 + 345));
    assert_true(OF(summary, 1, LATENCY_MEAN_US) == 1040000 + 20000 + 1);
    assert_true(OF(summary, 2, LATENCY_MEAN_US) == 8010000 + 20000 + 3);
    assert_true(OF(summary, 2, DELIVERY) == 1);
    fc_summary_write_json(&summary, &json);
    assert_int_equal(fc_summary_parse(fc_buf_span(&json), &again), FC_OK);
    assert_string_equal(again.classes[2].name, "slow");
    assert_true(OF(again, 2, LATENCY_MEAN_US) == 8010000 + 20000 + 3);
    fc_buf_finish(&json);
}

static void full_nodes_verify_and_joiners_have_a_class(void **state)
{
    (void)state;
    struct fc_summary summary;
    play("federation: {nodes: 4, view: all, spread: flood}\n"
         "topology: {latency: 10 ms}\n"
         "classes:\n"
         "  - {name: source, count: 1}\n"
         "  - {name: reader, verify: 200 ms}\n"
         "  - {name: late, count: 0, dials_only: yes}\n"
         "workload: [{rate: 1/s, even: yes, count: 5, from: 10 s, class: source}]\n"
         "faults: [{at: 16 s, what: join, count: 2, class: late}]\n"
         "run: {for: 25 s}\n",
         &summary);
    assert_true(OF(summary, 0, PUBLISHED) == 5);
    assert_true(OF(summary, 1, LATENCY_MEAN_US) == 210000);
    assert_true(OF(summary, 2, NODES) == 2 && OF(summary, 2, BYTES_DOWN) > 5000);
}

static void faults_and_protocols_follow_the_class(void **state)
{
    (void)state;
    struct fc_summary summary;
    play("federation: {nodes: 20, kind: light, view: all, spread: flood}\n"
         "classes:\n"
         "  - {name: source, count: 1}\n"
         "  - {name: quiet, count: 9, spread: eager, fanout: 1, publishes: no}\n"
         "  - {name: away, count: 4, publishes: no}\n"
         "workload: [{rate: 1/s, count: 10, content: 10 KB, from: 10 s, class: source}]\n"
         "faults: [{at: 8 s, what: isolate, class: away, share: 50 %}]\n"
         "run: {for: 60 s, settle: 1 s}\n",
         &summary);
    assert_string_equal(summary.classes[3].name, "other");
    assert_true(OF(summary, 1, DELIVERY) == 1 && OF(summary, 2, DELIVERY) == 0.5);
    assert_true(OF(summary, 1, BYTES_UP) == 100000);
    assert_true(OF(summary, 3, BYTES_UP) > 1000000);
    assert_non_null(fc_warnings_find(&summary.warnings, "mixed-spread"));
}

/* Deltas of the start-up phase are left out of the classes' latencies as of the overall ones. */
static void one_class_for_all_changes_nothing(void **state)
{
    (void)state;
#define BASE                                                                                       \
    "federation: {nodes: 30, kind: light}\nworkload: [{rate: 5/s, zipf: 1}]\nrun: {for: 30 s}\n"
    struct fc_summary without, with;
    play(BASE, &without);
    play(BASE "classes: [{name: peer}]\n", &with);
    assert_int_equal(without.class_count, 0);
    assert_string_equal(with.trace, without.trace);
    assert_true(OF(with, 0, DELIVERY) == with.value[FC_MEASURE_DELIVERY]);
    assert_true(OF(with, 0, LATENCY_MEAN_US) == with.value[FC_MEASURE_LATENCY_MEAN_US]);
    assert_true(OF(with, 0, LATENCY_P99_US) == with.value[FC_MEASURE_LATENCY_P99_US]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nodes_are_assigned_by_size_and_role),
        cmocka_unit_test(mistakes_are_named),
        cmocka_unit_test(a_run_needs_a_contact_and_a_publisher),
        cmocka_unit_test(light_nodes_receive_gigabytes_in_closed_form_time),
        cmocka_unit_test(full_nodes_verify_and_joiners_have_a_class),
        cmocka_unit_test(faults_and_protocols_follow_the_class),
        cmocka_unit_test(one_class_for_all_changes_nothing),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
