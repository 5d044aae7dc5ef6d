/* JSON-LD Value Expansion (API, 5.3), and the expansion of maps.
 *
 * `term` is the definition of the key that a value stands under, or NULL. It can give a scalar a
 * datatype or a language, or turn a string into a reference to a node. Its @container can also
 * declare that an object is a map, whose keys say something about the values under them. In a
 * language map, for example, {"de": "Haus"} means {"@value": "Haus", "@language": "de"}. The key
 * "@none" says nothing. */

#include "store/rdf/jsonld/compact.h"
#include "store/rdf/jsonld/reader.h"

/* Whether the term turns this value into a node reference, through "@type": "@id" or "@vocab". */
static bool is_coerced_to_id(const struct fc_ld_term *term, const struct fc_json_view *value)
{
    return term && value->kind == FC_JSON_TEXT &&
           (term->type.keyword == FC_LD_AT_ID || term->type.keyword == FC_LD_AT_VOCAB);
}

/* Fills a new item with a scalar that is not a node reference. */
static void set_value(const struct fc_ld_context *context, const struct fc_ld_term *term,
                      const struct fc_json_view *value, struct fc_ld_item *item)
{
    static const struct fc_ld_term plain = {};
    if (!term)
        term = &plain;
    item->value = value;
    item->type = term->type.text;
    if (value->kind == FC_JSON_TEXT && !item->type.data) {
        item->language = term->has_language ? term->language : context->language;
        item->direction = term->has_direction ? term->direction : context->direction;
    }
}

enum fc_err fc_ld_expand_value(struct fc_ld *ld, struct fc_ld_context *context,
                               const struct fc_ld_term *term, const struct fc_json_view *value,
                               struct fc_ld_item **out)
{
    bool reference = is_coerced_to_id(term, value);
    struct fc_ld_item *item = *out =
        fc_ld_new_item(ld, reference ? FC_LD_NODE : FC_LD_VALUE, value->at);
    if (!item)
        return fc_ld_no_memory(ld);
    if (!reference) {
        set_value(context, term, value, item);
        return FC_OK;
    }

    struct fc_ld_iri iri = {};
    unsigned flags = term->type.keyword == FC_LD_AT_VOCAB ? FC_LD_USE_VOCAB : 0;
    enum fc_err err = fc_ld_expand_id(ld, context, value->text, value->at, flags, &iri);
    item->has_id = true;
    item->id = iri.text;
    return err;
}

/* Where a language map is expected, real documents also put a value object: {"@value": "T",
 * "@language": "en"}. Lenient mode recognises it by its keywords. */
bool fc_ld_is_language_map(const struct fc_ld *ld, const struct fc_json_view *map)
{
    for (const struct fc_json_view *member = map->first; member && fc_ld_is_lenient(ld);
         member = member->next) {
        enum fc_ld_keyword keyword = fc_ld_keyword(member->name);
        if (keyword && keyword != FC_LD_AT_NONE)
            return false;
    }
    return map->kind == FC_JSON_OBJECT;
}

enum fc_err fc_ld_expand_language_map(struct fc_ld *ld, struct fc_ld_context *context,
                                      const struct fc_ld_term *term, const struct fc_json_view *map,
                                      struct fc_ld_items *items)
{
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *member = map->first; member && err == FC_OK;
         member = member->next) {
        struct fc_json_view single;
        struct fc_ld_symbol *symbol;
        err = fc_ld_expand_key(ld, context, member->name, member->hash, &symbol);
        for (const struct fc_json_view *value = fc_ld_as_list(member, &single);
             value && err == FC_OK; value = value->next) {
            if (value->kind == FC_JSON_NULL)
                continue;
            if (value->kind != FC_JSON_TEXT) {
                err = fc_ld_warn(ld, FC_LD_LANGUAGE_MAP_VALUE, member->name, value->at,
                                 "a value in a language map is not a string: ignored");
                continue;
            }

            struct fc_ld_item *item = fc_ld_new_item(ld, FC_LD_VALUE, value->at);
            if (!item)
                return fc_ld_no_memory(ld);
            item->value = value == &single ? member : value; /* `single` is only a local copy */
            if (symbol->iri.keyword != FC_LD_AT_NONE)
                item->language = member->name;
            item->direction = term && term->has_direction ? term->direction : context->direction;
            fc_ld_append(items, item);
        }
    }
    return err;
}

static enum fc_err wrap_in_graph(struct fc_ld *ld, struct fc_ld_item **item)
{
    struct fc_ld_item *graph = fc_ld_new_item(ld, FC_LD_NODE, (*item)->at);
    if (!graph)
        return fc_ld_no_memory(ld);
    (*item)->next = nullptr;
    graph->has_graph = true;
    fc_ld_append(&graph->graph, *item);
    *item = graph;
    return FC_OK;
}

/* Handles a term such as {"@container": "@index", "@index": "ex:code"}, where `index` is "ex:code".
 * The map's key becomes the first value of that property of `item`. */
static enum fc_err add_key_as_property(struct fc_ld *ld, struct fc_ld_context *context,
                                       struct fc_span index, const struct fc_json_view *key,
                                       struct fc_ld_item *item)
{
    struct fc_ld_symbol *symbol;
    struct fc_ld_property *property;
    struct fc_ld_item *value;
    struct fc_json_view *text = fc_ld_alloc(ld, sizeof *text);
    if (!text)
        return fc_ld_no_memory(ld);
    *text = (struct fc_json_view){.at = key->at, .kind = FC_JSON_TEXT, .text = key->name};
    if (item->kind != FC_LD_NODE)
        return fc_ld_warn(ld, FC_LD_VALUE_OBJECT, key->name, key->at,
                          "not a node, so the map key cannot apply to it: ignored");

    enum fc_err err = fc_ld_expand_key(ld, context, index, fc_json_view_hash(index), &symbol);
    if (err == FC_OK)
        err = fc_ld_expand_value(ld, context, symbol->term, text, &value);
    if (err == FC_OK)
        err = fc_ld_ensure_property(ld, &item->properties, symbol->iri.text, symbol->iri_hash,
                                    key->at, &property);
    if (err != FC_OK)
        return err;

    value->next = property->items.first;
    property->items.first = value;
    if (!property->items.last)
        property->items.last = value;
    return FC_OK;
}

static enum fc_err add_key_as_type(struct fc_ld *ld, struct fc_ld_context *context,
                                   const struct fc_json_view *key, struct fc_ld_item *item)
{
    struct fc_ld_iri iri;
    struct fc_ld_name *type = fc_ld_alloc(ld, sizeof *type);
    if (!type)
        return fc_ld_no_memory(ld);
    enum fc_err err = fc_ld_expand_id(ld, context, key->name, key->at, FC_LD_USE_VOCAB, &iri);
    if (err != FC_OK)
        return err;
    *type = (struct fc_ld_name){item->types, iri.text, key->at};
    item->types = type;
    return FC_OK;
}

/* `key` is the map's member, and `*item_inout` is one of the items expanded from its value. With
 * @container @graph, the item is first wrapped in a graph, and the key applies to that graph. */
enum fc_err fc_ld_apply_map_key(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct fc_ld_term *term, const struct fc_json_view *key,
                                struct fc_ld_item **item_inout)
{
    struct fc_ld_symbol *symbol;
    struct fc_ld_iri iri;
    enum fc_err err = fc_ld_expand_key(ld, context, key->name, key->hash, &symbol);
    if (err == FC_OK && (term->container & FC_LD_BIT(FC_LD_AT_GRAPH)) &&
        !fc_ld_is_graph(*item_inout))
        err = wrap_in_graph(ld, item_inout);
    struct fc_ld_item *item = *item_inout;
    if (err != FC_OK || symbol->iri.keyword == FC_LD_AT_NONE)
        return err;

    /* The key becomes a property value, the index, a type or the id, depending on the container. An
     * index or id that the item already has is kept, and only nodes take a type or an id. */
    if ((term->container & FC_LD_BIT(FC_LD_AT_INDEX)) && term->index.data)
        return add_key_as_property(ld, context, term->index, key, item);
    if (term->container & FC_LD_BIT(FC_LD_AT_INDEX)) {
        if (!item->index.data)
            item->index = key->name;
    } else if (item->kind != FC_LD_NODE) {
        return FC_OK;
    } else if (term->container & FC_LD_BIT(FC_LD_AT_TYPE)) {
        return add_key_as_type(ld, context, key, item);
    } else if (!item->has_id) {
        err = fc_ld_expand_id(ld, context, key->name, key->at, 0, &iri);
        item->id = iri.text;
        item->has_id = true;
    }
    return err;
}
