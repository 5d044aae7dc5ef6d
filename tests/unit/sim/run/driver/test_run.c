/* Runs of scenarios from C: what must be the same, what must be noticed. */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/run/check.h"
#include "sim/run/run.h"
#include "tests/support/faults.h"

static struct fc_summary play(const char *yaml, uint64_t until_us)
{
    struct fc_scenario scenario;
    struct fc_error wrong;
    struct fc_error error;
    struct fc_summary summary;
    enum fc_err err = fc_scenario_parse("test", fc_span_str(yaml), &scenario, &wrong);
    if (err != FC_OK)
        fail_msg("%s", wrong.text);
    struct fc_run_config config = {.scenario = &scenario, .until_us = until_us};
    err = fc_run(&config, &summary, &error);
    if (err != FC_OK)
        fail_msg("%s", error.text);
    fc_scenario_finish(&scenario);
    return summary;
}

static const char small[] = "federation: {nodes: 9}\n"
                            "links: {jitter: 3 ms}\n"
                            "workload: [{rate: 3/s, content: 700, from: 3 s, for: 8 s}]\n"
                            "run: {for: 14 s}\n"
                            "expect: {delivery: 100 %}\n";

static void the_same_seed_is_the_same_run(void **state)
{
    (void)state;
    char other[512];
    struct fc_summary one = play(small, 0), two = play(small, 0);
    snprintf(other, sizeof other, "seed: 2\n%s", small);
    struct fc_summary three = play(other, 0);
    assert_true(fc_run_passed(&one));
    assert_string_equal(one.trace, two.trace);
    assert_string_not_equal(one.trace, three.trace);
    assert_true(one.value[FC_MEASURE_DELIVERY] == 1);
    assert_true(one.value[FC_MEASURE_DELTAS] > 10);
}

/* Bytes are counted where they are sent, in whatever class; a flood sends each delta over each
 * link. */
static void a_flood_costs_what_a_tree_saves(void **state)
{
    (void)state;
    char flood[512];
    snprintf(flood, sizeof flood, "%s", small);
    char *at = strstr(flood, "nodes: 9");
    memmove(at + strlen("nodes: 9, spread: flood"), at + strlen("nodes: 9"),
            strlen(at + strlen("nodes: 9")) + 1);
    memcpy(at, "nodes: 9, spread: flood", strlen("nodes: 9, spread: flood"));
    struct fc_summary tree = play(small, 0), all = play(flood, 0);
    assert_true(all.value[FC_MEASURE_RMR] > 2 * tree.value[FC_MEASURE_RMR]);
    assert_true(all.value[FC_MEASURE_BYTES_RATIO] > tree.value[FC_MEASURE_BYTES_RATIO]);
}

static void an_unmet_expectation_is_a_failure(void **state)
{
    (void)state;
    struct fc_summary summary = play("federation: {nodes: 5, spread: flood}\n"
                                     "workload: [{rate: 3/s, content: 700, from: 3 s}]\n"
                                     "run: {for: 8 s}\n"
                                     "expect: {redundancy: 0 %}\n",
                                     0);
    assert_int_equal(summary.expect_count, 1);
    assert_false(summary.expects[0].met);
    assert_false(fc_run_passed(&summary));
    assert_string_equal(summary.failure, "");
}

/* A partition that never heals is healed at the end; nobody is left behind. */
static void faults_end_with_the_run(void **state)
{
    (void)state;
    struct fc_summary summary = play("federation: {nodes: 8}\n"
                                     "workload: [{rate: 4/s, content: 300, from: 2 s}]\n"
                                     "faults:\n"
                                     "  - {at: 4 s, what: partition, share: 50 %, for: 1 h}\n"
                                     "  - {at: 5 s, what: crash, count: 2, for: 3 s}\n"
                                     "run: {for: 12 s, settle: 2 min}\n"
                                     "expect: {delivery: 100 %}\n",
                                     0);
    assert_true(fc_run_passed(&summary));
    assert_true(summary.value[FC_MEASURE_NODES_UP] == 8);
}

/* Whatever can go wrong does, for a while and for good, and the promises hold. */
static void each_fault_begins_and_ends(void **state)
{
    (void)state;
    for (int kind = 0; kind < FC_FAULT_KINDS; kind++) {
        bool lasts = fc_fault_has((enum fc_fault_kind)kind, FC_WITH_FOR);
        bool picks = fc_fault_has((enum fc_fault_kind)kind, FC_WITH_PICK);
        char needs[200], yaml[600];
        faults_needs((enum fc_fault_kind)kind, needs);
        for (int good = 0; good <= lasts; good++) {
            snprintf(yaml, sizeof yaml,
                     "federation: {nodes: 8}\n"
                     "workload: [{rate: 4/s, content: 300, from: 2 s}]\n"
                     "faults: [{what: %s, at: 3 s%s%s%s}]\n"
                     "run: {for: 8 s}\n%s",
                     fc_fault_name((enum fc_fault_kind)kind), needs, picks ? ", nodes: [2, 5]" : "",
                     lasts && !good ? ", for: 2 s" : "",
                     fc_fault_has((enum fc_fault_kind)kind, FC_FAULT_OF_EDGES)
                         ? "topology: {kind: ring}\n"
                         : "");
            struct fc_summary summary = play(yaml, 0);
            if (summary.failure[0] != 0)
                fail_msg("%s%s", yaml, summary.failure);
            assert_true(summary.value[FC_MEASURE_FAULTS] == !good);
        }
    }
}

/* Nobody is left, or one alone: there is nothing to differ in, and nothing to look at. */
static void a_run_may_end_with_nobody_up(void **state)
{
    static const char *const kinds[] = {"full", "light"};
    static const char *const crashes[] = {"at: 5 s", "at: 5 s, count: 12", "at: 5 s, count: 11",
                                          "at: 5 s, nodes: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]"};
    static const double up[] = {0, 0, 1, 1};
    (void)state;
    for (int kind = 0; kind < 2; kind++)
        for (int i = 0; i < 4; i++) {
            char yaml[512];
            snprintf(yaml, sizeof yaml,
                     "federation: {nodes: 12, kind: %s}\n"
                     "workload: [{rate: 30/s, content: 30 KB}]\n"
                     "links: {bandwidth: 1 Mbit/s}\n"
                     "faults: [{what: crash, %s}]\n"
                     "run: {for: 8 s, settle: 5 s}\n",
                     kinds[kind], crashes[i]);
            struct fc_summary summary = play(yaml, 0);
            assert_string_equal(summary.failure, "");
            assert_true(summary.value[FC_MEASURE_NODES_UP] == up[i]);
        }
}

/* The charter that is in force is known to nobody any more: the one before it counts. */
static void those_who_knew_the_charter_may_go(void **state)
{
    (void)state;
    for (unsigned gone = 0; gone < 4; gone++) { /* one of them is where it was handed in */
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 4}\n"
                 "workload: [{rate: 3/s}]\n"
                 "faults:\n"
                 "  - {what: isolate, at: 5 s, for: 1 s}\n"
                 "  - {what: rotate, at: 5.5 s}\n"
                 "  - {what: crash, at: 5.6 s, nodes: [%u]}\n"
                 "run: {for: 8 s}\n",
                 gone);
        struct fc_summary summary = play(yaml, 0);
        assert_string_equal(summary.failure, "");
    }
}

static void governors_may_be_as_many_as_a_charter_names(void **state)
{
    static const unsigned counts[] = {1, 16, 17, 64};
    (void)state;
    for (int i = 0; i < 4; i++) {
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 3, governors: %u}\n"
                 "workload: [{rate: 2/s}]\n"
                 "faults: [{what: rotate, at: 4 s}, {what: recover, at: 5 s, nodes: [1]}]\n"
                 "run: {for: 8 s}\n"
                 "expect: {delivery: 100 %%}\n",
                 counts[i]);
        struct fc_summary summary = play(yaml, 0);
        assert_true(fc_run_passed(&summary));
    }
}

/* Feeds without a node of their own, and room for those who may join, are no nodes. */
static void figures_are_of_nodes_that_took_part(void **state)
{
    (void)state;
    struct fc_summary plain = play(small, 0);
    struct fc_summary feeds = play("federation: {nodes: 9, feeds: 100}\n"
                                   "workload: [{rate: 3/s, content: 700, from: 3 s, for: 8 s}]\n"
                                   "run: {for: 14 s}\n",
                                   0);
    assert_true(feeds.value[FC_MEASURE_NODES] == 9);
    assert_true(fabs(feeds.value[FC_MEASURE_DEGREE_MEAN] - plain.value[FC_MEASURE_DEGREE_MEAN]) <
                1);
    assert_true(feeds.value[FC_MEASURE_RSS_PER_NODE] == feeds.value[FC_MEASURE_RSS_BYTES] / 9);
    assert_true(feeds.value[FC_MEASURE_COMPONENTS] == 1);
    struct fc_summary joined = play("federation: {nodes: 9, feeds: 20}\n"
                                    "workload: [{rate: 3/s, content: 700, from: 3 s, for: 8 s}]\n"
                                    "faults: [{what: join, at: 3 s, count: 4},\n"
                                    "         {what: random, at: 5 s, rate: 1/h}]\n"
                                    "run: {for: 14 s}\n",
                                    0);
    assert_true(joined.value[FC_MEASURE_NODES] == 13);
    assert_true(joined.value[FC_MEASURE_NODES_UP] == 13);
    assert_true(joined.value[FC_MEASURE_COMPONENTS] == 1);
    assert_true(joined.value[FC_MEASURE_DEGREE_MEAN] > 3);
}

/* Faults strike those that have not joined, too, and the one who lets them in. */
static void joining_withstands_faults(void **state)
{
    static const char *const faults[] = {
        "{what: crash, at: 2 s, for: 2 s, nodes: [9]}",
        "{what: crash, at: 2 s, for: 9 s, nodes: [3, 4]}",
        "{what: crash, at: 0, for: 7 s, nodes: [0]}",
        "{what: crash, at: 3 s, for: 7 s, nodes: [0]}",
        "{what: disk-full, at: 3 s, for: 7 s, nodes: [0]}",
        "{what: restart, at: 0, nodes: [5]}, {what: crash, at: 3 s, nodes: [0]}",
        "{what: join, at: 3 s, count: 3}, {what: churn, rate: 100000 %/h, down: 2 s}"};
    (void)state;
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 12, start: join, join_over: 12 s}\n"
                 "workload: [{rate: 3/s, content: 700}]\n"
                 "faults: [%s]\n"
                 "run: {for: 20 s, settle: 5 min}\n",
                 faults[i]);
        struct fc_summary summary = play(yaml, 0);
        assert_string_equal(summary.failure, "");
        assert_true(summary.value[FC_MEASURE_NODES] >= 12);
        assert_true(summary.value[FC_MEASURE_DELIVERY] > 0.8); /* all but what went with node 0 */
    }
}

/* Edges are the ground: a message between two that have none takes the quickest way along them. */
static void messages_go_along_the_edges_of_a_graph(void **state)
{
    static const char *const kinds[] = {"whole", "ring", "star", "barabasi-albert", "two-tier"};
    struct fc_summary summary[5];
    (void)state;
    for (int i = 0; i < 5; i++) {
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 40}\n"
                 "topology: {kind: %s, latency: 10 ms}\n"
                 "workload: [{rate: 2/s, content: 700, from: 3 s, for: 8 s}]\n"
                 "run: {for: 14 s}\n"
                 "expect: {delivery: 100 %%}\n",
                 kinds[i]);
        summary[i] = play(yaml, 0);
        assert_true(fc_run_passed(&summary[i]));
        for (int before = 0; before < i; before++)
            assert_string_not_equal(summary[i].trace, summary[before].trace);
    }
    /* The farthest of 40 on a ring is 20 edges away, and two on a star. */
    assert_true(summary[1].value[FC_MEASURE_LAST_MAX_US] > 200000);
    assert_true(summary[2].value[FC_MEASURE_LAST_P50_US] >= 20000);
    assert_true(summary[1].value[FC_MEASURE_LAST_P50_US] >
                2 * summary[0].value[FC_MEASURE_LAST_P50_US]);
    /* A static view goes edge by edge, and no sooner than the quickest way. */
    struct fc_summary edges = play("federation: {nodes: 40, view: static}\n"
                                   "topology: {kind: ring, latency: 10 ms}\n"
                                   "workload: [{rate: 2/s, content: 700, from: 3 s, for: 8 s}]\n"
                                   "run: {for: 14 s}\n",
                                   0);
    assert_true(edges.value[FC_MEASURE_DEGREE_MAX] == 2);
    assert_true(edges.value[FC_MEASURE_LDH_MAX] >= 20);
    assert_true(edges.value[FC_MEASURE_LAST_RATIO_P99] >= 1);
    assert_true(edges.value[FC_MEASURE_LAST_P50_US] >= 200000);
}

static void each_view_goes_with_each_spread(void **state)
{
    static const char *const views[] = {"registry", "hyparview", "all", "static"};
    static const char *const spreads[] = {"plumtree", "plumtree-shared", "eager", "flood",
                                          "example"};
    static const char *const kinds[] = {"full", "light"};
    struct fc_summary summary;
    (void)state;
    for (size_t i = 0; i < 4 * 5 * 2; i++) {
        const char *view = views[i % 4], *spread = spreads[i / 4 % 5], *kind = kinds[i / 20];
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 12, view: %s, spread: %s, kind: %s}\n"
                 "topology: {kind: watts-strogatz, latency: 10 ms}\n"
                 "workload: [{rate: 2/s, content: 700, from: 4 s, for: 8 s}]\n"
                 "run: {for: 16 s}\n",
                 view, spread, kind);
        summary = play(yaml, 0);
        bool sure = i < 20 || i / 4 % 5 < 2 || i / 4 % 5 == 3; /* the others only push, once */
        if (summary.failure[0] || summary.value[FC_MEASURE_DELIVERY] < (sure ? 1 : 0.7) ||
            summary.value[FC_MEASURE_COMPONENTS] != 1)
            fail_msg("%s, %s, %s: %s, delivered %f, %f parts", view, spread, kind, summary.failure,
                     summary.value[FC_MEASURE_DELIVERY], summary.value[FC_MEASURE_COMPONENTS]);
    }
}

/* HyParView's nodes come back: also the one that all began with. */
/* A protocol that repairs nothing, with a feed for each node and with one for all: as many deltas
 * reach everybody, and nodes that come and go are judged alike. */
static void figures_do_not_hang_on_the_number_of_feeds(void **state)
{
    enum { SEEDS = 4 };
    static const char *const faults[] = {"", "{what: crash, at: 40 s, for: 20 s, share: 30 %}"};
    (void)state;
    for (int i = 0; i < 2; i++) {
        double atomic[2] = {0}, delivery[2] = {0}, hops[2] = {0};
        for (int run = 0; run < 2 * SEEDS; run++) {
            char yaml[512];
            snprintf(yaml, sizeof yaml,
                     "seed: %d\n"
                     "federation: {nodes: 200, kind: light, view: hyparview, spread: example, "
                     "fanout: 3, feeds: %d}\n"
                     "workload: [{rate: 5/s, even: yes, in_turn: yes, content: 100, from: 30 s, "
                     "count: 200}]\n"
                     "faults: [%s]\n"
                     "run: {for: 72 s, settle: 1 s}\n",
                     run / 2 + 1, run % 2 ? 1 : 200, faults[i]);
            struct fc_summary summary = play(yaml, 0);
            atomic[run % 2] += summary.value[FC_MEASURE_ATOMIC] / SEEDS;
            delivery[run % 2] += summary.value[FC_MEASURE_DELIVERY] / SEEDS;
            hops[run % 2] += summary.value[FC_MEASURE_LDH_MEAN] / SEEDS;
        }
        assert_true(fabs(atomic[0] - atomic[1]) < 0.1);
        assert_true(fabs(delivery[0] - delivery[1]) < 0.002);
        assert_true(fabs(hops[0] - hops[1]) < 0.5);
    }
}

static void hyparview_withstands_restarts(void **state)
{
    static const char *const faults[] = {"{what: restart, at: 8 s}",
                                         "{what: crash, at: 8 s, for: 20 s, nodes: [0]}",
                                         "{what: crash, at: 8 s, for: 10 s, share: 50 %}"};
    (void)state;
    for (int i = 0; i < 3; i++) {
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 16, view: hyparview}\n"
                 "workload: [{rate: 2/s, content: 700, from: 4 s, for: 40 s}]\n"
                 "faults: [%s]\n"
                 "run: {for: 60 s}\n",
                 faults[i]);
        struct fc_summary summary = play(yaml, 0);
        assert_string_equal(summary.failure, "");
        assert_true(summary.value[FC_MEASURE_COMPONENTS] == 1);
    }
}

/* Wanted for nothing from then on; what it publishes meanwhile is nobody's. */
static void the_revoked_are_not_waited_for(void **state)
{
    static const char *const picks[] = {"nodes: [3]", "nodes: [0]", "count: 4"};
    (void)state;
    for (int i = 0; i < 3; i++) {
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 12}\n"
                 "workload: [{rate: 10/s, content: 300}]\n"
                 "faults: [{what: revoke, at: 5 s, %s}, {what: recover, at: 8 s, nodes: [5]}]\n"
                 "run: {for: 14 s}\n"
                 "expect: {delivery: 100 %%, converge: 30 s}\n",
                 picks[i]);
        struct fc_summary summary = play(yaml, 0);
        assert_string_equal(summary.failure, "");
        assert_true(fc_run_passed(&summary));
        assert_true(summary.value[FC_MEASURE_DELTAS] > 60);
    }
}

static void a_joiner_leaves_and_hosted_participants_stay(void **state)
{
    (void)state;
    struct fc_summary summary =
        play("federation: {nodes: 4, feeds: 6}\n"
             "faults: [{what: join, at: 5 s, count: 1}, {what: leave, at: 20 s, count: 1}]\n"
             "run: {for: 30 s}\n",
             0);
    assert_string_equal(summary.failure, "");
    assert_int_equal((int)summary.value[FC_MEASURE_NODES_UP], 4);
}

static void a_head_from_the_future_is_waited_for(void **state)
{
    static const char *const skews[] = {"{what: skew, at: 1 s, for: 10 s, skew: 1 h, share: 50 %}",
                                        "{what: skew, at: 1 s, skew: -10 min, share: 30 %}",
                                        ("{what: skew, at: 1 s, skew: 10 min, nodes: [1]}, "
                                         "{what: skew, at: 1 s, skew: -10 min, nodes: [2]}")};
    static const double at_least_us[] = {3000e6, 0, 600e6};
    (void)state;
    for (int i = 0; i < 3; i++) {
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 8}\n"
                 "workload: [{rate: 4/s, content: 300}]\n"
                 "faults: [%s]\n"
                 "run: {for: 14 s}\n"
                 "expect: {delivery: 100 %%}\n",
                 skews[i]);
        struct fc_summary summary = play(yaml, 0);
        assert_string_equal(summary.failure, "");
        assert_true(fc_run_passed(&summary));
        assert_true(summary.value[FC_MEASURE_RUN_US] > at_least_us[i]);
    }
}

static void the_last_repetition_of_a_skew_is_waited_for(void **state)
{
    (void)state;
    struct fc_summary summary =
        play("federation: {nodes: 4}\n"
             "workload: [{rate: 4/s, from: 1200 s, content: 300}]\n"
             "faults: [{what: skew, at: 1 s, for: 10 s, every: 20 min, skew: 1 h, nodes: [1]}]\n"
             "run: {for: 1215 s, settle: 30 s}\n"
             "expect: {delivery: 100 %}\n",
             0);
    assert_string_equal(summary.failure, "");
    assert_true(fc_run_passed(&summary));
}

static void a_static_view_has_no_other_links(void **state)
{
    static const char *const ways[] = {"kind: full", "kind: light",
                                       "kind: full, start: join, join_over: 4 s"};
    (void)state;
    for (int i = 0; i < 3; i++) {
        char yaml[512];
        snprintf(yaml, sizeof yaml,
                 "federation: {nodes: 20, view: static, spread: flood, %s}\n"
                 "topology: {kind: ring, latency: 10 ms}\n"
                 "workload: [{rate: 3/s, content: 300, from: 8 s}]\n"
                 "run: {for: 20 s}\n"
                 "expect: {delivery: 100 %%}\n",
                 ways[i]);
        struct fc_summary summary = play(yaml, 0);
        assert_string_equal(summary.failure, "");
        assert_true(fc_run_passed(&summary));
        assert_true(summary.value[FC_MEASURE_DEGREE_MAX] == 2);
    }
}

static void a_run_can_stop_early(void **state)
{
    (void)state;
    struct fc_summary summary = play(small, 5000000);
    assert_true(summary.value[FC_MEASURE_RUN_US] == 5000000);
}

static void random_federations_can_be_read(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < 500; seed++) {
        struct fc_scenario scenario;
        struct fc_error error;
        char text[16];
        snprintf(text, sizeof text, "%u", seed);
        if (fc_check_scenario(text, &scenario, &error) != FC_OK)
            fail_msg("%s", error.text);
        assert_int_equal(scenario.seed, seed);
        fc_scenario_finish(&scenario);
    }
}

static void random_federations_have_hubs_and_dishonest_lists(void **state)
{
    (void)state;
    unsigned hubs = 0, crowded = 0, dying = 0, lists = 0;
    for (unsigned seed = 0; seed < 500; seed++) {
        struct fc_scenario scenario;
        struct fc_error error;
        char text[16];
        snprintf(text, sizeof text, "%u", seed);
        assert_int_equal(fc_check_scenario(text, &scenario, &error), FC_OK);
        bool has_hubs = scenario.class_count != 0;
        hubs += has_hubs;
        crowded += has_hubs && scenario.federation.nodes - scenario.classes[0].pick.count > 32;
        for (uint32_t i = 0; i < scenario.fault_count; i++)
            dying += scenario.faults[i].kind == FC_FAULT_CRASH && scenario.faults[i].for_us == 0;
        lists += scenario.bootstrap.peers > 1 && scenario.bootstrap.honest == 1;
        fc_scenario_finish(&scenario);
    }
    assert_true(hubs > 150 && crowded > 5 && dying > 30 && lists > 50);
}

static void nodes_without_a_hub_are_reported(void **state)
{
    (void)state;
    struct fc_summary summary = play("federation: {nodes: 5, dials_only: 80 %}\n"
                                     "workload: [{rate: 2/s, from: 3 s}]\n"
                                     "faults: [{at: 6 s, what: crash, nodes: [0]}]\n"
                                     "run: {for: 12 s, probe: yes}\n",
                                     0);
    assert_string_equal(summary.failure, "");
    assert_true(summary.value[FC_MEASURE_DELIVERY] < 1);
    const struct fc_warning *warning = fc_warnings_find(&summary.warnings, "stranded");
    assert_non_null(warning);
    assert_int_equal(warning->count, 4);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_same_seed_is_the_same_run),
        cmocka_unit_test(a_flood_costs_what_a_tree_saves),
        cmocka_unit_test(an_unmet_expectation_is_a_failure),
        cmocka_unit_test(faults_end_with_the_run),
        cmocka_unit_test(each_fault_begins_and_ends),
        cmocka_unit_test(a_run_may_end_with_nobody_up),
        cmocka_unit_test(those_who_knew_the_charter_may_go),
        cmocka_unit_test(governors_may_be_as_many_as_a_charter_names),
        cmocka_unit_test(figures_are_of_nodes_that_took_part),
        cmocka_unit_test(joining_withstands_faults),
        cmocka_unit_test(messages_go_along_the_edges_of_a_graph),
        cmocka_unit_test(each_view_goes_with_each_spread),
        cmocka_unit_test(figures_do_not_hang_on_the_number_of_feeds),
        cmocka_unit_test(hyparview_withstands_restarts),
        cmocka_unit_test(the_revoked_are_not_waited_for),
        cmocka_unit_test(a_joiner_leaves_and_hosted_participants_stay),
        cmocka_unit_test(a_head_from_the_future_is_waited_for),
        cmocka_unit_test(the_last_repetition_of_a_skew_is_waited_for),
        cmocka_unit_test(a_static_view_has_no_other_links),
        cmocka_unit_test(a_run_can_stop_early),
        cmocka_unit_test(nodes_without_a_hub_are_reported),
        cmocka_unit_test(random_federations_have_hubs_and_dishonest_lists),
        cmocka_unit_test(random_federations_can_be_read)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
