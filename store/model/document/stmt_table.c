#include "store/model/document/stmt_table.h"

#include <string.h>

#include "store/util/json/view.h"

enum {
    SLOTS_FIRST = 8,
    PROBES = 512, /* the longest search; in a half-empty table, only crafted keys need more */
};

/* The factor is 2^32 divided by the golden ratio. It spreads consecutive scopes over the table. */
static uint32_t hash_of(uint32_t scope, struct fc_span text)
{
    return fc_json_view_hash(text) + scope * 0x9e3779b1U;
}

/* Returns the key's slot, else the free one where it belongs. Returns NULL after too many
 * probes. */
static struct fc_stmt_slot *probe(const struct fc_stmt_table *table, uint32_t scope,
                                  struct fc_span text, uint32_t hash)
{
    for (uint32_t i = 0; i < PROBES; i++) {
        struct fc_stmt_slot *slot = &table->slots[(hash + i) & (table->cap - 1)];
        if (!slot->text || (slot->hash == hash && slot->scope == scope &&
                            fc_span_eq(fc_span(slot->text, slot->len), text))) {
            return slot;
        }
    }
    return nullptr;
}

void *fc_stmt_table_get(const struct fc_stmt_table *table, uint32_t scope, struct fc_span text)
{
    const struct fc_stmt_slot *slot =
        table->cap > 0 ? probe(table, scope, text, hash_of(scope, text)) : nullptr;
    return slot ? slot->value : nullptr;
}

static enum fc_err grow(struct fc_stmt_table *table, struct fc_arena *arena)
{
    struct fc_stmt_table larger = {nullptr, table->count,
                                   table->cap ? 4 * table->cap : SLOTS_FIRST};
    larger.slots = fc_arena_alloc(arena, larger.cap * sizeof *larger.slots);
    if (!larger.slots)
        return FC_E_NOMEM;
    memset(larger.slots, 0, larger.cap * sizeof *larger.slots);
    for (uint32_t i = 0; i < table->cap; i++) {
        const struct fc_stmt_slot *old = &table->slots[i];
        if (!old->text)
            continue;
        struct fc_stmt_slot *slot =
            probe(&larger, old->scope, fc_span(old->text, old->len), old->hash);
        if (!slot)
            return FC_E_BOUND;
        *slot = *old;
    }
    *table = larger;
    return FC_OK;
}

enum fc_err fc_stmt_table_put(struct fc_stmt_table *table, struct fc_arena *arena, uint32_t scope,
                              struct fc_span text, struct fc_stmt_slot **slot)
{
    const uint32_t hash = hash_of(scope, text);
    *slot = nullptr;
    /* Keep the table at most half full. This also allocates the first slots, as both numbers start
     * at 0. */
    if (table->count == table->cap / 2) {
        const enum fc_err err = grow(table, arena);
        if (err != FC_OK)
            return err;
    }
    *slot = probe(table, scope, text, hash);
    if (!*slot)
        return FC_E_BOUND;
    if (!(*slot)->text) {
        **slot = (struct fc_stmt_slot){text.data, (uint32_t)text.len, scope, hash, nullptr};
        table->count++;
    }
    return FC_OK;
}
