/* Fast path from JSON-LD to RDF: emits statements directly from the JSON, without building the
 * expanded form. It handles "plain" nodes, which have only a context, an id, types and ordinary
 * properties; most nodes do. Lists, maps and all other objects are expanded normally (expand.c) and
 * then emitted. Both paths give the same statements in the same order.
 *
 * A struct fc_ld_part is a subject, predicate or object. A value's "place" is the key that it
 * stands under, with the active context. A key's "symbol" holds its definition (`term`) and the IRI
 * or keyword that it expands to. */
#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

enum { MEMBERS_MAX = 64 }; /* of a plain node */

/* The subject and property that lead to a value. Both are NULL for a top-level value. */
struct parent_link {
    const struct fc_ld_part *s, *p;
};

static enum fc_err emit_value(const struct fc_ld_emitter *emitter, const struct parent_link *parent,
                              const struct fc_ld_place *place, const struct fc_json_view *value);

static enum fc_err emit_items(const struct fc_ld_emitter *emitter, const struct parent_link *parent,
                              const struct fc_ld_items *items)
{
    if (parent->p)
        return fc_ld_emit_values(emitter, parent->s, parent->p, items);
    return fc_ld_emit_nodes(emitter, items);
}

/* The expanded keys of an object, in order. */
struct keys {
    struct fc_ld_symbol *symbols[MEMBERS_MAX];
    /* The object has only @context, @id, @type, forward properties and undefined keys, and no
     * keyword or property occurs twice. */
    bool is_plain_node;
};

/* Returns true if the key at `index` may be the same property as an earlier key, in which case
 * their values would have to be emitted together. Also records the key in `*seen`, a 64-bit Bloom
 * filter of the hashes so far, which saves most searches. */
static bool check_and_record_key(const struct keys *keys, size_t index, uint64_t *seen)
{
    uint32_t hash = keys->symbols[index]->iri_hash;
    const uint64_t bit = 1ull << (hash % 64);
    if (!(*seen & bit)) {
        *seen |= bit;
        return false;
    }
    for (size_t i = 0; i < index; i++)
        if (keys->symbols[i]->iri_hash == hash)
            return true;
    return false;
}

/* Expands the object's keys into `keys->symbols`, and decides whether the object is a plain node.
 * It is not if it has too many members, a keyword outside `allowed`, a repeated keyword or
 * property, or a reverse property. The loop then stops, and leaves the remaining symbols unset. */
static enum fc_err expand_keys(const struct fc_ld_object *object, struct keys *keys)
{
    unsigned allowed =
        FC_LD_BIT(FC_LD_AT_CONTEXT) | FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_TYPE);
    const struct fc_json_view *member = object->element->first;
    enum fc_err err = FC_OK;
    uint64_t seen = 0;
    keys->is_plain_node = object->element->count <= MEMBERS_MAX;
    for (size_t i = 0; member && err == FC_OK && keys->is_plain_node; member = member->next, i++) {
        err = fc_ld_expand_key(object->ld, object->context, member->name, member->hash,
                               &keys->symbols[i]);
        if (err != FC_OK)
            return err;
        const struct fc_ld_symbol *symbol = keys->symbols[i];
        if (symbol->iri.keyword)
            keys->is_plain_node = allowed & FC_LD_BIT(symbol->iri.keyword);
        else if (symbol->is_property)
            keys->is_plain_node =
                !check_and_record_key(keys, i, &seen) && !(symbol->term && symbol->term->reverse);
        allowed &= ~FC_LD_BIT(symbol->iri.keyword); /* each keyword only once */
    }
    return err;
}

/* Whether a member's values can be emitted one by one. They cannot if its term makes them a list, a
 * graph, a JSON literal or a map. A map is an object under any container but @set. */
static bool can_emit_directly(const struct fc_json_view *member, const struct fc_ld_term *term)
{
    static constexpr unsigned wrapping = FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_GRAPH);
    unsigned container = term ? term->container & ~FC_LD_BIT(FC_LD_AT_SET) : 0;
    return !(container & wrapping) && !(container && member->kind == FC_JSON_OBJECT) &&
           !(term && term->type.keyword == FC_LD_AT_JSON);
}

static enum fc_err emit_property(const struct fc_ld_emitter *emitter,
                                 const struct fc_ld_part *subject, struct fc_ld_object *object,
                                 const struct fc_json_view *member, struct fc_ld_symbol *symbol)
{
    struct fc_ld_part predicate;
    const struct parent_link parent = {subject, &predicate};
    struct fc_ld_result result;
    fc_ld_part_from_id(&predicate, symbol->iri.text, member->at, &symbol->cache_slot);
    if (can_emit_directly(member, symbol->term)) {
        const struct fc_ld_place place = {.under = FC_LD_UNDER_KEY,
                                          .context = object->context,
                                          .key = member,
                                          .term = symbol->term};
        return emit_value(emitter, &parent, &place, member);
    }
    enum fc_err err = fc_ld_object_expand_member(object, member, symbol->term, &result);
    if (err != FC_OK)
        return err;
    return emit_items(emitter, &parent, &result.items);
}

/* Processes the node's own keywords and the values of undefined keys. */
static enum fc_err expand_non_properties(struct fc_ld_object *object, const struct keys *keys)
{
    const struct fc_json_view *member = object->element->first;
    enum fc_err err = FC_OK;
    for (size_t i = 0; member && err == FC_OK; member = member->next, i++) {
        enum fc_ld_keyword keyword = keys->symbols[i]->iri.keyword;
        bool handled;
        if (keyword == FC_LD_AT_ID || keyword == FC_LD_AT_TYPE)
            err = fc_ld_object_expand_keyword(object, keyword, member, &handled);
        else if (!keyword && !keys->symbols[i]->is_property)
            err = fc_ld_object_skip_undefined(object, member);
    }
    return err;
}

static enum fc_err emit_plain_node(const struct fc_ld_emitter *emitter,
                                   const struct parent_link *parent, struct fc_ld_object *object,
                                   const struct keys *keys)
{
    struct fc_ld_part subject;
    uint32_t cache_slot; /* the callback may keep its own id for the subject here */
    const struct fc_json_view *member = object->element->first;
    enum fc_err err = expand_non_properties(object, keys);
    if (err == FC_OK)
        err = fc_ld_part_from_node(object->ld, &object->node, &cache_slot, &subject);
    if (err == FC_OK && parent->p)
        err = fc_ld_emit(emitter, parent->s, parent->p, &subject);
    if (err == FC_OK)
        err = fc_ld_emit_types(emitter, &subject, &object->node);
    for (size_t i = 0; member && err == FC_OK; member = member->next, i++)
        if (keys->symbols[i]->is_property)
            err = emit_property(emitter, &subject, object, member, keys->symbols[i]);
    /* These are documents that expand_non_properties found under undefined keys. */
    if (err == FC_OK)
        err = fc_ld_emit_nodes(emitter, &object->node.included);
    return err;
}

static enum fc_err emit_object(const struct fc_ld_emitter *emitter,
                               const struct parent_link *parent, const struct fc_ld_place *place,
                               const struct fc_json_view *element)
{
    struct fc_ld_object object = {
        .ld = emitter->ld, .element = element, .key = place->key, .node.at = element->at};
    struct keys keys;
    struct fc_ld_result result;
    enum fc_err err = fc_ld_object_apply_contexts(&object, place);
    if (err == FC_OK)
        err = expand_keys(&object, &keys);
    if (err == FC_OK && keys.is_plain_node)
        return emit_plain_node(emitter, parent, &object, &keys);

    if (err == FC_OK)
        err = fc_ld_object_expand(&object, place, &result);
    /* A top-level object with only @graph stands for the nodes in it. */
    if (err == FC_OK && place->under == FC_LD_UNDER_NOTHING)
        result.items = fc_ld_unwrap_graph(&result);
    if (err != FC_OK)
        return err;
    return emit_items(emitter, parent, &result.items);
}

static enum fc_err emit_scalar(const struct fc_ld_emitter *emitter,
                               const struct parent_link *parent, const struct fc_ld_place *place,
                               const struct fc_json_view *value)
{
    struct fc_ld_result result;
    /* A scalar outside any property, or under a term with a scoped context, needs the general
     * path. */
    if (!parent->p || (place->term && place->term->context)) {
        enum fc_err err = fc_ld_expand_element(emitter->ld, place, value, &result);
        if (err != FC_OK)
            return err;
        return emit_items(emitter, parent, &result.items);
    }

    if (fc_ld_is_coerced_to_id(place->term, value)) {
        struct fc_ld_part node;
        struct fc_span iri = {};
        enum fc_err err =
            fc_ld_expand_reference(emitter->ld, place->context, place->term, value, &iri);
        fc_ld_part_from_id(&node, iri, value->at, nullptr);
        if (err != FC_OK)
            return err;
        return fc_ld_emit(emitter, parent->s, parent->p, &node);
    }

    struct fc_ld_item item;
    fc_ld_init_value(place->context, place->term, value, &item);
    return fc_ld_emit_literal(emitter, parent->s, parent->p, &item);
}

static enum fc_err emit_value(const struct fc_ld_emitter *emitter, const struct parent_link *parent,
                              const struct fc_ld_place *place, const struct fc_json_view *value)
{
    enum fc_err err = fc_ld_spend(emitter->ld, 1);
    if (err != FC_OK || value->kind == FC_JSON_NULL)
        return err;
    if (value->kind == FC_JSON_OBJECT)
        return emit_object(emitter, parent, place, value);
    if (value->kind != FC_JSON_ARRAY)
        return emit_scalar(emitter, parent, place, value);
    for (const struct fc_json_view *item = value->first; item && err == FC_OK; item = item->next)
        err = emit_value(emitter, parent, place, item);
    return err;
}

enum fc_err fc_ld_emit_directly(const struct fc_ld_emitter *emitter,
                                const struct fc_ld_place *place, const struct fc_json_view *value)
{
    static const struct parent_link top_level = {nullptr, nullptr};
    return emit_value(emitter, &top_level, place, value);
}
