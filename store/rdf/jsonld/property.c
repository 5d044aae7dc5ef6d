/* Builders for the items (nodes, values and lists) of an expanded JSON-LD document, and for a
 * node's properties. The properties form a linked list in document order, which gets a hash index
 * once it is long. */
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

struct fc_ld_item *fc_ld_new_item(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at)
{
    enum { HALF = sizeof(struct fc_ld_item) / 2 };
    struct fc_ld_item *item = fc_arena_alloc(ld->current_arena, sizeof *item);
    if (item) {
        /* Cleared in two halves: for a single call, gcc uses "rep stos", which is slow to start. */
        memset(item, 0, HALF);
        memset((uint8_t *)item + HALF, 0, sizeof *item - HALF);
        item->kind = kind;
        item->at = at;
    }
    return item;
}

enum { LINEAR_SEARCH_MAX = 16 }; /* more properties than this get a hash table */

static enum fc_err build_index(struct fc_ld *ld, struct fc_ld_properties *properties)
{
    properties->table = fc_ld_alloc(ld, sizeof *properties->table);
    if (!properties->table)
        return fc_ld_no_memory(ld);
    enum fc_err err = FC_OK;
    for (struct fc_ld_property *property = properties->first; property && err == FC_OK;
         property = property->next)
        err = fc_ld_table_add(ld, properties->table, property->hash, property);
    return err;
}

static bool has_iri(const struct fc_ld_property *property, struct fc_span iri, uint32_t hash)
{
    return property->hash == hash && fc_span_eq(property->iri, iri);
}

/* Returns the property or NULL. Sets `*steps` to what the search costs from the document's work
 * budget: one step, and one more for each hash collision. */
static struct fc_ld_property *find_property(const struct fc_ld_properties *properties,
                                            struct fc_span iri, uint32_t hash, uint64_t *steps)
{
    struct fc_ld_property *property = properties->first;
    *steps = 1;
    if (!properties->table) {
        while (property && !has_iri(property, iri, hash))
            property = property->next;
        return property;
    }

    struct fc_hash_probe probe = fc_hash_table_probe(&properties->table->index, hash);
    property = nullptr;
    while (!property && fc_hash_probe_next(&probe))
        if (has_iri(properties->table->items[probe.value], iri, hash))
            property = properties->table->items[probe.value];
    *steps += fc_ld_table_skipped(&probe);
    return property;
}

enum fc_err fc_ld_ensure_property(struct fc_ld *ld, struct fc_ld_properties *properties,
                                  struct fc_span iri, uint32_t hash, const uint8_t *at,
                                  struct fc_ld_property **out)
{
    uint64_t steps;
    struct fc_ld_property *property = find_property(properties, iri, hash, &steps);
    enum fc_err err = fc_ld_spend(ld, steps);
    *out = property;
    if (property || err != FC_OK)
        return err;

    *out = property = fc_ld_alloc(ld, sizeof *property);
    if (!property)
        return fc_ld_no_memory(ld);
    property->iri = iri;
    property->hash = hash;
    property->at = at;
    if (properties->last)
        properties->last->next = property;
    else
        properties->first = property;
    properties->last = property;
    properties->count++;

    if (properties->table)
        err = fc_ld_table_add(ld, properties->table, hash, property);
    else if (properties->count > LINEAR_SEARCH_MAX)
        err = build_index(ld, properties);
    return err;
}
