/* Context Processing (JSON-LD 1.1 API, 4.1): applies a "local" context, the JSON value of an
 * "@context", to the "active" context, and gives a new active context. Terms are not copied: each
 * result has only its own terms, and points to the context that it derives from.
 *
 * There are two arenas. `ld->arena` is cleared after each document, and `ld->shared` is kept.
 * Remote contexts are large and used by many documents, so they are compiled only once, into the
 * shared arena. A document must not use a shared context directly, because its lookups would leave
 * pointers to the document in that context's cache. Instead, the document gets a child context in
 * its own arena, which adds no definitions. The child's `shared_twin` points to the shared context.
 *
 * If the active context has a twin, the next remote context is applied to the twin, and that result
 * is shared too. In ["URL1", "URL2", {...}, "URL3"], the first two are compiled once for all
 * documents. The inline object gives a context without a twin, so it and URL3 are compiled each
 * time.
 *
 * In lenient mode, fc_ld_warn reports a problem and returns FC_OK; in strict mode it fails.
 * fc_ld_fail fails in both. fc_ld_spend charges "steps" to the document's work budget. */

#include "store/rdf/graph/iri.h"
#include "store/rdf/jsonld/reader.h"

/* A context's entries that are not term definitions. Those from @import are the defaults. */
struct settings {
    const struct fc_json_view *by_keyword[FC_LD_KEYWORDS];
    const struct fc_json_view *imported; /* the context named by @import, or NULL */
};

/* The remote contexts that led to the current one. */
struct remote_chain {
    const struct remote_chain *parent;
    struct fc_span url;
    unsigned depth;
};

/* The parameters of context processing. */
struct params {
    struct fc_span base_url;
    /* FC_LD_OVERRIDE allows protected terms to be redefined. FC_LD_NO_PROPAGATE limits the result
     * to the current node, so that nested nodes do not inherit it. */
    unsigned flags;
    bool validate_only;                /* a term's scoped context is being checked, not used */
    const struct remote_chain *remote; /* NULL outside remote contexts */
};

static enum fc_err apply_context(struct fc_ld *ld, struct fc_ld_context *active,
                                 const struct fc_json_view *local, const struct params *params,
                                 struct fc_ld_context **result);

/* Creates a context that inherits everything from `from`. */
static enum fc_err derive_context(struct fc_ld *ld, struct fc_ld_context *from,
                                  struct fc_ld_context **out)
{
    enum { DERIVE_STEPS = 4 };
    *out = fc_ld_context_derive(ld, from);
    if (!*out)
        return fc_ld_no_memory(ld);
    return fc_ld_spend(ld, DERIVE_STEPS);
}

/* Resolves a reference against `base`. The result is in the current arena. */
static enum fc_err resolve_iri(struct fc_ld *ld, struct fc_span base, struct fc_span text,
                               struct fc_span *out)
{
    fc_buf_clear(&ld->buf);
    fc_iri_resolve(base, text, &ld->buf);
    enum fc_err err = fc_buf_check(&ld->buf);
    if (err != FC_OK)
        return err;
    return fc_ld_concat(ld, fc_buf_span(&ld->buf), fc_span("", 0), out); /* copies it */
}

/* Returns the shared context that `active` equals, or NULL. Nothing is returned while we are
 * already building in the shared arena, or if `active` must later revert to a previous context. */
static struct fc_ld_context *shared_twin_of(const struct fc_ld *ld, struct fc_ld_context *active)
{
    return ld->current_arena == &ld->arena && !active->previous ? active->shared_twin : nullptr;
}

/* Finds the result of applying `local`, which is identified by its address, to `active`. Sets
 * `*context` to NULL if it is not cached. */
static enum fc_err find_cached(struct fc_ld *ld, const struct fc_ld_context *active,
                               const struct fc_json_view *local, unsigned flags,
                               struct fc_ld_context **context)
{
    const struct fc_ld_applied *cached = active->applied;
    uint64_t steps = 1;
    for (; cached && (cached->local != local || cached->flags != flags); steps++)
        cached = cached->next;
    *context = cached ? cached->context : nullptr;
    return fc_ld_spend(ld, steps);
}

/* Remembers a result for find_cached, in the current arena. */
static enum fc_err cache_result(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, unsigned flags,
                                struct fc_ld_context *context)
{
    struct fc_ld_applied *cached = fc_ld_alloc(ld, sizeof *cached);
    if (!cached)
        return fc_ld_no_memory(ld);
    *cached = (struct fc_ld_applied){active->applied, local, flags, context};
    active->applied = cached;
    return FC_OK;
}

/* Applies a remote context to a shared one. The result is kept in the shared arena for all
 * documents. */
static enum fc_err compile_shared(struct fc_ld *ld, struct fc_ld_context *shared,
                                  const struct fc_json_view *local, const struct params *params,
                                  struct fc_ld_context **result)
{
    enum fc_err err = find_cached(ld, shared, local, params->flags, result);
    if (err != FC_OK || *result)
        return err;
    ld->current_arena = &ld->shared;
    err = apply_context(ld, shared, local, params, result);
    if (err == FC_OK)
        err = cache_result(ld, shared, local, params->flags, *result);
    ld->current_arena = &ld->arena;
    return err;
}

/* Handles the error `err` in a remote context. Lenient mode passes it to the warning callback
 * (`options.odd`), so that the document is still read. Strict mode returns it. */
static enum fc_err skip_remote_context(struct fc_ld *ld, const struct fc_json_view *local,
                                       enum fc_err err, const char *message)
{
    const struct fc_ld_odd warning = {FC_LD_REMOTE_CONTEXT, local->text, local->at, message,
                                      fc_span("", 0)};
    if (!fc_ld_is_lenient(ld))
        return err;
    ld->error = (struct fc_ld_fault){};
    return ld->options.odd(ld->options.ctx, &warning);
}

/* Applies a loaded remote context. If `active` has a shared twin, the context is compiled on top of
 * the twin, or found there from an earlier document. `*result` is then this document's own child of
 * the shared result. Without a twin, the context is applied directly to `active`. */
static enum fc_err apply_loaded(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_ld_document *document, const struct params *params,
                                struct fc_ld_context **result)
{
    struct fc_ld_context *shared = shared_twin_of(ld, active), *compiled = nullptr;
    enum fc_err err = FC_OK;
    if (shared)
        err = compile_shared(ld, shared, document->context, params, &compiled);
    if (err != FC_OK)
        return err;
    if (!compiled)
        return apply_context(ld, active, document->context, params, result);

    err = derive_context(ld, compiled, result);
    if (err == FC_OK)
        (*result)->shared_twin = compiled;
    return err;
}

/* Applies the remote context whose URL is the string `local`. */
static enum fc_err apply_remote(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, const struct params *params,
                                struct fc_ld_context **result)
{
    struct remote_chain link = {.parent = params->remote,
                                .depth = params->remote ? params->remote->depth + 1 : 1};
    struct fc_ld_document *document;
    bool is_unresolvable = params->base_url.len == 0 && !fc_iri_is_absolute(local->text);
    if (is_unresolvable)
        return fc_ld_fail(ld, FC_LD_LOADING_DOCUMENT, local->text, local->at,
                          "the context URL is relative: specify --base");

    enum fc_err err = resolve_iri(ld, params->base_url, local->text, &link.url);
    *result = active;

    /* A scoped context may refer to the context that defines it, so validation just stops at a
     * cycle. Otherwise JSON-LD 1.0 has its own error for a cycle, and in 1.1 it ends at the depth
     * limit. */
    for (const struct remote_chain *earlier = params->remote; earlier && err == FC_OK;
         earlier = earlier->parent) {
        bool is_cycle = fc_span_eq(earlier->url, link.url);
        if (is_cycle && params->validate_only)
            return FC_OK;
        if (is_cycle && ld->options.mode_1_0)
            return fc_ld_fail(ld, FC_LD_RECURSIVE_CONTEXT, local->text, local->at,
                              "this context includes itself");
    }
    if (err == FC_OK && link.depth > FC_LD_CONTEXTS_MAX)
        return fc_ld_fail(ld, FC_LD_CONTEXT_OVERFLOW, local->text, local->at,
                          "the chain of remote contexts is too long");

    if (err == FC_OK)
        err = fc_ld_load_remote(ld, link.url, local, &document);
    /* An unknown URL has been reported by fc_ld_load_remote, and leaves the context unchanged. */
    if (err != FC_OK || document->missing)
        return err;
    if (!document->context) {
        static const char text[] = "the document at this URL is not a context";
        /* Record the error for strict mode. Lenient mode clears it again, and only warns. */
        err = fc_ld_fail(ld, FC_LD_REMOTE_CONTEXT, local->text, local->at, text);
        return skip_remote_context(ld, local, err, text);
    }

    struct params inner = *params;
    inner.base_url = document->url; /* shared data outlives the input text */
    inner.remote = &link;
    err = apply_loaded(ld, active, document, &inner, result);
    if (err != FC_E_FORMAT)
        return err;
    *result = active;
    return skip_remote_context(ld, local, err,
                               "this context has errors: the document is read without it");
}

/* Sorts the members of `local` into settings and terms. Each term gets a "symbol", a row in the
 * context's table of names, which holds its JSON until define_all compiles it. Later members
 * replace earlier ones. */
static enum fc_err collect_entries(struct fc_ld *ld, struct fc_ld_context *context,
                                   const struct fc_json_view *local, struct settings *settings)
{
    static constexpr unsigned setting_keywords =
        FC_LD_BIT(FC_LD_AT_BASE) | FC_LD_BIT(FC_LD_AT_DIRECTION) | FC_LD_BIT(FC_LD_AT_IMPORT) |
        FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_PROPAGATE) |
        FC_LD_BIT(FC_LD_AT_PROTECTED) | FC_LD_BIT(FC_LD_AT_VERSION) | FC_LD_BIT(FC_LD_AT_VOCAB);
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *member = local->first; member && err == FC_OK;
         member = member->next) {
        enum fc_ld_keyword keyword = fc_ld_keyword(member->name);
        struct fc_ld_symbol *symbol;
        if (keyword && (setting_keywords & FC_LD_BIT(keyword))) {
            settings->by_keyword[keyword] = member;
            continue;
        }
        err = fc_ld_ensure_symbol(ld, context, member->name, member->hash, &symbol);
        if (err != FC_OK)
            break;
        symbol->entry = member;
        symbol->state = FC_LD_PENDING;
    }
    return err;
}

/* Loads the context that "@import" names, and collects its entries. */
static enum fc_err import_context(struct fc_ld *ld, struct fc_ld_context *context,
                                  const struct fc_json_view *reference, const struct params *params,
                                  struct settings *settings)
{
    struct fc_ld_document *document;
    if (reference->kind != FC_JSON_TEXT)
        return fc_ld_warn(ld, FC_LD_IMPORT_VALUE, reference->name, reference->at,
                          "not a URL: ignored");
    struct fc_span url;
    enum fc_err err = resolve_iri(ld, params->base_url, reference->text, &url);
    if (err == FC_OK)
        err = fc_ld_load_remote(ld, url, reference, &document);
    if (err != FC_OK || document->missing)
        return err;

    if (!document->context || document->context->kind != FC_JSON_OBJECT)
        return fc_ld_fail(ld, FC_LD_REMOTE_CONTEXT, reference->text, reference->at,
                          "the document at this URL is not a context that can be imported");
    if (fc_json_view_get(document->context, "@import"))
        return fc_ld_fail(ld, FC_LD_CONTEXT_ENTRY, reference->text, reference->at,
                          "an imported context must not import another context");
    settings->imported = document->context;
    return collect_entries(ld, context, document->context, settings);
}

static bool is_null(const struct fc_json_view *value)
{
    return value && value->kind == FC_JSON_NULL;
}

static enum fc_err set_base(struct fc_ld *ld, struct fc_ld_context *context,
                            const struct fc_json_view *base)
{
    if (base->kind == FC_JSON_NULL) {
        context->base = fc_span(nullptr, 0);
        return FC_OK;
    }
    bool is_string = base->kind == FC_JSON_TEXT;
    if (!is_string || (!fc_iri_is_absolute(base->text) && !context->base.data))
        return fc_ld_warn(ld, FC_LD_BASE_IRI, base->name, base->at,
                          is_string ? "relative, and there is no base IRI: ignored"
                                    : "expected an IRI or null: ignored");
    return resolve_iri(ld, context->base, base->text, &context->base);
}

static enum fc_err set_vocab(struct fc_ld *ld, struct fc_ld_context *context,
                             const struct fc_json_view *vocab)
{
    struct fc_ld_iri iri = {};
    if (vocab->kind == FC_JSON_NULL) {
        context->vocab = fc_span(nullptr, 0);
        return FC_OK;
    }

    /* JSON-LD 1.0 requires an absolute IRI or a blank node id. JSON-LD 1.1 also allows a term, a
     * compact IRI or a relative reference. */
    bool usable = vocab->kind == FC_JSON_TEXT, relative = false;
    if (usable && ld->options.mode_1_0 && !fc_ld_is_iri(vocab->text) &&
        !fc_ld_is_blank(vocab->text))
        usable = false;
    enum fc_err err = FC_OK;
    if (usable)
        err = fc_ld_expand_name(ld, context, vocab->text, fc_json_view_hash(vocab->text), &iri,
                                &relative);
    if (err == FC_OK && relative)
        err = fc_ld_resolve(ld, context->base, vocab->text, vocab->at, &iri.text);
    if (err != FC_OK)
        return err;

    if (!iri.text.data)
        return fc_ld_warn(ld, FC_LD_VOCAB_MAPPING, vocab->name, vocab->at,
                          "expected an IRI or null: ignored");
    if (iri.text.len > FC_LD_TERM_BYTES_MAX)
        return fc_ld_fail(ld, FC_LD_NO_CODE, vocab->name, vocab->at,
                          "expands to more than 4,096 bytes");
    context->vocab = iri.text;
    return FC_OK;
}

static enum fc_err set_language_and_direction(struct fc_ld *ld, struct fc_ld_context *context,
                                              const struct fc_json_view *language,
                                              const struct fc_json_view *direction)
{
    enum fc_err err = FC_OK;
    if (language && language->kind == FC_JSON_TEXT)
        context->language = language->text;
    else if (is_null(language))
        context->language = fc_span(nullptr, 0);
    else if (language)
        err = fc_ld_warn(ld, FC_LD_DEFAULT_LANGUAGE, language->name, language->at,
                         "expected a language tag or null: ignored");
    if (err != FC_OK || !direction)
        return err;

    if (is_null(direction))
        context->direction = FC_LD_NO_DIRECTION;
    else if (fc_json_view_is(direction, "ltr") || fc_json_view_is(direction, "rtl"))
        context->direction = fc_json_view_is(direction, "ltr") ? FC_LD_LTR : FC_LD_RTL;
    else
        err = fc_ld_warn(ld, FC_LD_BASE_DIRECTION, direction->name, direction->at,
                         "expected \"ltr\", \"rtl\" or null: ignored");
    return err;
}

/* Validates the settings that only control how the context is processed. */
static enum fc_err check_settings(struct fc_ld *ld, const struct settings *settings)
{
    static const enum fc_ld_keyword since_1_1[] = {FC_LD_AT_IMPORT, FC_LD_AT_DIRECTION,
                                                   FC_LD_AT_PROPAGATE};
    const struct fc_json_view *version = settings->by_keyword[FC_LD_AT_VERSION];
    const struct fc_json_view *propagate = settings->by_keyword[FC_LD_AT_PROPAGATE];
    const struct fc_json_view *protect = settings->by_keyword[FC_LD_AT_PROTECTED];
    bool number = version && (version->kind == FC_JSON_REAL || version->kind == FC_JSON_INT);
    enum fc_err err = FC_OK;
    if (version && !(number && fc_json_view_real(version) == 1.1))
        err = fc_ld_warn(ld, FC_LD_VERSION_VALUE, version->name, version->at,
                         "expected 1.1: read as 1.1");
    else if (version && ld->options.mode_1_0)
        err = fc_ld_fail(ld, FC_LD_PROCESSING_MODE, version->name, version->at,
                         "not allowed in JSON-LD 1.0 processing mode");

    for (size_t i = 0; ld->options.mode_1_0 && i < sizeof since_1_1 / sizeof since_1_1[0]; i++) {
        const struct fc_json_view *entry = settings->by_keyword[since_1_1[i]];
        if (err == FC_OK && entry)
            err = fc_ld_warn(ld, FC_LD_CONTEXT_ENTRY, entry->name, entry->at,
                             "requires JSON-LD 1.1: ignored");
    }

    if (err == FC_OK && propagate && propagate->kind != FC_JSON_BOOL)
        err = fc_ld_warn(ld, FC_LD_PROPAGATE_VALUE, propagate->name, propagate->at,
                         "expected true or false: ignored");
    if (err == FC_OK && protect && protect->kind != FC_JSON_BOOL)
        err = fc_ld_warn(ld, FC_LD_PROTECTED_VALUE, protect->name, protect->at,
                         "expected true or false: ignored");
    return err;
}

/* Applies the context-wide settings. */
static enum fc_err apply_settings(struct fc_ld *ld, struct fc_ld_context *context,
                                  const struct settings *settings)
{
    enum fc_err err = check_settings(ld, settings);
    if (err == FC_OK && settings->by_keyword[FC_LD_AT_BASE])
        err = set_base(ld, context, settings->by_keyword[FC_LD_AT_BASE]);
    if (err == FC_OK && settings->by_keyword[FC_LD_AT_VOCAB])
        err = set_vocab(ld, context, settings->by_keyword[FC_LD_AT_VOCAB]);
    if (err == FC_OK)
        err = set_language_and_direction(ld, context, settings->by_keyword[FC_LD_AT_LANGUAGE],
                                         settings->by_keyword[FC_LD_AT_DIRECTION]);
    return err;
}

/* Defines the pending terms in document order, so that the same input gives the same errors. */
static enum fc_err define_all(struct fc_ld *ld, const struct fc_ld_local *target,
                              const struct fc_json_view *local)
{
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *member = local->first; member && err == FC_OK;
         member = member->next) {
        struct fc_ld_symbol *symbol =
            fc_ld_find_own_symbol(target->context, member->name, member->hash);
        if (symbol && symbol->entry)
            err = fc_ld_define_term(ld, target, symbol);
    }
    return err;
}

/* A term's definition may carry a "scoped" context, which is applied only where the term is used.
 * This applies each one once and discards the result, so that its errors are reported even if the
 * term is never used. */
static enum fc_err check_scoped(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct params *params)
{
    struct params inner = {.base_url = params->base_url,
                           .flags = FC_LD_OVERRIDE,
                           .validate_only = true,
                           .remote = params->remote};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < context->symbols.index.count && err == FC_OK; i++) {
        const struct fc_ld_symbol *symbol = context->symbols.items[i];
        struct fc_ld_context *unused;
        /* A symbol without an `entry` was only looked up here, and is defined elsewhere or not at
         * all. */
        if (!symbol->entry || !symbol->term || !symbol->term->context)
            continue;
        err = apply_context(ld, context, symbol->term->context, &inner, &unused);
        if (err == FC_E_FORMAT)
            ld->error.code = FC_LD_SCOPED_CONTEXT;
    }
    return err;
}

/* Applies a context that is a JSON object: first its settings, then its terms. Its own entries
 * override those from @import. */
static enum fc_err apply_object(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, const struct params *params,
                                struct fc_ld_context **result)
{
    struct settings settings = {{0}};
    const struct fc_json_view *import_url = fc_json_view_get(local, "@import");
    enum fc_err err = derive_context(ld, active, result);
    struct fc_ld_context *context = *result;
    if (err == FC_OK && import_url && !ld->options.mode_1_0)
        err = import_context(ld, context, import_url, params, &settings);
    if (err == FC_OK)
        err = collect_entries(ld, context, local, &settings);
    if (params->remote)
        settings.by_keyword[FC_LD_AT_BASE] = nullptr; /* a remote context cannot set the base */
    if (err == FC_OK)
        err = apply_settings(ld, context, &settings);

    const struct fc_json_view *protect = settings.by_keyword[FC_LD_AT_PROTECTED];
    struct fc_ld_local target = {.context = context,
                                 .base_url = params->base_url,
                                 .protect =
                                     protect && protect->kind == FC_JSON_BOOL && protect->truth,
                                 .override = params->flags & FC_LD_OVERRIDE};
    if (err == FC_OK && settings.imported)
        err = define_all(ld, &target, settings.imported);
    if (err == FC_OK)
        err = define_all(ld, &target, local);

    if (err == FC_OK && context->has_scoped_terms && !fc_ld_is_lenient(ld))
        err = check_scoped(ld, context, params);
    return err;
}

/* A null context resets everything except the document's base IRI. */
static enum fc_err apply_null(struct fc_ld *ld, struct fc_ld_context *active,
                              const struct fc_json_view *local, const struct params *params,
                              struct fc_ld_context **result)
{
    *result = active;
    if (active->protected_count > 0 && !(params->flags & FC_LD_OVERRIDE))
        return fc_ld_warn(ld, FC_LD_CONTEXT_NULLIFICATION, fc_span_str("@context"), local->at,
                          "null cannot clear protected terms: they stay defined");
    enum fc_err err = derive_context(ld, ld->empty_context, result);
    if (err != FC_OK)
        return err;
    (*result)->shared_twin = ld->empty_context;
    if (params->flags & FC_LD_NO_PROPAGATE)
        (*result)->previous = active;
    return FC_OK;
}

static enum fc_err apply_one(struct fc_ld *ld, struct fc_ld_context *active,
                             const struct fc_json_view *local, const struct params *params,
                             struct fc_ld_context **result)
{
    *result = active;
    if (local->kind == FC_JSON_NULL)
        return apply_null(ld, active, local, params, result);
    if (local->kind == FC_JSON_TEXT)
        return apply_remote(ld, active, local, params, result);
    if (local->kind == FC_JSON_OBJECT)
        return apply_object(ld, active, local, params, result);
    return fc_ld_warn(ld, FC_LD_LOCAL_CONTEXT, fc_span_str("@context"), local->at,
                      "expected an object or a URL: ignored");
}

/* Applies one context or a list of them. */
static enum fc_err apply_context(struct fc_ld *ld, struct fc_ld_context *active,
                                 const struct fc_json_view *local,
                                 const struct params *outer_params, struct fc_ld_context **result)
{
    struct params params = *outer_params;
    struct fc_json_view single;
    const struct fc_json_view *propagate = fc_json_view_get(local, "@propagate");
    enum fc_err err = FC_OK;
    *result = active;
    if (propagate && propagate->kind == FC_JSON_BOOL && !ld->options.mode_1_0) {
        if (propagate->truth)
            params.flags &= ~(unsigned)FC_LD_NO_PROPAGATE;
        else
            params.flags |= FC_LD_NO_PROPAGATE;
    }
    if (local->kind == FC_JSON_ARRAY && local->count > FC_LD_CONTEXTS_MAX)
        return fc_ld_fail(ld, FC_LD_CONTEXT_OVERFLOW, fc_span_str("@context"), local->at,
                          "more than 64 contexts in a list");

    /* For a context that does not propagate, remember what nested nodes revert to. If several are
     * applied in a row, that is the context before the first. */
    if ((params.flags & FC_LD_NO_PROPAGATE) && !active->previous) {
        *result = fc_ld_context_derive(ld, active);
        if (!*result)
            return fc_ld_no_memory(ld);
        (*result)->previous = active;
    }

    for (const struct fc_json_view *item = fc_ld_as_list(local, &single); item && err == FC_OK;
         item = item->next)
        err = apply_one(ld, *result, item, &params, result);
    return err;
}

enum fc_err fc_ld_context_apply(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, struct fc_span base_url,
                                unsigned flags, struct fc_ld_context **result)
{
    struct params params = {.base_url = base_url, .flags = flags};
    enum fc_err err = apply_context(ld, active, local, &params, result);
    if (err == FC_OK && *result != active)
        (*result)->ready = true; /* complete, so lookups may now be cached in it */
    return err;
}

enum fc_err fc_ld_context_apply_scoped(struct fc_ld *ld, struct fc_ld_context *active,
                                       const struct fc_ld_term *term, unsigned flags,
                                       struct fc_ld_context **result)
{
    struct fc_ld_context *cached;
    enum fc_err err = find_cached(ld, active, term->context, flags, &cached);
    if (err != FC_OK || cached) {
        *result = cached;
        return err;
    }
    err = fc_ld_context_apply(ld, active, term->context, term->base_url, flags, result);
    if (err != FC_OK)
        return err;
    return cache_result(ld, active, term->context, flags, *result);
}

enum fc_err fc_ld_context_from_text(struct fc_ld *ld, struct fc_span text,
                                    struct fc_ld_context **result,
                                    const struct fc_json_view **parsed)
{
    const struct fc_json_view *wrapped;
    struct fc_error error;
    enum fc_err err = derive_context(ld, ld->empty_context, result);
    if (err != FC_OK)
        return err;
    (*result)->shared_twin = ld->empty_context;
    (*result)->ready = true;
    if (text.len == 0)
        return FC_OK;

    err = fc_json_view_read(ld->current_arena, text, nullptr, parsed, &error);
    if (err == FC_E_JSON)
        return fc_ld_fail(ld, FC_LD_LOCAL_CONTEXT, fc_span_str("@context"), nullptr, error.text);
    if (err != FC_OK)
        return err;
    wrapped = fc_json_view_get(*parsed, "@context");
    if (wrapped)
        *parsed = wrapped;
    return fc_ld_context_apply(ld, *result, *parsed, ld->options.base, 0, result);
}

enum fc_err fc_ld_context_initial(struct fc_ld *ld, struct fc_ld_context **result)
{
    const struct fc_json_view *parsed;
    return fc_ld_context_from_text(ld, ld->options.context, result, &parsed);
}
