/* Merges what an entry states about one company in several places.
 *
 * A size may repeat the name of its service's provider, and a document may name a company both as
 * its publisher and as its provider. Each mention is a node of its own, and only one of them may
 * have the company's address or parents. The later steps read one node for each company, so their
 * result would depend on which.
 *
 * Only companies in the same role are merged. A parent may well have its subsidiary's name. */
#include <stdlib.h>

#include "store/model/description/describer.h"
#include "store/model/description/origin.h"
#include "store/model/description/walk.h"

struct mention {
    struct fc_desc_object *object;
    struct fc_desc_node *node; /* NULL if it is only a name */
    const char *iri;           /* or NULL */
    uint64_t name;             /* the mark of its name, or later of its identifier; 0 if none */
};

const char *fc_desc_member_identifier(struct fc_describer *describer,
                                      const struct fc_desc_node *node)
{
    const struct fc_desc_objects objects = fc_desc_objects_of(describer, node, FC_PROP_IDENTIFIER);
    const char *found = nullptr;
    for (uint32_t i = 0; i < objects.count; i++) {
        if (!fc_is_member_identifier(objects.items[i].text))
            continue;
        objects.items[i].is_used = true;
        if (!found)
            found = objects.items[i].text;
    }
    return found;
}

static struct mention mention_of(struct fc_describer *describer, struct fc_desc_object *object)
{
    struct mention mention = {.object = object, .node = fc_desc_node_of(describer, object)};
    const bool was_used = object->is_used;
    mention.iri = fc_desc_iri(describer, object);
    object->is_used = was_used;
    if (mention.node) {
        const struct fc_desc_texts names = fc_desc_names(describer, mention.node);
        if (names.count > 0)
            mention.name = fc_origin_mark_of_name(fc_span_str(names.items[0].text));
    } else if (object->text && !mention.iri) {
        mention.name = fc_origin_mark_of_name(fc_span_str(object->text));
    }
    return mention;
}

static bool is_anonymous(const struct mention *mention)
{
    return mention->name == 0 && !mention->iri;
}

/* Orders by name. Of one company's mentions, a node with an IRI comes first, and a mere name last.
 */
static int compare_mentions(const void *a, const void *b)
{
    const struct mention *left = a;
    const struct mention *right = b;
    if (left->name != right->name)
        return left->name < right->name ? -1 : 1;
    if (!left->node != !right->node)
        return left->node ? -1 : 1;
    if (!left->iri != !right->iri)
        return left->iri ? -1 : 1;
    const int order = fc_desc_compare(left->iri, right->iri);
    if (order != 0)
        return order;
    /* A size that repeats its service's provider then reads like one that does not. */
    const bool is_inherited = left->node && fc_desc_is_from_linked_entry(left->node->source);
    if (left->node && is_inherited != fc_desc_is_from_linked_entry(right->node->source))
        return is_inherited ? -1 : 1;
    return (left->object > right->object) - (left->object < right->object);
}

/* Makes all these mentions lead to the node of the first, which gets the others' statements. */
static void merge(struct fc_describer *describer, struct mention *mentions, size_t count)
{
    struct fc_desc_node *company = mentions[0].node;
    struct fc_desc_list others = {};
    if (!company || count < 2)
        return;
    for (size_t i = 1; i < count; i++) {
        if (mentions[i].node)
            fc_desc_append(describer, &others, (const void *)&mentions[i].node,
                           sizeof(struct fc_desc_node *));
        mentions[i].node = company;
        mentions[i].object->node = company;
        mentions[i].object->text = nullptr;
    }
    fc_desc_absorb_nodes(describer, company, (struct fc_desc_node **)others.items, others.count);
}

static void merge_equals(struct fc_describer *describer, struct mention *mentions, size_t count)
{
    if (count > 1)
        qsort(mentions, count, sizeof *mentions, compare_mentions);
    for (size_t first = 0, end = 0; first < count; first = end) {
        end = first + 1;
        while (end < count && mentions[first].name != 0 &&
               mentions[end].name == mentions[first].name)
            end++;
        merge(describer, mentions + first, end - first);
    }
}

/* A service and its size may name a renamed member differently, but with the same identifier. */
static void name_by_identifier(struct fc_describer *describer, struct mention *mentions,
                               size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const char *identifier = fc_desc_member_identifier(describer, mentions[i].node);
        mentions[i].name = identifier ? fc_origin_mark_of_name(fc_span_str(identifier)) : 0;
    }
}

/* A size's row that repeats only the registered office states it of a company without a name. That
 * is the provider that the size inherits, if there is only one. */
static void name_anonymous(struct mention *mentions, size_t count)
{
    uint64_t name = 0;
    for (size_t i = 0; i < count; i++) {
        if (is_anonymous(&mentions[i]))
            continue;
        if (mentions[i].name == 0 || (name != 0 && mentions[i].name != name))
            return;
        name = mentions[i].name;
    }
    for (size_t i = 0; i < count; i++)
        mentions[i].name = name;
}

/* Merges the companies that `holder` links by these properties, and then those that they link. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static void merge_in_role(struct fc_describer *describer, const struct fc_desc_node *holder,
                          const enum fc_property *properties, unsigned hops)
{
    const bool are_providers = properties[0] == FC_PROP_PROVIDER;
    struct fc_desc_list list = {};
    for (; *properties; properties++) {
        const struct fc_desc_objects objects = fc_desc_objects_of(describer, holder, *properties);
        for (uint32_t i = 0; i < objects.count; i++) {
            const struct mention mention = mention_of(describer, &objects.items[i]);
            /* An offer may have its provider's id, and is no company all the same. */
            if (mention.node != describer->subject)
                fc_desc_append(describer, &list, &mention, sizeof mention);
        }
    }
    struct mention *mentions = list.items;
    if (are_providers && describer->result->has_inherited)
        name_anonymous(mentions, list.count);
    merge_equals(describer, mentions, list.count);
    if (are_providers && list.count > 1) {
        name_by_identifier(describer, mentions, list.count);
        merge_equals(describer, mentions, list.count);
    }

    for (size_t i = 0; i < list.count && hops > 0; i++) {
        const struct fc_desc_node *company = mentions[i].node;
        if (!company || (i > 0 && company == mentions[i - 1].node))
            continue;
        merge_in_role(describer, company, FC_PROPS(FC_PROP_PARENT), hops - 1);
        merge_in_role(describer, company, FC_PROPS(FC_PROP_SUBCONTRACTOR), hops - 1);
    }
}

void fc_desc_merge_companies(struct fc_describer *describer)
{
    /* Most entries are datasets, whose publishers' addresses alone say nothing about the law. */
    if (strcmp(describer->result->kind, "service") != 0 &&
        !fc_desc_any_has(describer, FC_PROP_HEADQUARTERS) &&
        !fc_desc_any_has(describer, FC_PROP_PARENT))
        return;
    const struct fc_desc_node *offer = describer->subject;
    merge_in_role(describer, offer, FC_PROPS(FC_PROP_PROVIDER, FC_PROP_PUBLISHER),
                  FC_CHAIN_HOPS_MAX);
    /* Owners or creators may stand in for the provider (agents.c). */
    if (!fc_desc_has(offer, FC_PROP_PROVIDER) && !fc_desc_has(offer, FC_PROP_PUBLISHER)) {
        merge_in_role(describer, offer, FC_PROPS(FC_PROP_OWNER), FC_CHAIN_HOPS_MAX);
        merge_in_role(describer, offer, FC_PROPS(FC_PROP_CREATOR), FC_CHAIN_HOPS_MAX);
    }
    merge_in_role(describer, offer, FC_PROPS(FC_PROP_SUBCONTRACTOR), FC_CHAIN_HOPS_MAX);
}
