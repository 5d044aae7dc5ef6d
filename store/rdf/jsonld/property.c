/* Builders for expanded items and their properties. */
#include <string.h>

#include "store/rdf/jsonld/internal.h"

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
    struct fc_ld_item *item = fc_ld_new(ld, sizeof *item);
    if (item) {
        item->kind = kind;
        item->at = at;
    }
    return item;
}

/* -- properties -------------------------------------------------------------------------------- */

enum { FEW = 16 }; /* up to this many are searched linearly */

/* This table is not store/base/hash_table.h: it lives in the document's arena, under its memory
 * limit, and each probe counts against the document's step limit. */
static void put(struct fc_ld_properties *all, struct fc_ld_property *property)
{
    uint32_t at = property->hash & (all->cap - 1);
    while (all->slots[at])
        at = (at + 1) & (all->cap - 1);
    all->slots[at] = property;
}

static enum fc_err grow(struct fc_ld *ld, struct fc_ld_properties *all)
{
    uint32_t cap = all->cap ? 2 * all->cap : 4 * FEW;
    struct fc_ld_property **slots = fc_ld_new(ld, cap * sizeof(struct fc_ld_property *));
    if (!slots)
        return fc_ld_no_memory(ld);
    all->slots = slots;
    all->cap = cap;
    for (struct fc_ld_property *property = all->first; property; property = property->next)
        put(all, property);
    return FC_OK;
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
    if (all->cap == 0) {
        while (property && !is(property, iri, hash))
            property = property->next;
        return property;
    }
    uint32_t at = hash & (all->cap - 1);
    for (; all->slots[at] && !is(all->slots[at], iri, hash); at = (at + 1) & (all->cap - 1))
        ++*steps;
    return all->slots[at];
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
    if (all->cap > 0 && 2 * all->count <= all->cap)
        put(all, property);
    else if (all->count > FEW)
        err = grow(ld, all);
    return err;
}
