/* Scanning JSON strings, sixteen bytes at a time. */
#ifndef FC_STORE_UTIL_JSON_SCAN_H
#define FC_STORE_UTIL_JSON_SCAN_H

#ifdef __SSE2__
#include <emmintrin.h>
#endif

#include "store/util/bytes.h"
#include "store/util/simd.h"

/* The next quote, backslash or control character, or `end` if there is none. */
static inline const uint8_t *fc_json_find_special(const uint8_t *at, const uint8_t *end)
{
    for (; end - at >= 16; at += 16) {
        const fc_simd bytes = fc_simd_at(at);
        const fc_simd matches = (fc_simd)((bytes == '"') | (bytes == '\\') | (bytes < ' '));
#ifdef __SSE2__
        const unsigned bits = (unsigned)_mm_movemask_epi8((__m128i)matches);
        if (bits)
            return at + (unsigned)__builtin_ctz(bits);
#else
        const unsigned first = fc_simd_first(matches);
        if (first < 16)
            return at + first;
#endif
    }
    while (at < end && *at != '"' && *at != '\\' && *at >= ' ')
        at++;
    return at;
}

/* The closing quote of the string that opens at `at`, or `end`. The content is not validated. */
static inline const uint8_t *fc_json_closing_quote(const uint8_t *at, const uint8_t *end)
{
    at = fc_json_find_special(at + 1, end);
    while (at < end && *at != '"') {
        if (*at == '\\' && end - at > 1)
            at++; /* the escaped character may be a quote */
        at = fc_json_find_special(at + 1, end);
    }
    return at;
}

#endif
