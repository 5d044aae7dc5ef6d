#include "store/util/hash_map.h"

#include "store/util/quick_hash.h"

/* An entry is the key's length (4 bytes), the key and the value. The value and the next entry start
 * at multiples of ALIGN, and the table holds an entry's offset divided by ALIGN. */
enum { ALIGN = 8, LENGTH_BYTES = sizeof(uint32_t) };

static size_t aligned(size_t bytes)
{
    return (bytes + ALIGN - 1) / ALIGN * ALIGN;
}

void fc_hash_map_finish(struct fc_hash_map *map)
{
    fc_hash_table_finish(&map->table);
    fc_buf_finish(&map->entries);
}

void *fc_hash_map_get(const struct fc_hash_map *map, struct fc_span key)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&map->table, (uint32_t)fc_quick_hash(0, key));
    while (fc_hash_probe_next(&probe)) {
        uint8_t *entry = map->entries.data + (size_t)probe.value * ALIGN;
        if (fc_span_eq(fc_span(entry + LENGTH_BYTES, fc_get_be32(entry)), key))
            return entry + aligned(LENGTH_BYTES + key.len);
    }
    return nullptr;
}

enum fc_err fc_hash_map_add(struct fc_hash_map *map, struct fc_span key, const void *value,
                            size_t value_bytes)
{
    size_t position = map->entries.len / ALIGN, value_offset = aligned(LENGTH_BYTES + key.len);
    if (position >= UINT32_MAX || key.len > UINT32_MAX ||
        fc_hash_table_reserve(&map->table, 1) != FC_OK) {
        return FC_E_NOMEM;
    }
    uint8_t *entry = fc_buf_extend(&map->entries, value_offset + aligned(value_bytes));
    if (!entry) {
        map->entries.failed = false; /* a later add may succeed */
        return FC_E_NOMEM;
    }

    fc_put_be32(entry, (uint32_t)key.len);
    if (key.len > 0)
        memcpy(entry + LENGTH_BYTES, key.data, key.len);
    if (value_bytes > 0)
        memcpy(entry + value_offset, value, value_bytes);
    fc_hash_table_add(&map->table, (uint32_t)fc_quick_hash(0, key), (uint32_t)position);
    return FC_OK;
}
