/* Expansion (API, 5.1). */
#include <string.h>

#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

static enum fc_err expand_members(struct fc_ld_object *o, const struct fc_ld_place *place,
                                  const struct fc_json_view *element);

/* -- keywords ---------------------------------------------------------------------------------- */

static enum fc_err take_within(struct fc_ld_object *o, enum fc_ld_under under,
                               const struct fc_json_view *member, struct fc_ld_items *items)
{
    struct fc_ld_place place = {.under = under, .context = o->context};
    struct fc_ld_result result;
    enum fc_err err = fc_ld_element(o->ld, &place, member, &result);
    if (err == FC_OK && under == FC_LD_UNDER_NOTHING && result.none)
        err = fc_ld_object_odd(o, FC_LD_INCLUDED_VALUE, member,
                               "contains a value that is not a node: ignored");
    for (struct fc_ld_item *item = result.items.first, *next; item && err == FC_OK; item = next) {
        next = item->next;
        item->next = NULL;
        if (under == FC_LD_UNDER_NOTHING && item->kind != FC_LD_NODE)
            err = fc_ld_object_odd(o, FC_LD_INCLUDED_VALUE, member,
                                   "contains a value that is not a node: ignored");
        else
            fc_ld_append(items, item);
    }
    return err;
}

static enum fc_err take_list(struct fc_ld_object *o, const struct fc_ld_place *place,
                             const struct fc_json_view *member, bool list)
{
    struct fc_ld_place inner;
    if (list && place->under != FC_LD_UNDER_KEY) {
        o->has &= ~FC_LD_BIT(FC_LD_AT_LIST);
        return fc_ld_object_odd(o, FC_LD_ALONE, member, "a list outside any property: ignored");
    }
    enum fc_err err = fc_ld_place_move(o->ld, place, o->context, &inner);
    inner.in_list = list;
    inner.from_map = false;
    return err == FC_OK ? fc_ld_element(o->ld, &inner, member, &o->within) : err;
}

static enum fc_err take_reverse(struct fc_ld_object *o, const struct fc_json_view *member)
{
    struct fc_ld_place place = {.under = FC_LD_UNDER_REVERSE, .context = o->context};
    struct fc_ld_result result;
    if (member->kind != FC_JSON_OBJECT)
        return fc_ld_object_odd(o, FC_LD_REVERSE_VALUE, member, "not an object: ignored");
    enum fc_err err = fc_ld_element(o->ld, &place, member, &result);
    const struct fc_ld_item *inner = result.items.first;
    if (err != FC_OK || !inner || inner->kind != FC_LD_NODE)
        return err;
    for (const struct fc_ld_property *p = inner->reverse ? inner->reverse->first : NULL;
         p && err == FC_OK; p = p->next) {
        struct fc_ld_property *own;
        err = fc_ld_property(o->ld, &o->node.properties, p->iri, p->hash, p->at, &own);
        if (err == FC_OK)
            fc_ld_append_all(&own->items, p->items);
    }
    for (const struct fc_ld_property *p = inner->properties.first; p && err == FC_OK; p = p->next)
        err = fc_ld_object_reverse(o, p->iri, p->hash, p->at, p->items);
    return err;
}

static enum fc_err take_keyword(struct fc_ld_object *o, const struct fc_ld_place *place,
                                const struct fc_json_view *member, enum fc_ld_keyword keyword)
{
    unsigned repeated = o->has & FC_LD_BIT(keyword) & ~FC_LD_BIT(FC_LD_AT_INCLUDED);
    if (!o->ld->options.mode_1_0)
        repeated &= ~FC_LD_BIT(FC_LD_AT_TYPE);
    if (place->under == FC_LD_UNDER_REVERSE)
        return fc_ld_object_odd(o, FC_LD_REVERSE_PROPERTY_MAP, member,
                                "keywords are not allowed in @reverse: ignored");
    if (repeated)
        return fc_ld_object_odd(o, FC_LD_COLLIDING_KEYWORDS, member,
                                "this keyword is already present under another name: ignored");
    if (o->ld->options.mode_1_0 && (keyword == FC_LD_AT_INCLUDED || keyword == FC_LD_AT_DIRECTION))
        return FC_OK;
    o->has |= FC_LD_BIT(keyword);
    if (keyword == FC_LD_AT_GRAPH)
        return take_within(o, FC_LD_UNDER_GRAPH, member, &o->node.graph);
    if (keyword == FC_LD_AT_INCLUDED)
        return take_within(o, FC_LD_UNDER_NOTHING, member, &o->node.included);
    if (keyword == FC_LD_AT_LIST || keyword == FC_LD_AT_SET)
        return take_list(o, place, member, keyword == FC_LD_AT_LIST);
    bool taken;
    enum fc_err err = fc_ld_object_take(o, keyword, member, &taken);
    if (taken)
        return err;
    o->has &= ~FC_LD_BIT(keyword);
    if (keyword == FC_LD_AT_REVERSE)
        return take_reverse(o, member);
    return fc_ld_object_odd(o, FC_LD_KEY, member, "has no meaning here");
}

/* -- properties -------------------------------------------------------------------------------- */

/* Expands each value in a map to an item and applies its key (API, 5.1.2, 13.8). */
static enum fc_err expand_map(struct fc_ld_object *o, const struct fc_json_view *map,
                              const struct fc_ld_term *term, struct fc_ld_result *out)
{
    enum fc_err err = FC_OK;
    *out = (struct fc_ld_result){.array = true};
    for (const struct fc_json_view *m = map->first; m && err == FC_OK; m = m->next) {
        struct fc_ld_context *context = o->context;
        struct fc_ld_place place, here = {FC_LD_UNDER_KEY, context, map, term, false, true};
        struct fc_ld_result within = {0};
        struct fc_ld_word *word;
        if ((term->container & FC_LD_BIT(FC_LD_AT_TYPE)) && context->previous)
            context = context->previous;
        err = fc_ld_word(o->ld, context, m->name, m->hash, &word);
        if (err == FC_OK && (term->container & FC_LD_BIT(FC_LD_AT_TYPE)) && word->term &&
            word->term->context)
            err = fc_ld_scope(o->ld, context, word->term, FC_LD_NO_PROPAGATE, &context);
        if (err == FC_OK)
            err = fc_ld_place_move(o->ld, &here, context, &place);
        if (err == FC_OK)
            err = fc_ld_element(o->ld, &place, m, &within);
        for (struct fc_ld_item *item = within.items.first, *next; item && err == FC_OK;
             item = next) {
            next = item->next;
            item->next = NULL;
            err = fc_ld_take_key(o->ld, o->context, term, m, &item);
            fc_ld_append(&out->items, item);
        }
    }
    return err;
}

enum fc_err fc_ld_object_member(struct fc_ld_object *o, const struct fc_json_view *member,
                                const struct fc_ld_term *term, struct fc_ld_result *out)
{
    static const unsigned maps =
        FC_LD_BIT(FC_LD_AT_INDEX) | FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_TYPE);
    struct fc_ld_place place = {
        .under = FC_LD_UNDER_KEY, .context = o->context, .key = member, .term = term};
    unsigned container = term ? term->container : 0, list = FC_LD_BIT(FC_LD_AT_LIST);
    unsigned graph = FC_LD_BIT(FC_LD_AT_GRAPH);
    if (term && term->type.keyword == FC_LD_AT_JSON)
        return fc_ld_result_json(o->ld, member, out);
    if ((container & FC_LD_BIT(FC_LD_AT_LANGUAGE)) && member->kind == FC_JSON_OBJECT &&
        (o->ld->lossless ? fc_ld_guess_language_map(o->ld, o->context, member, true)
                         : fc_ld_is_language_map(o->ld, member))) {
        *out = (struct fc_ld_result){.array = true};
        return fc_ld_language_map(o->ld, o->context, term, member, &out->items);
    }
    enum fc_err err = (container & maps) && member->kind == FC_JSON_OBJECT
                          ? expand_map(o, member, term, out)
                          : fc_ld_element(o->ld, &place, member, out);
    const struct fc_ld_item *first = out->items.first;
    bool is_list = first && first->kind == FC_LD_LIST && !out->array;
    if (err == FC_OK && !out->none && (container & list) && !is_list)
        err = fc_ld_result_wrap(o->ld, FC_LD_LIST, member->at, out);
    if (err == FC_OK && (container & graph) && !(container & maps))
        err = fc_ld_result_wrap(o->ld, FC_LD_NODE, member->at, out);
    return err;
}

static enum fc_err take_property(struct fc_ld_object *o, const struct fc_json_view *member,
                                 const struct fc_ld_word *word)
{
    struct fc_ld_result result = {0};
    struct fc_ld_property *property;
    enum fc_err err = fc_ld_object_member(o, member, word->term, &result);
    if (err != FC_OK || result.none)
        return err;
    const uint8_t *at = member->at;
    if (word->term && word->term->reverse)
        return fc_ld_object_reverse(o, word->iri.text, word->iri_hash, at, result.items);
    err = fc_ld_property(o->ld, &o->node.properties, word->iri.text, word->iri_hash, at, &property);
    if (err == FC_OK)
        fc_ld_append_all(&property->items, result.items);
    return err;
}

/* In lossless mode, a key that expands to no IRI is a property under its own name. */
static enum fc_err take_undefined(struct fc_ld_object *o, const struct fc_json_view *member)
{
    const struct fc_ld_word word = {.iri.text = member->name, .iri_hash = member->hash};
    return take_property(o, member, &word);
}

static enum fc_err take_losslessly(struct fc_ld_object *o, const struct fc_ld_place *place,
                                   const struct fc_json_view *member, const struct fc_ld_word *word)
{
    enum fc_ld_keyword keyword =
        word->iri.keyword || word->likely ? fc_ld_guess_keyword(o, member, word) : FC_LD_NO_KEYWORD;
    if (!keyword)
        return word->property ? take_property(o, member, word) : take_undefined(o, member);
    bool scalar = member->kind != FC_JSON_ARRAY && member->kind != FC_JSON_OBJECT, json = false;
    enum fc_err err = keyword == FC_LD_AT_VALUE && !scalar ? fc_ld_object_is_json(o, &json) : FC_OK;
    if (keyword == FC_LD_AT_VALUE && !scalar && !json)
        keyword = FC_LD_AT_SET; /* several values in one value object */
    if (err == FC_OK)
        err = take_keyword(o, place, member, keyword);
    if (word->likely == FC_LD_AT_ID)
        o->node.has_id = false;
    return err;
}

/* An undefined key. Its value adds nothing to the object, but a value with its own context is read
 * as one or more separate documents. */
enum fc_err fc_ld_object_unknown(struct fc_ld_object *o, const struct fc_json_view *member)
{
    struct fc_json_view one;
    const struct fc_json_view *first = fc_ld_listed(member, &one);
    bool document = o->ld->options.odd && first && fc_json_view_get(first, "@context");
    enum fc_err err = fc_ld_object_odd(o, FC_LD_KEY, member,
                                       "is neither a term of the context nor an IRI: ignored");
    struct fc_ld_place place = {.under = FC_LD_UNDER_NOTHING, .context = o->context};
    struct fc_ld_result result = {.none = true};
    if (err == FC_OK && document)
        err = fc_ld_element(o->ld, &place, member, &result);
    for (struct fc_ld_item *item = result.items.first, *next; item && err == FC_OK; item = next) {
        next = item->next;
        item->next = NULL;
        if (item->kind == FC_LD_NODE) {
            o->has |= FC_LD_BIT(FC_LD_AT_INCLUDED);
            fc_ld_append(&o->node.included, item);
        }
    }
    return err;
}

static enum fc_err expand_member(struct fc_ld_object *o, const struct fc_ld_place *place,
                                 const struct fc_json_view *member, bool *nests)
{
    struct fc_ld_word *word;
    enum fc_err err = fc_ld_expand_key(o->ld, o->context, member->name, member->hash, &word);
    if (err != FC_OK || word->iri.keyword == FC_LD_AT_CONTEXT)
        return err;
    if (word->iri.keyword == FC_LD_AT_NEST && place->under != FC_LD_UNDER_REVERSE) {
        *nests = true;
        return FC_OK;
    }
    if (o->ld->lossless)
        return take_losslessly(o, place, member, word);
    if (word->iri.keyword)
        return take_keyword(o, place, member, word->iri.keyword);
    if (!word->property)
        return fc_ld_object_unknown(o, member);
    return take_property(o, member, word);
}

/* -- nested properties ------------------------------------------------------------------------- */

static enum fc_err has_value(const struct fc_ld_object *o, const struct fc_json_view *nested,
                             bool *has)
{
    enum fc_err err = FC_OK;
    *has = false;
    for (const struct fc_json_view *m = nested->first; m && err == FC_OK; m = m->next) {
        struct fc_ld_word *word;
        err = fc_ld_expand_key(o->ld, o->context, m->name, m->hash, &word);
        *has = *has || (err == FC_OK && word->iri.keyword == FC_LD_AT_VALUE);
    }
    return err;
}

static enum fc_err expand_nest(struct fc_ld_object *o, const struct fc_json_view *member,
                               const struct fc_ld_term *term)
{
    struct fc_ld_context *before = o->context;
    struct fc_json_view one;
    enum fc_err err = FC_OK;
    if (term && term->context)
        err = fc_ld_scope(o->ld, before, term, FC_LD_OVERRIDE, &o->context);
    struct fc_ld_place place = {
        .under = FC_LD_UNDER_KEY, .context = o->context, .key = member, .term = term};
    for (const struct fc_json_view *v = fc_ld_listed(member, &one); v && err == FC_OK;
         v = v->next) {
        bool value = v->kind != FC_JSON_OBJECT;
        if (!value)
            err = has_value(o, v, &value);
        if (err == FC_OK)
            err = value ? fc_ld_object_odd(o, FC_LD_NEST_VALUE, member,
                                           "contains a value that cannot have properties: ignored")
                        : expand_members(o, &place, v);
    }
    o->context = before;
    return err;
}

static enum fc_err expand_members(struct fc_ld_object *o, const struct fc_ld_place *place,
                                  const struct fc_json_view *element)
{
    bool nests = false;
    enum fc_err err = fc_ld_spend(o->ld, element->count);
    for (const struct fc_json_view *m = element->first; m && err == FC_OK; m = m->next)
        err = expand_member(o, place, m, &nests);
    for (const struct fc_json_view *m = element->first; m && err == FC_OK && nests; m = m->next) {
        struct fc_ld_word *word;
        err = fc_ld_expand_key(o->ld, o->context, m->name, m->hash, &word);
        if (err == FC_OK && word->iri.keyword == FC_LD_AT_NEST)
            err = expand_nest(o, m, word->term);
    }
    return err;
}

/* -- entry points ------------------------------------------------------------------------------ */

static enum fc_err expand_scalar(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *value, struct fc_ld_result *out)
{
    struct fc_ld_context *context = place->context;
    struct fc_ld_place here = *place;
    *out = (struct fc_ld_result){0};
    if (place->under != FC_LD_UNDER_KEY) {
        out->none = true;
        return fc_ld_odd(ld, FC_LD_ALONE, fc_ld_named(value), value->at,
                         "a value outside any property is not an object: ignored");
    }
    enum fc_err err = FC_OK;
    if (place->term && place->term->context)
        err = fc_ld_scope(ld, context, place->term, FC_LD_OVERRIDE, &context);
    if (err == FC_OK)
        err = fc_ld_place_move(ld, place, context, &here);
    if (err != FC_OK)
        return err;
    struct fc_ld_item *item;
    err = fc_ld_value(ld, context, here.term, value, &item);
    if (err == FC_OK)
        fc_ld_append(&out->items, item);
    return err;
}

static enum fc_err expand_array(struct fc_ld *ld, const struct fc_ld_place *place,
                                const struct fc_json_view *array, struct fc_ld_result *out)
{
    bool list =
        place->in_list || (place->term && (place->term->container & FC_LD_BIT(FC_LD_AT_LIST)));
    enum fc_err err = FC_OK;
    *out = (struct fc_ld_result){.array = true};
    for (const struct fc_json_view *v = array->first; v && err == FC_OK; v = v->next) {
        struct fc_ld_result one;
        err = fc_ld_element(ld, place, v, &one);
        bool listed = one.array || (one.items.first && one.items.first->kind == FC_LD_LIST);
        if (err == FC_OK && list && listed && ld->options.mode_1_0)
            err = fc_ld_odd(ld, FC_LD_LIST_OF_LISTS, fc_ld_named(array), v->at,
                            "JSON-LD 1.0 does not allow lists of lists");
        if (err == FC_OK && list && one.array) {
            struct fc_ld_item *item = fc_ld_item(ld, FC_LD_LIST, v->at);
            if (!item)
                return fc_ld_no_memory(ld);
            item->list = one.items;
            one.items = (struct fc_ld_items){item, item};
        }
        if (err == FC_OK)
            fc_ld_append_all(&out->items, one.items);
    }
    return err;
}

enum fc_err fc_ld_object_expand(struct fc_ld_object *o, const struct fc_ld_place *place,
                                struct fc_ld_result *out)
{
    enum fc_err err = expand_members(o, place, o->element);
    return err == FC_OK ? fc_ld_object_finish(o, place, out) : err;
}

/* `*item` is NULL if the object is not simple. */
static enum fc_err expand_simple(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *object, struct fc_ld_item **item)
{
    const struct fc_json_view *first = object->first;
    const bool reference = fc_ld_is_simple_reference(place->term, object);
    *item = NULL;
    if (!reference && !fc_ld_is_simple_string(place->term, object))
        return FC_OK;
    *item = fc_ld_item(ld, reference ? FC_LD_NODE : FC_LD_VALUE, object->at);
    if (!*item)
        return fc_ld_no_memory(ld);
    if (!reference) {
        (*item)->value = first;
        (*item)->language = first->next->text;
        return FC_OK;
    }
    struct fc_ld_iri iri = {0};
    enum fc_err err = fc_ld_expand_id(ld, place->context, first->text, first->at, 0, &iri);
    (*item)->has_id = true;
    (*item)->id = iri.text;
    return err;
}

static enum fc_err expand_object(struct fc_ld *ld, const struct fc_ld_place *place,
                                 const struct fc_json_view *object, struct fc_ld_result *out)
{
    if (ld->lossless && place->under == FC_LD_UNDER_KEY) {
        struct fc_ld_item *item;
        enum fc_err err = expand_simple(ld, place, object, &item);
        *out = (struct fc_ld_result){.items = {item, item}, .array = !item};
        if (item || err != FC_OK)
            return err;
        if (fc_ld_guess_language_map(ld, place->context, object, false))
            return fc_ld_language_map(ld, place->context, place->term, object, &out->items);
    }
    struct fc_ld_object o = {.ld = ld, .element = object, .key = place->key};
    enum fc_err err = fc_ld_object_enter(&o, place);
    return err == FC_OK ? fc_ld_object_expand(&o, place, out) : err;
}

enum fc_err fc_ld_element(struct fc_ld *ld, const struct fc_ld_place *place,
                          const struct fc_json_view *element, struct fc_ld_result *out)
{
    enum fc_err err = fc_ld_spend(ld, 1);
    *out = (struct fc_ld_result){.none = true};
    if (err != FC_OK || element->kind == FC_JSON_NULL)
        return err;
    if (element->kind == FC_JSON_ARRAY)
        return expand_array(ld, place, element, out);
    return element->kind == FC_JSON_OBJECT ? expand_object(ld, place, element, out)
                                           : expand_scalar(ld, place, element, out);
}

struct fc_ld_items fc_ld_opened(const struct fc_ld_result *result)
{
    const struct fc_ld_item *only = result->items.first;
    bool graph = !result->array && only && only->kind == FC_LD_NODE && only->has_graph &&
                 !only->has_id && !only->types && !only->reverse && !only->index.data &&
                 !only->included.first && only->properties.count == 0;
    return graph ? only->graph : result->items;
}

enum fc_err fc_ld_expand(struct fc_ld *ld, struct fc_span text, size_t *used,
                         const struct fc_ld_items **items)
{
    const struct fc_json_view *top;
    struct fc_ld_result result = {0};
    struct fc_ld_place place = {.under = FC_LD_UNDER_NOTHING};
    fc_ld_start(ld, text);
    enum fc_err err = fc_ld_view(ld, text, used, &top);
    if (err == FC_OK)
        err = fc_ld_context_begin(ld, &place.context);
    if (err == FC_OK)
        err = fc_ld_element(ld, &place, top, &result);
    ld->items = fc_ld_opened(&result);
    *items = &ld->items;
    return err;
}
