/* Scoped and embedded contexts of an object: API, 5.1.2, steps 7 to 11. */
#include <stdlib.h>

#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

enum fc_err fc_ld_place_move(struct fc_ld *ld, const struct fc_ld_place *from,
                             struct fc_ld_context *context, struct fc_ld_place *to)
{
    struct fc_ld_word *word;
    *to = *from;
    to->context = context;
    if (context == from->context || from->under != FC_LD_UNDER_KEY)
        return FC_OK;
    enum fc_err err = fc_ld_word(ld, context, from->key->name, from->key->hash, &word);
    if (err == FC_OK)
        to->term = word->term;
    return err;
}

enum fc_err fc_ld_scope(struct fc_ld *ld, struct fc_ld_context *active,
                        const struct fc_ld_term *term, unsigned how, struct fc_ld_context **result)
{
    *result = active;
    return ld->lossless ? fc_ld_cache_scope(ld, term, how, result)
                        : fc_ld_context_scope(ld, active, term, how, result);
}

/* -- contexts of an object --------------------------------------------------------------------- */

/* Spares most keys a lookup. */
static bool may_be_keyword(const struct fc_ld_context *context, struct fc_span name)
{
    return name.len <= context->aliases || name.data[0] == '@';
}

/* A type-scoped context does not propagate into nested nodes. */
static enum fc_err begins_node(struct fc_ld *ld, struct fc_ld_context *context,
                               const struct fc_json_view *element, bool *begins)
{
    enum fc_err err = FC_OK;
    *begins = true;
    for (const struct fc_json_view *m = element->first; m && err == FC_OK; m = m->next) {
        struct fc_ld_word *word;
        if (ld->lossless && !may_be_keyword(context, m->name))
            continue;
        err = fc_ld_expand_key(ld, context, m->name, m->hash, &word);
        if (err == FC_OK && (word->iri.keyword == FC_LD_AT_VALUE ||
                             (word->iri.keyword == FC_LD_AT_ID && element->count == 1)))
            *begins = false;
    }
    return err;
}

struct scoped { /* a type with a scoped context */
    struct fc_span key, type;
    const struct fc_ld_term *term;
};

static int by_key(const void *a, const void *b)
{
    const struct scoped *x = a, *y = b;
    int order = fc_span_cmp(x->key, y->key);
    return order ? order : fc_span_cmp(x->type, y->type);
}

/* Counts the types that have a context, and notes as many in `list` as it has room for. */
static enum fc_err find_scoped(const struct fc_ld_object *o, struct scoped *list, size_t room,
                               size_t *count)
{
    enum fc_err err = FC_OK;
    *count = 0;
    for (const struct fc_json_view *m = o->element->first; m && err == FC_OK; m = m->next) {
        struct fc_json_view one;
        struct fc_ld_word *word;
        if (o->ld->lossless && !may_be_keyword(o->type_context, m->name))
            continue;
        err = fc_ld_expand_key(o->ld, o->type_context, m->name, m->hash, &word);
        if (err != FC_OK || word->iri.keyword != FC_LD_AT_TYPE)
            continue;
        for (const struct fc_json_view *v = fc_ld_listed(m, &one); v && err == FC_OK; v = v->next) {
            if (v->kind != FC_JSON_TEXT)
                continue;
            err = fc_ld_word(o->ld, o->type_context, v->text, fc_json_view_hash(v->text), &word);
            if (err != FC_OK || !word->term || !word->term->context)
                continue;
            if (*count < room)
                list[*count] = (struct scoped){m->name, v->text, word->term};
            ++*count;
        }
    }
    return err;
}

static enum fc_err apply_types(struct fc_ld_object *o)
{
    struct scoped one, *list = &one;
    size_t count = 0;
    enum fc_err err = o->context->scoped ? find_scoped(o, list, 1, &count) : FC_OK;
    if (err == FC_OK && count > 1) {
        list = fc_ld_new(o->ld, count * sizeof *list);
        if (!list)
            return fc_ld_no_memory(o->ld);
        err = find_scoped(o, list, count, &count);
        qsort(list, count, sizeof *list, by_key);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_ld_scope(o->ld, o->context, list[i].term, FC_LD_NO_PROPAGATE, &o->context);
    return err;
}

enum fc_err fc_ld_object_enter(struct fc_ld_object *o, const struct fc_ld_place *place)
{
    const struct fc_json_view *embedded = fc_json_view_get(o->element, "@context");
    struct fc_ld_context **context = &o->context;
    enum fc_err err = FC_OK;
    bool begins = false;
    *context = place->context;
    if ((*context)->previous && !place->from_map)
        err = begins_node(o->ld, *context, o->element, &begins);
    if (begins)
        *context = (*context)->previous;
    if (err == FC_OK && place->term && place->term->context)
        err = fc_ld_scope(o->ld, *context, place->term, FC_LD_OVERRIDE, context);
    if (err == FC_OK && embedded && o->ld->lossless)
        err = fc_ld_cache_embedded(o->ld, embedded, context);
    else if (err == FC_OK && embedded)
        err = fc_ld_context_apply(o->ld, *context, embedded, o->ld->options.base, 0, context);
    o->type_context = *context;
    return err == FC_OK ? apply_types(o) : err;
}
