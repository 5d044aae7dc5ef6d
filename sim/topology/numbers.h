/* Map from 32-byte keys or digests to numbers. Only the first eight bytes are compared. */
#ifndef FC_SIM_NUMBERS_H
#define FC_SIM_NUMBERS_H

#include <assert.h>

#include "store/util/hash_map.h"

enum { FC_NUMBERS_NONE = 0xffffffff };

/* Returns FC_NUMBERS_NONE for an unknown key. */
static inline uint32_t fc_numbers_get(const struct fc_hash_map *map, const uint8_t key[32])
{
    const uint32_t *value = fc_hash_map_get(map, fc_span(key, 8));
    return value ? *value : FC_NUMBERS_NONE;
}

/* Aborts if the key is present or memory runs out. */
static inline void fc_numbers_put(struct fc_hash_map *map, const uint8_t key[32], uint32_t value)
{
    assert(fc_numbers_get(map, key) == FC_NUMBERS_NONE);
    enum fc_err err = fc_hash_map_add(map, fc_span(key, 8), &value, sizeof value);
    assert(err == FC_OK);
}

#endif
