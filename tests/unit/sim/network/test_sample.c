/* Random variates and jitter against their distribution functions. */
#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/network/distributions.h"

enum { DRAWS = 40000, LATENCY_US = 100000, JITTER_US = 10000, POINTS = 6 };
static constexpr double TOLERANCE =
    0.01; /* Kolmogorov-Smirnov at the 0.1 % level: 1.95 / sqrt(DRAWS) */

static struct fc_rng seeded(void)
{
    static const uint8_t seed[32] = {'s', 'a', 'm', 'p', 'l', 'e'};
    struct fc_rng rng;
    fc_rng_init(&rng, seed);
    return rng;
}

static void log_and_exp_agree_with_libm(void **state)
{
    (void)state;
    for (int i = -4000; i <= 4000; i++) {
        double x = i / 97.0, y = exp(x);
        assert_true(fabs(fc_sample_exp(x) / y - 1) < 1e-13);
        assert_true(fabs(fc_sample_log(y) - log(y)) < 1e-13);
    }
}

/* The probability that the jitter is at most x times its parameter, with the default shapes. */
static double cumulative(enum fc_jitter_kind kind, double x)
{
    switch (kind) {
    case FC_JITTER_UNIFORM:
        return fmin(fmax(x, 0), 1);
    case FC_JITTER_NORMAL:
        return erfc(-x / sqrt(2)) / 2;
    case FC_JITTER_EXPONENTIAL:
        return x > 0 ? 1 - exp(-x) : 0;
    case FC_JITTER_LOGNORMAL:
        return x > 0 ? erfc(-(log(x) + 0.5) / sqrt(2)) / 2 : 0;
    case FC_JITTER_PARETO:
        return x > 0.6 ? 1 - pow(0.6 / x, 2.5) : 0;
    }
    return NAN;
}

static void jitter_follows_its_distribution(void **state)
{
    (void)state;
    static const double points[POINTS] = {-1, 0.2, 0.7, 1, 2, 4};
    for (enum fc_jitter_kind kind = FC_JITTER_UNIFORM; kind <= FC_JITTER_PARETO; kind++) {
        const struct fc_jitter jitter = {JITTER_US, kind, 0};
        struct fc_rng rng = seeded();
        double below[POINTS] = {};
        for (int i = 0; i < DRAWS; i++) {
            double x = ((double)fc_jitter_add(&jitter, &rng, LATENCY_US) - LATENCY_US) / JITTER_US;
            for (int j = 0; j < POINTS; j++)
                below[j] += x <= points[j];
        }
        for (int j = 0; j < POINTS; j++)
            assert_true(fabs(below[j] / DRAWS - cumulative(kind, points[j])) < TOLERANCE);
    }
}

static void normal_jitter_never_makes_a_delay_negative(void **state)
{
    (void)state;
    const struct fc_jitter jitter = {JITTER_US, FC_JITTER_NORMAL, 0};
    struct fc_rng rng = seeded();
    for (int i = 0; i < 1000; i++)
        assert_true(fc_jitter_add(&jitter, &rng, 5) < UINT64_C(10) * JITTER_US);
}

static void weibull_variates_have_mean_one(void **state)
{
    (void)state;
    static const double shapes[] = {0.4, 1, 3};
    for (size_t i = 0; i < sizeof shapes / sizeof shapes[0]; i++) {
        struct fc_rng rng = seeded();
        double below = 0, scale = 1 / tgamma(1 + 1 / shapes[i]);
        for (int j = 0; j < DRAWS; j++)
            below += fc_sample_weibull(&rng, shapes[i]) <= scale;
        assert_true(fabs(below / DRAWS - (1 - exp(-1))) < TOLERANCE);
    }
}

/* Traces depend on every bit of these: a machine on which this fails gives other trace hashes. */
static void variates_are_the_same_on_every_machine(void **state)
{
    (void)state;
    struct fc_rng rng = seeded();
    uint64_t digest = fc_sample_keyed(1, 2, 0, UINT64_MAX);
    for (int i = 0; i < 1000; i++) {
        digest = digest * 31 + (uint64_t)ldexp(fc_sample_lognormal(&rng, 0.5), 54);
        digest = digest * 31 + (uint64_t)ldexp(fc_sample_pareto(&rng, 2.5), 54);
        digest = digest * 31 + (uint64_t)ldexp(fc_sample_weibull(&rng, 0.7), 54);
    }
    assert_int_equal(digest, UINT64_C(0x69f5229af24cfaa9));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(log_and_exp_agree_with_libm),
        cmocka_unit_test(jitter_follows_its_distribution),
        cmocka_unit_test(normal_jitter_never_makes_a_delay_negative),
        cmocka_unit_test(weibull_variates_have_mean_one),
        cmocka_unit_test(variates_are_the_same_on_every_machine),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
