/* The context cache of lossless mode (lossless.h). Documents often repeat the same contexts, so
 * each active context keeps a list of the contexts that were applied to it, with the results. All
 * of this lives in the reader's shared arena, which outlives a document.
 *
 * Two kinds of context are applied. A "scoped" context is part of a term's definition. It is
 * already in the shared arena, so its address identifies it. An "embedded" context is an "@context"
 * in the document, and is identified by its JSON text. */
#include "store/rdf/jsonld/lossless.h"
#include "store/rdf/jsonld/reader.h"

/* The result of applying a context. With only `local`, `source` and `flags` set, it is a lookup
 * key. */
struct fc_ld_cached {
    struct fc_ld_cached *next;
    const struct fc_json_view *local; /* the applied context, as parsed JSON */
    struct fc_span source;            /* the text of an embedded context; empty for a scoped one */
    unsigned flags;                   /* for fc_ld_context_apply */
    struct fc_ld_context *result;
    const struct fc_ld_name *unknown; /* the remote contexts that could not be loaded for it */
};

/* Replaces the text with a NUL-terminated copy. The new length includes the NUL, so the caller
 * restores the old length. */
static enum fc_err copy_text(struct fc_ld *ld, struct fc_span *text)
{
    if (!text->data)
        return FC_OK;
    return fc_ld_concat(ld, *text, fc_span("", 1), text);
}

/* Makes a deep copy of a value, without its siblings. */
static enum fc_err copy_view(struct fc_ld *ld, const struct fc_json_view *from,
                             struct fc_json_view **out)
{
    struct fc_json_view *to = *out = fc_ld_alloc(ld, sizeof *to);
    if (!to)
        return fc_ld_no_memory(ld);
    *to = *from;
    to->next = nullptr;
    to->at = nullptr; /* the copy has no position in a document */
    enum fc_err err = copy_text(ld, &to->name);
    to->name.len = from->name.len;
    if (from->kind == FC_JSON_ARRAY || from->kind == FC_JSON_OBJECT) {
        const struct fc_json_view **link = &to->first;
        for (const struct fc_json_view *item = from->first; item && err == FC_OK;
             item = item->next) {
            struct fc_json_view *child;
            err = copy_view(ld, item, &child);
            *link = child;
            if (child)
                link = &child->next;
        }
    } else if (err == FC_OK && from->kind != FC_JSON_BOOL && from->kind != FC_JSON_NULL) {
        err = copy_text(ld, &to->text);
        to->text.len = from->text.len;
    }
    return err;
}

/* Applies `key->local` to `active`, and puts the result at the head of the list `active->cached`.
 * For a scoped context, `term` is the term that carries it. For an embedded context, `term` is
 * NULL, and the JSON is copied so that it outlives the document. */
static enum fc_err add_to_cache(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_ld_cached *key, const struct fc_ld_term *term)
{
    struct fc_json_view *copy = nullptr;
    struct fc_ld_cached *cached = fc_ld_alloc(ld, sizeof *cached);
    if (!cached)
        return fc_ld_no_memory(ld);
    *cached = *key;
    enum fc_err err = FC_OK;
    if (!term) {
        err = copy_view(ld, key->local, &copy);
        if (err == FC_OK) {
            cached->local = copy;
            err = fc_ld_concat(ld, key->source, fc_span("", 0), &cached->source);
        }
    }

    /* While the context is applied, this list collects the URLs that cannot be loaded. */
    ld->cache.unknown = nullptr;
    if (err == FC_OK) {
        const struct fc_span base_url = term ? term->base_url : fc_span("", 0);
        err = fc_ld_context_apply(ld, active, cached->local, base_url, cached->flags,
                                  &cached->result);
    }
    if (err == FC_E_FORMAT) {
        cached->result = active; /* a context with errors has no effect */
        err = FC_OK;
        if (cached->local->kind == FC_JSON_TEXT)
            err = fc_ld_record_unknown_context(ld, cached->local->text);
    }

    if (err == FC_OK) {
        cached->unknown = ld->cache.unknown;
        cached->next = active->cached;
        active->cached = cached;
        ld->cache.contexts++;
    }
    return err;
}

static bool matches(const struct fc_ld_cached *cached, const struct fc_ld_cached *key)
{
    if (key->source.len == 0)
        return cached->local == key->local && cached->flags == key->flags;
    return cached->local->kind == key->local->kind && fc_span_eq(cached->source, key->source);
}

/* Replaces `*context` with the result for `key`, which is computed if it is not cached. Missing
 * remote contexts are reported on every use. */
static enum fc_err apply_cached(struct fc_ld *ld, const struct fc_ld_cached *key,
                                const struct fc_ld_term *term, struct fc_ld_context **context)
{
    enum { COMPARED_BYTES_PER_STEP = 256, REPORTED_BYTES_PER_STEP = 64 };
    const struct fc_ld_cached *cached = (*context)->cached;
    /* The search is charged to the document's work budget. Only texts of equal length have their
     * bytes compared. */
    uint64_t steps = 1;
    for (; cached && !matches(cached, key); cached = cached->next) {
        steps++;
        if (cached->source.len == key->source.len)
            steps += key->source.len / COMPARED_BYTES_PER_STEP;
    }
    enum fc_err err = fc_ld_spend(ld, steps);
    if (err == FC_OK && !cached) {
        /* Between these two calls, allocations come from the shared arena. */
        const struct fc_ld_cache_mark saved = fc_ld_cache_enter(ld);
        err = add_to_cache(ld, *context, key, term);
        fc_ld_cache_leave(ld, saved);
        cached = (*context)->cached; /* the entry just added */
    }
    if (err != FC_OK || !cached)
        return err;

    *context = cached->result;
    for (const struct fc_ld_name *url = cached->unknown; url && err == FC_OK; url = url->next) {
        err = fc_ld_spend(ld, 1 + url->iri.len / REPORTED_BYTES_PER_STEP);
        if (err == FC_OK)
            err = ld->lossless->unknown(ld->lossless->ctx, url->iri);
    }
    return err;
}

enum fc_err fc_ld_cache_apply_scoped(struct fc_ld *ld, const struct fc_ld_term *term,
                                     unsigned flags, struct fc_ld_context **context)
{
    const struct fc_ld_cached key = {.local = term->context, .flags = flags};
    return apply_cached(ld, &key, term, context);
}

/* Each item of a list is cached by itself, so that lists share the work on their common start. */
enum fc_err fc_ld_cache_apply_embedded(struct fc_ld *ld, const struct fc_json_view *local,
                                       struct fc_ld_context **context)
{
    struct fc_json_view single;
    /* The caller's callback sees every "@context", even if contexts are ignored. */
    enum fc_err err = ld->lossless->context(ld->lossless->ctx, local);
    for (const struct fc_json_view *item = fc_ld_as_list(local, &single);
         item && err == FC_OK && !ld->lossless->ignore_contexts; item = item->next) {
        struct fc_ld_cached key = {.local = item};
        if (item->kind == FC_JSON_TEXT)
            key.source = item->text;
        else if (item->kind == FC_JSON_OBJECT)
            key.source = fc_span(item->at, item->source_len);
        else if (item->kind == FC_JSON_NULL)
            key.source = fc_span_str("null");
        else
            continue;
        err = apply_cached(ld, &key, nullptr, context);
    }
    return err;
}
