#include "store/kv/journal/overlay.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/arena.h"

enum { LEVELS = 8 }; /* each has a quarter of the nodes of the one below */

/* One write to a row. A node's versions are linked from the newest to the oldest. */
struct version {
    const struct version *older;
    struct fc_overlay_node *node;
    const struct version *written_before; /* the transaction's previous write, for aborting */
    uint32_t commit, len;
    bool deleted, appended;
    uint8_t value[];
};

struct fc_overlay_node {
    struct fc_span key;
    _Atomic(const struct version *) newest;
    /* one for each of the node's levels; the key follows */
    _Atomic(struct fc_overlay_node *) next[];
};

struct fc_overlay {
    atomic_uint refs;
    struct fc_overlay_node *heads[FC_TABLE_COUNT];
    struct fc_arena arena;
    uint32_t commits;
    uint64_t random;
    const struct version *uncommitted; /* the open transaction's last write */
};

static struct fc_overlay_node *create_node(struct fc_overlay *overlay, struct fc_span key,
                                           unsigned levels)
{
    struct fc_overlay_node *node;
    size_t bytes = sizeof *node + levels * sizeof node->next[0];
    node = fc_arena_alloc(&overlay->arena, bytes + key.len);
    if (!node)
        return nullptr;
    node->key = fc_span(memcpy((uint8_t *)node + bytes, key.data, key.len), key.len);
    atomic_init(&node->newest, nullptr);
    for (unsigned level = 0; level < levels; level++)
        atomic_init(&node->next[level], nullptr);
    return node;
}

struct fc_overlay *fc_overlay_create(void)
{
    struct fc_overlay *overlay = calloc(1, sizeof *overlay);
    if (!overlay)
        return nullptr;
    atomic_init(&overlay->refs, 1);
    for (unsigned table = 0; table < FC_TABLE_COUNT; table++) {
        overlay->heads[table] = create_node(overlay, fc_span("", 0), LEVELS);
        if (!overlay->heads[table]) {
            fc_overlay_release(overlay);
            return nullptr;
        }
    }
    return overlay;
}

struct fc_overlay *fc_overlay_retain(struct fc_overlay *overlay)
{
    overlay->refs++;
    return overlay;
}

void fc_overlay_release(struct fc_overlay *overlay)
{
    if (!overlay || --overlay->refs > 0)
        return;
    fc_arena_finish(&overlay->arena);
    free(overlay);
}

/* Fills `before` with each level's last node that is less than `*key`, or with its very last node
 * if `key` is NULL. Returns the node that followed on the lowest level; the writer may have
 * inserted another there since. */
static struct fc_overlay_node *find_node(const struct fc_overlay *overlay, enum fc_table table,
                                         const struct fc_span *key,
                                         struct fc_overlay_node *before[LEVELS])
{
    struct fc_overlay_node *node = overlay->heads[table], *next = nullptr;
    for (unsigned level = LEVELS; level-- > 0;) {
        next = node->next[level];
        while (next && (!key || fc_span_cmp(next->key, *key) < 0)) {
            node = next;
            next = node->next[level];
        }
        before[level] = node;
    }
    return next;
}

/* Steps Knuth's 64-bit linear congruential generator. Each leading pair of zero bits, which has a
 * probability of 1/4, adds a level. */
static unsigned random_level_count(struct fc_overlay *overlay)
{
    unsigned levels = 1;
    overlay->random = overlay->random * 6364136223846793005U + 1442695040888963407U;
    for (uint64_t bits = overlay->random; levels < LEVELS && bits >> 62 == 0; bits <<= 2)
        levels++;
    return levels;
}

static struct fc_overlay_node *find_or_insert(struct fc_overlay *overlay, enum fc_table table,
                                              struct fc_span key)
{
    struct fc_overlay_node *before[LEVELS], *node = find_node(overlay, table, &key, before);
    if (node && fc_span_eq(node->key, key))
        return node;

    unsigned levels = random_level_count(overlay);
    node = create_node(overlay, key, levels);
    /* Link from the bottom up, so that a reader that finds the node can always descend from it. */
    for (unsigned level = 0; node && level < levels; level++) {
        node->next[level] = before[level]->next[level];
        before[level]->next[level] = node;
    }
    return node;
}

enum fc_err fc_overlay_write(struct fc_overlay *overlay, enum fc_table table,
                             const struct fc_overlay_row *row)
{
    struct fc_overlay_node *node = find_or_insert(overlay, table, row->key);
    struct version *version = fc_arena_alloc(&overlay->arena, sizeof *version + row->value.len);
    if (!node || !version)
        return FC_E_NOMEM;

    *version = (struct version){.older = node->newest,
                                .node = node,
                                .written_before = overlay->uncommitted,
                                .commit = overlay->commits + 1,
                                .len = (uint32_t)row->value.len,
                                .deleted = row->deleted,
                                .appended = row->appended};
    if (row->value.len > 0)
        memcpy(version->value, row->value.data, row->value.len);
    node->newest = version;
    overlay->uncommitted = version;
    return FC_OK;
}

void fc_overlay_commit(struct fc_overlay *overlay)
{
    overlay->uncommitted = nullptr;
    overlay->commits++;
}

void fc_overlay_abort(struct fc_overlay *overlay)
{
    for (const struct version *version = overlay->uncommitted; version;
         version = version->written_before)
        version->node->newest = version->older;
    overlay->uncommitted = nullptr;
}

size_t fc_overlay_bytes(const struct fc_overlay *overlay)
{
    return overlay->arena.total_bytes;
}

/* Returns a node's row as of a commit. The row's `node` is NULL if it did not exist yet. */
static struct fc_overlay_row row_at(const struct fc_overlay_node *node, uint32_t commit)
{
    const struct version *version = node->newest;
    while (version && version->commit > commit)
        version = version->older;
    if (!version)
        return (struct fc_overlay_row){.node = nullptr};
    return (struct fc_overlay_row){.key = node->key,
                                   .value = fc_span(version->value, version->len),
                                   .deleted = version->deleted,
                                   .appended = version->appended,
                                   .node = node};
}

static struct fc_overlay_row first_row_from(const struct fc_overlay_node *node, uint32_t commit)
{
    struct fc_overlay_row row = {.node = nullptr};
    for (; node && !row.node; node = node->next[0])
        row = row_at(node, commit);
    return row;
}

struct fc_overlay_row fc_overlay_get(struct fc_overlay_view view, enum fc_table table,
                                     struct fc_span key)
{
    struct fc_overlay_node *before[LEVELS], *node = find_node(view.overlay, table, &key, before);
    return node && fc_span_eq(node->key, key) ? row_at(node, view.commit)
                                              : (struct fc_overlay_row){.node = nullptr};
}

struct fc_overlay_row fc_overlay_seek(struct fc_overlay_view view, enum fc_table table,
                                      struct fc_span key)
{
    struct fc_overlay_node *before[LEVELS];
    return first_row_from(find_node(view.overlay, table, &key, before), view.commit);
}

struct fc_overlay_row fc_overlay_next(struct fc_overlay_view view, const struct fc_overlay_row *row)
{
    return first_row_from(row->node->next[0], view.commit);
}

struct fc_overlay_row fc_overlay_before(struct fc_overlay_view view, enum fc_table table,
                                        struct fc_span key)
{
    struct fc_overlay_node *before[LEVELS];
    struct fc_overlay_row row;
    /* Step back past nodes that are not visible in the view, until the head with its empty key. */
    do {
        (void)find_node(view.overlay, table, key.len > 0 ? &key : nullptr, before);
        row = row_at(before[0], view.commit);
        key = before[0]->key;
    } while (!row.node && key.len > 0);
    return row;
}
