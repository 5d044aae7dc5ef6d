/* Session lengths against the quantiles of their distributions, and churn in whole runs. */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "sim/run/churn.h"
#include "tests/support/sim_play.h"

enum { MEAN_US = 1000000000, DRAWS = 40000 };

/* By the inverse distribution function, in units of the mean. */
static double quantile(enum fc_length_distribution distribution, double shape, double p)
{
    switch (distribution) {
    case FC_LENGTH_EXPONENTIAL:
        return -log(1 - p);
    case FC_LENGTH_WEIBULL:
        return pow(-log(1 - p), 1 / shape) / tgamma(1 + 1 / shape);
    case FC_LENGTH_PARETO:
        return (shape - 1) / shape * pow(1 - p, -1 / shape);
    case FC_LENGTH_LOMAX:
        return (shape - 1) * (pow(1 - p, -1 / shape) - 1);
    }
    return NAN;
}

static void lengths_have_the_quantiles_of_their_distribution(void **state)
{
    (void)state;
    static const struct fc_length_spec specs[] = {
        {FC_LENGTH_EXPONENTIAL, 0}, {FC_LENGTH_WEIBULL, 340}, {FC_LENGTH_WEIBULL, 2000},
        {FC_LENGTH_PARETO, 1090},   {FC_LENGTH_PARETO, 3000}, {FC_LENGTH_LOMAX, 1500},
        {FC_LENGTH_LOMAX, 3000}};
    static const double shares[] = {0.01, 0.1, 0.5, 0.9, 0.99, 0.999};
    struct fc_rng rng;
    fc_rng_init(&rng, (const uint8_t[32]){"any seed of at most 31 bytes"});
    for (size_t i = 0; i < sizeof specs / sizeof specs[0]; i++)
        for (size_t j = 0; j < sizeof shares / sizeof shares[0]; j++) {
            double p = shares[j], below = 0;
            double at_us = MEAN_US * quantile(specs[i].distribution, specs[i].shape_milli / 1e3, p);
            for (int k = 0; k < DRAWS; k++)
                below += (double)fc_churn_draw_us(&rng, &specs[i], MEAN_US) <= at_us;
            if (fabs(below / DRAWS - p) > 4 * sqrt(p * (1 - p) / DRAWS))
                fail_msg("distribution %zu has %g below its %g quantile", i, below / DRAWS, p);
        }
}

static void lengths_are_the_same_on_every_machine(void **state)
{
    (void)state;
    struct fc_rng rng;
    uint64_t sum_us = 0;
    fc_rng_init(&rng, (const uint8_t[32]){"any seed of at most 31 bytes"});
    for (int i = 0; i < 4000; i++) {
        struct fc_length_spec spec = {(enum fc_length_distribution)(i % 4), 1500};
        sum_us += fc_churn_draw_us(&rng, &spec, MEAN_US);
    }
    assert_int_equal(sum_us, UINT64_C(0x383e3194cef));
}

static void nodes_are_up_for_their_share_of_the_time(void **state)
{
    (void)state;
    struct fc_summary summary =
        sim_play("federation: {kind: light, nodes: 1000, view: static, spread: flood}\n"
                 "topology: {kind: ring}\n"
                 "faults: [{what: churn, session: 30 s, session_distribution: weibull,\n"
                 "  session_shape: 0.6, down: 10 s, down_distribution: pareto, down_shape: 2.5}]\n"
                 "run: {for: 5 min}\n");
    assert_in_range((int)summary.value[FC_MEASURE_NODES_UP], 700, 800);
}

static void full_nodes_catch_up_and_return_when_churn_ends(void **state)
{
    (void)state;
    struct fc_summary summary =
        sim_play("federation: {nodes: 8}\n"
                 "workload: [{rate: 2/s, from: 4 s, content: 100}]\n"
                 "faults: [{what: churn, at: 5 s, for: 20 s, session: 5 s, down: 5 s,\n"
                 "  session_distribution: lomax, session_shape: 3}]\n"
                 "run: {for: 30 s}\n");
    assert_string_equal(summary.failure, "");
    assert_true(summary.value[FC_MEASURE_NODES_UP] == 8);
    assert_true(summary.value[FC_MEASURE_DELIVERY] == 1);
    assert_true(summary.value[FC_MEASURE_CATCH_UPS] >= 4);
    assert_true(summary.value[FC_MEASURE_CATCH_UP_BYTES] > 100);
}

static void a_trace_ends_after_its_duration(void **state)
{
    (void)state;
    char path[] = "/tmp/fedcat-trace-XXXXXX", yaml[256];
    FILE *file = fdopen(mkstemp(path), "w");
    assert_non_null(file);
    fputs("1 0 down\n2 1 down\n3 2 down\n4 2 up\n8 3 down\n", file);
    fclose(file);
    snprintf(yaml, sizeof yaml,
             "federation: {kind: light, nodes: 8}\n"
             "faults: [{what: crash, nodes: [0]}, {what: trace, path: %s, for: 5 s}]\n"
             "run: {for: 10 s}\n",
             path);
    struct fc_summary summary = sim_play(yaml);
    unlink(path);
    assert_int_equal((int)summary.value[FC_MEASURE_NODES_UP], 7); /* all but the crashed one */
}

static void contradictory_keys_are_refused(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"down: 1 s", "churn needs 'rate'"},
        {"rate: 1 %/h, session: 1 s", "cannot be combined with 'rate'"},
        {"rate: 1 %/h, session_distribution: weibull", "needs 'session'"},
        {"session: 1 s, session_shape: 2", "does not apply to the exponential"},
        {"session: 1 s, session_distribution: weibull", "session_shape is needed"},
        {"session: 1 s, down_distribution: pareto, down_shape: 1", "down_shape must be above 1"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_scenario scenario;
        struct fc_error error;
        char yaml[128];
        snprintf(yaml, sizeof yaml, "faults: [{what: churn, %s}]", cases[i][0]);
        assert_int_equal(fc_scenario_parse("t", fc_span_str(yaml), &scenario, &error), FC_E_FORMAT);
        if (!strstr(error.text, cases[i][1]))
            fail_msg("%s: %s", cases[i][0], error.text);
    }
}

static void a_trace_repeats(void **state)
{
    (void)state;
    char path[] = "/tmp/fedcat-trace-XXXXXX", yaml[256];
    FILE *file = fdopen(mkstemp(path), "w");
    assert_non_null(file);
    fputs("1 0 down\n", file);
    fclose(file);
    snprintf(yaml, sizeof yaml,
             "federation: {kind: light, nodes: 8}\n"
             "faults: [{what: trace, path: %s, every: 4 s}, {what: restart, nodes: [0], at: 7 s}]\n"
             "run: {for: 10 s}\n",
             path);
    struct fc_summary summary = sim_play(yaml);
    unlink(path);
    assert_int_equal((int)summary.value[FC_MEASURE_NODES_UP], 7); /* down again at 9 s */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lengths_have_the_quantiles_of_their_distribution),
        cmocka_unit_test(lengths_are_the_same_on_every_machine),
        cmocka_unit_test(nodes_are_up_for_their_share_of_the_time),
        cmocka_unit_test(full_nodes_catch_up_and_return_when_churn_ends),
        cmocka_unit_test(a_trace_ends_after_its_duration),
        cmocka_unit_test(a_trace_repeats),
        cmocka_unit_test(contradictory_keys_are_refused),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
