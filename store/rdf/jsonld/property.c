/* Builders for expanded items and their properties. */
#include <string.h>

#include "store/rdf/jsonld/reader.h"

void fc_ld_append(struct fc_ld_items *items, struct fc_ld_item *item)
{
    if (items->last)
        items->last->next = item;
    else
        items->first = item;
    items->last = item;
}

void fc_ld_append_all(struct fc_ld_items *items, struct fc_ld_items more)
{
    if (!more.first)
        return;
    fc_ld_append(items, more.first);
    items->last = more.last;
}

struct fc_ld_item *fc_ld_item(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at)
{
    enum { HALF = sizeof(struct fc_ld_item) / 2 };
    struct fc_ld_item *item = fc_arena_take(ld->into, sizeof *item);
    if (item) {
        memset(item, 0, HALF); /* in one call, gcc uses "rep stos", which is slow to start */
        memset((uint8_t *)item + HALF, 0, sizeof *item - HALF);
        item->kind = kind;
        item->at = at;
    }
    return item;
}

/* -- properties -------------------------------------------------------------------------------- */

enum { FEW = 16 }; /* up to this many are searched linearly */

static enum fc_err make_table(struct fc_ld *ld, struct fc_ld_properties *all)
{
    all->table = fc_ld_new(ld, sizeof *all->table);
    if (!all->table)
        return fc_ld_no_memory(ld);
    enum fc_err err = FC_OK;
    for (struct fc_ld_property *each = all->first; each && err == FC_OK; each = each->next)
        err = fc_ld_table_add(ld, all->table, each->hash, each);
    return err;
}

static bool is(const struct fc_ld_property *property, struct fc_span iri, uint32_t hash)
{
    return property->hash == hash && fc_span_eq(property->iri, iri);
}

static struct fc_ld_property *find(const struct fc_ld_properties *all, struct fc_span iri,
                                   uint32_t hash, uint64_t *steps)
{
    struct fc_ld_property *property = all->first;
    *steps = 1;
    if (!all->table) {
        while (property && !is(property, iri, hash))
            property = property->next;
        return property;
    }
    struct fc_hash_probe probe = fc_hash_table_probe(&all->table->index, hash);
    property = NULL;
    while (!property && fc_hash_probe_next(&probe))
        if (is(all->table->items[probe.value], iri, hash))
            property = all->table->items[probe.value];
    *steps += fc_ld_table_skipped(&probe);
    return property;
}

enum fc_err fc_ld_property(struct fc_ld *ld, struct fc_ld_properties *all, struct fc_span iri,
                           uint32_t hash, const uint8_t *at, struct fc_ld_property **out)
{
    uint64_t steps;
    struct fc_ld_property *property = find(all, iri, hash, &steps);
    enum fc_err err = fc_ld_spend(ld, steps);
    *out = property;
    if (property || err != FC_OK)
        return err;
    *out = property = fc_ld_new(ld, sizeof *property);
    if (!property)
        return fc_ld_no_memory(ld);
    property->iri = iri;
    property->hash = hash;
    property->at = at;
    if (all->last)
        all->last->next = property;
    else
        all->first = property;
    all->last = property;
    all->count++;
    if (all->table)
        err = fc_ld_table_add(ld, all->table, hash, property);
    else if (all->count > FEW)
        err = make_table(ld, all);
    return err;
}
