#include "store/kv/core/pool.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/hash_table.h"
#include "store/util/list.h"
#include "store/util/quick_hash.h"

/* What stands before a row of the pool's. */
struct entry {
    struct fc_pool *pool;
    uint32_t position; /* in the pool's list */
    uint32_t hash;
    uint32_t value_len;
};

struct fc_pool {
    size_t refs;
    struct entry **list;
    size_t count, cap;
    struct fc_hash_table table; /* of positions in the list */
    uint64_t stamp;
    void *spare;
    void (*destroy)(void *spare);
};

static struct fc_row *row_of(struct entry *entry)
{
    return (struct fc_row *)(entry + 1);
}

static struct entry *entry_of(struct fc_row *row)
{
    return (struct entry *)row - 1;
}

struct fc_pool *fc_pool_create(void)
{
    struct fc_pool *pool = calloc(1, sizeof *pool);
    if (pool)
        pool->refs = 1;
    return pool;
}

struct fc_pool *fc_pool_retain(struct fc_pool *pool)
{
    pool->refs++;
    return pool;
}

static void destroy_if_unused(struct fc_pool *pool)
{
    if (pool->refs || pool->count)
        return;
    if (pool->spare)
        pool->destroy(pool->spare);
    fc_hash_table_finish(&pool->table);
    free(pool->list);
    free(pool);
}

void fc_pool_release(struct fc_pool *pool)
{
    if (!pool)
        return;
    assert(pool->refs);
    pool->refs--;
    destroy_if_unused(pool);
}

/* Spreads, and is no more than that: who chooses the bytes can make them meet. */
static uint32_t hash_of(struct fc_span key, struct fc_span value)
{
    return (uint32_t)fc_quick_hash(fc_quick_hash(0, key), value);
}

/* Room for one more entry. False: out of memory. */
static bool reserve(struct fc_pool *pool)
{
    if (pool->count == pool->cap)
        pool->cap = fc_list_double(&pool->list, sizeof(struct entry *), pool->cap);
    return pool->count < pool->cap && fc_hash_table_reserve(&pool->table, 1) == FC_OK;
}

static void place(struct fc_pool *pool, struct entry *entry, uint32_t position)
{
    entry->position = position;
    pool->list[position] = entry;
    fc_hash_table_add(&pool->table, entry->hash, position);
}

static struct fc_row *add(struct fc_pool *pool, struct fc_span key, struct fc_span value,
                          uint32_t hash)
{
    if (!reserve(pool))
        return NULL;
    struct entry *entry = malloc(sizeof *entry + sizeof(struct fc_row) + key.len + value.len);
    if (!entry)
        return NULL;
    *entry = (struct entry){.pool = pool, .hash = hash, .value_len = (uint32_t)value.len};
    place(pool, entry, (uint32_t)pool->count++);
    struct fc_row *row = row_of(entry);
    *row = (struct fc_row){.refs = 1, .kind = FC_ROW_POOL, .key_len = (uint8_t)key.len};
    fc_row_copy(row->bytes, key);
    fc_row_copy(row->bytes + key.len, value);
    return row;
}

static bool same(struct entry *entry, struct fc_span key, struct fc_span value)
{
    const struct fc_row *row = row_of(entry);
    return row->key_len == key.len && entry->value_len == value.len &&
           fc_span_eq(fc_span(row->bytes, key.len), key) &&
           fc_span_eq(fc_span(row->bytes + key.len, value.len), value);
}

struct fc_row *fc_pool_take(struct fc_pool *pool, struct fc_span key, struct fc_span value)
{
    assert(key.len <= UINT8_MAX && value.len <= UINT32_MAX && key.len + value.len > 0);
    uint32_t hash = hash_of(key, value);
    struct fc_hash_probe probe = fc_hash_table_probe(&pool->table, hash);
    while (fc_hash_probe_next(&probe)) {
        struct entry *entry = pool->list[probe.value];
        if (same(entry, key, value)) {
            row_of(entry)->refs++;
            return row_of(entry);
        }
    }
    return add(pool, key, value, hash);
}

struct fc_span fc_pool_value(const struct fc_row *row)
{
    assert(row->kind == FC_ROW_POOL);
    return fc_span(row->bytes + row->key_len, ((const struct entry *)row - 1)->value_len);
}

void fc_pool_row_release(struct fc_row *row)
{
    if (--row->refs)
        return;
    struct entry *entry = entry_of(row);
    struct fc_pool *pool = entry->pool;
    struct entry *last = pool->list[--pool->count];
    fc_hash_table_remove(&pool->table, entry->hash, entry->position);
    if (last != entry) { /* it fills the gap */
        fc_hash_table_remove(&pool->table, last->hash, last->position);
        place(pool, last, entry->position);
    }
    free(entry);
    destroy_if_unused(pool);
}

void *fc_pool_borrow(struct fc_pool *pool)
{
    void *spare = pool->spare;
    pool->spare = NULL;
    return spare;
}

void fc_pool_give_back(struct fc_pool *pool, void *spare, void (*destroy)(void *spare))
{
    if (pool->spare) {
        destroy(spare);
        return;
    }
    pool->spare = spare;
    pool->destroy = destroy;
}

uint64_t fc_pool_stamp(struct fc_pool *pool)
{
    return ++pool->stamp;
}

size_t fc_pool_count(const struct fc_pool *pool)
{
    return pool->count;
}
