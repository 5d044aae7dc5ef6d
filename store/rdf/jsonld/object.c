/* The result of expanding an object: a node, a value, a list, or nothing. */
#include "store/rdf/jsonld/object.h"

#include "store/rdf/jsonld/reader.h"

enum fc_err fc_ld_object_odd(const struct fc_ld_object *o, enum fc_ld_code code,
                             const struct fc_json_view *at, const char *text)
{
    return fc_ld_odd(o->ld, code, fc_ld_named(at), at->at, text);
}

enum fc_err fc_ld_result_json(struct fc_ld *ld, const struct fc_json_view *value,
                              struct fc_ld_result *out)
{
    struct fc_ld_item *item = fc_ld_item(ld, FC_LD_VALUE, value->at);
    *out = (struct fc_ld_result){0};
    if (!item)
        return fc_ld_no_memory(ld);
    item->value = value;
    item->type = fc_span_str("@json");
    fc_ld_append(&out->items, item);
    return FC_OK;
}

enum fc_err fc_ld_result_wrap(struct fc_ld *ld, enum fc_ld_kind kind, const uint8_t *at,
                              struct fc_ld_result *result)
{
    struct fc_ld_items items = result->items;
    struct fc_ld_item *wrapper = fc_ld_item(ld, kind, items.first ? items.first->at : at);
    if (!wrapper)
        return fc_ld_no_memory(ld);
    if (kind == FC_LD_LIST) {
        wrapper->list = items;
        *result = (struct fc_ld_result){.items = {wrapper, wrapper}};
        return FC_OK;
    }
    result->items = (struct fc_ld_items){0};
    for (struct fc_ld_item *item = items.first, *next; item; item = next) {
        next = item->next;
        item->next = NULL;
        wrapper->has_graph = true;
        fc_ld_append(&wrapper->graph, item);
        fc_ld_append(&result->items, wrapper);
        wrapper = next ? fc_ld_item(ld, kind, next->at) : wrapper;
        if (!wrapper)
            return fc_ld_no_memory(ld);
    }
    return FC_OK;
}

enum fc_err fc_ld_object_reverse(struct fc_ld_object *o, struct fc_span iri, uint32_t hash,
                                 const uint8_t *at, struct fc_ld_items items)
{
    struct fc_ld_property *property;
    if (!o->node.reverse)
        o->node.reverse = fc_ld_new(o->ld, sizeof *o->node.reverse);
    enum fc_err err = o->node.reverse
                          ? fc_ld_property(o->ld, o->node.reverse, iri, hash, at, &property)
                          : fc_ld_no_memory(o->ld);
    for (struct fc_ld_item *item = items.first, *next; item && err == FC_OK; item = next) {
        next = item->next;
        item->next = NULL;
        if (item->kind == FC_LD_NODE)
            fc_ld_append(&property->items, item);
        else
            err = fc_ld_odd(o->ld, FC_LD_REVERSE_PROPERTY_VALUE, iri, item->at,
                            "not a node, and only nodes can have properties: ignored");
    }
    return err;
}

static bool is_json(const struct fc_span *type)
{
    return type->data && fc_span_eq(*type, fc_span_str("@json"));
}

/* -- the result -------------------------------------------------------------------------------- */

/* Repairs a value object by dropping extra or conflicting entries. */
static enum fc_err check_value(struct fc_ld_object *o, struct fc_ld_item *item)
{
    static const unsigned fitting = FC_LD_BIT(FC_LD_AT_DIRECTION) | FC_LD_BIT(FC_LD_AT_INDEX) |
                                    FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_TYPE) |
                                    FC_LD_BIT(FC_LD_AT_VALUE);
    static const unsigned said = FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_DIRECTION);
    const struct fc_json_view *at = o->key ? o->key : o->value;
    const struct fc_ld_name *type = o->node.types;
    enum fc_err err = FC_OK;
    if ((o->has & ~fitting) || o->node.properties.count > 0 || o->node.reverse)
        err = fc_ld_object_odd(o, FC_LD_VALUE_OBJECT, at,
                               "a value object cannot have properties: they are ignored");
    if (err == FC_OK && type && (o->has & said)) {
        err =
            fc_ld_object_odd(o, FC_LD_VALUE_OBJECT, at,
                             "a value cannot have both a type and a language: the type is ignored");
        type = NULL;
    }
    if (err != FC_OK || (type && is_json(&type->iri)))
        return err;
    if (type && type->next)
        err = fc_ld_odd(o->ld, FC_LD_TYPED_VALUE, type->next->iri, type->next->at,
                        "a value can have only one type: the first is used");
    if (err == FC_OK && type && !fc_ld_is_iri(type->iri)) {
        err = fc_ld_odd(o->ld, FC_LD_TYPED_VALUE, type->iri, type->at,
                        "the type of a value is not an IRI: read without it");
        type = NULL;
    }
    if (err != FC_OK)
        return err;
    if (o->value->kind != FC_JSON_TEXT && (o->has & FC_LD_BIT(FC_LD_AT_LANGUAGE))) {
        err = fc_ld_object_odd(o, FC_LD_LANGUAGE_TAGGED_VALUE, at,
                               "only strings can have a language: read without it");
        item->language = fc_span(NULL, 0);
    }
    item->type = type ? type->iri : fc_span(NULL, 0);
    return err;
}

static enum fc_err finish_value(struct fc_ld_object *o, struct fc_ld_result *out)
{
    bool json = o->node.types && is_json(&o->node.types->iri);
    struct fc_ld_item *item = fc_ld_item(o->ld, FC_LD_VALUE, o->element->at);
    if (!item)
        return fc_ld_no_memory(o->ld);
    item->value = o->value;
    item->language = o->language;
    item->direction = o->direction;
    item->type = json ? o->node.types->iri : fc_span(NULL, 0);
    out->none = !o->value || (o->value->kind == FC_JSON_NULL && !json);
    enum fc_err err = o->value ? check_value(o, item) : FC_OK;
    item->index = o->index;
    if (!out->none)
        fc_ld_append(&out->items, item);
    return err;
}

static enum fc_err finish_list(struct fc_ld_object *o, struct fc_ld_result *out)
{
    static const unsigned both = FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_SET);
    unsigned has = o->has & ~FC_LD_BIT(FC_LD_AT_INDEX);
    enum fc_err err = FC_OK;
    if ((has & (has - 1)) || (has & ~both) || o->node.properties.count > 0 || o->node.reverse)
        err = fc_ld_object_odd(o, FC_LD_SET_OR_LIST_OBJECT, o->element,
                               "a list object cannot have properties: they are ignored");
    *out = o->within;
    if (err != FC_OK || !(has & FC_LD_BIT(FC_LD_AT_LIST)))
        return err;
    struct fc_ld_item *item = fc_ld_item(o->ld, FC_LD_LIST, o->element->at);
    if (!item)
        return fc_ld_no_memory(o->ld);
    item->list = o->within.items;
    item->index = o->index;
    *out = (struct fc_ld_result){.items = {item, item}};
    return FC_OK;
}

/* Appends the properties of a value, list or set object as a node. */
static enum fc_err keep_properties(struct fc_ld_object *o, struct fc_ld_result *out)
{
    struct fc_ld_item *item = fc_ld_item(o->ld, FC_LD_NODE, o->element->at);
    if (!item)
        return fc_ld_no_memory(o->ld);
    item->properties = o->node.properties;
    fc_ld_append(&out->items, item);
    out->none = false;
    return FC_OK;
}

enum fc_err fc_ld_object_finish(struct fc_ld_object *o, const struct fc_ld_place *place,
                                struct fc_ld_result *out)
{
    bool alone = place->under == FC_LD_UNDER_NOTHING || place->under == FC_LD_UNDER_GRAPH;
    bool empty = o->node.properties.count == 0 && !o->node.reverse;
    enum fc_err err = FC_OK;
    *out = (struct fc_ld_result){0};
    if (o->has & FC_LD_BIT(FC_LD_AT_VALUE))
        err = finish_value(o, out);
    else if (o->has & (FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_SET)))
        err = finish_list(o, out);
    else
        out->none = empty && (o->has == FC_LD_BIT(FC_LD_AT_LANGUAGE) ||
                              (alone && (o->has & ~FC_LD_BIT(FC_LD_AT_ID)) == 0));
    if (alone && !(o->has & FC_LD_BIT(FC_LD_AT_SET)) && out->items.first)
        out->none = true;
    if (out->none)
        out->items = (struct fc_ld_items){0};
    if (err == FC_OK && o->ld->lossless && o->node.properties.count > 0 &&
        (o->has & (FC_LD_BIT(FC_LD_AT_VALUE) | FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_SET))))
        return keep_properties(o, out);
    if (err != FC_OK || out->none || out->items.first || out->array ||
        (o->has & FC_LD_BIT(FC_LD_AT_SET)))
        return err;
    struct fc_ld_item *item = fc_ld_item(o->ld, FC_LD_NODE, o->element->at);
    if (!item)
        return fc_ld_no_memory(o->ld);
    *item = o->node;
    item->at = o->element->at;
    item->index = o->index;
    item->has_graph = o->has & FC_LD_BIT(FC_LD_AT_GRAPH);
    fc_ld_append(&out->items, item);
    return FC_OK;
}
