#include "sim/network/distributions.h"
#include "store/util/splitmix.h"

#include <math.h>

static constexpr double LN_2 = 0.6931471805599453;
static constexpr double HALF_LN_2_PI = 0.9189385332046728;

/* With x = m 2^e and m near 1, ln m = 2 atanh((m - 1) / (m + 1)), whose series converges fast. */
double fc_sample_log(double x)
{
    int exponent;
    double mantissa = frexp(x, &exponent), sum = 0;
    if (mantissa < 0.7071) { /* the square root of 1/2 */
        mantissa *= 2;
        exponent--;
    }
    double z = (mantissa - 1) / (mantissa + 1);
    for (int k = 21; k >= 1; k -= 2)
        sum = sum * z * z + 1.0 / k;
    return 2 * z * sum + exponent * LN_2;
}

/* With x = n ln 2 + r, e^x = 2^n e^r, and the Taylor series of e^r converges fast. */
double fc_sample_exp(double x)
{
    if (x < -700)
        x = -700;
    else if (x > 700)
        x = 700;
    double n = floor(x / LN_2 + 0.5), rest = x - n * LN_2, sum = 1;
    for (int k = 14; k >= 1; k--)
        sum = 1 + sum * rest / k;
    return ldexp(sum, (int)n);
}

/* Returns ln Gamma(x). Stirling's series is accurate only for large x, so x is first raised to at
 * least 16, by means of Gamma(x + 1) = x Gamma(x). */
static double log_gamma(double x)
{
    double product = 1;
    while (x < 16)
        product *= x++;
    double series = (1.0 / 12 - (1.0 / 360 - 1.0 / 1260 / (x * x)) / (x * x)) / x;
    return (x - 0.5) * fc_sample_log(x) - x + HALF_LN_2_PI + series - fc_sample_log(product);
}

/* Uniform over (0, 1]: 53 random bits, plus 1, divided by 2^53. */
static double sample_uniform(struct fc_rng *rng)
{
    return (double)((fc_rng_next(rng) >> 11) + 1) / 9007199254740992.0;
}

/* Mean 0, standard deviation 1, by Marsaglia's polar method, which needs no sine or cosine. */
static double sample_normal(struct fc_rng *rng)
{
    for (;;) {
        double u = 2 * sample_uniform(rng) - 1;
        double v = 2 * sample_uniform(rng) - 1;
        double square = u * u + v * v;
        if (square > 0 && square < 1)
            return u * sqrt(-2 * fc_sample_log(square) / square);
    }
}

double fc_sample_exponential(struct fc_rng *rng)
{
    return -fc_sample_log(sample_uniform(rng));
}

double fc_sample_lognormal(struct fc_rng *rng, double sigma)
{
    return fc_sample_exp(sigma * sample_normal(rng) - sigma * sigma / 2);
}

double fc_sample_pareto(struct fc_rng *rng, double shape)
{
    return (shape - 1) / shape * fc_sample_exp(fc_sample_exponential(rng) / shape);
}

double fc_sample_weibull(struct fc_rng *rng, double shape)
{
    double exponential = fc_sample_exponential(rng);
    if (exponential <= 0)
        return 0;
    return fc_sample_exp(fc_sample_log(exponential) / shape - log_gamma(1 + 1 / shape));
}

uint64_t fc_sample_scale(double variate, uint64_t mean, uint64_t max)
{
    double value = variate * (double)mean + 0.5;
    if (value < 1)
        return 0;
    return value >= (double)max ? max : (uint64_t)value;
}

uint64_t fc_sample_keyed(uint64_t seed, uint64_t key, uint64_t min, uint64_t max)
{
    if (max <= min)
        return min;
    uint64_t state = fc_splitmix_next(&seed) ^ key;
    uint64_t bits = fc_splitmix_next(&state), width = max - min + 1;
    return width == 0 ? bits : min + bits % width; /* the full range wraps to a width of 0 */
}

/* -- jitter ------------------------------------------------------------------------------------ */

/* About 12 days. It only keeps sums of times from overflowing. */
static constexpr uint64_t LONGEST_US = UINT64_C(1) << 40;

static double shape(const struct fc_jitter *jitter, double default_shape)
{
    return jitter->shape_milli ? jitter->shape_milli / 1000.0 : default_shape;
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
        /* Scales 32 random bits to the range without a division. */
        return latency_us + ((fc_rng_next(rng) >> 32) * (jitter->us + 1) >> 32);
    case FC_JITTER_NORMAL:
        variate = sample_normal(rng);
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
    /* Only the normal distribution has negative values. At most the whole latency is subtracted. */
    if (variate < 0)
        return latency_us - fc_sample_scale(-variate, jitter->us, latency_us);
    return latency_us + fc_sample_scale(variate, jitter->us, LONGEST_US);
}
