/* IRI expansion (JSON-LD 1.1 API, 5.2): turns a term, a compact IRI ("dct:title") or a relative
 * reference into a keyword or a full IRI. Keys and types are expanded "with vocab", so that terms
 * and @vocab apply; ids are expanded without. A result with neither a keyword nor a text is null.
 *
 * Once a context is fully built (`ready`), each name that is expanded with vocab gets a "symbol" in
 * the context's table, which caches the result. While a context is being built, nothing is cached,
 * and term_definition.c first defines the terms that a value depends on. */
#include <string.h>

#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/jsonld/reader.h"

/* Returns what an undefined prefix conventionally stands for, or NULL. `in_id` is true for a node's
 * id, where "org:" and "time:" are more likely the publisher's own URI scheme than the W3C
 * vocabularies. */
static const char *conventional_namespace(struct fc_span prefix, bool in_id)
{
    static const struct fc_rdf_prefix dataspaces[] = {
        {"dspace", "https://w3id.org/dspace/2025/1/"},
        {"edc", "https://w3id.org/edc/v0.0.1/ns/"},
        {"tx", "https://w3id.org/tractusx/v0.0.1/ns/"},
        {"tx-auth", "https://w3id.org/tractusx/auth/"},
    };
    if (in_id &&
        (fc_span_eq(prefix, fc_span_str("org")) || fc_span_eq(prefix, fc_span_str("time"))))
        return nullptr;
    for (size_t i = 0; i < sizeof dataspaces / sizeof dataspaces[0]; i++)
        if (fc_span_eq(prefix, fc_span_str(dataspaces[i].prefix)))
            return dataspaces[i].ns;
    return fc_rdf_namespace((const char *)prefix.data, prefix.len);
}

/* Sets `*is_prefix` if `term`, which may be NULL, can be used as a prefix.
 *
 * `term->namespace` marks a definition such as "ex": {"@id": "http://example.org/"}, which lacks
 * "@prefix": true but was evidently meant as a prefix. Lenient mode accepts it, and tells the
 * warning callback, `options.odd`. The exception is inside a remote context that is being compiled
 * once for all documents. */
static enum fc_err check_prefix(struct fc_ld *ld, struct fc_span name,
                                const struct fc_ld_term *term, bool *is_prefix)
{
    *is_prefix = term && term->prefix && term->iri.text.data;
    if (!term || !term->namespace)
        return FC_OK;
    /* Lossless mode builds every context in the shared arena; the other modes only remote ones. */
    const bool compiling_remote_context = ld->current_arena == &ld->shared && !ld->lossless;
    if (!fc_ld_is_lenient(ld) || compiling_remote_context)
        return FC_OK;

    const struct fc_ld_odd warning = {FC_LD_PREFIX, name, name.data,
                                      "not defined as a prefix, but read as one", term->iri.text};
    *is_prefix = true;
    return ld->options.odd(ld->options.ctx, &warning);
}

/* Expands a text with a colon, such as "ex:a", by the definition of its prefix. An absolute IRI or
 * a blank node id is stored unchanged. For anything else, `*iri` is left alone. `in_id` is true for
 * a node's id, and false for a key or a type; only conventional_namespace uses it. */
static enum fc_err expand_prefixed(struct fc_ld *ld, const struct fc_ld_context *context,
                                   struct fc_span text, bool in_id, struct fc_ld_iri *iri)
{
    size_t len = fc_ld_prefix_len(text);
    struct fc_span prefix = fc_span(text.data, len);
    struct fc_span suffix = fc_span(text.data + len + 1, text.len - len - 1);
    if (fc_ld_is_blank(text) || (suffix.len >= 2 && memcmp(suffix.data, "//", 2) == 0)) {
        iri->text = text;
        return FC_OK;
    }

    const struct fc_ld_term *term = fc_ld_term_find(ld, context, prefix, fc_json_view_hash(prefix));
    bool is_prefix;
    enum fc_err err = check_prefix(ld, prefix, term, &is_prefix);
    if (err == FC_OK && is_prefix)
        return fc_ld_concat(ld, term->iri.text, suffix, &iri->text);

    /* Lossless mode (lossless.h) also expands well-known prefixes that the context does not
     * define. */
    const char *usual = ld->lossless && !term ? conventional_namespace(prefix, in_id) : nullptr;
    if (usual)
        return fc_ld_concat(ld, fc_span_str(usual), suffix, &iri->text);
    if (fc_ld_is_iri(text))
        iri->text = text;
    return err;
}

/* Expands a name as the first of these that fits: a keyword, a term, a compact or absolute IRI, a
 * suffix of @vocab. Otherwise it is `*relative`. `term` is the name's definition, or NULL. */
static enum fc_err expand_with_vocab(struct fc_ld *ld, const struct fc_ld_context *context,
                                     struct fc_span name, const struct fc_ld_term *term,
                                     struct fc_ld_iri *iri, bool *relative)
{
    enum fc_err err = FC_OK;
    *relative = false;
    *iri = (struct fc_ld_iri){.keyword = fc_ld_keyword(name)};
    /* An "@word" that is not a keyword is reserved, and expands to null. */
    if (iri->keyword || fc_ld_has_keyword_form(name))
        return FC_OK;
    if (term) {
        *iri = term->iri;
        return FC_OK;
    }
    if (fc_ld_prefix_len(name) > 0)
        err = expand_prefixed(ld, context, name, false, iri);
    if (err != FC_OK || iri->text.data)
        return err;
    if (context->vocab.data)
        return fc_ld_concat(ld, context->vocab, name, &iri->text);
    iri->text = name;
    *relative = true;
    return FC_OK;
}

enum fc_err fc_ld_expand_name(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                              uint32_t hash, struct fc_ld_iri *iri, bool *relative)
{
    struct fc_ld_symbol *symbol;
    if (!context->ready)
        return expand_with_vocab(ld, context, name, fc_ld_term_find(ld, context, name, hash), iri,
                                 relative);
    enum fc_err err = fc_ld_expand_key(ld, context, name, hash, &symbol);
    if (err == FC_OK) {
        *iri = symbol->iri;
        *relative = symbol->relative;
    }
    return err;
}

/* The slow path of fc_ld_expand_key: expands the key, and caches the result in its symbol. */
static enum fc_err expand_new_key(struct fc_ld *ld, struct fc_ld_context *context,
                                  struct fc_span name, uint32_t hash, struct fc_ld_symbol **out)
{
    enum fc_err err = fc_ld_ensure_symbol(ld, context, name, hash, out);
    struct fc_ld_symbol *symbol = *out;
    if (err != FC_OK || symbol->expanded)
        return err;

    /* In lossless mode the context outlives the document, so the expansion must too. Between these
     * two calls, it is allocated from the shared arena. */
    const struct fc_ld_cache_mark saved = fc_ld_cache_enter(ld);
    err =
        expand_with_vocab(ld, context, symbol->name, symbol->term, &symbol->iri, &symbol->relative);
    fc_ld_cache_leave(ld, saved);
    symbol->expanded = err == FC_OK;

    /* Lossless mode may read an undefined "id" or "type" as the keyword (guess.c). */
    if (!symbol->term && fc_span_eq(name, fc_span_str("id")))
        symbol->guessed_keyword = FC_LD_AT_ID;
    else if (!symbol->term && fc_span_eq(name, fc_span_str("type")))
        symbol->guessed_keyword = FC_LD_AT_TYPE;
    if (err != FC_OK || !symbol->iri.text.data)
        return err;
    symbol->iri_hash = fc_json_view_hash(symbol->iri.text);
    /* A property needs a colon. In lenient mode, it must not be a relative reference either. */
    symbol->is_property = memchr(symbol->iri.text.data, ':', symbol->iri.text.len) &&
                          !(symbol->relative && fc_ld_is_lenient(ld));
    return FC_OK;
}

enum fc_err fc_ld_resolve(struct fc_ld *ld, struct fc_span base, struct fc_span text,
                          const uint8_t *at, struct fc_span *out)
{
    enum fc_err err = FC_OK;
    *out = text;
    fc_buf_clear(&ld->buf);
    if (ld->options.resolve)
        err = ld->options.resolve(ld->options.ctx, base, text, at, &ld->buf);
    else if (base.len > 0)
        fc_iri_resolve(base, text, &ld->buf);
    else
        return FC_OK;
    if (err == FC_OK)
        err = fc_buf_check(&ld->buf);

    /* `*out` is still `text`. Copy the result out of the scratch buffer only if it differs. */
    struct fc_span full = fc_buf_span(&ld->buf);
    if (err != FC_OK || !full.data || (text.data && fc_span_eq(full, text)))
        return err;
    return fc_ld_concat(ld, full, fc_span("", 0), out);
}

/* Without the "vocab" flag, only keyword aliases and prefixes apply. */
static enum fc_err expand_without_vocab(struct fc_ld *ld, const struct fc_ld_context *context,
                                        struct fc_span text, struct fc_ld_iri *iri)
{
    const struct fc_ld_term *term = nullptr;
    *iri = (struct fc_ld_iri){.keyword = fc_ld_keyword(text)};
    if (text.len <= context->alias_len_max && !iri->keyword)
        term = fc_ld_term_find(ld, context, text, fc_json_view_hash(text));
    if (term)
        iri->keyword = term->iri.keyword;
    if (!iri->keyword && fc_ld_prefix_len(text) > 0)
        return expand_prefixed(ld, context, text, true, iri);
    return FC_OK;
}

static inline bool is_http_url(struct fc_span text)
{
    return text.len > 8 &&
           (memcmp(text.data, "https://", 8) == 0 || memcmp(text.data, "http://", 7) == 0);
}

enum fc_err fc_ld_expand_id(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span text,
                            const uint8_t *at, unsigned flags, struct fc_ld_iri *iri)
{
    /* Fast path: most ids are URLs that are too long to be a keyword alias. */
    if (!(flags & FC_LD_USE_VOCAB) && text.len > context->alias_len_max && is_http_url(text)) {
        *iri = (struct fc_ld_iri){.text = text};
        return FC_OK;
    }

    bool relative = true;
    enum fc_err err;
    if (flags & FC_LD_USE_VOCAB) {
        err = fc_ld_expand_name(ld, context, text, fc_json_view_hash(text), iri, &relative);
    } else {
        err = expand_without_vocab(ld, context, text, iri);
        relative = !iri->keyword && !iri->text.data && !fc_ld_has_keyword_form(text);
    }
    if (err == FC_OK && relative)
        err = fc_ld_resolve(ld, context->base, text, at, &iri->text);
    return err;
}

enum fc_err fc_ld_expand_key(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                             uint32_t hash, struct fc_ld_symbol **symbol)
{
    /* Fast path: the first symbol with this hash is usually the key, already expanded. */
    struct fc_hash_probe probe = fc_hash_table_probe(&context->symbols.index, hash);
    if (fc_hash_probe_next(&probe)) {
        /* Hash collisions are charged to the document's work budget. */
        const uint64_t steps = (uint64_t)fc_ld_table_skipped(&probe) + 1;
        *symbol = context->symbols.items[probe.value];
        if ((*symbol)->expanded && fc_span_eq((*symbol)->name, name))
            return fc_ld_spend(ld, steps);
    }
    return expand_new_key(ld, context, name, hash, symbol);
}
