/* The last steps of expanding a JSON object (JSON-LD 1.1 API, 5.1.2, steps 15 to 19). Its members
 * have been collected in a struct fc_ld_object. The keywords among them now decide whether it is a
 * value (@value), a list (@list), just its contents (@set), a node, or nothing. The warnings here
 * are errors in strict mode. */
#include "store/rdf/jsonld/object.h"

#include "store/rdf/jsonld/reader.h"

enum fc_err fc_ld_object_warn(const struct fc_ld_object *object, enum fc_ld_code code,
                              const struct fc_json_view *value, const char *message)
{
    return fc_ld_warn(object->ld, code, fc_ld_display_name(value), value->at, message);
}

enum fc_err fc_ld_result_json(struct fc_ld *ld, const struct fc_json_view *value,
                              struct fc_ld_result *out)
{
    struct fc_ld_item *item = fc_ld_new_item(ld, FC_LD_VALUE, value->at);
    *out = (struct fc_ld_result){};
    if (!item)
        return fc_ld_no_memory(ld);
    item->value = value;
    item->type = fc_span_str("@json");
    fc_ld_append(&out->items, item);
    return FC_OK;
}

/* Wraps the items of `result` as their term's @container requires. If `kind` is FC_LD_LIST, they
 * become one list. If it is FC_LD_NODE, each item becomes the @graph of a new node. `at` is the
 * position to use for an empty list. */
enum fc_err fc_ld_result_wrap(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at,
                              struct fc_ld_result *result)
{
    struct fc_ld_items items = result->items;
    struct fc_ld_item *wrapper = fc_ld_new_item(ld, kind, items.first ? items.first->at : at);
    if (!wrapper)
        return fc_ld_no_memory(ld);
    if (kind == FC_LD_LIST) {
        wrapper->list = items;
        *result = (struct fc_ld_result){.items = {wrapper, wrapper}};
        return FC_OK;
    }

    /* Wrap each item in its own graph. The first wrapper was allocated above, and each round
     * allocates the next. */
    result->items = (struct fc_ld_items){};
    for (struct fc_ld_item *item = items.first, *next; item; item = next) {
        next = item->next;
        item->next = nullptr;
        wrapper->has_graph = true;
        fc_ld_append(&wrapper->graph, item);
        fc_ld_append(&result->items, wrapper);
        if (next)
            wrapper = fc_ld_new_item(ld, kind, next->at);
        if (!wrapper)
            return fc_ld_no_memory(ld);
    }
    return FC_OK;
}

enum fc_err fc_ld_object_add_reverse(struct fc_ld_object *object, struct fc_span iri, uint32_t hash,
                                     const uint8_t *at, struct fc_ld_items items)
{
    struct fc_ld_property *property;
    if (!object->node.reverse)
        object->node.reverse = fc_ld_alloc(object->ld, sizeof *object->node.reverse);
    if (!object->node.reverse)
        return fc_ld_no_memory(object->ld);

    enum fc_err err =
        fc_ld_ensure_property(object->ld, object->node.reverse, iri, hash, at, &property);
    for (struct fc_ld_item *item = items.first, *next; item && err == FC_OK; item = next) {
        next = item->next;
        item->next = nullptr;
        if (item->kind == FC_LD_NODE)
            fc_ld_append(&property->items, item);
        else
            err = fc_ld_warn(object->ld, FC_LD_REVERSE_PROPERTY_VALUE, iri, item->at,
                             "not a node, and only nodes can have properties: ignored");
    }
    return err;
}

static bool is_json_type(const struct fc_span *type)
{
    return type->data && fc_span_eq(*type, fc_span_str("@json"));
}

/* Validates an object with @value, and sets the type of `item`, the value made from it. Each extra
 * or conflicting entry is reported and dropped. */
static enum fc_err repair_value(struct fc_ld_object *object, struct fc_ld_item *item)
{
    static constexpr unsigned allowed = FC_LD_BIT(FC_LD_AT_DIRECTION) | FC_LD_BIT(FC_LD_AT_INDEX) |
                                        FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_TYPE) |
                                        FC_LD_BIT(FC_LD_AT_VALUE);
    static constexpr unsigned string_keywords =
        FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_DIRECTION);
    /* Messages name the property that holds the object, if there is one. */
    const struct fc_json_view *member = object->key ? object->key : object->value;
    const struct fc_ld_name *type = object->node.types;
    enum fc_err err = FC_OK;
    if ((object->keywords & ~allowed) || object->node.properties.count > 0 || object->node.reverse)
        err = fc_ld_object_warn(object, FC_LD_VALUE_OBJECT, member,
                                "a value object cannot have properties: they are ignored");
    if (err == FC_OK && type && (object->keywords & string_keywords)) {
        err = fc_ld_object_warn(
            object, FC_LD_VALUE_OBJECT, member,
            "a value cannot have both a type and a language: the type is ignored");
        type = nullptr;
    }
    /* A JSON literal may have any value, and the caller has already set its type. */
    if (err != FC_OK || (type && is_json_type(&type->iri)))
        return err;

    if (type && type->next)
        err = fc_ld_warn(object->ld, FC_LD_TYPED_VALUE, type->next->iri, type->next->at,
                         "a value can have only one type: the first is used");
    if (err == FC_OK && type && !fc_ld_is_iri(type->iri)) {
        err = fc_ld_warn(object->ld, FC_LD_TYPED_VALUE, type->iri, type->at,
                         "the type of a value is not an IRI: read without it");
        type = nullptr;
    }
    if (err != FC_OK)
        return err;

    bool may_have_language =
        object->value->kind == FC_JSON_TEXT || object->value->kind == FC_JSON_NULL;
    if (!may_have_language && (object->keywords & FC_LD_BIT(FC_LD_AT_LANGUAGE))) {
        err = fc_ld_object_warn(object, FC_LD_LANGUAGE_TAGGED_VALUE, member,
                                "only strings can have a language: read without it");
        item->language = fc_span(nullptr, 0);
    }
    item->type = type ? type->iri : fc_span(nullptr, 0);
    return err;
}

static enum fc_err finish_value(struct fc_ld_object *object, struct fc_ld_result *out)
{
    bool is_json = object->node.types && is_json_type(&object->node.types->iri);
    struct fc_ld_item *item = fc_ld_new_item(object->ld, FC_LD_VALUE, object->element->at);
    if (!item)
        return fc_ld_no_memory(object->ld);
    item->value = object->value;
    item->language = object->language;
    item->direction = object->direction;
    item->type = is_json ? object->node.types->iri : fc_span(nullptr, 0);
    /* A missing or null value drops the object, except that null is a valid JSON literal. */
    out->is_null = !object->value || (object->value->kind == FC_JSON_NULL && !is_json);
    enum fc_err err = FC_OK;
    if (object->value)
        err = repair_value(object, item);
    item->index = object->index;
    if (!out->is_null)
        fc_ld_append(&out->items, item);
    return err;
}

/* Finishes an object with @list or @set, which may have only @index besides. A set is replaced by
 * its contents. */
static enum fc_err finish_list(struct fc_ld_object *object, struct fc_ld_result *out)
{
    static constexpr unsigned list_or_set = FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_SET);
    unsigned keywords = object->keywords & ~FC_LD_BIT(FC_LD_AT_INDEX);
    enum fc_err err = FC_OK;
    const bool has_extra_keywords = keywords == list_or_set || (keywords & ~list_or_set);
    if (has_extra_keywords || object->node.properties.count > 0 || object->node.reverse)
        err = fc_ld_object_warn(object, FC_LD_SET_OR_LIST_OBJECT, object->element,
                                "a list object cannot have properties: they are ignored");
    *out = object->contents;
    if (err != FC_OK || !(keywords & FC_LD_BIT(FC_LD_AT_LIST)))
        return err;

    struct fc_ld_item *item = fc_ld_new_item(object->ld, FC_LD_LIST, object->element->at);
    if (!item)
        return fc_ld_no_memory(object->ld);
    item->list = object->contents.items;
    item->index = object->index;
    *out = (struct fc_ld_result){.items = {item, item}};
    return FC_OK;
}

/* A value, list or set object may not have properties. Lossless mode must not drop them, so this
 * appends an extra node that holds them. */
static enum fc_err keep_properties(struct fc_ld_object *object, struct fc_ld_result *out)
{
    struct fc_ld_item *item = fc_ld_new_item(object->ld, FC_LD_NODE, object->element->at);
    if (!item)
        return fc_ld_no_memory(object->ld);
    item->properties = object->node.properties;
    fc_ld_append(&out->items, item);
    out->is_null = false;
    return FC_OK;
}

/* Whether the specification drops this node. It drops an object that has only @language. At the top
 * level, it also drops one that is empty or has only @id. */
static bool is_empty_node(const struct fc_ld_object *object, bool top_level)
{
    if (object->node.properties.count > 0 || object->node.reverse)
        return false;
    return object->keywords == FC_LD_BIT(FC_LD_AT_LANGUAGE) ||
           (top_level && (object->keywords & ~FC_LD_BIT(FC_LD_AT_ID)) == 0);
}

/* Decides what the object is, and stores its expansion in `*out`. A value, list or set is built
 * first, by finish_value or finish_list. Next, the objects that the specification drops are marked
 * with `out->is_null`. Any other object is a node, which is built last. `top_level` means that the
 * object is not the value of a property, and so also covers the contents of a @graph. */
enum fc_err fc_ld_object_finish(struct fc_ld_object *object, const struct fc_ld_place *place,
                                struct fc_ld_result *out)
{
    bool top_level = place->under == FC_LD_UNDER_NOTHING || place->under == FC_LD_UNDER_GRAPH;
    const bool is_value = object->keywords & FC_LD_BIT(FC_LD_AT_VALUE);
    const bool is_list = object->keywords & FC_LD_BIT(FC_LD_AT_LIST);
    const bool is_set = object->keywords & FC_LD_BIT(FC_LD_AT_SET);
    enum fc_err err = FC_OK;
    *out = (struct fc_ld_result){};
    if (is_value)
        err = finish_value(object, out);
    else if (is_list || is_set)
        err = finish_list(object, out);
    else
        out->is_null = is_empty_node(object, top_level);

    /* A value or list outside any property is dropped. (A node has no item yet at this point.) */
    if (top_level && !is_set && out->items.first)
        out->is_null = true;
    if (out->is_null)
        out->items = (struct fc_ld_items){};
    if (err != FC_OK)
        return err;
    if (object->ld->lossless && object->node.properties.count > 0 &&
        (is_value || is_list || is_set))
        return keep_properties(object, out);
    /* The result is complete for a dropped object, a value, a list or a set. */
    if (out->is_null || out->items.first || out->is_array || is_set)
        return FC_OK;

    /* What remains is a node. */
    struct fc_ld_item *item = fc_ld_new_item(object->ld, FC_LD_NODE, object->element->at);
    if (!item)
        return fc_ld_no_memory(object->ld);
    *item = object->node;
    item->at = object->element->at;
    item->index = object->index;
    item->has_graph = object->keywords & FC_LD_BIT(FC_LD_AT_GRAPH);
    fc_ld_append(&out->items, item);
    return FC_OK;
}
