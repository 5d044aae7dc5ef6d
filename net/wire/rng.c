#include "net/wire/rng.h"

#include "store/util/bytes.h"
#include "store/util/splitmix.h"

/* SplitMix64 between the seed and the state, so that a seed of zeros is as good as any. */
void fc_rng_init(struct fc_rng *rng, const uint8_t seed[32])
{
    uint64_t state = 0;
    for (int i = 0; i < 4; i++) {
        state ^= fc_get_be64(seed + 8 * i);
        rng->s[i] = fc_splitmix_next(&state);
    }
}

static uint64_t rotate(uint64_t value, int by)
{
    return value << by | value >> (64 - by);
}

uint64_t fc_rng_next(struct fc_rng *rng)
{
    uint64_t *s = rng->s;
    uint64_t result = rotate(s[1] * 5, 7) * 9;
    uint64_t t = s[1] << 17;
    s[2] ^= s[0];
    s[3] ^= s[1];
    s[1] ^= s[2];
    s[0] ^= s[3];
    s[2] ^= t;
    s[3] = rotate(s[3], 45);
    return result;
}

uint64_t fc_rng_below(struct fc_rng *rng, uint64_t below)
{
    if (below == 0)
        return 0;
    uint64_t threshold = -below % below;
    uint64_t value;
    do
        value = fc_rng_next(rng);
    while (value < threshold);
    return value % below;
}

uint64_t fc_rng_jitter(struct fc_rng *rng, uint64_t value)
{
    return value - value / 4 + fc_rng_below(rng, value / 2 + 1);
}
