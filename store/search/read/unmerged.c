#include "store/search/read/unmerged.h"

#include <stdlib.h>

#include "store/util/hash_table.h"
#include "store/util/quick_hash.h"

enum { NONE = UINT32_MAX };

/* An item of a row. Items with the same hash form a list in row order, and the table holds only the
 * first, because a common word occurs in every row. */
struct item {
    uint32_t row;  /* an index in run->pending */
    uint32_t at;   /* the offset in that row's items */
    uint32_t next; /* in the list, or NONE */
    uint32_t last; /* of the list; set in its first item */
};

struct fc_unmerged_items {
    uint64_t commit; /* if 0, the items are valid for one search only */
    uint32_t count;
    struct fc_hash_table table;
    struct item *list;
};

void fc_unmerged_items_destroy(struct fc_unmerged_items *items)
{
    if (!items)
        return;
    fc_hash_table_finish(&items->table);
    free(items->list);
    free(items);
}

static uint32_t count_items(const struct fc_search_run *run)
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

/* Computes the item's `*hash`, and returns the index in `list` of the first item with that hash, or
 * NONE. The hash is seeded with an address, which the author of a document does not know, so that
 * words cannot be chosen to fill one part of the table. */
static uint32_t first_with_hash(const struct fc_unmerged_items *items, uint8_t tag,
                                struct fc_span item, uint32_t *hash)
{
    *hash = (uint32_t)fc_quick_hash((uintptr_t)items + tag, item);
    struct fc_hash_probe probe = fc_hash_table_probe(&items->table, *hash);
    return fc_hash_probe_next(&probe) ? probe.value : NONE;
}

/* Returns false if out of memory. */
static bool add_all_items(const struct fc_search_run *run, struct fc_unmerged_items *items)
{
    for (uint32_t row = 0; row < run->pending_count; row++) {
        struct fc_span all = run->pending[row].terms.items, rest = all, bytes;
        uint8_t tag;
        for (uint32_t at = 0; fc_terms_next(&rest, &tag, &bytes);
             at = (uint32_t)(rest.data - all.data)) {
            uint32_t hash;
            const uint32_t first = first_with_hash(items, tag, bytes, &hash);
            const uint32_t added = items->count++;
            items->list[added] = (struct item){row, at, NONE, added};
            if (first != NONE) {
                items->list[items->list[first].last].next = added;
                items->list[first].last = added;
            } else if (fc_hash_table_reserve(&items->table, 1) == FC_OK) {
                fc_hash_table_add(&items->table, hash, added);
            } else {
                return false;
            }
        }
    }
    return true;
}

static struct fc_unmerged_items *create_items(const struct fc_search_run *run)
{
    struct fc_unmerged_items *items = calloc(1, sizeof *items);
    if (!items)
        return nullptr;
    items->commit = run->number;
    items->list = calloc(count_items(run) + (size_t)1, sizeof *items->list);
    if (!items->list || !add_all_items(run, items)) {
        fc_unmerged_items_destroy(items);
        return nullptr;
    }
    return items;
}

/* The pending rows of one commit, and their order, never change, so their index is kept between
 * searches, in `run->memory`. `run->number` is the number of that commit. It is 0 if the data may
 * still change, and the index then belongs to this search alone. */
const struct fc_unmerged_items *fc_unmerged_get(struct fc_search_run *run)
{
    struct fc_unmerged_items **cached = run->number ? &run->memory->unmerged : &run->unmerged;
    if (*cached && (*cached)->commit != run->number) {
        fc_unmerged_items_destroy(*cached);
        *cached = nullptr;
    }
    if (!*cached)
        *cached = create_items(run);
    return *cached;
}

/* Follows a list from index `i` to the first element that equals `item`, or returns NONE. */
static uint32_t next_match(const struct fc_search_run *run, const struct fc_unmerged_items *items,
                           uint32_t i, uint8_t tag, struct fc_span item)
{
    for (; i != NONE; i = items->list[i].next) {
        const struct item *found = &items->list[i];
        const struct fc_span *all = &run->pending[found->row].terms.items;
        struct fc_span rest = fc_span(all->data + found->at, all->len - found->at), bytes;
        uint8_t item_tag;
        if (fc_terms_next(&rest, &item_tag, &bytes) && item_tag == tag && fc_span_eq(bytes, item))
            break;
    }
    return i;
}

void fc_unmerged_find(const struct fc_search_run *run, const struct fc_unmerged_items *items,
                      uint8_t tag, struct fc_span item, struct fc_docs *docs)
{
    uint32_t hash, i = next_match(run, items, first_with_hash(items, tag, item, &hash), tag, item);
    for (; i != NONE; i = next_match(run, items, items->list[i].next, tag, item))
        fc_docs_add(docs, run->pending[items->list[i].row].doc);
}

static bool part_has_word(struct fc_search_run *run, struct fc_span word)
{
    const struct fc_unmerged_items *items = run->pending_count > 0 ? fc_unmerged_get(run) : nullptr;
    bool found = false;
    for (uint8_t tier = 0; items && tier < FC_TIERS && !found; tier++) {
        uint32_t hash, first = first_with_hash(items, tier, word, &hash);
        found = next_match(run, items, first, tier, word) != NONE;
    }
    return found;
}

bool fc_unmerged_has_word(struct fc_search_run *run, struct fc_span word)
{
    bool found = false;
    for (uint32_t i = 0; i < run->part_count && !found; i++)
        found = part_has_word(run->parts[i], word);
    return found;
}
