/* Compaction (JSON-LD 1.1 API, 6.1 and 6.3): turns expanded items back into the shortest JSON that
 * a context allows. The option compactArrays is on and compactToRelative is off: a one-item array
 * becomes its item unless the context specifies @set, and absolute IRIs stay absolute.
 *
 * The compact_* functions each return a new JSON value; the add_* functions put members into an
 * object. Each value of a property selects its own term, and that term's @container decides the
 * layout. With @language, for example, {"@value": "Haus", "@language": "de"} is written as the map
 * {"de": "Haus"}. The entry point is at the end. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "store/rdf/jsonld/compact.h"
#include "store/rdf/jsonld/reader.h"
#include "store/util/sorted.h"

/* The key under which values are being written. */
struct active_property {
    struct fc_span name;           /* has NULL data at the top level, and in @graph and @included */
    const struct fc_ld_term *term; /* its definition, or NULL */
    bool keep_array;               /* write an array even for one item, as in @graph and @list */
};

static enum fc_err compact_item(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct active_property *property, struct fc_ld_item *item,
                                struct fc_ld_out **out);

#define BIT(name) FC_LD_BIT(FC_LD_AT_##name)

/* Returns the property's container mapping, as a set of BIT(). */
static unsigned container_of(const struct active_property *property)
{
    return property->term ? property->term->container : 0;
}

static struct active_property look_up_property(struct fc_ld *ld,
                                               const struct fc_ld_context *context,
                                               struct fc_span name)
{
    return (struct active_property){
        name, fc_ld_term_find(ld, context, name, fc_json_view_hash(name)), false};
}

/* Adds a member under a keyword's alias. A NULL `value` is reported as a failed allocation. */
static enum fc_err set_keyword(struct fc_ld *ld, struct fc_ld_context *context,
                               struct fc_ld_out *target, enum fc_ld_keyword keyword,
                               struct fc_ld_out *value)
{
    struct fc_span alias;
    if (!value)
        return fc_ld_no_memory(ld);
    enum fc_err err = fc_ld_compact_keyword(ld, context, keyword, &alias);
    if (err == FC_OK)
        fc_ld_out_set(target, alias, value);
    return err;
}

static bool term_has_type(const struct fc_ld_term *term, struct fc_span type)
{
    struct fc_span wanted =
        term->type.keyword ? fc_ld_keyword_text(term->type.keyword) : term->type.text;
    return type.data && wanted.data && fc_span_eq(type, wanted);
}

/* Whether the item has the language and direction that a bare string would get under this term.
 * They are the term's own, or else the context's defaults. */
static bool term_implies_language(const struct fc_ld_context *context,
                                  const struct fc_ld_term *term, const struct fc_ld_item *item)
{
    char actual[FC_LD_KEY_BYTES], wanted[FC_LD_KEY_BYTES];
    fc_ld_language_key(item->language, item->direction, actual);
    fc_ld_language_key(term->has_language ? term->language : context->language,
                       term->has_direction ? term->direction : context->direction, wanted);
    return strcasecmp(actual, wanted) == 0;
}

/* Whether a value can be written without a value object, because the term already implies its type,
 * language and direction, and any index will be a map key. */
static bool is_implied_by_term(const struct fc_ld_context *context,
                               const struct active_property *property,
                               const struct fc_ld_item *item)
{
    static const struct fc_ld_term none = {};
    const struct fc_ld_term *term = property->term ? property->term : &none;
    if (item->index.data && !(term->container & BIT(INDEX)))
        return false;
    if (item->type.data)
        return term_has_type(term, item->type);
    if (term->type.keyword || term->type.text.data) {
        /* The item has no type, so the term must not give it one. "@type": "@id" and "@vocab"
         * affect only strings, and so leave numbers and booleans alone. */
        const bool coerces_to_id =
            term->type.keyword == FC_LD_AT_ID || term->type.keyword == FC_LD_AT_VOCAB;
        return coerces_to_id && item->value->kind != FC_JSON_TEXT;
    }
    return item->value->kind != FC_JSON_TEXT || term_implies_language(context, term, item);
}

/* Value Compaction (API, 6.3): gives the bare value if possible, and otherwise a value object. */
static enum fc_err compact_value(struct fc_ld *ld, struct fc_ld_context *context,
                                 const struct active_property *property,
                                 const struct fc_ld_item *item, struct fc_ld_out **out)
{
    struct fc_ld_out *value = fc_ld_out_new(ld, FC_LD_OUT_VIEW), *object;
    struct fc_span type;
    enum fc_err err = FC_OK;
    if (!value)
        return fc_ld_no_memory(ld);
    value->view = item->value;
    *out = value;
    if (is_implied_by_term(context, property, item))
        return FC_OK;

    *out = object = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!object)
        return fc_ld_no_memory(ld);
    if (item->type.data) {
        err = fc_ld_compact_iri(ld, context, item->type, nullptr, FC_LD_USE_VOCAB, &type);
        if (err == FC_OK)
            err = set_keyword(ld, context, object, FC_LD_AT_TYPE, fc_ld_out_text(ld, type));
    }
    if (err == FC_OK && item->language.data)
        err =
            set_keyword(ld, context, object, FC_LD_AT_LANGUAGE, fc_ld_out_text(ld, item->language));
    if (err == FC_OK && item->direction)
        err = set_keyword(
            ld, context, object, FC_LD_AT_DIRECTION,
            fc_ld_out_text(ld, fc_span_str(item->direction == FC_LD_LTR ? "ltr" : "rtl")));
    if (err == FC_OK && item->index.data && !(container_of(property) & BIT(INDEX)))
        err = set_keyword(ld, context, object, FC_LD_AT_INDEX, fc_ld_out_text(ld, item->index));
    if (err != FC_OK)
        return err;
    return set_keyword(ld, context, object, FC_LD_AT_VALUE, value);
}

/* Compacts a node reference to a string if the term coerces strings to ids. Otherwise sets `*out`
 * to NULL. */
static enum fc_err compact_reference(struct fc_ld *ld, struct fc_ld_context *context,
                                     const struct active_property *property,
                                     const struct fc_ld_item *item, struct fc_ld_out **out)
{
    enum fc_ld_keyword type = property->term ? property->term->type.keyword : FC_LD_NO_KEYWORD;
    struct fc_span name;
    *out = nullptr;
    const bool coerces_to_id = type == FC_LD_AT_ID || type == FC_LD_AT_VOCAB;
    const bool needs_index = item->index.data && !(container_of(property) & BIT(INDEX));
    if (!coerces_to_id || !item->id.data || needs_index)
        return FC_OK;
    enum fc_err err = fc_ld_compact_iri(ld, context, item->id, nullptr,
                                        type == FC_LD_AT_VOCAB ? FC_LD_USE_VOCAB : 0, &name);
    if (err != FC_OK)
        return err;
    *out = fc_ld_out_text(ld, name);
    if (!*out)
        return fc_ld_no_memory(ld);
    return FC_OK;
}

/* If a member's first value is a string, removes it and stores it in `*key`. Otherwise `*key` gets
 * NULL data. */
static void pop_first_string(struct fc_ld_out *object, struct fc_span name, struct fc_span *key)
{
    struct fc_ld_out *member = fc_ld_out_get(object, name), *first = member;
    *key = fc_span(nullptr, 0);
    if (member && member->kind == FC_LD_OUT_ARRAY)
        first = member->first;
    if (!first || (first->kind != FC_LD_OUT_TEXT &&
                   !(first->kind == FC_LD_OUT_VIEW && first->view->kind == FC_JSON_TEXT)))
        return;
    *key = first->kind == FC_LD_OUT_TEXT ? first->text : first->view->text;

    if (member->kind == FC_LD_OUT_ARRAY && member->count > 2) {
        member->first = first->next;
        member->count--;
    } else if (member->kind == FC_LD_OUT_ARRAY && member->count == 2) {
        /* The remaining item replaces the array. */
        struct fc_ld_out *second = first->next;
        second->next = member->next;
        second->name = member->name;
        *member = *second;
    } else {
        fc_ld_out_remove(object, name);
    }
}

/* Adds a value to a term's map, under @none if `key` has NULL data. */
static enum fc_err add_to_map(struct fc_ld *ld, struct fc_ld_context *context,
                              struct fc_ld_out *target, const struct active_property *property,
                              struct fc_span key, struct fc_ld_out *value)
{
    struct fc_ld_out *map = fc_ld_out_get(target, property->name);
    enum fc_err err = FC_OK;
    if (!map) {
        map = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
        if (!map)
            return fc_ld_no_memory(ld);
        fc_ld_out_set(target, property->name, map);
    }
    if (!key.data)
        err = fc_ld_compact_keyword(ld, context, FC_LD_AT_NONE, &key);
    if (err != FC_OK)
        return err;
    return fc_ld_out_add(ld, map, key, value, container_of(property) & BIT(SET));
}

/* Replaces a value with an object that has it under a keyword. */
static enum fc_err wrap_in_keyword(struct fc_ld *ld, struct fc_ld_context *context,
                                   enum fc_ld_keyword keyword, struct fc_ld_out **value)
{
    struct fc_ld_out *inner = *value;
    *value = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!*value)
        return fc_ld_no_memory(ld);
    return set_keyword(ld, context, *value, keyword, inner);
}

/* Finds the object that receives a term's values: the node itself, or its @nest object, which is
 * created if needed. */
static enum fc_err ensure_nest_target(struct fc_ld *ld, struct fc_ld_context *context,
                                      struct fc_ld_out *node,
                                      const struct active_property *property,
                                      struct fc_ld_out **target)
{
    struct fc_ld_symbol *symbol;
    *target = node;
    if (!property->term || !property->term->nest.data)
        return FC_OK;
    struct fc_span nest = property->term->nest;
    enum fc_err err = fc_ld_expand_key(ld, context, nest, fc_json_view_hash(nest), &symbol);
    if (err == FC_OK && symbol->iri.keyword != FC_LD_AT_NEST)
        return fc_ld_fail(ld, FC_LD_NEST_VALUE, property->name, nullptr,
                          "its @nest is not a term for @nest");

    *target = fc_ld_out_get(node, nest);
    if (err != FC_OK || *target)
        return err;
    *target = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!*target)
        return fc_ld_no_memory(ld);
    fc_ld_out_set(node, nest, *target);
    return FC_OK;
}

/* Compacts items to an array, or a single item to itself if the property allows that. */
static enum fc_err compact_items(struct fc_ld *ld, struct fc_ld_context *context,
                                 const struct active_property *property,
                                 const struct fc_ld_items *items, struct fc_ld_out **out)
{
    struct fc_ld_out *array = *out = fc_ld_out_new(ld, FC_LD_OUT_ARRAY);
    enum fc_err err = FC_OK;
    if (!array)
        return fc_ld_no_memory(ld);
    for (struct fc_ld_item *item = items->first; item && err == FC_OK; item = item->next) {
        struct fc_ld_out *compacted;
        err = compact_item(ld, context, property, item, &compacted);
        if (err == FC_OK)
            fc_ld_out_append(array, compacted);
    }
    if (err == FC_OK && array->count == 1 && !property->keep_array &&
        !(container_of(property) & (BIT(LIST) | BIT(SET))))
        *out = array->first;
    return err;
}

/* Sets `*key` to the key under which `item` belongs in the property's language, index, id or type
 * map, or to NULL data if there is none. `*compacted` is the item's JSON. If the key is taken from
 * one of its members, it is removed from there. In an id map, for example, {"@id": "a", "p": 1}
 * becomes "a": {"p": 1}. */
static enum fc_err extract_map_key(struct fc_ld *ld, struct fc_ld_context *context,
                                   const struct active_property *property, struct fc_ld_item *item,
                                   struct fc_ld_out **compacted, struct fc_span *key)
{
    unsigned container = container_of(property);
    struct fc_span name;
    enum fc_err err = FC_OK;
    *key = fc_span(nullptr, 0);
    if (container & BIT(LANGUAGE)) {
        if (item->kind == FC_LD_VALUE)
            *key = item->language;
        return FC_OK;
    }
    if ((container & BIT(INDEX)) && !property->term->index.data) {
        *key = item->index;
        return FC_OK;
    }

    /* In the other maps, the key is the first value of a member: of the property that the term's
     * @index names, of @id, or of @type. Find that member's compacted name. */
    if (container & BIT(INDEX)) {
        struct fc_ld_symbol *symbol;
        struct fc_span index = property->term->index;
        err = fc_ld_expand_key(ld, context, index, fc_json_view_hash(index), &symbol);
        if (err == FC_OK)
            err = fc_ld_compact_iri(ld, context, symbol->iri.text, nullptr, FC_LD_USE_VOCAB, &name);
    } else {
        err = fc_ld_compact_keyword(ld, context, container & BIT(ID) ? FC_LD_AT_ID : FC_LD_AT_TYPE,
                                    &name);
    }
    if (err != FC_OK || (*compacted)->kind != FC_LD_OUT_OBJECT)
        return err;
    pop_first_string(*compacted, name, key);
    if (!(container & BIT(TYPE)) || (*compacted)->count != 1 || !item->has_id)
        return FC_OK;

    /* The type has become the key of a type map, and only the id is left. Compact the item again as
     * a node reference, which may give a plain string. */
    struct fc_ld_item reference = {.kind = FC_LD_NODE, .has_id = true, .id = item->id};
    return compact_item(ld, context, property, &reference, compacted);
}

/* Adds a list to `target`: as a bare array if the term has @container @list, and otherwise as
 * {"@list": [...]}. */
static enum fc_err add_list(struct fc_ld *ld, struct fc_ld_context *context,
                            struct fc_ld_out *target, const struct active_property *property,
                            const struct fc_ld_item *list)
{
    struct active_property inner = *property;
    struct fc_ld_out *value;
    inner.keep_array = true;
    enum fc_err err = compact_items(ld, context, &inner, &list->list, &value);
    if (err != FC_OK)
        return err;
    if (container_of(property) & BIT(LIST)) {
        fc_ld_out_set(target, property->name, value);
        return FC_OK;
    }
    err = wrap_in_keyword(ld, context, FC_LD_AT_LIST, &value);
    if (err == FC_OK && list->index.data)
        err = set_keyword(ld, context, value, FC_LD_AT_INDEX, fc_ld_out_text(ld, list->index));
    if (err != FC_OK)
        return err;
    return fc_ld_out_add(ld, target, property->name, value, container_of(property) & BIT(SET));
}

/* Adds a graph object to `target`, in the form that the term's container asks for. With @graph and
 * @id, its nodes go into a map under its id. A "simple" graph, one without an id, also fits @graph
 * with @index (a map under its index) and @graph alone (just its nodes). */
static enum fc_err add_graph(struct fc_ld *ld, struct fc_ld_context *context,
                             struct fc_ld_out *target, const struct active_property *property,
                             const struct fc_ld_item *graph)
{
    unsigned container = container_of(property);
    bool as_array = container & BIT(SET), is_simple = !graph->has_id;
    struct active_property inner = *property;
    struct fc_ld_out *value;
    struct fc_span key = graph->index, id = is_simple ? fc_span(nullptr, 0) : graph->id;
    enum fc_err err = compact_items(ld, context, &inner, &graph->graph, &value);
    if (err != FC_OK)
        return err;

    if ((container & BIT(GRAPH)) && (container & BIT(ID))) {
        err = fc_ld_compact_iri(ld, context, id, nullptr, 0, &key);
        if (err != FC_OK)
            return err;
        return add_to_map(ld, context, target, property, key, value);
    }
    if ((container & BIT(GRAPH)) && (container & BIT(INDEX)) && is_simple)
        return add_to_map(ld, context, target, property, key, value);
    if ((container & BIT(GRAPH)) && is_simple) {
        /* An array would be read back as one graph for each node, so @included holds the nodes
         * together. */
        if (value->kind == FC_LD_OUT_ARRAY && value->count > 1)
            err = wrap_in_keyword(ld, context, FC_LD_AT_INCLUDED, &value);
        if (err != FC_OK)
            return err;
        return fc_ld_out_add(ld, target, property->name, value, as_array);
    }

    /* No graph container fits, so write an explicit graph object. */
    err = wrap_in_keyword(ld, context, FC_LD_AT_GRAPH, &value);
    if (err == FC_OK && id.data) {
        err = fc_ld_compact_iri(ld, context, id, nullptr, 0, &key);
        if (err == FC_OK)
            err = set_keyword(ld, context, value, FC_LD_AT_ID, fc_ld_out_text(ld, key));
    }
    if (err == FC_OK && graph->index.data)
        err = set_keyword(ld, context, value, FC_LD_AT_INDEX, fc_ld_out_text(ld, graph->index));
    if (err != FC_OK)
        return err;
    return fc_ld_out_add(ld, target, property->name, value, as_array);
}

/* Compacts one value of the property `iri`, and adds it to `node` under the term that fits it best.
 * `flags` is 0 or FC_LD_FOR_REVERSE. */
static enum fc_err add_item(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *node,
                            struct fc_span iri, unsigned flags, struct fc_ld_item *item)
{
    static constexpr unsigned map_containers = BIT(LANGUAGE) | BIT(INDEX) | BIT(ID) | BIT(TYPE);
    struct fc_span name, key;
    struct fc_ld_out *target, *value;
    enum fc_err err = fc_ld_compact_iri(ld, context, iri, item, flags | FC_LD_USE_VOCAB, &name);
    if (err != FC_OK)
        return err;
    struct active_property property = look_up_property(ld, context, name);
    unsigned container = container_of(&property);
    err = ensure_nest_target(ld, context, node, &property, &target);
    if (err != FC_OK)
        return err;

    if (item->kind == FC_LD_LIST)
        return add_list(ld, context, target, &property, item);
    if (fc_ld_is_graph(item))
        return add_graph(ld, context, target, &property, item);
    err = compact_item(ld, context, &property, item, &value);
    if (err != FC_OK)
        return err;
    /* Without a map container, the value is added directly. The maps of a @graph container hold
     * only graphs, which were handled above. */
    if (!(container & map_containers) || (container & BIT(GRAPH)))
        return fc_ld_out_add(ld, target, name, value, container & BIT(SET));

    /* The value goes into a map. In a language map the key states the language, so only the bare
     * string is written. */
    if ((container & BIT(LANGUAGE)) && item->kind == FC_LD_VALUE) {
        value = fc_ld_out_new(ld, FC_LD_OUT_VIEW);
        if (!value)
            return fc_ld_no_memory(ld);
        value->view = item->value;
    }
    err = extract_map_key(ld, context, &property, item, &value, &key);
    if (err != FC_OK)
        return err;
    return add_to_map(ld, context, target, &property, key, value);
}

/* Adds the values of all `properties` to `node`. `flags` is 0 or FC_LD_FOR_REVERSE. */
static enum fc_err add_properties(struct fc_ld *ld, struct fc_ld_context *context,
                                  struct fc_ld_out *node, unsigned flags,
                                  const struct fc_ld_properties *properties)
{
    enum fc_err err = FC_OK;
    for (const struct fc_ld_property *expanded = properties->first; expanded && err == FC_OK;
         expanded = expanded->next) {
        struct fc_span name;
        for (struct fc_ld_item *item = expanded->items.first; item && err == FC_OK;
             item = item->next)
            if (!fc_ld_is_reference(item) || item->id.data) /* skip references to a null id */
                err = add_item(ld, context, node, expanded->iri, flags, item);
        if (err != FC_OK || expanded->items.first)
            continue;

        /* A property without values is kept, as an empty array. */
        struct fc_ld_out *empty_array = fc_ld_out_new(ld, FC_LD_OUT_ARRAY);
        if (!empty_array)
            return fc_ld_no_memory(ld);
        err =
            fc_ld_compact_iri(ld, context, expanded->iri, nullptr, flags | FC_LD_USE_VOCAB, &name);
        if (err == FC_OK)
            err = fc_ld_out_add(ld, node, name, empty_array, true);
    }
    return err;
}

/* Adds a node's reverse properties. One whose term is defined with @reverse becomes an ordinary
 * member of `node`. The others are collected in an "@reverse" member. */
static enum fc_err add_reverse(struct fc_ld *ld, struct fc_ld_context *context,
                               struct fc_ld_out *node, const struct fc_ld_properties *reverse)
{
    struct fc_ld_out *under_reverse = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    struct fc_ld_out *compacted = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!under_reverse || !compacted)
        return fc_ld_no_memory(ld);
    enum fc_err err = add_properties(ld, context, compacted, FC_LD_FOR_REVERSE, reverse);
    for (struct fc_ld_out *member = compacted->first, *next; member && err == FC_OK;
         member = next) {
        struct fc_span name = member->name;
        struct active_property property = look_up_property(ld, context, name);
        next = member->next;
        if (property.term && property.term->reverse)
            err = fc_ld_out_add(ld, node, name, member, container_of(&property) & BIT(SET));
        else
            fc_ld_out_set(under_reverse, name, member);
    }
    if (err != FC_OK || under_reverse->count == 0)
        return err;
    return set_keyword(ld, context, node, FC_LD_AT_REVERSE, under_reverse);
}

/* Adds the "@type" member to `node`. A type's definition may carry a "scoped" context for nodes of
 * that type. These contexts are applied to `*context` here. The type names are compacted before
 * that, and the key "@type" afterwards. */
static enum fc_err add_types(struct fc_ld *ld, struct fc_ld_context **context,
                             struct fc_ld_out *node, const struct fc_ld_name *types)
{
    struct fc_ld_context *outer_context = *context;
    struct fc_ld_out *list = fc_ld_out_new(ld, FC_LD_OUT_ARRAY);
    struct fc_span alias, *names;
    size_t count = 0;
    for (const struct fc_ld_name *type = types; type; type = type->next)
        count++;
    names = fc_ld_alloc(ld, (count + 1) * sizeof *names);
    if (!names || !list)
        return fc_ld_no_memory(ld);

    enum fc_err err = FC_OK;
    count = 0;
    for (const struct fc_ld_name *type = types; type && err == FC_OK; type = type->next) {
        err = fc_ld_compact_iri(ld, outer_context, type->iri, nullptr, FC_LD_USE_VOCAB,
                                &names[count]);
        struct fc_ld_out *text = fc_ld_out_text(ld, names[count++]);
        if (!text)
            return fc_ld_no_memory(ld);
        fc_ld_out_append(list, text);
    }

    /* Scoped contexts apply in lexicographic order of the compacted types. */
    if (err == FC_OK)
        qsort(names, count, sizeof *names, fc_compare_spans);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct active_property property = look_up_property(ld, outer_context, names[i]);
        if (property.term && property.term->context)
            err = fc_ld_context_apply_scoped(ld, *context, property.term, FC_LD_NO_PROPAGATE,
                                             context);
    }

    if (err == FC_OK)
        err = fc_ld_compact_keyword(ld, *context, FC_LD_AT_TYPE, &alias);
    if (err != FC_OK)
        return err;
    struct active_property property = look_up_property(ld, *context, alias);
    bool is_single = list->count == 1 && !(container_of(&property) & BIT(SET));
    fc_ld_out_set(node, alias, is_single ? list->first : list);
    return FC_OK;
}

/* Adds a node's @graph or @included member, which is always an array. */
static enum fc_err add_node_array(struct fc_ld *ld, struct fc_ld_context *context,
                                  struct fc_ld_out *object, const char *keyword,
                                  const struct fc_ld_items *items)
{
    const struct active_property property = {.keep_array = true};
    struct fc_ld_out *value;
    struct fc_span alias;
    enum fc_err err = compact_items(ld, context, &property, items, &value);
    if (err == FC_OK)
        err =
            fc_ld_compact_iri(ld, context, fc_span_str(keyword), nullptr, FC_LD_USE_VOCAB, &alias);
    if (err == FC_OK)
        fc_ld_out_set(object, alias, value);
    return err;
}

static enum fc_err compact_node(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct active_property *property,
                                const struct fc_ld_item *node, struct fc_ld_out **out)
{
    struct fc_ld_out *object = *out = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    struct fc_span id;
    if (!object)
        return fc_ld_no_memory(ld);

    enum fc_err err = FC_OK;
    if (node->types)
        err = add_types(ld, &context, object, node->types);
    if (err == FC_OK && node->id.data && node->has_id) {
        err = fc_ld_compact_iri(ld, context, node->id, nullptr, 0, &id);
        if (err == FC_OK)
            err = set_keyword(ld, context, object, FC_LD_AT_ID, fc_ld_out_text(ld, id));
    }
    if (err == FC_OK && node->index.data && !(container_of(property) & BIT(INDEX)))
        err = set_keyword(ld, context, object, FC_LD_AT_INDEX, fc_ld_out_text(ld, node->index));
    if (err == FC_OK)
        err = add_properties(ld, context, object, 0, &node->properties);
    if (err == FC_OK && node->reverse)
        err = add_reverse(ld, context, object, node->reverse);
    if (err == FC_OK && node->has_graph)
        err = add_node_array(ld, context, object, "@graph", &node->graph);
    if (err == FC_OK && node->included.first)
        err = add_node_array(ld, context, object, "@included", &node->included);
    return err;
}

/* Compacts a value, list or node that stands under the property `outer`. */
static enum fc_err compact_item(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct active_property *outer, struct fc_ld_item *item,
                                struct fc_ld_out **out)
{
    struct active_property property = *outer;
    enum fc_err err = fc_ld_spend(ld, 1); /* one step of the work budget */
    /* A type-scoped context does not reach into nested nodes: they revert to the context before it.
     * Then the property's scoped context applies, which may redefine the property itself. */
    if (context->previous && item->kind != FC_LD_VALUE && !fc_ld_is_reference(item))
        context = context->previous;
    if (err == FC_OK && outer->term && outer->term->context) {
        err = fc_ld_context_apply_scoped(ld, context, outer->term, FC_LD_OVERRIDE, &context);
        if (err == FC_OK)
            property.term = look_up_property(ld, context, outer->name).term;
    }
    if (err != FC_OK)
        return err;

    if (item->kind == FC_LD_VALUE)
        return compact_value(ld, context, &property, item, out);
    if (item->kind == FC_LD_LIST) {
        property.keep_array = true;
        err = compact_items(ld, context, &property, &item->list, out);
        if (err == FC_OK && !(container_of(&property) & BIT(LIST)))
            err = wrap_in_keyword(ld, context, FC_LD_AT_LIST, out);
        return err;
    }

    *out = nullptr;
    if (fc_ld_is_reference(item))
        err = compact_reference(ld, context, &property, item, out);
    if (err != FC_OK || *out)
        return err;
    return compact_node(ld, context, &property, item, out);
}

/* Compacts the top-level nodes to one object: a single node by itself, several under @graph. */
static enum fc_err compact_top(struct fc_ld *ld, struct fc_ld_context *context,
                               const struct fc_ld_items *items, struct fc_ld_out **out)
{
    const struct active_property top = {};
    enum fc_err err = compact_items(ld, context, &top, items, out);
    if (err != FC_OK || (*out)->kind != FC_LD_OUT_ARRAY)
        return err;
    if ((*out)->count > 0)
        return wrap_in_keyword(ld, context, FC_LD_AT_GRAPH, out);
    *out = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!*out)
        return fc_ld_no_memory(ld);
    return FC_OK;
}

enum fc_err fc_ld_compact(struct fc_ld *ld, const struct fc_ld_items *items, struct fc_span context,
                          struct fc_buf *out)
{
    struct fc_ld_context *active;
    struct fc_ld_out *top;
    const struct fc_json_view *parsed = nullptr; /* stays NULL if `context` is empty */
    enum fc_err err = fc_ld_context_from_text(ld, context, &active, &parsed);
    if (err == FC_OK)
        err = compact_top(ld, active, items, &top);
    if (err != FC_OK)
        return err;

    if (parsed) {
        struct fc_ld_out *context_member = fc_ld_out_new(ld, FC_LD_OUT_VIEW);
        if (!context_member)
            return fc_ld_no_memory(ld);
        context_member->view = parsed;
        context_member->name = fc_span_str("@context");
        context_member->next = top->first; /* it is written first */
        top->first = context_member;
    }
    fc_ld_out_write(top, out);
    return fc_buf_check(out);
}
