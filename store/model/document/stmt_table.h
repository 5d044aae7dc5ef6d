/* A hash table in an arena, with linear probing. A key is a borrowed text and a number, its scope,
 * so that one table can hold several sets of keys. */
#ifndef FC_STORE_MODEL_DOCUMENT_STMT_TABLE_H
#define FC_STORE_MODEL_DOCUMENT_STMT_TABLE_H

#include "store/util/arena.h"

struct fc_stmt_slot {
    const uint8_t *text; /* NULL if the slot is free */
    uint32_t len, scope, hash;
    void *value;
};

/* Initialise it with zeros. */
struct fc_stmt_table {
    struct fc_stmt_slot *slots;
    uint32_t count, cap;
};

/* Returns the key's value, or NULL. */
void *fc_stmt_table_get(const struct fc_stmt_table *table, uint32_t scope, struct fc_span text);

/* Finds the key, or adds it with a NULL value; its text must outlive all lookups. Fails with
 * FC_E_BOUND if the keys were crafted to collide, or with FC_E_NOMEM. */
enum fc_err fc_stmt_table_put(struct fc_stmt_table *table, struct fc_arena *arena, uint32_t scope,
                              struct fc_span text, struct fc_stmt_slot **slot);

#endif
