/* A hash table of pointers, built on store/util/hash_table.h. `index` maps each hash to a position
 * in the array `items`. Both are allocated from the JSON-LD reader's arena, so that they count
 * against the memory limit and need no cleanup. */
#include "store/rdf/jsonld/reader.h"

enum { SLOTS_FIRST = 8 };

/* Doubles the table. It is kept at most half full, so it holds up to cap / 2 items. */
static enum fc_err grow(struct fc_ld *ld, struct fc_ld_table *table)
{
    const struct fc_hash_table *old = &table->index;
    uint32_t cap = old->cap ? 2 * old->cap : SLOTS_FIRST;
    struct fc_ld_table larger = {.index.cap = cap};
    larger.index.slots = fc_ld_alloc(ld, cap * sizeof *larger.index.slots);
    larger.items = fc_ld_alloc(ld, cap / 2 * sizeof *larger.items);
    if (!larger.index.slots || !larger.items)
        return fc_ld_no_memory(ld);

    /* A slot stores its value plus 1, or 0 if it is empty. */
    for (uint32_t i = 0; i < old->cap; i++)
        if (old->slots[i].stored)
            fc_hash_table_add(&larger.index, old->slots[i].hash, old->slots[i].stored - 1);
    for (uint32_t i = 0; i < old->count; i++)
        larger.items[i] = table->items[i];
    *table = larger;
    return FC_OK;
}

enum fc_err fc_ld_table_add(struct fc_ld *ld, struct fc_ld_table *table, uint32_t hash, void *item)
{
    uint32_t position = table->index.count;
    enum fc_err err = FC_OK;
    if (position == table->index.cap / 2)
        err = grow(ld, table);
    if (err == FC_OK) {
        table->items[position] = item;
        fc_hash_table_add(&table->index, hash, position);
    }
    return err;
}
