/* Looks up the values ("objects") of a property in a document's RDF nodes, and searches from node
 * to node. nodes.c has sorted each node's objects by property.
 *
 * Every object that is returned is charged to the describer's budget, which limits the work spent
 * on one document. Once that is used up, lookups find nothing. */

#include "store/model/description/describer.h"
#include "store/util/sorted.h"

struct fc_desc_objects fc_desc_objects_of(struct fc_describer *describer,
                                          const struct fc_desc_node *node,
                                          enum fc_property property)
{
    if (!fc_desc_has(node, property))
        return (struct fc_desc_objects){};
    struct fc_desc_object *items = node->objects.items;
    size_t first = fc_lower_bound(i, node->objects.count, items[i].property < property);
    size_t end = first;
    while (end < node->objects.count && items[end].property == property && describer->budget > 0)
        describer->budget -= fc_desc_object_cost(&items[end++]);
    return (struct fc_desc_objects){items + first, (uint32_t)(end - first)};
}

struct fc_desc_objects fc_desc_preferred_objects(struct fc_describer *describer,
                                                 const struct fc_desc_node *node,
                                                 enum fc_property property)
{
    struct fc_desc_objects all = fc_desc_objects_of(describer, node, property);
    /* A property stands for several synonyms, such as dct:title and schema:name, and the objects of
     * the preferred synonym come first. Skip leading empty texts, then keep only the objects of the
     * first synonym. */
    while (all.count > 0 && !all.items[0].node && all.items[0].len == 0)
        all = (struct fc_desc_objects){all.items + 1, all.count - 1};
    while (all.count > 1 && all.items[all.count - 1].synonym_rank != all.items[0].synonym_rank)
        all.count--;
    return all;
}

/* Returns the node that the object is, or whose id it gives as a string. Returns NULL if the
 * document states nothing about that node. */
struct fc_desc_node *fc_desc_node_of(struct fc_describer *describer, struct fc_desc_object *object)
{
    if (object->node)
        return object->node->source->properties ? object->node : nullptr;
    /* Only a text with a colon can be an IRI or a blank node's label. */
    if (object->len == 0 || object->names_no_node)
        return nullptr;
    const struct fc_stmt_node *found = strchr(object->text, ':')
                                           ? fc_statements_find(describer->statements, object->text)
                                           : nullptr;
    if (found && found->properties)
        return &describer->nodes[found->number];
    object->names_no_node = true;
    return nullptr;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static bool search_from(struct fc_describer *describer, struct fc_desc_node *node,
                        const struct fc_desc_search *search, unsigned hops)
{
    if (!node || node->visit_mark == describer->visit_mark)
        return false;
    node->visit_mark = describer->visit_mark;
    if (search->read(describer, node, search->ctx))
        return true;
    bool found = false;
    for (const enum fc_property *via = search->via; hops > 0 && *via; via++) {
        struct fc_desc_objects objects = fc_desc_objects_of(describer, node, *via);
        for (uint32_t i = 0; i < objects.count && (search->find_all || !found); i++)
            if (search_from(describer, fc_desc_node_of(describer, &objects.items[i]), search,
                            hops - 1))
                found = true;
    }
    return found;
}

bool fc_desc_search(struct fc_describer *describer, struct fc_desc_node *node,
                    const struct fc_desc_search *search)
{
    /* A new mark starts a traversal in which no node has been visited yet. */
    describer->visit_mark++;
    return search_from(describer, node, search, search->hops);
}

void fc_desc_search_resources(struct fc_describer *describer, const struct fc_desc_search *search)
{
    if (fc_desc_search(describer, describer->subject, search))
        return;
    /* Try the document's other resources whose credentials have the same issuer as the main
     * subject's, and the nodes one hop from them. */
    for (uint32_t i = 0; i < describer->statements->subject_count; i++) {
        struct fc_desc_node *node =
            &describer->nodes[describer->statements->subjects[i].node->number];
        const uint32_t issuer = fc_stmt_issuer_bit(describer->statements->subjects[i].credential);
        if ((node->class == FC_CLASS_RESOURCE || node->class == FC_CLASS_ACCESS_POINT) &&
            issuer ==
                fc_stmt_issuer_bit(describer->credential ? describer->credential->source : nullptr))
            search_from(describer, node, search, 1);
    }
}
