#include "store/search/read/facet_tally.h"

#include <stdlib.h>

#include "store/util/list.h"
#include "store/util/quick_hash.h"

static uint32_t hash_of(const struct fc_counted *value)
{
    return (uint32_t)fc_quick_hash(value->number, value->text);
}

static bool is_same_value(const struct fc_counted *a, const struct fc_counted *b)
{
    return a->number == b->number && fc_span_eq(a->text, b->text);
}

enum fc_err fc_tally_append(struct fc_tally *tally, struct fc_counted value)
{
    if (!fc_list_room(tally->list, tally->count, tally->cap))
        return FC_E_NOMEM;
    tally->list[tally->count++] = value;
    return FC_OK;
}

enum fc_err fc_tally_add(struct fc_tally *tally, const struct fc_counted *value, uint64_t count)
{
    if (tally->count > 0 && is_same_value(&tally->list[tally->last], value)) {
        tally->list[tally->last].count += count;
        return FC_OK;
    }

    /* Index the values that were appended since the last lookup. */
    if (fc_hash_table_reserve(&tally->table, tally->count - tally->table.count) != FC_OK)
        return FC_E_NOMEM;
    for (uint32_t i = tally->table.count; i < tally->count; i++)
        fc_hash_table_add(&tally->table, hash_of(&tally->list[i]), i);

    struct fc_hash_probe probe = fc_hash_table_probe(&tally->table, hash_of(value));
    while (fc_hash_probe_next(&probe)) {
        if (is_same_value(&tally->list[probe.value], value)) {
            tally->last = probe.value;
            tally->list[tally->last].count += count;
            return FC_OK;
        }
    }

    struct fc_counted added = *value;
    added.count = count;
    enum fc_err err = fc_tally_append(tally, added);
    if (err == FC_OK)
        tally->last = tally->count - 1;
    return err;
}

enum fc_err fc_tally_text(struct fc_tally *tally, struct fc_span text, uint64_t count)
{
    const struct fc_counted value = {.text = text};
    if (count > 0)
        return fc_tally_add(tally, &value, count);
    return FC_OK;
}

void fc_tally_remove(struct fc_tally *tally, struct fc_span text)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < tally->count; i++)
        if (!fc_span_eq(tally->list[i].text, text))
            tally->list[kept++] = tally->list[i];
    tally->count = kept;
    tally->last = 0;
    fc_hash_table_clear(&tally->table); /* the values have moved */
}

void fc_tally_finish(struct fc_tally *tally)
{
    free(tally->list);
    fc_hash_table_finish(&tally->table);
}

static int compare_counted(const void *a, const void *b)
{
    const struct fc_counted *left = a, *right = b;
    if (left->count != right->count)
        return left->count > right->count ? -1 : 1;
    if (left->number != right->number)
        return left->number < right->number ? -1 : 1;
    if (left->rank != right->rank)
        return left->rank < right->rank ? -1 : 1;
    return fc_span_cmp(left->text, right->text);
}

void fc_tally_select(struct fc_tally *tally, uint32_t max)
{
    enum { INSERT_MAX = 32 };
    struct fc_counted *list = tally->list;
    uint32_t count = tally->count;
    if (max > INSERT_MAX) {
        qsort(list, count, sizeof *list, compare_counted);
        return;
    }

    /* An insertion sort of the first `max`. A later value gets in by displacing the last of them.
     */
    for (uint32_t i = 1; i < count; i++) {
        const struct fc_counted value = list[i];
        uint32_t at = i;
        if (i >= max) {
            at = max - 1;
            if (compare_counted(&list[at], &value) < 0)
                continue;
            list[i] = list[at];
        }
        for (; at > 0 && compare_counted(&value, &list[at - 1]) < 0; at--)
            list[at] = list[at - 1];
        list[at] = value;
    }
}
