/* Determines which contexts apply to a JSON object (JSON-LD 1.1 API, 5.1.2, steps 7 to 11).
 *
 * A term's definition may carry a "scoped" context, which applies where the term is used as a
 * property or as a type. A type's scoped context does not reach into nested nodes, so a nested node
 * first reverts to the context that was active before it (`previous`). The node then applies the
 * scoped context of its property, its own embedded "@context", and the scoped contexts of its
 * types.
 *
 * A "symbol" is the result of looking a name up in a context: its definition (`term`) and its
 * expansion (`iri`). Lossless mode (lossless.h) follows the same rules, but has its own cache of
 * contexts. */
#include <stdlib.h>

#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

/* Copies a value's place (its key and active context), replacing the context. The key is looked up
 * again, since the new context may define it differently. */
enum fc_err fc_ld_place_with_context(struct fc_ld *ld, const struct fc_ld_place *from,
                                     struct fc_ld_context *context, struct fc_ld_place *to)
{
    struct fc_ld_symbol *symbol;
    *to = *from;
    to->context = context;
    if (context == from->context || from->under != FC_LD_UNDER_KEY)
        return FC_OK;
    enum fc_err err = fc_ld_ensure_symbol(ld, context, from->key->name, from->key->hash, &symbol);
    if (err == FC_OK)
        to->term = symbol->term;
    return err;
}

enum fc_err fc_ld_apply_scope(struct fc_ld *ld, struct fc_ld_context *active,
                              const struct fc_ld_term *term, unsigned flags,
                              struct fc_ld_context **result)
{
    *result = active;
    if (ld->lossless)
        return fc_ld_cache_apply_scoped(ld, term, flags, result);
    return fc_ld_context_apply_scoped(ld, active, term, flags, result);
}

/* Whether a key starts with "@" or is short enough to be a keyword's alias. This cheap test saves
 * the lookup for most keys. */
static bool may_be_keyword(const struct fc_ld_context *context, struct fc_span name)
{
    return name.len <= context->alias_len_max || name.data[0] == '@';
}

/* Sets `*is_new_node`, unless the element is a value object (with @value) or a node reference (with
 * only @id). Those two keep their parent's type-scoped context. */
static enum fc_err starts_new_node(struct fc_ld *ld, struct fc_ld_context *context,
                                   const struct fc_json_view *element, bool *is_new_node)
{
    enum fc_err err = FC_OK;
    *is_new_node = true;
    for (const struct fc_json_view *member = element->first; member && err == FC_OK;
         member = member->next) {
        struct fc_ld_symbol *symbol;
        if (ld->lossless && !may_be_keyword(context, member->name))
            continue;
        err = fc_ld_expand_key(ld, context, member->name, member->hash, &symbol);
        if (err == FC_OK && (symbol->iri.keyword == FC_LD_AT_VALUE ||
                             (symbol->iri.keyword == FC_LD_AT_ID && element->count == 1)))
            *is_new_node = false;
    }
    return err;
}

/* A type that has a scoped context, and the key for @type that it stands under. */
struct scoped_type {
    struct fc_span key, type;
    const struct fc_ld_term *term;
};

static int compare_scoped_types(const void *a, const void *b)
{
    const struct scoped_type *x = a, *y = b;
    int order = fc_span_cmp(x->key, y->key);
    return order ? order : fc_span_cmp(x->type, y->type);
}

/* Counts the object's types that have a scoped context, and stores the first `cap` of them in
 * `list`. */
static enum fc_err find_scoped_types(const struct fc_ld_object *object, struct scoped_type *list,
                                     size_t cap, size_t *count)
{
    enum fc_err err = FC_OK;
    *count = 0;
    for (const struct fc_json_view *member = object->element->first; member && err == FC_OK;
         member = member->next) {
        struct fc_json_view single;
        struct fc_ld_symbol *symbol;
        if (object->ld->lossless && !may_be_keyword(object->type_context, member->name))
            continue;
        err =
            fc_ld_expand_key(object->ld, object->type_context, member->name, member->hash, &symbol);
        if (err != FC_OK || symbol->iri.keyword != FC_LD_AT_TYPE)
            continue;
        for (const struct fc_json_view *item = fc_ld_as_list(member, &single); item && err == FC_OK;
             item = item->next) {
            if (item->kind != FC_JSON_TEXT)
                continue;
            err = fc_ld_ensure_symbol(object->ld, object->type_context, item->text,
                                      fc_json_view_hash(item->text), &symbol);
            if (err != FC_OK || !symbol->term || !symbol->term->context)
                continue;
            if (*count < cap)
                list[*count] = (struct scoped_type){member->name, item->text, symbol->term};
            ++*count;
        }
    }
    return err;
}

/* Applies the scoped contexts of the object's types, in lexicographic order. The first search has
 * space for one type. If it counts more, it is repeated with an allocated list. */
static enum fc_err apply_type_scopes(struct fc_ld_object *object)
{
    struct scoped_type single, *list = &single;
    size_t count = 0;
    if (!object->context->has_scoped_terms)
        return FC_OK;

    enum fc_err err = find_scoped_types(object, list, 1, &count);
    if (err == FC_OK && count > 1) {
        list = fc_ld_alloc(object->ld, count * sizeof *list);
        if (!list)
            return fc_ld_no_memory(object->ld);
        err = find_scoped_types(object, list, count, &count);
        qsort(list, count, sizeof *list, compare_scoped_types);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_ld_apply_scope(object->ld, object->context, list[i].term, FC_LD_NO_PROPAGATE,
                                &object->context);
    return err;
}

enum fc_err fc_ld_object_apply_contexts(struct fc_ld_object *object,
                                        const struct fc_ld_place *place)
{
    const struct fc_json_view *embedded = fc_json_view_get(object->element, "@context");
    struct fc_ld_context **context = &object->context;
    enum fc_err err = FC_OK;
    bool is_new_node = false;
    *context = place->context;
    /* For a value in an index, id or type map, the caller has already chosen the context. */
    if ((*context)->previous && !place->from_map)
        err = starts_new_node(object->ld, *context, object->element, &is_new_node);
    if (is_new_node)
        *context = (*context)->previous;

    if (err == FC_OK && place->term && place->term->context)
        err = fc_ld_apply_scope(object->ld, *context, place->term, FC_LD_OVERRIDE, context);
    if (err == FC_OK && embedded && object->ld->lossless)
        err = fc_ld_cache_apply_embedded(object->ld, embedded, context);
    else if (err == FC_OK && embedded)
        err = fc_ld_context_apply(object->ld, *context, embedded, object->ld->options.base, 0,
                                  context);

    /* The type names themselves are expanded without their own scoped contexts. */
    object->type_context = *context;
    if (err != FC_OK)
        return err;
    return apply_type_scopes(object);
}
