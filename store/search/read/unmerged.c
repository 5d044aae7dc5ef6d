#include "store/search/read/unmerged.h"

#include <stdlib.h>
#include <string.h>

#include "store/base/quick_hash.h"

enum { NONE = UINT32_MAX };

/* These chains are not store/base/hash_table.h: a common word has an entry for every row, and with
 * linear probing each insertion would step over all earlier ones. No benchmark compares the two. */
struct item { /* an item of a row: its location, and the next in the hash chain */
    uint32_t hash, row, at, next;
};

struct fc_unmerged_items {
    uint64_t number; /* of the commit; 0: valid for one search */
    uint32_t mask, count;
    uint32_t *table;
    struct item *list;
};

void fc_unmerged_items_destroy(struct fc_unmerged_items *items)
{
    if (!items)
        return;
    free(items->table);
    free(items->list);
    free(items);
}

static uint32_t count_items(const struct fc_run *run)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->pending_count; i++) {
        struct fc_span items = run->pending[i].terms.items, bytes;
        uint8_t tag;
        while (fc_terms_next(&items, &tag, &bytes))
            count++;
    }
    return count;
}

/* Backwards, so that chains are in row order. */
static void fill(const struct fc_run *run, struct fc_unmerged_items *items)
{
    for (uint32_t row = run->pending_count; row-- > 0;) {
        struct fc_span all = run->pending[row].terms.items, left = all, bytes;
        uint8_t tag;
        for (uint32_t at = 0; fc_terms_next(&left, &tag, &bytes);
             at = (uint32_t)(left.data - all.data)) {
            uint32_t hash = (uint32_t)fc_quick_hash(tag, bytes),
                     *place = &items->table[hash & items->mask];
            items->list[items->count] = (struct item){hash, row, at, *place};
            *place = items->count++;
        }
    }
}

static struct fc_unmerged_items *create(const struct fc_run *run)
{
    struct fc_unmerged_items *items = calloc(1, sizeof *items);
    uint32_t count = count_items(run), size = 64;
    while (size < count)
        size *= 2;
    if (!items)
        return NULL;
    items->number = run->number;
    items->mask = size - 1;
    items->table = malloc(size * sizeof *items->table);
    items->list = calloc(count + (size_t)1, sizeof *items->list);
    if (!items->table || !items->list) {
        fc_unmerged_items_destroy(items);
        return NULL;
    }
    memset(items->table, 0xff, size * sizeof *items->table);
    fill(run, items);
    return items;
}

/* The rows of one commit, and their order, never change. */
const struct fc_unmerged_items *fc_run_unmerged(struct fc_run *run)
{
    struct fc_unmerged_items **kept = run->number ? &run->memory->unmerged : &run->unmerged;
    if (*kept && (*kept)->number != run->number) {
        fc_unmerged_items_destroy(*kept);
        *kept = NULL;
    }
    if (!*kept)
        *kept = create(run);
    return *kept;
}

/* The next entry from `i` that has an item, or NONE. */
static uint32_t next_of(const struct fc_run *run, const struct fc_unmerged_items *items, uint32_t i,
                        uint32_t hash, uint8_t tag, struct fc_span item)
{
    for (; i != NONE; i = items->list[i].next) {
        const struct item *found = &items->list[i];
        if (found->hash != hash)
            continue;
        const struct fc_span *all = &run->pending[found->row].terms.items;
        struct fc_span left = fc_span(all->data + found->at, all->len - found->at), bytes;
        uint8_t other;
        if (fc_terms_next(&left, &other, &bytes) && other == tag && fc_span_eq(bytes, item))
            break;
    }
    return i;
}

void fc_unmerged_find(const struct fc_run *run, const struct fc_unmerged_items *items, uint8_t tag,
                      struct fc_span item, struct fc_docs *docs)
{
    uint32_t hash = (uint32_t)fc_quick_hash(tag, item);
    uint32_t i = next_of(run, items, items->table[hash & items->mask], hash, tag, item);
    for (; i != NONE; i = next_of(run, items, items->list[i].next, hash, tag, item))
        fc_docs_add(docs, run->pending[items->list[i].row].doc);
}

bool fc_run_waits(struct fc_run *run, struct fc_span word)
{
    const struct fc_unmerged_items *items = run->pending_count > 0 ? fc_run_unmerged(run) : NULL;
    bool waits = false;
    for (uint8_t tier = 0; items && tier < FC_TIERS && !waits; tier++) {
        uint32_t hash = (uint32_t)fc_quick_hash(tier, word),
                 first = items->table[hash & items->mask];
        waits = next_of(run, items, first, hash, tier, word) != NONE;
    }
    return waits;
}
