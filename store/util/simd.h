/* SIMD helpers for scanning text sixteen bytes at a time. */
#ifndef FC_STORE_UTIL_SIMD_H
#define FC_STORE_UTIL_SIMD_H

#include <stdint.h>
#include <string.h>

typedef uint8_t fc_simd __attribute__((vector_size(16)));

/* Loads sixteen bytes, which need not be aligned. */
static inline fc_simd fc_simd_at(const void *bytes)
{
    fc_simd out;
    memcpy(&out, bytes, sizeof out);
    return out;
}

/* The index of the first non-zero byte in a comparison result; 16 if there is none. */
static inline unsigned fc_simd_first(fc_simd found)
{
    uint64_t halves[2];
    memcpy(halves, &found, sizeof halves);
    uint64_t half = halves[0] ? halves[0] : halves[1];
    if (!half)
        return 16;
#if __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
    unsigned bit = (unsigned)__builtin_ctzll(half);
#else
    unsigned bit = (unsigned)__builtin_clzll(half);
#endif
    return (halves[0] ? 0 : 8) + bit / 8;
}

#endif
