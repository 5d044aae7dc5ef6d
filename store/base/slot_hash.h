/* Where bytes go in a table in memory. Quick, and nothing to store or to trust. */
#ifndef FC_STORE_BASE_SLOT_HASH_H
#define FC_STORE_BASE_SLOT_HASH_H

#include <string.h>

#include "store/base/bytes.h"

static inline uint32_t fc_slot_hash(uint64_t seed, struct fc_span bytes)
{
    uint64_t hash = seed;
    size_t i = 0;
    for (; i + 8 <= bytes.len; i += 8) {
        uint64_t word;
        memcpy(&word, bytes.data + i, 8);
        hash = (hash ^ word) * 0xff51afd7ed558ccdu;
        hash ^= hash >> 32;
    }
    for (; i < bytes.len; i++)
        hash = (hash ^ bytes.data[i]) * 0x100000001b3u;
    return (uint32_t)(hash ^ hash >> 29);
}

#endif
