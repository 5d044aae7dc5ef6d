/* Hash table with linear probing. It maps 32-bit hashes to 32-bit values, usually positions in an
 * array that the caller owns. It holds no keys, so the caller compares each candidate:
 *
 *     struct fc_hash_probe probe = fc_hash_table_probe(&table, hash);
 *     while (fc_hash_probe_next(&probe))
 *         if (matches(&items[probe.value]))
 *             return &items[probe.value];
 *
 * For a table that stores its keys, see hash_map.h. */
#ifndef FC_STORE_UTIL_HASH_TABLE_H
#define FC_STORE_UTIL_HASH_TABLE_H

#include "store/util/bytes.h"

struct fc_hash_slot {
    uint32_t hash;
    uint32_t stored; /* the value plus 1, or 0 if the slot is free */
};

struct fc_hash_table { /* all zero is empty */
    struct fc_hash_slot *slots;
    uint32_t count, cap; /* cap is 0 or a power of two */
};

/* Frees the memory and leaves the table empty. */
void fc_hash_table_finish(struct fc_hash_table *table);
void fc_hash_table_clear(struct fc_hash_table *table); /* keeps the memory */

/* Copies `from` into `to`, which must be all zero. Can fail with FC_E_NOMEM. */
enum fc_err fc_hash_table_copy(struct fc_hash_table *to, const struct fc_hash_table *from);

/* Reserves capacity for `more` entries. FC_E_NOMEM leaves the table as it was. */
enum fc_err fc_hash_table_reserve(struct fc_hash_table *table, uint32_t more);

/* Adds an entry, for which capacity must have been reserved. `value` is below UINT32_MAX. */
void fc_hash_table_add(struct fc_hash_table *table, uint32_t hash, uint32_t value);

/* Removes an entry, which must exist. Its capacity stays reserved. */
void fc_hash_table_remove(struct fc_hash_table *table, uint32_t hash, uint32_t value);

/* Iterator over the values that have one hash. Any change to the table invalidates it. */
struct fc_hash_probe {
    const struct fc_hash_table *table;
    uint32_t hash, at; /* `at` is the next slot to examine, before masking */
    uint32_t value;    /* set when fc_hash_probe_next returns true */
};

static inline struct fc_hash_probe fc_hash_table_probe(const struct fc_hash_table *table,
                                                       uint32_t hash)
{
    return (struct fc_hash_probe){.table = table, .hash = hash, .at = hash};
}

static inline bool fc_hash_probe_next(struct fc_hash_probe *probe)
{
    const struct fc_hash_table *table = probe->table;
    while (table->cap > 0) {
        const struct fc_hash_slot *slot = &table->slots[probe->at++ & (table->cap - 1)];
        if (slot->stored == 0)
            break;
        if (slot->hash == probe->hash) {
            probe->value = slot->stored - 1;
            return true;
        }
    }
    return false;
}

/* Starts loading the first slot of a later probe into the CPU cache. */
static inline void fc_hash_table_prefetch(const struct fc_hash_table *table, uint32_t hash)
{
    if (table->cap > 0)
        __builtin_prefetch(&table->slots[hash & (table->cap - 1)]);
}

#endif
