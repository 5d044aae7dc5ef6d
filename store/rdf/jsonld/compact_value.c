/* Value Compaction (API, 6.3), and the placement of values in containers and nests. */
#include <string.h>
#include <strings.h>

#include "store/rdf/jsonld/compact.h"

#define BIT(name) FC_LD_BIT(FC_LD_AT_##name)

unsigned fc_ld_container(const struct fc_ld_under *under)
{
    return under->term ? under->term->container : 0;
}

struct fc_ld_under fc_ld_under(struct fc_ld *ld, const struct fc_ld_context *context,
                               struct fc_span name)
{
    return (struct fc_ld_under){name, fc_ld_term_find(ld, context, name, fc_json_view_hash(name)),
                                false};
}

/* -- values ------------------------------------------------------------------------------------ */

enum fc_err fc_ld_put_text(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *to,
                           enum fc_ld_keyword keyword, struct fc_span text)
{
    struct fc_span alias;
    struct fc_ld_out *value = fc_ld_out_text(ld, text);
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
static bool is_plain(const struct fc_ld_context *context, const struct fc_ld_under *under,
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

enum fc_err fc_ld_brief_value(struct fc_ld *ld, struct fc_ld_context *context,
                              const struct fc_ld_under *under, const struct fc_ld_item *item,
                              struct fc_ld_out **out)
{
    struct fc_ld_out *value = fc_ld_out_new(ld, FC_LD_OUT_VIEW), *object;
    struct fc_span alias, type;
    enum fc_err err = value ? FC_OK : fc_ld_no_memory(ld);
    if (err != FC_OK)
        return err;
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
            err = fc_ld_put_text(ld, context, object, FC_LD_AT_TYPE, type);
    }
    if (err == FC_OK && item->language.data)
        err = fc_ld_put_text(ld, context, object, FC_LD_AT_LANGUAGE, item->language);
    if (err == FC_OK && item->direction)
        err = fc_ld_put_text(ld, context, object, FC_LD_AT_DIRECTION,
                             fc_span_str(item->direction == FC_LD_LTR ? "ltr" : "rtl"));
    if (err == FC_OK && item->index.data && !(fc_ld_container(under) & BIT(INDEX)))
        err = fc_ld_put_text(ld, context, object, FC_LD_AT_INDEX, item->index);
    if (err == FC_OK)
        err = fc_ld_alias(ld, context, FC_LD_AT_VALUE, &alias);
    if (err == FC_OK)
        fc_ld_out_set(object, alias, value);
    return err;
}

enum fc_err fc_ld_brief_reference(struct fc_ld *ld, struct fc_ld_context *context,
                                  const struct fc_ld_under *under, const struct fc_ld_item *item,
                                  struct fc_ld_out **out)
{
    enum fc_ld_keyword type = under->term ? under->term->type.keyword : FC_LD_NO_KEYWORD;
    struct fc_span name;
    *out = NULL;
    if ((type != FC_LD_AT_ID && type != FC_LD_AT_VOCAB) || !item->id.data ||
        (item->index.data && !(fc_ld_container(under) & BIT(INDEX))))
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
void fc_ld_take_first(struct fc_ld_out *object, struct fc_span name, struct fc_span *key)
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

enum fc_err fc_ld_add_to_map(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *to,
                             const struct fc_ld_under *under, struct fc_span key,
                             struct fc_ld_out *value)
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
    return err == FC_OK ? fc_ld_out_add(ld, map, key, value, fc_ld_container(under) & BIT(SET))
                        : err;
}

enum fc_err fc_ld_wrap(struct fc_ld *ld, struct fc_ld_context *context, enum fc_ld_keyword keyword,
                       struct fc_ld_out **value)
{
    struct fc_span alias;
    struct fc_ld_out *object = fc_ld_out_new(ld, FC_LD_OUT_OBJECT);
    enum fc_err err = object ? fc_ld_alias(ld, context, keyword, &alias) : fc_ld_no_memory(ld);
    if (err == FC_OK)
        fc_ld_out_set(object, alias, *value);
    *value = object;
    return err;
}

/* The object that receives a term's values: the node itself or its @nest object. */
enum fc_err fc_ld_nest(struct fc_ld *ld, struct fc_ld_context *context, struct fc_ld_out *node,
                       const struct fc_ld_under *under, struct fc_ld_out **to)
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
