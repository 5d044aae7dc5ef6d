/* The cache of the inline context of a node list (incremental.c). The entries of a catalogue start
 * with the same table of prefixes, and each entry gets a reader of its own. So every thread keeps
 * the context that it compiled last, for its next reader (thread_context.c).
 *
 * A context is kept only if it depends on nothing but its text. To find that out, it is compiled by
 * a reader whose callbacks all fail. Documents never change the compiled context, because they work
 * in a child of it. */
#include <stdlib.h>

#include "store/rdf/jsonld/reader.h"

enum { CACHED_TEXT_BYTES_MAX = 16 * 1024 };

static enum fc_err refuse_load(void *, struct fc_span, struct fc_buf *)
{
    return FC_E_DENIED;
}

static enum fc_err refuse_warning(void *, const struct fc_ld_odd *)
{
    return FC_E_DENIED;
}

static enum fc_err refuse_reference(void *, struct fc_span, struct fc_span, const uint8_t *,
                                    struct fc_buf *)
{
    return FC_E_DENIED;
}

/* Sets `cached->context` and `cached->steps`, unless the context cannot be cached. */
static void apply_text(struct fc_ld *compiler, struct fc_ld_inline_context *cached)
{
    const struct fc_span text = fc_span(cached->text, cached->len), no_base = fc_span("", 0);
    const struct fc_json_view *local;
    struct fc_ld_context *context;
    fc_ld_begin_document(compiler, text);
    const uint64_t budget = compiler->steps_left;
    if (fc_ld_parse_json(compiler, text, nullptr, &local) != FC_OK ||
        fc_ld_context_apply(compiler, compiler->empty_context, local, no_base, 0, &context) !=
            FC_OK)
        return;
    /* Documents would write to `previous`. A scoped context is compiled only where it is used, and
     * its warnings need positions in the document. */
    if (context->previous || context->has_scoped_terms)
        return;

    context->outer = nullptr; /* the empty context, which goes with the compiler */
    cached->context = context;
    cached->steps = budget - compiler->steps_left;
    cached->arena = compiler->arena;
    compiler->arena = (struct fc_arena){};
}

/* Returns NULL if memory runs out. */
static struct fc_ld_inline_context *compile(struct fc_span text)
{
    static const struct fc_ld_options options = {
        .load = refuse_load, .odd = refuse_warning, .resolve = refuse_reference};
    struct fc_ld *compiler;
    struct fc_ld_inline_context *cached = calloc(1, sizeof *cached + text.len);
    if (!cached || fc_ld_create(&options, &compiler) != FC_OK) {
        free(cached);
        return nullptr;
    }
    cached->len = text.len;
    memcpy(cached->text, text.data, text.len);
    apply_text(compiler, cached);
    fc_ld_destroy(compiler);
    return cached;
}

/* Whether the reader's options are those that `compile` assumes. */
static bool has_default_options(const struct fc_ld *ld)
{
    return fc_ld_is_lenient(ld) && !ld->options.mode_1_0 && ld->options.base.len == 0 &&
           ld->options.context.len == 0;
}

enum fc_err fc_ld_inline_context_find(struct fc_ld *ld, struct fc_span text,
                                      struct fc_ld_context **context)
{
    *context = nullptr;
    if (text.len == 0 || text.len > CACHED_TEXT_BYTES_MAX || text.data[0] != '{' ||
        !has_default_options(ld))
        return FC_OK;

    struct fc_ld_inline_context *cached =
        ld->inline_context ? ld->inline_context : fc_ld_thread_context_take();
    if (!cached || !fc_span_eq(fc_span(cached->text, cached->len), text)) {
        fc_ld_inline_context_destroy(cached);
        cached = compile(text);
    }
    ld->inline_context = cached;
    if (!cached)
        return FC_E_NOMEM;
    if (!cached->context)
        return FC_OK;

    *context = fc_ld_context_derive(ld, cached->context);
    if (!*context)
        return fc_ld_no_memory(ld);
    (*context)->ready = true;
    /* Whether a document stays within its budget must not depend on the documents before it. */
    return fc_ld_spend(ld, cached->steps);
}
