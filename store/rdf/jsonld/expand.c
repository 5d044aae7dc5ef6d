/* Expansion (JSON-LD 1.1 API, 5.1): the recursive walk that turns a document's JSON into nodes,
 * values and lists with full IRIs. The entry points are at the end.
 *
 * fc_ld_expand_element takes any JSON value and its "place": the active context, and the key or
 * keyword that it stands under. For an object, the contexts are applied first (scopes.c). Each
 * member is then collected in a struct fc_ld_object, and finally object.c decides from the keywords
 * seen what kind of item it is. A key's "symbol" has its term definition and its expansion.
 *
 * In lenient mode, a warning returns FC_OK and the value is skipped; in strict mode most warnings
 * are errors. Lossless mode (lossless.h) also keeps undefined keys, and guesses undeclared keywords
 * and language maps. */
#include <string.h>

#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

static enum fc_err expand_members(struct fc_ld_object *object, const struct fc_ld_place *place,
                                  const struct fc_json_view *element);

/* Expands the value of @graph or @included, and appends the results to `items`. `under` is
 * FC_LD_UNDER_GRAPH for @graph. It is FC_LD_UNDER_NOTHING for @included, whose contents are read
 * like the top level of a document, and must all be nodes. */
static enum fc_err expand_nodes(struct fc_ld_object *object, enum fc_ld_under under,
                                const struct fc_json_view *member, struct fc_ld_items *items)
{
    struct fc_ld_place place = {.under = under, .context = object->context};
    struct fc_ld_result result;
    enum fc_err err = fc_ld_expand_element(object->ld, &place, member, &result);
    if (err == FC_OK && under == FC_LD_UNDER_NOTHING && result.is_null)
        err = fc_ld_object_warn(object, FC_LD_INCLUDED_VALUE, member,
                                "contains a value that is not a node: ignored");
    for (struct fc_ld_item *item = result.items.first, *next; item && err == FC_OK; item = next) {
        next = item->next;
        item->next = nullptr;
        if (under == FC_LD_UNDER_NOTHING && item->kind != FC_LD_NODE)
            err = fc_ld_object_warn(object, FC_LD_INCLUDED_VALUE, member,
                                    "contains a value that is not a node: ignored");
        else
            fc_ld_append(items, item);
    }
    return err;
}

/* Expands the value of @list or @set into `object->contents`. */
static enum fc_err expand_list_or_set(struct fc_ld_object *object, const struct fc_ld_place *place,
                                      const struct fc_json_view *member, bool is_list)
{
    struct fc_ld_place inner;
    if (is_list && place->under != FC_LD_UNDER_KEY) {
        object->keywords &= ~FC_LD_BIT(FC_LD_AT_LIST);
        return fc_ld_object_warn(object, FC_LD_ALONE, member,
                                 "a list outside any property: ignored");
    }
    enum fc_err err = fc_ld_place_with_context(object->ld, place, object->context, &inner);
    inner.in_list = is_list;
    inner.from_map = false;
    if (err != FC_OK)
        return err;
    return fc_ld_expand_element(object->ld, &inner, member, &object->contents);
}

/* Expands the object under @reverse as if it were a node, and then moves that node's properties to
 * `object`, with their direction reversed. */
static enum fc_err expand_reverse(struct fc_ld_object *object, const struct fc_json_view *member)
{
    struct fc_ld_place place = {.under = FC_LD_UNDER_REVERSE, .context = object->context};
    struct fc_ld_result result;
    if (member->kind != FC_JSON_OBJECT)
        return fc_ld_object_warn(object, FC_LD_REVERSE_VALUE, member, "not an object: ignored");
    enum fc_err err = fc_ld_expand_element(object->ld, &place, member, &result);
    const struct fc_ld_item *inner = result.items.first;
    if (err != FC_OK || !inner || inner->kind != FC_LD_NODE)
        return err;

    /* A property that is reversed twice is an ordinary one. */
    for (const struct fc_ld_property *property = inner->reverse ? inner->reverse->first : nullptr;
         property && err == FC_OK; property = property->next) {
        struct fc_ld_property *forward;
        err = fc_ld_ensure_property(object->ld, &object->node.properties, property->iri,
                                    property->hash, property->at, &forward);
        if (err == FC_OK)
            fc_ld_append_all(&forward->items, property->items);
    }
    for (const struct fc_ld_property *property = inner->properties.first; property && err == FC_OK;
         property = property->next)
        err = fc_ld_object_add_reverse(object, property->iri, property->hash, property->at,
                                       property->items);
    return err;
}

/* Expands a member whose key is `keyword` or an alias of it, and records the keyword in
 * `object->keywords`. */
static enum fc_err expand_keyword(struct fc_ld_object *object, const struct fc_ld_place *place,
                                  const struct fc_json_view *member, enum fc_ld_keyword keyword)
{
    const bool may_repeat =
        keyword == FC_LD_AT_INCLUDED || (keyword == FC_LD_AT_TYPE && !object->ld->options.mode_1_0);
    const bool repeated = (object->keywords & FC_LD_BIT(keyword)) && !may_repeat;
    if (place->under == FC_LD_UNDER_REVERSE)
        return fc_ld_object_warn(object, FC_LD_REVERSE_PROPERTY_MAP, member,
                                 "keywords are not allowed in @reverse: ignored");
    if (repeated)
        return fc_ld_object_warn(object, FC_LD_COLLIDING_KEYWORDS, member,
                                 "this keyword is already present under another name: ignored");
    /* JSON-LD 1.0 does not have these two keywords, and ignores them. */
    if (object->ld->options.mode_1_0 &&
        (keyword == FC_LD_AT_INCLUDED || keyword == FC_LD_AT_DIRECTION))
        return FC_OK;

    object->keywords |= FC_LD_BIT(keyword);
    if (keyword == FC_LD_AT_GRAPH)
        return expand_nodes(object, FC_LD_UNDER_GRAPH, member, &object->node.graph);
    if (keyword == FC_LD_AT_INCLUDED)
        return expand_nodes(object, FC_LD_UNDER_NOTHING, member, &object->node.included);
    if (keyword == FC_LD_AT_LIST || keyword == FC_LD_AT_SET)
        return expand_list_or_set(object, place, member, keyword == FC_LD_AT_LIST);

    /* keywords.c handles @id, @type, @value, @language, @direction and @index. */
    bool handled;
    enum fc_err err = fc_ld_object_expand_keyword(object, keyword, member, &handled);
    if (handled)
        return err;

    /* The remaining keywords do not count in deciding what kind of object this is. */
    object->keywords &= ~FC_LD_BIT(keyword);
    if (keyword == FC_LD_AT_REVERSE)
        return expand_reverse(object, member);
    return fc_ld_object_warn(object, FC_LD_KEY, member, "has no meaning here");
}

/* Expands an index, id or type map (API, 5.1.2, 13.8). Each key becomes the index, id or type of
 * the items under it. */
static enum fc_err expand_map(struct fc_ld_object *object, const struct fc_json_view *map,
                              const struct fc_ld_term *term, struct fc_ld_result *out)
{
    enum fc_err err = FC_OK;
    *out = (struct fc_ld_result){.is_array = true};
    for (const struct fc_json_view *member = map->first; member && err == FC_OK;
         member = member->next) {
        struct fc_ld_context *context = object->context;
        const struct fc_ld_place map_place = {.under = FC_LD_UNDER_KEY,
                                              .context = context,
                                              .key = map,
                                              .term = term,
                                              .from_map = true};
        struct fc_ld_place place;
        struct fc_ld_result expanded = {};
        struct fc_ld_symbol *symbol;

        /* A type's definition may carry a "scoped" context for nodes of that type. In a type map,
         * the key is the type of the nested nodes. So go back to the context before the enclosing
         * node's types (`previous`), and apply the key's scoped context to that. */
        if ((term->container & FC_LD_BIT(FC_LD_AT_TYPE)) && context->previous)
            context = context->previous;
        err = fc_ld_ensure_symbol(object->ld, context, member->name, member->hash, &symbol);
        if (err == FC_OK && (term->container & FC_LD_BIT(FC_LD_AT_TYPE)) && symbol->term &&
            symbol->term->context)
            err =
                fc_ld_apply_scope(object->ld, context, symbol->term, FC_LD_NO_PROPAGATE, &context);

        if (err == FC_OK)
            err = fc_ld_place_with_context(object->ld, &map_place, context, &place);
        if (err == FC_OK)
            err = fc_ld_expand_element(object->ld, &place, member, &expanded);

        for (struct fc_ld_item *item = expanded.items.first, *next; item && err == FC_OK;
             item = next) {
            next = item->next;
            item->next = nullptr;
            err = fc_ld_apply_map_key(object->ld, object->context, term, member, &item);
            fc_ld_append(&out->items, item);
        }
    }
    return err;
}

/* Whether the value of a term with @container @language is to be read as a language map. */
static bool is_language_map(const struct fc_ld_object *object, const struct fc_json_view *member)
{
    if (member->kind != FC_JSON_OBJECT)
        return false;
    /* `true` says that the term declares the map, so its keys need not be known languages. */
    if (object->ld->lossless)
        return fc_ld_guess_language_map(object->ld, object->context, member, true);
    return fc_ld_is_language_map(object->ld, member);
}

/* Expands the value of a property into `*out`. The property's definition, `term`, decides whether
 * the value is read as a JSON literal, as a language map, as an index, id or type map, or as
 * ordinary JSON-LD. `term` is NULL if the key has no definition. */
static enum fc_err expand_property_value(struct fc_ld_object *object,
                                         const struct fc_json_view *member,
                                         const struct fc_ld_term *term, struct fc_ld_result *out)
{
    static constexpr unsigned map_containers =
        FC_LD_BIT(FC_LD_AT_INDEX) | FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_TYPE);
    struct fc_ld_place place = {
        .under = FC_LD_UNDER_KEY, .context = object->context, .key = member, .term = term};
    unsigned container = term ? term->container : 0, list_bit = FC_LD_BIT(FC_LD_AT_LIST);
    unsigned graph_bit = FC_LD_BIT(FC_LD_AT_GRAPH);
    if (term && term->type.keyword == FC_LD_AT_JSON)
        return fc_ld_result_json(object->ld, member, out);
    if ((container & FC_LD_BIT(FC_LD_AT_LANGUAGE)) && is_language_map(object, member)) {
        *out = (struct fc_ld_result){.is_array = true};
        return fc_ld_expand_language_map(object->ld, object->context, term, member, &out->items);
    }

    enum fc_err err;
    if ((container & map_containers) && member->kind == FC_JSON_OBJECT)
        err = expand_map(object, member, term, out);
    else
        err = fc_ld_expand_element(object->ld, &place, member, out);

    /* @container @list makes the values one list, unless they are one already. @container @graph
     * makes each value a graph; for a map, expand_map has done that. */
    const struct fc_ld_item *first = out->items.first;
    bool is_list = first && first->kind == FC_LD_LIST && !out->is_array;
    if (err == FC_OK && !out->is_null && (container & list_bit) && !is_list)
        err = fc_ld_result_wrap(object->ld, FC_LD_LIST, member->at, out);
    if (err == FC_OK && (container & graph_bit) && !(container & map_containers))
        err = fc_ld_result_wrap(object->ld, FC_LD_NODE, member->at, out);
    return err;
}

static enum fc_err expand_property(struct fc_ld_object *object, const struct fc_json_view *member,
                                   const struct fc_ld_symbol *symbol, uint32_t *cache_slot)
{
    struct fc_ld_result result = {};
    struct fc_ld_property *property;
    enum fc_err err = expand_property_value(object, member, symbol->term, &result);
    if (err != FC_OK || result.is_null)
        return err;
    const uint8_t *at = member->at;
    if (symbol->term && symbol->term->reverse)
        return fc_ld_object_add_reverse(object, symbol->iri.text, symbol->iri_hash, at,
                                        result.items);
    err = fc_ld_ensure_property(object->ld, &object->node.properties, symbol->iri.text,
                                symbol->iri_hash, at, &property);
    if (err != FC_OK)
        return err;
    property->cache_slot = cache_slot;
    fc_ld_append_all(&property->items, result.items);
    return FC_OK;
}

/* In lossless mode, a key that expands to no IRI is a property under its own name. */
static enum fc_err expand_undefined(struct fc_ld_object *object, const struct fc_json_view *member)
{
    const struct fc_ld_symbol symbol = {.iri.text = member->name, .iri_hash = member->hash};
    return expand_property(object, member, &symbol, nullptr);
}

/* Expands a member in lossless mode, where an undefined "id" or "type" may count as a keyword, and
 * everything that is not a keyword is kept as a property. */
static enum fc_err expand_member_losslessly(struct fc_ld_object *object,
                                            const struct fc_ld_place *place,
                                            const struct fc_json_view *member,
                                            const struct fc_ld_symbol *symbol)
{
    enum fc_ld_keyword keyword = FC_LD_NO_KEYWORD;
    if (symbol->iri.keyword || symbol->guessed_keyword)
        keyword = fc_ld_guess_keyword(object, member, symbol);
    if (!keyword && symbol->is_property)
        return expand_property(object, member, symbol, nullptr);
    if (!keyword)
        return expand_undefined(object, member);

    /* An array or object under @value is valid only in a JSON literal. Otherwise it is read like
     * @set, so that the values in it are kept. */
    const bool is_scalar = member->kind != FC_JSON_ARRAY && member->kind != FC_JSON_OBJECT;
    enum fc_err err = FC_OK;
    if (keyword == FC_LD_AT_VALUE && !is_scalar) {
        bool is_json = false;
        err = fc_ld_object_is_json(object, &is_json);
        if (!is_json)
            keyword = FC_LD_AT_SET;
    }
    if (err == FC_OK)
        err = expand_keyword(object, place, member, keyword);
    /* An `id` without `has_id` tells the caller that the id came from an undefined key "id". */
    if (symbol->guessed_keyword == FC_LD_AT_ID)
        object->node.has_id = false;
    return err;
}

/* The value of an undefined key adds nothing to the object. In lenient mode,
 * a value with its own context is still read, as if it were under @included. */
static enum fc_err skip_undefined(struct fc_ld_object *object, const struct fc_json_view *member)
{
    struct fc_json_view single;
    const struct fc_json_view *first = fc_ld_as_list(member, &single);
    bool is_document = fc_ld_is_lenient(object->ld) && first && fc_json_view_get(first, "@context");
    enum fc_err err = fc_ld_object_warn(object, FC_LD_KEY, member,
                                        "is neither a term of the context nor an IRI: ignored");

    struct fc_ld_place place = {.under = FC_LD_UNDER_NOTHING, .context = object->context};
    struct fc_ld_result result = {.is_null = true};
    if (err == FC_OK && is_document)
        err = fc_ld_expand_element(object->ld, &place, member, &result);
    for (struct fc_ld_item *item = result.items.first, *next; item && err == FC_OK; item = next) {
        next = item->next;
        item->next = nullptr;
        if (item->kind == FC_LD_NODE) {
            object->keywords |= FC_LD_BIT(FC_LD_AT_INCLUDED);
            fc_ld_append(&object->node.included, item);
        }
    }
    return err;
}

/* Expands one member. "@context" is skipped, because it has already been applied. For @nest, this
 * only sets `*has_nest`, and expand_members handles it in a second pass. */
static enum fc_err expand_member(struct fc_ld_object *object, const struct fc_ld_place *place,
                                 const struct fc_json_view *member, bool *has_nest)
{
    struct fc_ld_symbol *symbol;
    enum fc_err err =
        fc_ld_expand_key(object->ld, object->context, member->name, member->hash, &symbol);
    if (err != FC_OK || symbol->iri.keyword == FC_LD_AT_CONTEXT)
        return err;
    if (symbol->iri.keyword == FC_LD_AT_NEST && place->under != FC_LD_UNDER_REVERSE) {
        *has_nest = true;
        return FC_OK;
    }
    if (object->ld->lossless)
        return expand_member_losslessly(object, place, member, symbol);
    if (symbol->iri.keyword)
        return expand_keyword(object, place, member, symbol->iri.keyword);
    if (!symbol->is_property)
        return skip_undefined(object, member);
    return expand_property(object, member, symbol, &symbol->cache_slot);
}

static enum fc_err has_value_key(const struct fc_ld_object *object,
                                 const struct fc_json_view *nested, bool *found)
{
    enum fc_err err = FC_OK;
    *found = false;
    for (const struct fc_json_view *member = nested->first; member && err == FC_OK;
         member = member->next) {
        struct fc_ld_symbol *symbol;
        err = fc_ld_expand_key(object->ld, object->context, member->name, member->hash, &symbol);
        *found = *found || (err == FC_OK && symbol->iri.keyword == FC_LD_AT_VALUE);
    }
    return err;
}

/* Expands the members of the objects under a @nest key as members of `object` itself. */
static enum fc_err expand_nest(struct fc_ld_object *object, const struct fc_json_view *member,
                               const struct fc_ld_term *term)
{
    struct fc_ld_context *saved_context = object->context;
    struct fc_json_view single;
    enum fc_err err = FC_OK;
    if (term && term->context)
        err = fc_ld_apply_scope(object->ld, saved_context, term, FC_LD_OVERRIDE, &object->context);
    struct fc_ld_place place = {
        .under = FC_LD_UNDER_KEY, .context = object->context, .key = member, .term = term};
    for (const struct fc_json_view *entry = fc_ld_as_list(member, &single); entry && err == FC_OK;
         entry = entry->next) {
        bool is_value = entry->kind != FC_JSON_OBJECT;
        if (!is_value)
            err = has_value_key(object, entry, &is_value);
        if (err != FC_OK)
            break;
        if (is_value)
            err = fc_ld_object_warn(object, FC_LD_NEST_VALUE, member,
                                    "contains a value that cannot have properties: ignored");
        else
            err = expand_members(object, &place, entry);
    }
    object->context = saved_context;
    return err;
}

/* Collects the members of the JSON object `element` in `object`. Members whose key is @nest, or an
 * alias of it, are expanded last, in a second pass. */
static enum fc_err expand_members(struct fc_ld_object *object, const struct fc_ld_place *place,
                                  const struct fc_json_view *element)
{
    bool has_nest = false;
    enum fc_err err = fc_ld_spend(object->ld, element->count);
    for (const struct fc_json_view *member = element->first; member && err == FC_OK;
         member = member->next)
        err = expand_member(object, place, member, &has_nest);
    for (const struct fc_json_view *member = element->first; member && err == FC_OK && has_nest;
         member = member->next) {
        struct fc_ld_symbol *symbol;
        err = fc_ld_expand_key(object->ld, object->context, member->name, member->hash, &symbol);
        if (err == FC_OK && symbol->iri.keyword == FC_LD_AT_NEST)
            err = expand_nest(object, member, symbol->term);
    }
    return err;
}

static enum fc_err expand_scalar(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *value, struct fc_ld_result *out)
{
    struct fc_ld_context *context = place->context;
    struct fc_ld_place here = *place;
    *out = (struct fc_ld_result){};
    if (place->under != FC_LD_UNDER_KEY) {
        out->is_null = true;
        return fc_ld_warn(ld, FC_LD_ALONE, fc_ld_display_name(value), value->at,
                          "a value outside any property is not an object: ignored");
    }

    /* The term's scoped context may redefine the term itself, so the key is looked up again. */
    enum fc_err err = FC_OK;
    if (place->term && place->term->context)
        err = fc_ld_apply_scope(ld, context, place->term, FC_LD_OVERRIDE, &context);
    if (err == FC_OK)
        err = fc_ld_place_with_context(ld, place, context, &here);
    if (err != FC_OK)
        return err;

    struct fc_ld_item *item;
    err = fc_ld_expand_value(ld, context, here.term, value, &item);
    if (err == FC_OK)
        fc_ld_append(&out->items, item);
    return err;
}

static enum fc_err expand_array(struct fc_ld *ld, const struct fc_ld_place *place,
                                const struct fc_json_view *array, struct fc_ld_result *out)
{
    bool in_list =
        place->in_list || (place->term && (place->term->container & FC_LD_BIT(FC_LD_AT_LIST)));
    enum fc_err err = FC_OK;
    *out = (struct fc_ld_result){.is_array = true};
    for (const struct fc_json_view *entry = array->first; entry && err == FC_OK;
         entry = entry->next) {
        struct fc_ld_result expanded;
        err = fc_ld_expand_element(ld, place, entry, &expanded);
        bool is_nested_list =
            expanded.is_array || (expanded.items.first && expanded.items.first->kind == FC_LD_LIST);
        if (err == FC_OK && in_list && is_nested_list && ld->options.mode_1_0)
            err = fc_ld_warn(ld, FC_LD_LIST_OF_LISTS, fc_ld_display_name(array), entry->at,
                             "JSON-LD 1.0 does not allow lists of lists");
        /* An array within a list is a nested list. Elsewhere, nested arrays are flattened. */
        if (err == FC_OK && in_list && expanded.is_array) {
            struct fc_ld_item *item = fc_ld_new_item(ld, FC_LD_LIST, entry->at);
            if (!item)
                return fc_ld_no_memory(ld);
            item->list = expanded.items;
            expanded.items = (struct fc_ld_items){item, item};
        }
        if (err == FC_OK)
            fc_ld_append_all(&out->items, expanded.items);
    }
    return err;
}

/* Whether the object is exactly {"@id": "..."}, under a term without a scoped context. `term` may
 * be NULL. */
static bool is_simple_reference(const struct fc_ld_term *term, const struct fc_json_view *object)
{
    const struct fc_json_view *id = object->first;
    return object->count == 1 && id->kind == FC_JSON_TEXT &&
           fc_span_eq(id->name, fc_span_str("@id")) && !(term && term->context);
}

/* The same test for {"@value": "...", "@language": "..."}, in that order. */
static bool is_simple_string(const struct fc_ld_term *term, const struct fc_json_view *object)
{
    const struct fc_json_view *value = object->first;
    return object->count == 2 && value->kind == FC_JSON_TEXT && value->next->kind == FC_JSON_TEXT &&
           fc_span_eq(value->name, fc_span_str("@value")) &&
           fc_span_eq(value->next->name, fc_span_str("@language")) && !(term && term->context);
}

/* A shortcut for the two commonest objects: {"@id": ...}, and {"@value": ..., "@language": ...} in
 * that order. Sets `*item` to NULL for any other object. */
static enum fc_err expand_simple(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *element, struct fc_ld_item **item)
{
    const struct fc_json_view *first = element->first;
    const bool is_reference = is_simple_reference(place->term, element);
    *item = nullptr;
    if (!is_reference && !is_simple_string(place->term, element))
        return FC_OK;

    *item = fc_ld_new_item(ld, is_reference ? FC_LD_NODE : FC_LD_VALUE, element->at);
    if (!*item)
        return fc_ld_no_memory(ld);
    if (!is_reference) {
        (*item)->value = first;
        (*item)->language = first->next->text;
        return FC_OK;
    }

    struct fc_ld_iri iri = {};
    enum fc_err err = fc_ld_expand_id(ld, place->context, first->text, first->at, 0, &iri);
    (*item)->has_id = true;
    (*item)->id = iri.text;
    return err;
}

static enum fc_err expand_object(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *element, struct fc_ld_result *out)
{
    if (place->under == FC_LD_UNDER_KEY) {
        struct fc_ld_item *item;
        enum fc_err err = expand_simple(ld, place, element, &item);
        /* Without an item, this is an empty array, ready for the values of a language map. */
        *out = (struct fc_ld_result){.items = {item, item}, .is_array = !item};
        if (item || err != FC_OK)
            return err;
        /* Lossless mode also reads a language map such as {"de": "Haus"} that no term declares. */
        if (ld->lossless && fc_ld_guess_language_map(ld, place->context, element, false))
            return fc_ld_expand_language_map(ld, place->context, place->term, element, &out->items);
    }

    struct fc_ld_object object = {.ld = ld, .element = element, .key = place->key};
    enum fc_err err = fc_ld_object_apply_contexts(&object, place);
    if (err == FC_OK)
        err = expand_members(&object, place, element);
    if (err != FC_OK)
        return err;
    return fc_ld_object_finish(&object, place, out);
}

enum fc_err fc_ld_expand_element(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *element, struct fc_ld_result *out)
{
    enum fc_err err = fc_ld_spend(ld, 1);
    *out = (struct fc_ld_result){.is_null = true};
    if (err != FC_OK || element->kind == FC_JSON_NULL)
        return err;
    if (element->kind == FC_JSON_ARRAY)
        return expand_array(ld, place, element, out);
    if (element->kind == FC_JSON_OBJECT)
        return expand_object(ld, place, element, out);
    return expand_scalar(ld, place, element, out);
}

/* Returns the items of an expanded document. If it is only a @graph, these are the graph's
 * contents. */
static struct fc_ld_items unwrap_graph(const struct fc_ld_result *result)
{
    const struct fc_ld_item *only = result->items.first;
    bool is_bare_graph = !result->is_array && only && only->kind == FC_LD_NODE && only->has_graph &&
                         !only->has_id && !only->types && !only->reverse && !only->index.data &&
                         !only->included.first && only->properties.count == 0;
    return is_bare_graph ? only->graph : result->items;
}

enum fc_err fc_ld_expand(struct fc_ld *ld, struct fc_span text, size_t *used,
                         const struct fc_ld_items **items)
{
    const struct fc_json_view *top;
    struct fc_ld_result result = {};
    struct fc_ld_place place = {.under = FC_LD_UNDER_NOTHING};
    fc_ld_begin_document(ld, text);
    enum fc_err err = fc_ld_parse_json(ld, text, used, &top);
    if (err == FC_OK)
        err = fc_ld_context_initial(ld, &place.context);
    if (err == FC_OK)
        err = fc_ld_expand_element(ld, &place, top, &result);
    ld->items = unwrap_graph(&result);
    *items = &ld->items;
    return err;
}
