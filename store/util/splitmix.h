/* SplitMix64 (Steele, Lea, Flood, OOPSLA 2014), a seeded generator that is not cryptographic.
 * Its output is part of the protocol. */
#ifndef FC_STORE_UTIL_SPLITMIX_H
#define FC_STORE_UTIL_SPLITMIX_H

#include <stdint.h>

static inline uint64_t fc_splitmix_scramble(uint64_t z)
{
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9U;
    z = (z ^ z >> 27) * 0x94d049bb133111ebU;
    return z ^ z >> 31;
}

static inline uint64_t fc_splitmix_next(uint64_t *state)
{
    *state += 0x9e3779b97f4a7c15U;
    return fc_splitmix_scramble(*state);
}

#endif
