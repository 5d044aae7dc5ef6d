#include "node/formats/dsp/scope.h"

#include <string.h>

#include "node/formats/dsp/context_cache.h"
#include "node/formats/dsp/vocabulary.h"
#include "store/rdf/graph/iri.h"

enum {
    CONTEXTS_MAX = 32,   /* per array */
    DEFINITIONS_MAX = 8, /* chained term definitions */
    PREFIX_BYTES_MAX = 64,
};

struct fc_dsp_scope {
    const struct fc_dsp_scope *outer;
    const struct fc_json_value *own;            /* terms that the document defines itself */
    const struct fc_dsp_vocabulary *vocabulary; /* of the context at `address` */
    const char *address;
    bool strange;                      /* the context at `address` may have unknown terms */
    bool empty;                        /* "@context": null: outer contexts do not apply */
    bool typed;                        /* type-scoped: applies to one node, not to nested ones, */
    const struct fc_dsp_scope *around; /* which use this scope instead */
    bool policy;
};

/* -- contexts ---------------------------------------------------------------------------------- */

static const struct fc_dsp_scope *add(struct fc_dsp_scratch *scratch,
                                      const struct fc_dsp_scope *outer, struct fc_dsp_scope what)
{
    struct fc_dsp_scope *made = fc_dsp_scratch_take(scratch, sizeof *made);
    if (!made) {
        return NULL;
    }
    what.outer = outer;
    what.policy = what.policy || (outer && outer->policy);
    *made = what;
    return made;
}

static const struct fc_dsp_scope *add_all(struct fc_dsp_scratch *scratch,
                                          const struct fc_dsp_scope *outer,
                                          const struct fc_json_value *context, unsigned depth);

/* Adds a remote context. The node's own vocabularies are built in; other contexts are loaded. */
static const struct fc_dsp_scope *add_address(struct fc_dsp_scratch *scratch,
                                              const struct fc_dsp_scope *outer, const char *address,
                                              unsigned depth)
{
    struct fc_dsp_scope what = {.address = address, .vocabulary = fc_dsp_vocabulary_at(address)};
    what.strange = !what.vocabulary || fc_dsp_vocabulary_open(what.vocabulary);
    const struct fc_json_value *known = what.strange && scratch->known && depth < DEFINITIONS_MAX
                                            ? fc_dsp_known_find(scratch->known, address)
                                            : NULL;
    return known ? add_all(scratch, outer, known, depth + 1) : add(scratch, outer, what);
}

static const struct fc_dsp_scope *add_one(struct fc_dsp_scratch *scratch,
                                          const struct fc_dsp_scope *outer,
                                          const struct fc_json_value *context, unsigned depth)
{
    struct fc_dsp_scope what = {.empty = fc_json_kind(context) == FC_JSON_NULL};
    const struct fc_json_value *import = fc_json_get(context, "@import");
    if (import) { /* the URL of a context that this one overrides */
        outer = add_one(scratch, outer, import, depth + 1);
    }
    if (fc_json_kind(context) == FC_JSON_OBJECT) {
        what.own = context;
    } else if (fc_json_as_text(context)) {
        return add_address(scratch, outer, fc_json_as_text(context), depth);
    }
    return add(scratch, outer, what);
}

static const struct fc_dsp_scope *add_all(struct fc_dsp_scratch *scratch,
                                          const struct fc_dsp_scope *outer,
                                          const struct fc_json_value *context, unsigned depth)
{
    if (fc_json_kind(context) != FC_JSON_ARRAY) {
        return add_one(scratch, outer, context, depth);
    }
    for (size_t i = 0; i < fc_json_count(context) && i < CONTEXTS_MAX; i++) {
        outer = add_one(scratch, outer, fc_json_at(context, i), depth);
    }
    return outer;
}

const struct fc_dsp_scope *fc_dsp_scope_add(struct fc_dsp_scratch *scratch,
                                            const struct fc_dsp_scope *outer,
                                            const struct fc_json_value *context)
{
    return add_all(scratch, outer, context, 0);
}

const struct fc_dsp_scope *fc_dsp_scope_typed(struct fc_dsp_scratch *scratch,
                                              const struct fc_dsp_scope *outer,
                                              const struct fc_json_value *context)
{
    const struct fc_dsp_scope *inner = add_all(scratch, outer, context, 0);
    return add(scratch, inner, (struct fc_dsp_scope){.typed = true, .around = outer});
}

const struct fc_dsp_scope *fc_dsp_scope_untyped(const struct fc_dsp_scope *scope)
{
    while (scope && scope->typed) {
        scope = scope->around;
    }
    return scope;
}

const struct fc_dsp_scope *fc_dsp_scope_policy(struct fc_dsp_scratch *scratch,
                                               const struct fc_dsp_scope *outer)
{
    return add(scratch, outer, (struct fc_dsp_scope){.policy = true});
}

/* -- terms ------------------------------------------------------------------------------------- */

struct definition {
    const struct fc_json_value *own; /* defined by the document, or */
    struct fc_dsp_word word;         /* by a known context */
    const struct fc_dsp_scope *scope;
};

/* Finds the innermost definition. `*strange`: an unknown context that may define the term, if it is
 * further in or there is no other definition. */
static bool find(const struct fc_dsp_scope *scope, const char *name, struct definition *out,
                 const char **strange)
{
    *out = (struct definition){.own = NULL};
    for (const struct fc_dsp_scope *s = scope; s; s = s->outer) {
        out->scope = s;
        out->own = s->own ? fc_json_get(s->own, name) : NULL;
        if (out->own || (s->vocabulary && fc_dsp_vocabulary_find(s->vocabulary, s->address, name,
                                                                 scope->policy, &out->word))) {
            return true;
        }
        if (s->strange && !*strange) {
            *strange = s->address;
        }
        if (s->empty) {
            return false;
        }
    }
    return false;
}

static const char *expand(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                          const char *text, enum fc_dsp_use use, unsigned depth,
                          const char **strange);

/* "@vocab", or NULL. */
static const char *rest_of(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                           unsigned depth)
{
    for (const struct fc_dsp_scope *s = scope; s && !s->empty; s = s->outer) {
        const struct fc_json_value *own = s->own ? fc_json_get(s->own, "@vocab") : NULL;
        const char *rest = s->vocabulary ? fc_dsp_vocabulary_rest(s->vocabulary) : NULL;
        const char *text = fc_json_as_text(own), *strange = NULL;
        if (own && (!text || !strchr(text, ':'))) {
            return NULL; /* null, or relative to the outer one */
        }
        if (own || rest) {
            return own ? expand(scratch, s, text, FC_DSP_USE_NAME, depth + 1, &strange) : rest;
        }
    }
    return NULL;
}

/* Expands "prefix:name" if the prefix is defined; else returns it unchanged. */
static const char *expand_prefixed(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                                   const char *text, enum fc_dsp_use use, unsigned depth,
                                   const char **strange)
{
    const char *colon = strchr(text, ':'), *ns;
    struct definition found;
    size_t len = (size_t)(colon - text);
    *strange = NULL;
    if (len == 0 || len > PREFIX_BYTES_MAX || strncmp(colon, "://", 3) == 0) {
        return text;
    }
    const char *prefix = fc_dsp_scratch_span(scratch, fc_span(text, len));
    if (!prefix) {
        return NULL;
    }
    if (find(scope, prefix, &found, strange)) {
        ns = expand(scratch, scope, prefix, FC_DSP_USE_WORD, depth + 1, strange);
    } else {
        ns = use == FC_DSP_USE_NAME ? NULL : fc_dsp_vocabulary_prefix(prefix);
    }
    if (!ns && *strange && use == FC_DSP_USE_WORD && !fc_dsp_vocabulary_is_iri(text)) {
        return NULL;
    }
    *strange = NULL;
    /* a prefix must end like a namespace (JSON-LD 1.1, 4.1.5) */
    return ns && ns[0] && strchr(":/?#[]@", ns[strlen(ns) - 1])
               ? fc_dsp_scratch_join(scratch, ns, colon + 1)
               : text;
}

/* The IRI of a term that the document defines itself. */
static const char *defined(struct fc_dsp_scratch *scratch, const struct definition *definition,
                           const char *name, unsigned depth, const char **strange)
{
    const struct fc_json_value *id = definition->own;
    if (fc_json_kind(id) == FC_JSON_OBJECT) {
        id = fc_json_get(id, "@id");
    }
    const char *text = id ? fc_json_as_text(id) : name;
    if (!text || strcmp(text, name) != 0) {
        return text ? expand(scratch, definition->scope, text, FC_DSP_USE_WORD, depth + 1, strange)
                    : NULL;
    }
    if (strchr(name, ':')) { /* the definition has no "@id" */
        return expand_prefixed(scratch, definition->scope, name, FC_DSP_USE_WORD, depth, strange);
    }
    const char *rest = rest_of(scratch, definition->scope, depth);
    return rest ? fc_dsp_scratch_join(scratch, rest, name) : NULL;
}

/* Expands a term that no known context defines. */
static const char *undefined(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                             const char *text, unsigned depth, const char **strange)
{
    struct fc_dsp_word word;
    const char *rest = *strange ? NULL : rest_of(scratch, scope, depth);
    if (rest) {
        return fc_dsp_scratch_join(scratch, rest, text);
    }
    if (scope && scope->policy &&
        fc_dsp_vocabulary_find(fc_dsp_vocabulary_odrl(), "", text, false, &word)) {
        *strange = NULL;
        return fc_dsp_scratch_join(scratch, word.ns, word.local);
    }
    return *strange ? NULL : text;
}

/* Resolves a relative identifier against "@base", if there is one. */
static const char *absolute(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                            const char *text)
{
    struct fc_buf made = {0};
    const struct fc_json_value *base = NULL;
    for (const struct fc_dsp_scope *s = scope; s && !s->empty && !base; s = s->outer) {
        base = s->own ? fc_json_get(s->own, "@base") : NULL;
    }
    const char *address = fc_json_as_text(base);
    if (!address || !fc_iri_is_absolute(fc_span_str(address))) {
        return text;
    }
    fc_iri_resolve(fc_span_str(address), fc_span_str(text), &made);
    text = made.failed ? NULL : fc_dsp_scratch_span(scratch, fc_buf_span(&made));
    scratch->failed = scratch->failed || !text;
    fc_buf_finish(&made);
    return text;
}

static const char *expand(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                          const char *text, enum fc_dsp_use use, unsigned depth,
                          const char **strange)
{
    struct definition found;
    if (depth > DEFINITIONS_MAX) {
        return NULL; /* a cyclic definition */
    }
    if (text[0] == '@' || strncmp(text, "_:", 2) == 0) {
        return text;
    }
    if (use == FC_DSP_USE_WORD && find(scope, text, &found, strange)) {
        *strange = NULL;
        return found.own ? defined(scratch, &found, text, depth, strange)
                         : fc_dsp_scratch_join(scratch, found.word.ns, found.word.local);
    }
    if (strchr(text, ':')) {
        return expand_prefixed(scratch, scope, text, use, depth, strange);
    }
    return use == FC_DSP_USE_WORD ? undefined(scratch, scope, text, depth, strange)
                                  : absolute(scratch, scope, text);
}

const char *fc_dsp_scope_expand(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                                const char *text, enum fc_dsp_use use, const char **strange)
{
    *strange = NULL;
    return expand(scratch, scope, text, use, 0, strange);
}

/* -- member names ------------------------------------------------------------------------------ */

static void read_container(const struct fc_json_value *value, struct fc_dsp_term *out)
{
    bool many = fc_json_kind(value) == FC_JSON_ARRAY;
    for (size_t i = 0; value && i < (many ? fc_json_count(value) : 1); i++) {
        const char *text = fc_json_as_text(many ? fc_json_at(value, i) : value);
        if (text && strcmp(text, "@list") == 0) {
            out->list = true;
        } else if (text && strcmp(text, "@language") == 0) {
            out->languages = true;
        } else if (!text || strcmp(text, "@set") != 0) {
            out->odd = true;
        }
    }
}

static const char *datatype(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                            const char *type)
{
    const char *strange;
    return type && type[0] != '@'
               ? fc_dsp_scope_expand(scratch, scope, type, FC_DSP_USE_WORD, &strange)
               : type;
}

static const char *language_of(const struct fc_dsp_scope *scope)
{
    for (const struct fc_dsp_scope *s = scope; s && !s->empty; s = s->outer) {
        const struct fc_json_value *own = s->own ? fc_json_get(s->own, "@language") : NULL;
        if (own) {
            return fc_json_as_text(own);
        }
    }
    return NULL;
}

struct fc_dsp_term fc_dsp_scope_term(struct fc_dsp_scratch *scratch,
                                     const struct fc_dsp_scope *scope, const char *name)
{
    struct fc_dsp_term term = {.language = language_of(scope)};
    struct definition found;
    const char *strange = NULL;
    term.iri = fc_dsp_scope_expand(scratch, scope, name, FC_DSP_USE_WORD, &term.strange);
    term.defined = strchr(name, ':') != NULL;
    if (name[0] == '@' || !find(scope, name, &found, &strange)) {
        if ((strcmp(name, "id") == 0 || strcmp(name, "type") == 0) &&
            (!term.iri || term.iri == name)) { /* as in nearly every context */
            term = (struct fc_dsp_term){.iri = name[0] == 'i' ? "@id" : "@type"};
        }
        return term;
    }
    term.defined = true;
    if (fc_json_kind(found.own) != FC_JSON_OBJECT) {
        term.type = datatype(scratch, found.scope, found.word.type);
        return term;
    }
    const struct fc_json_value *language = fc_json_get(found.own, "@language");
    term.type = datatype(scratch, found.scope, fc_json_get_text(found.own, "@type"));
    term.language = language ? fc_json_as_text(language) : term.language;
    term.context = fc_json_get(found.own, "@context");
    term.odd = fc_json_get(found.own, "@reverse") || fc_json_get(found.own, "@nest");
    read_container(fc_json_get(found.own, "@container"), &term);
    return term;
}
