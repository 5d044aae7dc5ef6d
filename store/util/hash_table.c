#include "store/util/hash_table.h"

#include <assert.h>
#include <stdlib.h>

#include "store/util/wide.h"

enum { INITIAL_SLOTS = 16 };

/* The maximum load factor is 5/8. */
static uint64_t max_entries(uint64_t slots)
{
    return slots / 8 * 5;
}

void fc_hash_table_finish(struct fc_hash_table *table)
{
    free(table->slots);
    *table = (struct fc_hash_table){};
}

void fc_hash_table_clear(struct fc_hash_table *table)
{
    if (table->cap > 0)
        memset(table->slots, 0, table->cap * sizeof *table->slots);
    table->count = 0;
}

enum fc_err fc_hash_table_copy(struct fc_hash_table *to, const struct fc_hash_table *from)
{
    if (from->cap == 0)
        return FC_OK;
    struct fc_hash_slot *slots = fc_wide_alloc(from->cap * sizeof *slots);
    if (!slots)
        return FC_E_NOMEM;
    memcpy(slots, from->slots, from->cap * sizeof *slots);
    *to = (struct fc_hash_table){slots, from->count, from->cap};
    return FC_OK;
}

static void insert_slot(struct fc_hash_table *table, struct fc_hash_slot slot)
{
    uint32_t mask = table->cap - 1, at = slot.hash & mask;
    while (table->slots[at].stored)
        at = (at + 1) & mask;
    table->slots[at] = slot;
}

enum fc_err fc_hash_table_reserve(struct fc_hash_table *table, uint32_t more)
{
    uint64_t needed = (uint64_t)table->count + more, cap = INITIAL_SLOTS;
    if (needed <= max_entries(table->cap))
        return FC_OK;
    while (needed > max_entries(cap))
        cap *= 2;

    /* fc_wide_alloc is like malloc, but uses huge pages for large tables. */
    struct fc_hash_table larger = {.cap = (uint32_t)cap};
    larger.slots = cap <= UINT32_MAX ? fc_wide_alloc(cap * sizeof *larger.slots) : nullptr;
    if (!larger.slots)
        return FC_E_NOMEM;

    fc_hash_table_clear(&larger);
    for (uint32_t i = 0; i < table->cap; i++)
        if (table->slots[i].stored)
            insert_slot(&larger, table->slots[i]);
    larger.count = table->count;
    free(table->slots);
    *table = larger;
    return FC_OK;
}

void fc_hash_table_add(struct fc_hash_table *table, uint32_t hash, uint32_t value)
{
    assert(table->count < max_entries(table->cap) && value < UINT32_MAX);
    insert_slot(table, (struct fc_hash_slot){hash, value + 1});
    table->count++;
}

void fc_hash_table_remove(struct fc_hash_table *table, uint32_t hash, uint32_t value)
{
    uint32_t mask = table->cap - 1, at = hash & mask;
    while (table->slots[at].stored != value + 1 || table->slots[at].hash != hash) {
        assert(table->slots[at].stored);
        at = (at + 1) & mask;
    }
    table->slots[at].stored = 0;
    table->count--;

    /* Reinsert the rest of the cluster, which probes could no longer reach across the gap. */
    for (at = (at + 1) & mask; table->slots[at].stored; at = (at + 1) & mask) {
        struct fc_hash_slot moved = table->slots[at];
        table->slots[at].stored = 0;
        insert_slot(table, moved);
    }
}
