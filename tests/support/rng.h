/* Seeded numbers for tests: splitmix64. */
#ifndef FC_TESTS_RNG_H
#define FC_TESTS_RNG_H

#include "store/util/splitmix.h"

static inline uint64_t test_rng(uint64_t *state)
{
    return fc_splitmix_next(state);
}

static inline uint32_t test_rng_below(uint64_t *state, uint32_t bound)
{
    return (uint32_t)((test_rng(state) >> 32) * bound >> 32);
}

#endif
