/* Compaction (API, 6.1 and 6.3), with compactArrays and without compactToRelative: absolute IRIs
 * stay absolute, and a one-item array becomes its item unless the context specifies @set. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "store/rdf/jsonld/compact.h"
#include "store/rdf/jsonld/reader.h"
#include "store/util/sorted.h"

/* The active property. */
struct fc_ld_compact_under {
    struct fc_span name; /* data NULL: none */
    const struct fc_ld_term *term;
    bool whole; /* @graph, @list: always an array */
};

static enum fc_err compact_item(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct fc_ld_compact_under *under, struct fc_ld_item *item,
                                struct fc_ld_out **out);

/* Value Compaction (API, 6.3), and the placement of values in containers and nests. */

#define BIT(name) FC_LD_BIT(FC_LD_AT_##name)

/* a bit for each keyword */
static unsigned ld_container(const struct fc_ld_compact_under *under)
{
    return under->term ? under->term->container : 0;
}

static struct fc_ld_compact_under ld_under(struct fc_ld *ld, const struct fc_ld_context *context,
                                           struct fc_span name)
{
    return (struct fc_ld_compact_under){
        name, fc_ld_term_find(ld, context, name, fc_json_view_hash(name)), false};
}

/* -- values ------------------------------------------------------------------------------------ */

/* Adds a member for a keyword. `value` NULL: it could not be allocated. */
static enum fc_err ld_put(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *to,
                          enum fc_ld_keyword keyword, struct fc_ld_out *value)
{
    struct fc_span alias;
    enum fc_err err = value ? fc_ld_alias(ld, context, keyword, &alias) : fc_ld_no_memory(ld);
    if (err == FC_OK)
        fc_ld_out_set(to, alias, value);
    return err;
}

static bool same_type(const struct fc_ld_term *term, struct fc_span type)
{
    struct fc_span wanted =
        term->type.keyword ? fc_ld_keyword_text(term->type.keyword) : term->type.text;
    return type.data && wanted.data && fc_span_eq(type, wanted);
}

static bool same_language(const struct fc_ld_context *context, const struct fc_ld_term *term,
                          const struct fc_ld_item *item)
{
    char is[FC_LD_KEY_BYTES], wanted[FC_LD_KEY_BYTES];
    fc_ld_language_key(item->language, item->direction, is);
    fc_ld_language_key(term->has_language ? term->language : context->language,
                       term->has_direction ? term->direction : context->direction, wanted);
    return strcasecmp(is, wanted) == 0;
}

/* Whether the term implies everything except the value itself. */
static bool is_plain(const struct fc_ld_context *context, const struct fc_ld_compact_under *under,
                     const struct fc_ld_item *item)
{
    static const struct fc_ld_term none = {0};
    const struct fc_ld_term *term = under->term ? under->term : &none;
    if (item->index.data && !(term->container & BIT(INDEX)))
        return false;
    if (item->type.data)
        return same_type(term, item->type);
    if (term->type.keyword || term->type.text.data)
        return term->type.keyword != FC_LD_AT_NONE && item->value->kind != FC_JSON_TEXT &&
               (term->type.keyword == FC_LD_AT_ID || term->type.keyword == FC_LD_AT_VOCAB);
    return item->value->kind != FC_JSON_TEXT || same_language(context, term, item);
}

static enum fc_err ld_brief_value(struct fc_ld *ld, struct fc_ld_context *context,
                                  const struct fc_ld_compact_under *under,
                                  const struct fc_ld_item *item, struct fc_ld_out **out)
{
    struct fc_ld_out *value = fc_ld_out_new(ld, FC_LD_OUT_VIEW), *object;
    struct fc_span type;
    enum fc_err err = FC_OK;
    if (!value)
        return fc_ld_no_memory(ld);
    value->view = item->value;
    *out = value;
    if (is_plain(context, under, item))
        return FC_OK;
    *out = object = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!object)
        return fc_ld_no_memory(ld);
    if (item->type.data) {
        err = fc_ld_shorten(ld, context, item->type, NULL, FC_LD_AS_WORD, &type);
        if (err == FC_OK)
            err = ld_put(ld, context, object, FC_LD_AT_TYPE, fc_ld_out_text(ld, type));
    }
    if (err == FC_OK && item->language.data)
        err = ld_put(ld, context, object, FC_LD_AT_LANGUAGE, fc_ld_out_text(ld, item->language));
    if (err == FC_OK && item->direction)
        err = ld_put(ld, context, object, FC_LD_AT_DIRECTION,
                     fc_ld_out_text(ld, fc_span_str(item->direction == FC_LD_LTR ? "ltr" : "rtl")));
    if (err == FC_OK && item->index.data && !(ld_container(under) & BIT(INDEX)))
        err = ld_put(ld, context, object, FC_LD_AT_INDEX, fc_ld_out_text(ld, item->index));
    return err == FC_OK ? ld_put(ld, context, object, FC_LD_AT_VALUE, value) : err;
}

/* A node reference as a string, if the term coerces strings to ids; else `*out` is NULL. */
static enum fc_err ld_brief_reference(struct fc_ld *ld, struct fc_ld_context *context,
                                      const struct fc_ld_compact_under *under,
                                      const struct fc_ld_item *item, struct fc_ld_out **out)
{
    enum fc_ld_keyword type = under->term ? under->term->type.keyword : FC_LD_NO_KEYWORD;
    struct fc_span name;
    *out = NULL;
    if ((type != FC_LD_AT_ID && type != FC_LD_AT_VOCAB) || !item->id.data ||
        (item->index.data && !(ld_container(under) & BIT(INDEX))))
        return FC_OK;
    enum fc_err err = fc_ld_shorten(ld, context, item->id, NULL,
                                    type == FC_LD_AT_VOCAB ? FC_LD_AS_WORD : 0, &name);
    if (err == FC_OK)
        *out = fc_ld_out_text(ld, name);
    return err != FC_OK || *out ? err : fc_ld_no_memory(ld);
}

/* -- places
 * ---------------------------------------------------------------------------------------- */

/* Removes and returns the first value of a member; `*key` is NULL if there is none. */
static void ld_take_first(struct fc_ld_out *object, struct fc_span name, struct fc_span *key)
{
    struct fc_ld_out *member = fc_ld_out_get(object, name), *first = member;
    *key = fc_span(NULL, 0);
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
        struct fc_ld_out *second = first->next;
        second->next = member->next;
        second->name = member->name;
        *member = *second;
    } else {
        fc_ld_out_remove(object, name);
    }
}

/* Adds a value to a term's map; `key` NULL: under @none. */
static enum fc_err ld_add_to_map(struct fc_ld *ld, struct fc_ld_context *context,
                                 struct fc_ld_out *to, const struct fc_ld_compact_under *under,
                                 struct fc_span key, struct fc_ld_out *value)
{
    struct fc_ld_out *map = fc_ld_out_get(to, under->name);
    enum fc_err err = FC_OK;
    if (!map) {
        map = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
        if (!map)
            return fc_ld_no_memory(ld);
        fc_ld_out_set(to, under->name, map);
    }
    if (!key.data)
        err = fc_ld_alias(ld, context, FC_LD_AT_NONE, &key);
    return err == FC_OK ? fc_ld_out_add(ld, map, key, value, ld_container(under) & BIT(SET)) : err;
}

/* Replaces a value with an object that has it under a keyword. */
static enum fc_err ld_wrap(struct fc_ld *ld, struct fc_ld_context *context,
                           enum fc_ld_keyword keyword, struct fc_ld_out **value)
{
    struct fc_ld_out *inner = *value;
    *value = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    return *value ? ld_put(ld, context, *value, keyword, inner) : fc_ld_no_memory(ld);
}

/* The object that receives a term's values: the node itself or its @nest object. */
static enum fc_err ld_nest(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *node,
                           const struct fc_ld_compact_under *under, struct fc_ld_out **to)
{
    struct fc_ld_word *word;
    *to = node;
    if (!under->term || !under->term->nest.data)
        return FC_OK;
    struct fc_span nest = under->term->nest;
    enum fc_err err = fc_ld_expand_key(ld, context, nest, fc_json_view_hash(nest), &word);
    if (err == FC_OK && word->iri.keyword != FC_LD_AT_NEST)
        return fc_ld_refuse(ld, FC_LD_NEST_VALUE, under->name, NULL,
                            "its @nest is not a term for @nest");
    *to = fc_ld_out_get(node, nest);
    if (err != FC_OK || *to)
        return err;
    *to = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!*to)
        return fc_ld_no_memory(ld);
    fc_ld_out_set(node, nest, *to);
    return FC_OK;
}

/* All items as an array, or the only one by itself. */
static enum fc_err compact_items(struct fc_ld *ld, struct fc_ld_context *context,
                                 const struct fc_ld_compact_under *under,
                                 const struct fc_ld_items *items, struct fc_ld_out **out)
{
    struct fc_ld_out *array = *out = fc_ld_out_new(ld, FC_LD_OUT_ARRAY);
    enum fc_err err = FC_OK;
    if (!array)
        return fc_ld_no_memory(ld);
    for (struct fc_ld_item *item = items->first; item && err == FC_OK; item = item->next) {
        struct fc_ld_out *one;
        err = compact_item(ld, context, under, item, &one);
        if (err == FC_OK)
            fc_ld_out_append(array, one);
    }
    if (err == FC_OK && array->count == 1 && !under->whole &&
        !(ld_container(under) & (BIT(LIST) | BIT(SET))))
        *out = array->first;
    return err;
}

/* -- maps -------------------------------------------------------------------------------------- */

/* The map key for an item, which is removed from the compacted item. */
static enum fc_err key_of(struct fc_ld *ld, struct fc_ld_context *context,
                          const struct fc_ld_compact_under *under, struct fc_ld_item *item,
                          struct fc_ld_out **compacted, struct fc_span *key)
{
    unsigned container = ld_container(under);
    struct fc_span name;
    enum fc_err err = FC_OK;
    *key = fc_span(NULL, 0);
    if (container & BIT(LANGUAGE)) {
        *key = item->kind == FC_LD_VALUE ? item->language : *key;
        return FC_OK;
    }
    if ((container & BIT(INDEX)) && !under->term->index.data) {
        *key = item->index;
        return FC_OK;
    }
    if (container & BIT(INDEX)) {
        struct fc_ld_word *word;
        struct fc_span index = under->term->index;
        err = fc_ld_expand_key(ld, context, index, fc_json_view_hash(index), &word);
        if (err == FC_OK)
            err = fc_ld_shorten(ld, context, word->iri.text, NULL, FC_LD_AS_WORD, &name);
    } else {
        err = fc_ld_alias(ld, context, container & BIT(ID) ? FC_LD_AT_ID : FC_LD_AT_TYPE, &name);
    }
    if (err != FC_OK || (*compacted)->kind != FC_LD_OUT_OBJECT)
        return err;
    ld_take_first(*compacted, name, key);
    if (!(container & BIT(TYPE)) || (*compacted)->count != 1 || !item->has_id)
        return FC_OK;
    struct fc_ld_item reference = {.kind = FC_LD_NODE, .has_id = true, .id = item->id};
    return compact_item(ld, context, under, &reference, compacted);
}

/* -- lists and graphs -------------------------------------------------------------------------- */

static enum fc_err add_list(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *to,
                            const struct fc_ld_compact_under *under, const struct fc_ld_item *list)
{
    struct fc_ld_compact_under within = *under;
    struct fc_ld_out *value;
    within.whole = true;
    enum fc_err err = compact_items(ld, context, &within, &list->list, &value);
    if (err != FC_OK)
        return err;
    if (ld_container(under) & BIT(LIST)) {
        fc_ld_out_set(to, under->name, value);
        return FC_OK;
    }
    err = ld_wrap(ld, context, FC_LD_AT_LIST, &value);
    if (err == FC_OK && list->index.data)
        err = ld_put(ld, context, value, FC_LD_AT_INDEX, fc_ld_out_text(ld, list->index));
    return err == FC_OK ? fc_ld_out_add(ld, to, under->name, value, ld_container(under) & BIT(SET))
                        : err;
}

static enum fc_err add_graph(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *to,
                             const struct fc_ld_compact_under *under,
                             const struct fc_ld_item *graph)
{
    unsigned container = ld_container(under);
    bool set = container & BIT(SET), simple = !graph->has_id;
    struct fc_ld_compact_under within = *under;
    struct fc_ld_out *value;
    struct fc_span key = graph->index, id = simple ? fc_span(NULL, 0) : graph->id;
    enum fc_err err = compact_items(ld, context, &within, &graph->graph, &value);
    if (err != FC_OK)
        return err;
    if ((container & BIT(GRAPH)) && (container & BIT(ID))) {
        err = fc_ld_shorten(ld, context, id, NULL, 0, &key);
        return err == FC_OK ? ld_add_to_map(ld, context, to, under, key, value) : err;
    }
    if ((container & BIT(GRAPH)) && (container & BIT(INDEX)) && simple)
        return ld_add_to_map(ld, context, to, under, key, value);
    if ((container & BIT(GRAPH)) && simple) {
        if (value->kind == FC_LD_OUT_ARRAY && value->count > 1)
            err = ld_wrap(ld, context, FC_LD_AT_INCLUDED, &value);
        return err == FC_OK ? fc_ld_out_add(ld, to, under->name, value, set) : err;
    }
    err = ld_wrap(ld, context, FC_LD_AT_GRAPH, &value);
    if (err == FC_OK && id.data) {
        err = fc_ld_shorten(ld, context, id, NULL, 0, &key);
        if (err == FC_OK)
            err = ld_put(ld, context, value, FC_LD_AT_ID, fc_ld_out_text(ld, key));
    }
    if (err == FC_OK && graph->index.data)
        err = ld_put(ld, context, value, FC_LD_AT_INDEX, fc_ld_out_text(ld, graph->index));
    return err == FC_OK ? fc_ld_out_add(ld, to, under->name, value, set) : err;
}

/* -- members ----------------------------------------------------------------------------------- */

static enum fc_err add_item(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *node,
                            struct fc_span iri, unsigned how, struct fc_ld_item *item)
{
    static const unsigned maps = BIT(LANGUAGE) | BIT(INDEX) | BIT(ID) | BIT(TYPE);
    struct fc_span name, key;
    struct fc_ld_out *to, *value;
    enum fc_err err = fc_ld_shorten(ld, context, iri, item, how | FC_LD_AS_WORD, &name);
    if (err != FC_OK)
        return err;
    struct fc_ld_compact_under under = ld_under(ld, context, name);
    unsigned container = ld_container(&under);
    err = ld_nest(ld, context, node, &under, &to);
    if (err != FC_OK)
        return err;
    if (item->kind == FC_LD_LIST)
        return add_list(ld, context, to, &under, item);
    if (fc_ld_is_graph(item))
        return add_graph(ld, context, to, &under, item);
    err = compact_item(ld, context, &under, item, &value);
    if (err != FC_OK || !(container & maps) || (container & BIT(GRAPH)))
        return err != FC_OK ? err : fc_ld_out_add(ld, to, name, value, container & BIT(SET));
    if ((container & BIT(LANGUAGE)) && item->kind == FC_LD_VALUE) {
        value = fc_ld_out_new(ld, FC_LD_OUT_VIEW);
        if (!value)
            return fc_ld_no_memory(ld);
        value->view = item->value;
    }
    err = key_of(ld, context, &under, item, &value, &key);
    return err == FC_OK ? ld_add_to_map(ld, context, to, &under, key, value) : err;
}

static enum fc_err add_properties(struct fc_ld *ld, struct fc_ld_context *context,
                                  struct fc_ld_out *node, unsigned how,
                                  const struct fc_ld_properties *properties)
{
    enum fc_err err = FC_OK;
    for (const struct fc_ld_property *p = properties->first; p && err == FC_OK; p = p->next) {
        struct fc_span name;
        for (struct fc_ld_item *item = p->items.first; item && err == FC_OK; item = item->next)
            if (!fc_ld_is_reference(item) || item->id.data) /* else it means nothing */
                err = add_item(ld, context, node, p->iri, how, item);
        if (err != FC_OK || p->items.first)
            continue;
        struct fc_ld_out *none = fc_ld_out_new(ld, FC_LD_OUT_ARRAY);
        err = none ? fc_ld_shorten(ld, context, p->iri, NULL, how | FC_LD_AS_WORD, &name)
                   : fc_ld_no_memory(ld);
        if (err == FC_OK)
            err = fc_ld_out_add(ld, node, name, none, true);
    }
    return err;
}

/* Properties with a reverse term go beside the others, the rest under @reverse. */
static enum fc_err add_reverse(struct fc_ld *ld, struct fc_ld_context *context,
                               struct fc_ld_out *node, const struct fc_ld_properties *reverse)
{
    struct fc_ld_out *rest = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    struct fc_ld_out *all = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    if (!rest || !all)
        return fc_ld_no_memory(ld);
    enum fc_err err = add_properties(ld, context, all, FC_LD_FOR_REVERSE, reverse);
    for (struct fc_ld_out *member = all->first, *next; member && err == FC_OK; member = next) {
        struct fc_span name = member->name;
        struct fc_ld_compact_under under = ld_under(ld, context, name);
        next = member->next;
        if (under.term && under.term->reverse)
            err = fc_ld_out_add(ld, node, name, member, ld_container(&under) & BIT(SET));
        else
            fc_ld_out_set(rest, name, member);
    }
    if (err != FC_OK || rest->count == 0)
        return err;
    return ld_put(ld, context, node, FC_LD_AT_REVERSE, rest);
}

/* -- nodes ------------------------------------------------------------------------------------- */

/* Writes the types and applies their scoped contexts, which determine the alias of "@type". */
static enum fc_err add_types(struct fc_ld *ld, struct fc_ld_context **context,
                             struct fc_ld_out *node, const struct fc_ld_name *types)
{
    struct fc_ld_context *before = *context;
    struct fc_ld_out *list = fc_ld_out_new(ld, FC_LD_OUT_ARRAY);
    struct fc_span alias, *names;
    size_t count = 0;
    for (const struct fc_ld_name *type = types; type; type = type->next)
        count++;
    names = fc_ld_new(ld, (count + 1) * sizeof *names);
    enum fc_err err = names && list ? FC_OK : fc_ld_no_memory(ld);
    count = 0;
    for (const struct fc_ld_name *type = types; type && err == FC_OK; type = type->next) {
        err = fc_ld_shorten(ld, before, type->iri, NULL, FC_LD_AS_WORD, &names[count]);
        struct fc_ld_out *text = fc_ld_out_text(ld, names[count++]);
        if (!text)
            return fc_ld_no_memory(ld);
        fc_ld_out_append(list, text);
    }
    if (err == FC_OK)
        qsort(names, count, sizeof *names, fc_compare_spans);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_ld_compact_under under = ld_under(ld, before, names[i]);
        if (under.term && under.term->context)
            err = fc_ld_context_scope(ld, *context, under.term, FC_LD_NO_PROPAGATE, context);
    }
    if (err == FC_OK)
        err = fc_ld_alias(ld, *context, FC_LD_AT_TYPE, &alias);
    if (err != FC_OK)
        return err;
    struct fc_ld_compact_under under = ld_under(ld, *context, alias);
    bool alone = list->count == 1 && !(ld_container(&under) & BIT(SET));
    fc_ld_out_set(node, alias, alone ? list->first : list);
    return FC_OK;
}

static enum fc_err compact_node(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct fc_ld_compact_under *under,
                                const struct fc_ld_item *node, struct fc_ld_out **out)
{
    struct fc_ld_out *object = *out = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    const struct fc_ld_property graph = {.iri = fc_span_str("@graph"), .items = node->graph};
    const struct fc_ld_property included = {.iri = fc_span_str("@included"),
                                            .items = node->included};
    struct fc_span id;
    enum fc_err err = object ? FC_OK : fc_ld_no_memory(ld);
    if (err == FC_OK && node->types)
        err = add_types(ld, &context, object, node->types);
    if (err == FC_OK && node->id.data && node->has_id) {
        err = fc_ld_shorten(ld, context, node->id, NULL, 0, &id);
        if (err == FC_OK)
            err = ld_put(ld, context, object, FC_LD_AT_ID, fc_ld_out_text(ld, id));
    }
    if (err == FC_OK && node->index.data && !(ld_container(under) & BIT(INDEX)))
        err = ld_put(ld, context, object, FC_LD_AT_INDEX, fc_ld_out_text(ld, node->index));
    if (err == FC_OK)
        err = add_properties(ld, context, object, 0, &node->properties);
    if (err == FC_OK && node->reverse)
        err = add_reverse(ld, context, object, node->reverse);
    const struct fc_ld_property *const both[] = {node->has_graph ? &graph : NULL,
                                                 node->included.first ? &included : NULL};
    for (size_t i = 0; i < 2 && err == FC_OK; i++) {
        struct fc_ld_compact_under within = {.whole = true};
        struct fc_ld_out *value;
        struct fc_span alias;
        if (!both[i])
            continue;
        err = compact_items(ld, context, &within, &both[i]->items, &value);
        if (err == FC_OK)
            err = fc_ld_shorten(ld, context, both[i]->iri, NULL, FC_LD_AS_WORD, &alias);
        if (err == FC_OK)
            fc_ld_out_set(object, alias, value);
    }
    return err;
}

static enum fc_err compact_item(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct fc_ld_compact_under *given, struct fc_ld_item *item,
                                struct fc_ld_out **out)
{
    struct fc_ld_compact_under under = *given;
    enum fc_err err = fc_ld_spend(ld, 1);
    if (context->previous && item->kind != FC_LD_VALUE && !fc_ld_is_reference(item))
        context = context->previous;
    if (err == FC_OK && given->term && given->term->context) {
        err = fc_ld_context_scope(ld, context, given->term, FC_LD_OVERRIDE, &context);
        if (err == FC_OK)
            under.term = ld_under(ld, context, given->name).term;
    }
    if (err != FC_OK)
        return err;
    if (item->kind == FC_LD_VALUE)
        return ld_brief_value(ld, context, &under, item, out);
    if (item->kind == FC_LD_LIST) {
        under.whole = true;
        err = compact_items(ld, context, &under, &item->list, out);
        return err == FC_OK && !(ld_container(&under) & BIT(LIST))
                   ? ld_wrap(ld, context, FC_LD_AT_LIST, out)
                   : err;
    }
    *out = NULL;
    if (fc_ld_is_reference(item))
        err = ld_brief_reference(ld, context, &under, item, out);
    return err != FC_OK || *out ? err : compact_node(ld, context, &under, item, out);
}

/* -- entry points ------------------------------------------------------------------------------ */

/* The top-level nodes: a single node by itself, several as a graph. */
static enum fc_err compact_top(struct fc_ld *ld, struct fc_ld_context *context,
                               const struct fc_ld_items *items, struct fc_ld_out **out)
{
    const struct fc_ld_compact_under top = {0};
    enum fc_err err = compact_items(ld, context, &top, items, out);
    if (err != FC_OK || (*out)->kind != FC_LD_OUT_ARRAY)
        return err;
    if ((*out)->count > 0)
        return ld_wrap(ld, context, FC_LD_AT_GRAPH, out);
    *out = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    return *out ? FC_OK : fc_ld_no_memory(ld);
}

enum fc_err fc_ld_compact(struct fc_ld *ld, const struct fc_ld_items *items, struct fc_span context,
                          struct fc_buf *out)
{
    struct fc_ld_context *active;
    struct fc_ld_out *top, *given;
    const struct fc_json_view *read;
    enum fc_err err = fc_ld_context_given(ld, context, &active, &read);
    if (err == FC_OK)
        err = compact_top(ld, active, items, &top);
    if (err != FC_OK)
        return err;
    given = fc_ld_out_new(ld, FC_LD_OUT_VIEW);
    if (!given)
        return fc_ld_no_memory(ld);
    given->view = read;
    given->name = fc_span_str("@context");
    given->next = top->first; /* it is read first */
    top->first = given;
    fc_ld_out_write(top, out);
    return fc_buf_check(out);
}
