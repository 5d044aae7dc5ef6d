/* Context Processing (API, 4.1). A list of contexts becomes a chain: each link has its own terms
 * and points to the previous one. */

#include "store/rdf/graph/iri.h"
#include "store/rdf/jsonld/reader.h"

struct fc_ld_entries { /* a context's entries by keyword, with those from @import as defaults */
    const struct fc_json_view *is[FC_LD_KEYWORDS];
    const struct fc_json_view *imported; /* NULL: no @import */
};

/* The remote contexts that led to the current one. */
struct remote {
    const struct remote *before;
    struct fc_span address;
    unsigned depth;
};
struct taking { /* how a context is processed */
    struct fc_span base_url;
    unsigned how;
    bool checking; /* validate only: a term's scoped context */
    const struct remote *remote;
};

static enum fc_err apply(struct fc_ld *ld, struct fc_ld_context *active,
                         const struct fc_json_view *local, const struct taking *taking,
                         struct fc_ld_context **result);

static enum fc_err derive(struct fc_ld *ld, struct fc_ld_context *from, struct fc_ld_context **out)
{
    *out = fc_ld_context_derive(ld, from);
    if (!*out)
        return fc_ld_no_memory(ld) == FC_E_BOUND ? FC_E_BOUND : FC_E_NOMEM;
    return fc_ld_spend(ld, 4);
}

/* A reference resolved against `base`, in the current arena. */
static enum fc_err resolve(struct fc_ld *ld, struct fc_span base, struct fc_span text,
                           struct fc_span *out)
{
    fc_buf_clear(&ld->buf);
    fc_iri_resolve(base, text, &ld->buf);
    enum fc_err err = fc_buf_check(&ld->buf);
    return err == FC_OK ? fc_ld_join(ld, fc_buf_span(&ld->buf), fc_span("", 0), out) : err;
}

/* -- remote contexts --------------------------------------------------------------------------- */

/* The shared context that `active` equals, if any. Applying a remote context to it gives a result
 * that can be shared too. */
static struct fc_ld_context *shared_of(const struct fc_ld *ld, struct fc_ld_context *active)
{
    return ld->into == &ld->arena && !active->previous ? active->stands_for : NULL;
}

/* `*context` is NULL if it is not cached yet. */
static enum fc_err find_made(struct fc_ld *ld, const struct fc_ld_context *active,
                             const struct fc_json_view *local, unsigned how,
                             struct fc_ld_context **context)
{
    const struct fc_ld_made *made = active->made;
    uint64_t steps = 1;
    for (; made && (made->local != local || made->how != how); steps++)
        made = made->next;
    *context = made ? made->context : NULL;
    return fc_ld_spend(ld, steps);
}

/* Allocates in the current arena. */
static enum fc_err keep_made(struct fc_ld *ld, struct fc_ld_context *active,
                             const struct fc_json_view *local, unsigned how,
                             struct fc_ld_context *context)
{
    struct fc_ld_made *made = fc_ld_new(ld, sizeof *made);
    if (!made)
        return fc_ld_no_memory(ld);
    *made = (struct fc_ld_made){active->made, local, how, context};
    active->made = made;
    return FC_OK;
}

/* Compiles it once for all documents. */
static enum fc_err compile(struct fc_ld *ld, struct fc_ld_context *shared,
                           const struct fc_json_view *local, const struct taking *taking,
                           struct fc_ld_context **made)
{
    enum fc_err err = find_made(ld, shared, local, taking->how, made);
    if (err != FC_OK || *made)
        return err;
    ld->into = &ld->shared;
    err = apply(ld, shared, local, taking, made);
    if (err == FC_OK)
        err = keep_made(ld, shared, local, taking->how, *made);
    ld->into = &ld->arena;
    return err;
}

/* In lenient mode, an error in a remote context must not reject the document. In strict mode, `err`
 * is returned. */
static enum fc_err do_without(struct fc_ld *ld, const struct fc_json_view *local, enum fc_err err,
                              const char *text)
{
    const struct fc_ld_odd odd = {FC_LD_REMOTE_CONTEXT, local->text, local->at, text,
                                  fc_span("", 0)};
    if (!ld->options.odd)
        return err;
    ld->fault = (struct fc_ld_fault){0};
    return ld->options.odd(ld->options.ctx, &odd);
}

static enum fc_err apply_loaded(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_ld_document *document, const struct taking *taking,
                                struct fc_ld_context **result)
{
    struct fc_ld_context *shared = shared_of(ld, active), *made = NULL;
    enum fc_err err = shared ? compile(ld, shared, document->context, taking, &made) : FC_OK;
    if (err != FC_OK || !made)
        return err != FC_OK ? err : apply(ld, active, document->context, taking, result);
    err = derive(ld, made, result);
    if (err == FC_OK)
        (*result)->stands_for = made;
    return err;
}

static enum fc_err apply_remote(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, const struct taking *taking,
                                struct fc_ld_context **result)
{
    struct remote here = {.before = taking->remote,
                          .depth = taking->remote ? taking->remote->depth + 1 : 1};
    struct fc_ld_document *document;
    bool nowhere = taking->base_url.len == 0 && !fc_iri_is_absolute(local->text);
    if (nowhere)
        return fc_ld_refuse(ld, FC_LD_LOADING_DOCUMENT, local->text, local->at,
                            "the context URL is relative: specify --base");
    enum fc_err err = resolve(ld, taking->base_url, local->text, &here.address);
    *result = active;
    for (const struct remote *r = taking->remote; r && err == FC_OK; r = r->before) {
        bool again = fc_span_eq(r->address, here.address);
        if (again && taking->checking)
            return FC_OK;
        if (again && ld->options.mode_1_0)
            return fc_ld_refuse(ld, FC_LD_RECURSIVE_CONTEXT, local->text, local->at,
                                "this context includes itself");
    }
    if (err == FC_OK && here.depth > FC_LD_CONTEXTS_MAX)
        return fc_ld_refuse(ld, FC_LD_CONTEXT_OVERFLOW, local->text, local->at,
                            "the chain of remote contexts is too long");
    if (err == FC_OK)
        err = fc_ld_load(ld, here.address, local, &document);
    if (err != FC_OK || document->missing)
        return err;
    if (!document->context) {
        static const char text[] = "the document at this URL is not a context";
        err = fc_ld_refuse(ld, FC_LD_REMOTE_CONTEXT, local->text, local->at, text);
        return do_without(ld, local, err, text);
    }
    struct taking inner = *taking;
    inner.base_url = document->address; /* shared data outlives the input text */
    inner.remote = &here;
    err = apply_loaded(ld, active, document, &inner, result);
    if (err != FC_E_FORMAT)
        return err;
    *result = active;
    return do_without(ld, local, err, "this context has errors: the document is read without it");
}

/* -- one context ------------------------------------------------------------------------------- */

/* Adds a context's entries; later ones replace earlier ones. */
static enum fc_err enter(struct fc_ld *ld, struct fc_ld_context *context,
                         const struct fc_json_view *local, struct fc_ld_entries *entries)
{
    static const unsigned about = FC_LD_BIT(FC_LD_AT_BASE) | FC_LD_BIT(FC_LD_AT_DIRECTION) |
                                  FC_LD_BIT(FC_LD_AT_IMPORT) | FC_LD_BIT(FC_LD_AT_LANGUAGE) |
                                  FC_LD_BIT(FC_LD_AT_PROPAGATE) | FC_LD_BIT(FC_LD_AT_PROTECTED) |
                                  FC_LD_BIT(FC_LD_AT_VERSION) | FC_LD_BIT(FC_LD_AT_VOCAB);
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *m = local->first; m && err == FC_OK; m = m->next) {
        enum fc_ld_keyword keyword = fc_ld_keyword(m->name);
        struct fc_ld_word *word;
        if (keyword && (about & FC_LD_BIT(keyword))) {
            entries->is[keyword] = m;
            continue;
        }
        err = fc_ld_word(ld, context, m->name, m->hash, &word);
        if (err != FC_OK)
            break;
        word->entry = m;
        word->state = FC_LD_PENDING;
    }
    return err;
}

static enum fc_err import(struct fc_ld *ld, struct fc_ld_context *context,
                          const struct fc_json_view *at, const struct taking *taking,
                          struct fc_ld_entries *entries)
{
    struct fc_ld_document *document;
    if (at->kind != FC_JSON_TEXT)
        return fc_ld_odd(ld, FC_LD_IMPORT_VALUE, at->name, at->at, "not a URL: ignored");
    struct fc_span address;
    enum fc_err err = resolve(ld, taking->base_url, at->text, &address);
    if (err == FC_OK)
        err = fc_ld_load(ld, address, at, &document);
    if (err != FC_OK || document->missing)
        return err;
    if (!document->context || document->context->kind != FC_JSON_OBJECT)
        return fc_ld_refuse(ld, FC_LD_REMOTE_CONTEXT, at->text, at->at,
                            "the document at this URL is not a context that can be imported");
    if (fc_json_view_get(document->context, "@import"))
        return fc_ld_refuse(ld, FC_LD_CONTEXT_ENTRY, at->text, at->at,
                            "an imported context must not import another context");
    entries->imported = document->context;
    return enter(ld, context, document->context, entries);
}

/* Validates a scoped context, so that errors are reported even before it is used. */
static enum fc_err check_scoped(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct taking *taking)
{
    struct taking inner = {taking->base_url, FC_LD_OVERRIDE, true, taking->remote};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < context->words.index.count && err == FC_OK; i++) {
        const struct fc_ld_word *word = context->words.items[i];
        struct fc_ld_context *unused;
        if (!word->entry || !word->term || !word->term->context)
            continue;
        err = apply(ld, context, word->term->context, &inner, &unused);
        if (err == FC_E_FORMAT)
            ld->fault.code = FC_LD_SCOPED_CONTEXT;
    }
    return err;
}

/* In document order, so that the same input gives the same errors. */
static enum fc_err define_all(struct fc_ld *ld, const struct fc_ld_local *here,
                              const struct fc_json_view *local)
{
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *m = local->first; m && err == FC_OK; m = m->next) {
        struct fc_ld_word *word = fc_ld_word_here(here->context, m->name, m->hash);
        if (word && word->entry)
            err = fc_ld_define(ld, here, word);
    }
    return err;
}

/* Context-wide settings: @base, @vocab, @language, @direction. */

static bool is_null(const struct fc_json_view *value)
{
    return value && value->kind == FC_JSON_NULL;
}

static enum fc_err set_base(struct fc_ld *ld, struct fc_ld_context *context,
                            const struct fc_json_view *base)
{
    if (base->kind == FC_JSON_NULL) {
        context->base = fc_span(NULL, 0);
        return FC_OK;
    }
    bool text = base->kind == FC_JSON_TEXT;
    if (!text || (!fc_iri_is_absolute(base->text) && !context->base.data))
        return fc_ld_odd(ld, FC_LD_BASE_IRI, base->name, base->at,
                         text ? "relative, and there is no base IRI: ignored"
                              : "expected an IRI or null: ignored");
    return resolve(ld, context->base, base->text, &context->base);
}

static enum fc_err set_vocab(struct fc_ld *ld, struct fc_ld_context *context,
                             const struct fc_json_view *vocab)
{
    struct fc_ld_iri iri = {0};
    if (vocab->kind == FC_JSON_NULL) {
        context->vocab = fc_span(NULL, 0);
        return FC_OK;
    }
    bool text = vocab->kind == FC_JSON_TEXT, relative = false;
    if (text && ld->options.mode_1_0 && !fc_ld_is_iri(vocab->text) && !fc_ld_is_blank(vocab->text))
        text = false;
    enum fc_err err = text ? fc_ld_expand_name(ld, context, vocab->text,
                                               fc_json_view_hash(vocab->text), &iri, &relative)
                           : FC_OK;
    if (err == FC_OK && relative)
        err = fc_ld_resolve(ld, context->base, vocab->text, vocab->at, &iri.text);
    if (err != FC_OK)
        return err;
    if (!iri.text.data)
        return fc_ld_odd(ld, FC_LD_VOCAB_MAPPING, vocab->name, vocab->at,
                         "expected an IRI or null: ignored");
    if (iri.text.len > FC_LD_TERM_BYTES_MAX)
        return fc_ld_refuse(ld, FC_LD_NO_FAULT, vocab->name, vocab->at,
                            "expands to more than 4,096 bytes");
    context->vocab = iri.text;
    return FC_OK;
}

static enum fc_err set_language(struct fc_ld *ld, struct fc_ld_context *context,
                                const struct fc_json_view *language,
                                const struct fc_json_view *direction)
{
    enum fc_err err = FC_OK;
    if (language && language->kind == FC_JSON_TEXT)
        context->language = language->text;
    else if (is_null(language))
        context->language = fc_span(NULL, 0);
    else if (language)
        err = fc_ld_odd(ld, FC_LD_DEFAULT_LANGUAGE, language->name, language->at,
                        "expected a language tag or null: ignored");
    if (err != FC_OK || !direction)
        return err;
    if (is_null(direction))
        context->direction = FC_LD_UNSAID;
    else if (fc_json_view_is(direction, "ltr") || fc_json_view_is(direction, "rtl"))
        context->direction = fc_json_view_is(direction, "ltr") ? FC_LD_LTR : FC_LD_RTL;
    else
        err = fc_ld_odd(ld, FC_LD_BASE_DIRECTION, direction->name, direction->at,
                        "expected \"ltr\", \"rtl\" or null: ignored");
    return err;
}

/* The entries that only control how the context is processed. */
static enum fc_err check_entries(struct fc_ld *ld, const struct fc_ld_entries *entries)
{
    static const enum fc_ld_keyword modern[] = {FC_LD_AT_IMPORT, FC_LD_AT_DIRECTION,
                                                FC_LD_AT_PROPAGATE};
    const struct fc_json_view *version = entries->is[FC_LD_AT_VERSION];
    const struct fc_json_view *propagate = entries->is[FC_LD_AT_PROPAGATE];
    const struct fc_json_view *protect = entries->is[FC_LD_AT_PROTECTED];
    bool number = version && (version->kind == FC_JSON_REAL || version->kind == FC_JSON_INT);
    enum fc_err err = FC_OK;
    if (version && !(number && fc_json_view_real(version) == 1.1))
        err = fc_ld_odd(ld, FC_LD_VERSION_VALUE, version->name, version->at,
                        "expected 1.1: read as 1.1");
    else if (version && ld->options.mode_1_0)
        err = fc_ld_refuse(ld, FC_LD_PROCESSING_MODE, version->name, version->at,
                           "not allowed in JSON-LD 1.0 processing mode");
    for (size_t i = 0; ld->options.mode_1_0 && i < 3 && err == FC_OK; i++)
        if (entries->is[modern[i]])
            err = fc_ld_odd(ld, FC_LD_CONTEXT_ENTRY, entries->is[modern[i]]->name,
                            entries->is[modern[i]]->at, "requires JSON-LD 1.1: ignored");
    if (err == FC_OK && propagate && propagate->kind != FC_JSON_BOOL)
        err = fc_ld_odd(ld, FC_LD_PROPAGATE_VALUE, propagate->name, propagate->at,
                        "expected true or false: ignored");
    if (err == FC_OK && protect && protect->kind != FC_JSON_BOOL)
        err = fc_ld_odd(ld, FC_LD_PROTECTED_VALUE, protect->name, protect->at,
                        "expected true or false: ignored");
    return err;
}

/* Applies the context-wide settings. */
static enum fc_err ld_set(struct fc_ld *ld, struct fc_ld_context *context,
                          const struct fc_ld_entries *entries)
{
    enum fc_err err = check_entries(ld, entries);
    if (err == FC_OK && entries->is[FC_LD_AT_BASE])
        err = set_base(ld, context, entries->is[FC_LD_AT_BASE]);
    if (err == FC_OK && entries->is[FC_LD_AT_VOCAB])
        err = set_vocab(ld, context, entries->is[FC_LD_AT_VOCAB]);
    if (err == FC_OK)
        err = set_language(ld, context, entries->is[FC_LD_AT_LANGUAGE],
                           entries->is[FC_LD_AT_DIRECTION]);
    return err;
}

static enum fc_err apply_object(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, const struct taking *taking,
                                struct fc_ld_context **result)
{
    struct fc_ld_entries entries = {{0}};
    const struct fc_json_view *imported = fc_json_view_get(local, "@import");
    enum fc_err err = derive(ld, active, result);
    struct fc_ld_context *context = *result;
    if (err == FC_OK && imported && !ld->options.mode_1_0)
        err = import(ld, context, imported, taking, &entries);
    if (err == FC_OK)
        err = enter(ld, context, local, &entries);
    if (taking->remote)
        entries.is[FC_LD_AT_BASE] = NULL; /* it has no effect there */
    if (err == FC_OK)
        err = ld_set(ld, context, &entries);
    const struct fc_json_view *protect = entries.is[FC_LD_AT_PROTECTED];
    struct fc_ld_local here = {.context = context,
                               .base_url = taking->base_url,
                               .protect =
                                   protect && protect->kind == FC_JSON_BOOL && protect->truth,
                               .override = taking->how & FC_LD_OVERRIDE};
    if (err == FC_OK && entries.imported)
        err = define_all(ld, &here, entries.imported);
    if (err == FC_OK)
        err = define_all(ld, &here, local);
    if (err == FC_OK && context->scoped && !ld->options.odd)
        err = check_scoped(ld, context, taking);
    return err;
}

/* -- general case ------------------------------------------------------------------------------ */

/* A null context resets everything except the document's base IRI. */
static enum fc_err forget(struct fc_ld *ld, struct fc_ld_context *active,
                          const struct fc_json_view *local, const struct taking *taking,
                          struct fc_ld_context **result)
{
    *result = active;
    if (active->protected_count > 0 && !(taking->how & FC_LD_OVERRIDE))
        return fc_ld_odd(ld, FC_LD_CONTEXT_NULLIFICATION, fc_span_str("@context"), local->at,
                         "null cannot clear protected terms: they stay defined");
    enum fc_err err = derive(ld, ld->nothing, result);
    if (err != FC_OK)
        return err;
    (*result)->stands_for = ld->nothing;
    if (taking->how & FC_LD_NO_PROPAGATE)
        (*result)->previous = active;
    return FC_OK;
}

static enum fc_err apply_one(struct fc_ld *ld, struct fc_ld_context *active,
                             const struct fc_json_view *local, const struct taking *taking,
                             struct fc_ld_context **result)
{
    *result = active;
    if (local->kind == FC_JSON_NULL)
        return forget(ld, active, local, taking, result);
    if (local->kind == FC_JSON_TEXT)
        return apply_remote(ld, active, local, taking, result);
    if (local->kind == FC_JSON_OBJECT)
        return apply_object(ld, active, local, taking, result);
    return fc_ld_odd(ld, FC_LD_LOCAL_CONTEXT, fc_span_str("@context"), local->at,
                     "expected an object or a URL: ignored");
}

static enum fc_err apply(struct fc_ld *ld, struct fc_ld_context *active,
                         const struct fc_json_view *local, const struct taking *given,
                         struct fc_ld_context **result)
{
    struct taking taking = *given;
    struct fc_json_view alone;
    const struct fc_json_view *propagate = fc_json_view_get(local, "@propagate");
    enum fc_err err = FC_OK;
    *result = active;
    if (propagate && propagate->kind == FC_JSON_BOOL && !ld->options.mode_1_0)
        taking.how = propagate->truth ? taking.how & ~(unsigned)FC_LD_NO_PROPAGATE
                                      : taking.how | FC_LD_NO_PROPAGATE;
    if (local->kind == FC_JSON_ARRAY && local->count > FC_LD_CONTEXTS_MAX)
        return fc_ld_refuse(ld, FC_LD_CONTEXT_OVERFLOW, fc_span_str("@context"), local->at,
                            "more than 64 contexts in a list");
    if ((taking.how & FC_LD_NO_PROPAGATE) && !active->previous) {
        *result = fc_ld_context_derive(ld, active);
        if (!*result)
            return fc_ld_no_memory(ld);
        (*result)->previous = active;
    }
    for (const struct fc_json_view *one = fc_ld_listed(local, &alone); one && err == FC_OK;
         one = one->next)
        err = apply_one(ld, *result, one, &taking, result);
    return err;
}

enum fc_err fc_ld_context_apply(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_json_view *local, struct fc_span base_url,
                                unsigned how, struct fc_ld_context **result)
{
    struct taking taking = {.base_url = base_url, .how = how};
    enum fc_err err = apply(ld, active, local, &taking, result);
    if (err == FC_OK && *result != active)
        (*result)->ready = true;
    return err;
}

enum fc_err fc_ld_context_scope(struct fc_ld *ld, struct fc_ld_context *active,
                                const struct fc_ld_term *term, unsigned how,
                                struct fc_ld_context **result)
{
    struct fc_ld_context *made;
    enum fc_err err = find_made(ld, active, term->context, how, &made);
    if (err != FC_OK || made) {
        *result = made;
        return err;
    }
    err = fc_ld_context_apply(ld, active, term->context, term->base_url, how, result);
    return err == FC_OK ? keep_made(ld, active, term->context, how, *result) : err;
}

enum fc_err fc_ld_context_given(struct fc_ld *ld, struct fc_span text,
                                struct fc_ld_context **result, const struct fc_json_view **read)
{
    const struct fc_json_view *wrapped;
    struct fc_error fault;
    enum fc_err err = derive(ld, ld->nothing, result);
    if (err != FC_OK)
        return err;
    (*result)->stands_for = ld->nothing;
    (*result)->ready = true;
    if (text.len == 0)
        return FC_OK;
    err = fc_json_view_read(ld->into, text, NULL, read, &fault);
    if (err == FC_E_JSON)
        return fc_ld_refuse(ld, FC_LD_LOCAL_CONTEXT, fc_span_str("@context"), NULL, fault.text);
    if (err != FC_OK)
        return err;
    wrapped = fc_json_view_get(*read, "@context");
    *read = wrapped ? wrapped : *read;
    return fc_ld_context_apply(ld, *result, *read, ld->options.base, 0, result);
}

enum fc_err fc_ld_context_begin(struct fc_ld *ld, struct fc_ld_context **result)
{
    const struct fc_json_view *read;
    return fc_ld_context_given(ld, ld->options.context, result, &read);
}
