/* Context processing in lossless mode. Every context lives in the shared arena and remembers the
 * results of applying others to it: scoped contexts by address, a document's by their text. */
#include "store/rdf/jsonld/lossless.h"
#include "store/rdf/jsonld/reader.h"

struct fc_ld_cached {
    struct fc_ld_cached *next;
    const struct fc_json_view *local; /* in the shared arena */
    struct fc_span source;            /* of a document's context; else empty */
    unsigned how;
    struct fc_ld_context *result;
    const struct fc_ld_name *unknown; /* the remote contexts that it lacks */
};

static enum fc_err copy_text(struct fc_ld *ld, struct fc_span *text)
{
    return text->data ? fc_ld_join(ld, *text, fc_span("", 1), text) : FC_OK;
}

/* Copies a value without its siblings. */
static enum fc_err copy_view(struct fc_ld *ld, const struct fc_json_view *from,
                             struct fc_json_view **out)
{
    struct fc_json_view *to = *out = fc_ld_new(ld, sizeof *to);
    if (!to)
        return fc_ld_no_memory(ld);
    *to = *from;
    to->next = NULL;
    to->at = NULL;
    enum fc_err err = copy_text(ld, &to->name);
    to->name.len = from->name.len;
    if (from->kind == FC_JSON_ARRAY || from->kind == FC_JSON_OBJECT) {
        const struct fc_json_view **link = &to->first;
        for (const struct fc_json_view *v = from->first; v && err == FC_OK; v = v->next) {
            struct fc_json_view *child;
            err = copy_view(ld, v, &child);
            *link = child;
            link = child ? &child->next : link;
        }
    } else if (err == FC_OK && from->kind != FC_JSON_BOOL && from->kind != FC_JSON_NULL) {
        err = copy_text(ld, &to->text);
        to->text.len = from->text.len;
    }
    return err;
}

/* Processes `wanted->local` and adds it to the cache. `scope`: the term that it belongs to; NULL:
 * it is from the document, and is copied. */
static enum fc_err add(struct fc_ld *ld, struct fc_ld_context *active,
                       const struct fc_ld_cached *wanted, const struct fc_ld_term *scope)
{
    struct fc_json_view *copy = NULL;
    struct fc_ld_cached *cached = fc_ld_new(ld, sizeof *cached);
    if (!cached)
        return fc_ld_no_memory(ld);
    *cached = *wanted;
    enum fc_err err = scope ? FC_OK : copy_view(ld, wanted->local, &copy);
    if (err == FC_OK && !scope) {
        cached->local = copy;
        err = fc_ld_join(ld, wanted->source, fc_span("", 0), &cached->source);
    }
    ld->cache.unknown = NULL;
    if (err == FC_OK) {
        err =
            fc_ld_context_apply(ld, active, cached->local, scope ? scope->base_url : fc_span("", 0),
                                cached->how, &cached->result);
    }
    if (err == FC_E_FORMAT) {
        cached->result = active;
        err = cached->local->kind == FC_JSON_TEXT ? fc_ld_note_unknown(ld, cached->local->text)
                                                  : FC_OK;
    }
    if (err == FC_OK) {
        cached->unknown = ld->cache.unknown;
        cached->next = active->cached;
        active->cached = cached;
        ld->cache.contexts++;
    }
    return err;
}

static bool matches(const struct fc_ld_cached *cached, const struct fc_ld_cached *wanted)
{
    if (wanted->source.len == 0)
        return cached->local == wanted->local && cached->how == wanted->how;
    return cached->local->kind == wanted->local->kind && fc_span_eq(cached->source, wanted->source);
}

static enum fc_err apply(struct fc_ld *ld, const struct fc_ld_cached *wanted,
                         const struct fc_ld_term *scope, struct fc_ld_context **context)
{
    const struct fc_ld_cached *cached = (*context)->cached;
    uint64_t steps = 1;
    for (; cached && !matches(cached, wanted); cached = cached->next)
        steps += 1 + (cached->source.len == wanted->source.len ? wanted->source.len / 256 : 0);
    enum fc_err err = fc_ld_spend(ld, steps);
    if (err == FC_OK && !cached) {
        const struct fc_ld_outside outside = fc_ld_cache_enter(ld);
        err = add(ld, *context, wanted, scope);
        fc_ld_cache_leave(ld, outside);
        cached = (*context)->cached;
    }
    if (err != FC_OK || !cached)
        return err;
    *context = cached->result;
    for (const struct fc_ld_name *url = cached->unknown; url && err == FC_OK; url = url->next) {
        err = fc_ld_spend(ld, 1 + url->iri.len / 64);
        if (err == FC_OK)
            err = ld->lossless->unknown(ld->lossless->ctx, url->iri);
    }
    return err;
}

enum fc_err fc_ld_cache_scope(struct fc_ld *ld, const struct fc_ld_term *term, unsigned how,
                              struct fc_ld_context **context)
{
    const struct fc_ld_cached wanted = {.local = term->context, .how = how};
    return apply(ld, &wanted, term, context);
}

/* Each item of a list is cached by itself, so that lists share the work on their common start. */
enum fc_err fc_ld_cache_embedded(struct fc_ld *ld, const struct fc_json_view *local,
                                 struct fc_ld_context **context)
{
    struct fc_json_view alone;
    enum fc_err err = ld->lossless->context(ld->lossless->ctx, local);
    for (const struct fc_json_view *one = fc_ld_listed(local, &alone);
         one && err == FC_OK && !ld->lossless->ignore_contexts; one = one->next) {
        struct fc_ld_cached wanted = {.local = one};
        if (one->kind == FC_JSON_TEXT)
            wanted.source = one->text;
        else if (one->kind == FC_JSON_OBJECT)
            wanted.source = fc_span(one->at, one->source_len);
        else if (one->kind == FC_JSON_NULL)
            wanted.source = fc_span_str("null");
        else
            continue;
        err = apply(ld, &wanted, NULL, context);
    }
    return err;
}
