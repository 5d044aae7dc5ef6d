#include "sim/network/jitter.h"

#include "sim/network/sample.h"

/* About 12 days. It only keeps sums of times from overflowing. */
#define LONGEST_US (UINT64_C(1) << 40)

static double shape(const struct fc_jitter *jitter, double otherwise)
{
    return jitter->shape_milli ? jitter->shape_milli / 1000.0 : otherwise;
}

uint64_t fc_jitter_add(const struct fc_jitter *jitter, struct fc_rng *rng, uint64_t latency_us)
{
    double variate = 0;
    if (jitter->us == 0)
        return latency_us;
    switch (jitter->kind) {
    case FC_JITTER_UNIFORM:
        if (jitter->us >= UINT32_MAX)
            return latency_us + fc_rng_below(rng, jitter->us + 1);
        return latency_us + ((fc_rng_next(rng) >> 32) * (jitter->us + 1) >> 32);
    case FC_JITTER_NORMAL:
        variate = fc_sample_normal(rng);
        break;
    case FC_JITTER_EXPONENTIAL:
        variate = fc_sample_exponential(rng);
        break;
    case FC_JITTER_LOGNORMAL:
        variate = fc_sample_lognormal(rng, shape(jitter, 1));
        break;
    case FC_JITTER_PARETO:
        variate = fc_sample_pareto(rng, shape(jitter, 2.5));
        break;
    }
    if (variate < 0)
        return latency_us - fc_sample_scale(-variate, jitter->us, latency_us);
    return latency_us + fc_sample_scale(variate, jitter->us, LONGEST_US);
}
