/* Random variates that are the same on every machine. The results of libm's log(), exp() and pow()
 * differ in the last bit between C libraries, so these use only the operations that IEEE 754
 * rounds exactly. The library is compiled with -ffp-contract=off for the same reason. */
#ifndef FC_SIM_NETWORK_DISTRIBUTIONS_H
#define FC_SIM_NETWORK_DISTRIBUTIONS_H

#include "net/wire/rng.h"

/* The natural logarithm and the exponential function, accurate to about 14 digits. */
double fc_sample_log(double x); /* x > 0 */
double fc_sample_exp(double x); /* x is clamped to -700..700 */

/* The next four functions draw from distributions with mean 1. Use fc_sample_scale for another
 * mean. */
double fc_sample_exponential(struct fc_rng *rng);

/* `sigma` is the standard deviation of the logarithm. */
double fc_sample_lognormal(struct fc_rng *rng, double sigma);

/* Pareto type I with tail index `shape` > 1. The minimum is (shape - 1) / shape. */
double fc_sample_pareto(struct fc_rng *rng, double shape);

/* `shape` > 0. The scale is 1 / Gamma(1 + 1 / shape). */
double fc_sample_weibull(struct fc_rng *rng, double shape);

/* `variate` * `mean`, rounded and clamped to 0..`max`. */
uint64_t fc_sample_scale(double variate, uint64_t mean, uint64_t max);

/* Uniform over min..max, as a pure function of `seed` and `key`; `min` if `max` is not above it.
 * For properties of nodes and links that must not depend on the order of events. */
uint64_t fc_sample_keyed(uint64_t seed, uint64_t key, uint64_t min, uint64_t max);

/* Distributions of jitter: the random part of a message's propagation delay. */
enum fc_jitter_kind {
    FC_JITTER_UNIFORM,     /* from 0 to `us` */
    FC_JITTER_NORMAL,      /* mean 0, standard deviation `us` */
    FC_JITTER_EXPONENTIAL, /* this and the following have the mean `us` */
    FC_JITTER_LOGNORMAL,
    FC_JITTER_PARETO,
};

struct fc_jitter {
    uint64_t us; /* 0: no jitter */
    enum fc_jitter_kind kind;
    /* The shape in thousandths: sigma for the log-normal distribution (default 1), or the tail
     * index above 1 for Pareto (default 2.5). 0 selects the default. */
    uint32_t shape_milli;
};

/* `latency_us` plus one draw, but at least 0. */
uint64_t fc_jitter_add(const struct fc_jitter *jitter, struct fc_rng *rng, uint64_t latency_us);

#endif
