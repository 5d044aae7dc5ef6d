/* Bootstrap lists and eclipse attacks, against theory. */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/run/run.h"
#include "tests/support/tempdir.h"

static struct fc_summary summary;
static const char *out_dir;
#define MEASURE(name) summary.value[FC_MEASURE_##name]

static void __attribute__((format(printf, 1, 2))) play(const char *format, ...)
{
    char yaml[1024];
    struct fc_scenario scenario;
    struct fc_error wrong;
    struct fc_error error;
    va_list args;
    va_start(args, format);
    vsnprintf(yaml, sizeof yaml, format, args);
    va_end(args);
    if (fc_scenario_parse("test", fc_span_str(yaml), &scenario, &wrong) != FC_OK)
        fail_msg("%s", wrong.text);
    enum fc_err err = fc_run(&(struct fc_run_config){.scenario = &scenario, .out_dir = out_dir},
                             &summary, &error);
    fc_scenario_finish(&scenario);
    if (err != FC_OK)
        fail_msg("%s", error.text);
    assert_string_equal(summary.failure, "");
}

/* Newcomers have 5 s to get an honest head. */
static void attack(const char *federation, const char *dishonest, const char *list, int newcomers)
{
    play("federation: {%s}\n"
         "dishonest: [{%s}]\n"
         "bootstrap: {%s, eclipsed_after: 5 s}\n"
         "workload: [{rate: 6/min, from: 3 s}]\n"
         "faults: [{at: 31 s, what: join, count: %d}]\n"
         "run: {for: 36 s, settle: 90 s}\n",
         federation, dishonest, list, newcomers);
    assert_true(MEASURE(NEWCOMERS_JUDGED) == newcomers);
    assert_null(fc_warnings_find(&summary.warnings, "join-skipped"));
}

/* Within 3.5 standard deviations of a binomial share. */
static void assert_share(double expected)
{
    double deviation = sqrt(expected * (1 - expected) / MEASURE(NEWCOMERS_JUDGED));
    if (!(fabs(MEASURE(ECLIPSED_SHARE) - expected) <= 3.5 * deviation))
        fail_msg("%g eclipsed, expected %g", MEASURE(ECLIPSED_SHARE), expected);
}

/* The full mesh dials every listed peer. With so few nodes, f^k (0.216) is out of tolerance. */
static void a_view_that_asks_all_peers_matches_the_hypergeometric_law(void **state)
{
    (void)state;
    attack("kind: light, nodes: 10, view: all, active: 4, spread: flood", "what: eclipse, count: 6",
           "peers: 3", 2000);
    assert_share(6.0 / 10 * 5 / 9 * 4 / 8);
    assert_true(MEASURE(ECLIPSED_WITH_HONEST) == 0);
}

static void one_honest_peer_protects_the_registry_view(void **state)
{
    (void)state;
    attack("kind: light, nodes: 300", "what: eclipse, share: 40 %", "peers: 16, honest: 1", 300);
    assert_true(MEASURE(ECLIPSED) == 0);
    play("federation: {nodes: 24}\n"
         "dishonest: [{what: eclipse, count: 16}]\n"
         "bootstrap: {peers: 16, honest: 1, eclipsed_after: 8 s}\n"
         "workload: [{rate: 6/min, from: 3 s}]\n"
         "faults: [{at: 10 s, what: join, count: 12}]\n"
         "run: {for: 19 s, settle: 90 s}\n");
    assert_true(MEASURE(NEWCOMERS_JUDGED) == 12 && MEASURE(ECLIPSED) == 0);
    attack("kind: light, nodes: 100", "what: eclipse, count: 70", "peers: 5", 600);
    assert_share(70.0 / 100 * 69 / 99 * 68 / 98 * 67 / 97 * 66 / 96);
    assert_true(MEASURE(ECLIPSED_WITH_HONEST) == 0);
}

/* Colluders fill the view first, so this takes the redraw of neighbours. */
static void most_newcomers_get_an_honest_neighbour(void **state)
{
    (void)state;
    play("federation: {kind: light, nodes: 200, spread: flood}\n"
         "dishonest: [{what: eclipse, share: 50 %%}]\n"
         "bootstrap: {peers: 8, honest: 1, eclipsed_after: 60 s}\n"
         "workload: [{rate: 1/s, from: 10 s}]\n"
         "faults: [{at: 30 s, what: join, count: 40}]\n"
         "run: {for: 90 s, settle: 0}\n");
    const struct fc_warning *later = fc_warnings_find(&summary.warnings, "eclipse-later");
    assert_in_range(later ? later->count : 0, 0, 14);
}

/* HyParView joins through one random peer. */
static void hyparview_is_as_safe_as_its_contact(void **state)
{
    (void)state;
    attack("kind: light, nodes: 500, view: hyparview, spread: flood", "what: eclipse, share: 30 %",
           "peers: 4", 300);
    assert_share(0.3);
}

static void only_dishonest_peers_eclipse_without_breaking_an_invariant(void **state)
{
    (void)state;
    static const char *const federations[] = {"nodes: 14", "nodes: 14, kind: light"};
    for (int i = 0; i < 2; i++) {
        attack(federations[i], "what: eclipse, count: 7", "peers: 2, dishonest: 2", 4);
        assert_true(MEASURE(ECLIPSED) == 4 && MEASURE(ECLIPSED_WITH_HONEST) == 0);
        assert_true(isnan(MEASURE(FIRST_HEAD_MEAN_US)));
        attack(federations[i], "what: withhold, count: 3", "peers: 2, honest: 0", 4);
        assert_true(MEASURE(ECLIPSED) == 4);
        attack(federations[i], "what: eclipse, count: 7", "peers: 3, honest: 1", 4);
        assert_true(MEASURE(ECLIPSED) == 0);
        assert_true(MEASURE(FIRST_HEAD_MEAN_US) >= 20000); /* a round trip */
        attack(federations[i], "what: eclipse, count: 7, from: 32 s", "peers: 2, honest: 0", 4);
        assert_true(MEASURE(ECLIPSED) == 0);
    }
}

static void each_newcomer_has_a_row(void **state)
{
    (void)state;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "bootstrap.csv"), text[256] = "";
    out_dir = dir;
    attack("nodes: 6", "what: eclipse, nodes: [4]", "peers: 1, honest: 0", 1);
    out_dir = nullptr;
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    assert_true(fread(text, 1, sizeof text - 1, file) > 0);
    assert_string_equal(text, "node,joined_us,peers,peer_count,dishonest_peers,first_head_us,"
                              "all_heads_us,eclipsed\n6,31000000,4,1,1,,,1\n");
    fclose(file);
    free(path);
    tempdir_destroy(dir);
}

static void initial_nodes_can_be_the_newcomers(void **state)
{
    (void)state;
    static const char *const kinds[] = {"full", "light"};
    for (int i = 0; i < 2; i++) {
        play("federation: {kind: %s, nodes: 12, start: join, join_over: 6 s}\n"
             "dishonest: [{what: eclipse, nodes: [1, 2, 3]}]\n"
             "bootstrap: {peers: 4, honest: 1, eclipsed_after: 5 s}\n"
             "workload: [{rate: 4/s, from: 7 s}]\n"
             "run: {for: 15 s}\n",
             kinds[i]);
        assert_true(MEASURE(NEWCOMERS) == 8 && MEASURE(NEWCOMERS_JUDGED) == 8);
        assert_true(MEASURE(ECLIPSED) == 0); /* three colluders cannot fill a view */
        assert_null(fc_warnings_find(&summary.warnings, "bootstrap-list"));
    }
}

static void what_cannot_be_judged_is_reported(void **state)
{
    (void)state;
    play("federation: {kind: light, nodes: 4}\n"
         "bootstrap: {peers: 5}\n"
         "workload: [{rate: 1/s}]\n"
         "faults: [{at: 5 s, what: join, count: 3}]\n"
         "run: {for: 64 s}\n"
         "expect: {eclipsed: 100 %%}\n");
    const struct fc_warning *warning = fc_warnings_find(&summary.warnings, "eclipse-too-short");
    assert_non_null(warning);
    assert_int_equal(warning->count, 3);
    assert_non_null(strstr(warning->text, "at least 65 s"));
    assert_non_null(fc_warnings_find(&summary.warnings, "bootstrap-list"));
    assert_true(MEASURE(NEWCOMERS) == 3 && isnan(MEASURE(ECLIPSED_SHARE)));
    assert_false(fc_run_passed(&summary));
}

/* On a ring, two nodes that do not forward cut the others apart. */
static void light_nodes_can_be_dishonest(void **state)
{
    (void)state;
    static const char *const kinds[] = {"withhold", "stale"};
    for (int i = 0; i < 2; i++) {
        play("federation: {kind: light, nodes: 10, feeds: 1, view: static, spread: flood}\n"
             "topology: {kind: ring}\n"
             "dishonest: [{what: %s, nodes: [2, 8]}]\n"
             "workload: [{rate: 2/s, from: 10 s}]\n"
             "run: {for: 15 s, settle: 1 s}\n",
             kinds[i]);
        assert_true(fabs(MEASURE(DELIVERY) - 2.0 / 7) < 1e-9);
    }
}

/* A corrupted message makes the peer close the link. */
static void light_nodes_can_send_garbage(void **state)
{
    (void)state;
    static const char ring[] = "federation: {kind: light, nodes: 12, view: static}\n"
                               "topology: {kind: ring}\n"
                               "workload: [{rate: 20/s, from: 10 s}]\n"
                               "run: {for: 60 s, settle: 1 s}\n";
    play("%s", ring);
    assert_true(MEASURE(DEGREE_MEAN) == 2);
    play("%sdishonest: [{what: garbage, count: 6}]\n", ring);
    assert_true(MEASURE(DEGREE_MEAN) < 2);
}

/* HyParView accepts every request of high priority, so colluders evict the honest neighbours. */
static void colluders_take_over_the_links_of_a_newcomer(void **state)
{
    (void)state;
    play("federation: {nodes: 20, view: hyparview, active: 3, spread: flood}\n"
         "dishonest: [{what: eclipse, count: 8}]\n"
         "bootstrap: {peers: 1, honest: 1, eclipsed_after: 20 s}\n"
         "workload: [{rate: 1/s, from: 3 s}]\n"
         "faults: [{at: 5 s, what: join, count: 6}]\n"
         "run: {for: 25 s, settle: 0}\n");
    assert_true(MEASURE(ECLIPSED) == 0);
    assert_non_null(fc_warnings_find(&summary.warnings, "eclipse-later"));
}

static void settings_that_cannot_work_are_refused(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"{bootstrap: {peers: 3}, faults: [{what: restart}]}", "no node joins"},
        {"bootstrap: {honest: 1}", "bootstrap.honest needs bootstrap.peers"},
        {"bootstrap: {peers: 3, dishonest: 4}", "exceeds bootstrap.peers"},
        {"bootstrap: {peers: 3, honest: 1, dishonest: 2}", "cannot be combined"},
        {"bootstrap: {peers: 3, honest: 1}", "but there are none"},
        {"expect: {eclipsed: 0 %}", "set bootstrap.peers"},
        {"dishonest: [{what: eclipse, count: 2}]", "set bootstrap.peers"},
        {"{federation: {start: join, view: static}, topology: {kind: ring}, bootstrap: {peers: 1}}",
         "does not apply to view: static"},
        {"{federation: {kind: light}, dishonest: [{what: root, count: 1}]}", "set kind: full"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_scenario scenario;
        struct fc_error error;
        assert_int_equal(fc_scenario_parse("t", fc_span_str(cases[i][0]), &scenario, &error),
                         FC_E_FORMAT);
        if (!strstr(error.text, cases[i][1]))
            fail_msg("%s: %s", cases[i][0], error.text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_view_that_asks_all_peers_matches_the_hypergeometric_law),
        cmocka_unit_test(one_honest_peer_protects_the_registry_view),
        cmocka_unit_test(most_newcomers_get_an_honest_neighbour),
        cmocka_unit_test(hyparview_is_as_safe_as_its_contact),
        cmocka_unit_test(only_dishonest_peers_eclipse_without_breaking_an_invariant),
        cmocka_unit_test(each_newcomer_has_a_row),
        cmocka_unit_test(initial_nodes_can_be_the_newcomers),
        cmocka_unit_test(what_cannot_be_judged_is_reported),
        cmocka_unit_test(light_nodes_can_be_dishonest),
        cmocka_unit_test(light_nodes_can_send_garbage),
        cmocka_unit_test(colluders_take_over_the_links_of_a_newcomer),
        cmocka_unit_test(settings_that_cannot_work_are_refused),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
