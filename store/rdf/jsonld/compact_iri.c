/* IRI Compaction (JSON-LD 1.1 API, 6.2). The first of these that works is used: a term that suits
 * the value, the suffix after @vocab, a compact IRI, the IRI itself.
 *
 * Several terms may map to one IRI, and differ in their container and in their type or language.
 * Most of this file ranks these for a given value, in the order of the specification's step 4. Each
 * prefer_* call appends to the ranking, so earlier calls win. fc_ld_select_term then takes the
 * first term that matches. A German string, for example, prefers the container @language, then
 * @set, then none, and within each a term for "de" to a general one.
 *
 * Besides real types and languages, the ranking uses the specification's markers:
 * - "@null": a term that explicitly has no language;
 * - "@none": a term that specifies neither type nor language;
 * - "@any": a term with "@type": "@none", which takes any value;
 * - "@id", "@vocab": a term whose strings are node references;
 * - "@reverse": a reverse term.
 * A "language key" is a language with its direction, such as "ar_rtl". */
#include <stdio.h>
#include <string.h>

#include "store/rdf/jsonld/compact.h"
#include "store/rdf/jsonld/reader.h"

#define BIT(name) FC_LD_BIT(FC_LD_AT_##name)

bool fc_ld_is_graph(const struct fc_ld_item *item)
{
    return item->kind == FC_LD_NODE && item->has_graph && !item->types && !item->reverse &&
           !item->included.first && item->properties.count == 0;
}

bool fc_ld_is_reference(const struct fc_ld_item *item)
{
    return item->kind == FC_LD_NODE && item->has_id && !item->has_graph && !item->types &&
           !item->reverse && !item->included.first && item->properties.count == 0;
}

static void prefer_container(struct fc_ld_preferences *preferences, unsigned container)
{
    if (preferences->container_count < FC_LD_CONTAINERS_MAX)
        preferences->containers[preferences->container_count++] = container;
}

/* Adds a container to the preferences, first alone and then combined with @set. */
static void prefer_with_set(struct fc_ld_preferences *preferences, unsigned container)
{
    prefer_container(preferences, container);
    prefer_container(preferences, container | BIT(SET));
}

static void prefer_type_or_language(struct fc_ld_preferences *preferences, struct fc_span value)
{
    if (preferences->value_count < sizeof preferences->values / sizeof preferences->values[0])
        preferences->values[preferences->value_count++] = value;
}

/* Finds the language and the type that all items of a list share; each is "@none" if they differ.
 * `*language` may point into `language_key`. */
static void find_common_language_and_type(const struct fc_ld_item *list, struct fc_span *language,
                                          struct fc_span *type, char language_key[FC_LD_KEY_BYTES])
{
    const struct fc_span none = fc_span_str("@none");
    char item_language_key[FC_LD_KEY_BYTES];
    *language = *type = fc_span(nullptr, 0);
    for (const struct fc_ld_item *item = list->list.first; item; item = item->next) {
        struct fc_span item_language = none, item_type = none;
        if (item->kind == FC_LD_VALUE) {
            fc_ld_language_key(item->language, item->direction, item_language_key);
            if (item_language_key[0])
                item_language = fc_span_str(item_language_key);
            else if (item->type.data)
                item_type = item->type;
            else
                item_language = fc_span_str("@null");
        } else {
            item_type = fc_span_str("@id");
        }

        /* The first item sets the common language and type, and any item that differs resets them
         * to "@none". The first language is copied, because the next item reuses its buffer. */
        if (!language->data) {
            snprintf(language_key, FC_LD_KEY_BYTES, "%.*s", (int)item_language.len,
                     (const char *)item_language.data);
            *language = fc_span_str(language_key);
        } else if (item->kind == FC_LD_VALUE && !fc_span_eq(*language, item_language)) {
            *language = none;
        }
        if (!type->data)
            *type = item_type;
        else if (!fc_span_eq(*type, item_type))
            *type = none;
    }
    if (!language->data)
        *language = none;
    if (!type->data)
        *type = none;
}

/* Ranks the containers for a graph object. Maps for which it has a key (an index or an id) come
 * first. Maps in which it would stand under "@none" are a fallback. */
static void prefer_graph_containers(struct fc_ld_preferences *preferences,
                                    const struct fc_ld_item *graph)
{
    if (graph->index.data)
        prefer_with_set(preferences, BIT(GRAPH) | BIT(INDEX));
    if (graph->has_id)
        prefer_with_set(preferences, BIT(GRAPH) | BIT(ID));
    /* A plain @graph container has no place for an id. */
    if (!graph->has_id)
        prefer_with_set(preferences, BIT(GRAPH));
    prefer_container(preferences, BIT(SET));
    if (!graph->index.data)
        prefer_with_set(preferences, BIT(GRAPH) | BIT(INDEX));
    if (!graph->has_id)
        prefer_with_set(preferences, BIT(GRAPH) | BIT(ID));
    prefer_with_set(preferences, BIT(INDEX));
}

/* Lists the containers that suit a value, and decides whether to select by type or by language.
 * Returns the best type or language, which may point into `language_key`. */
static struct fc_span rank_containers(struct fc_ld_preferences *preferences,
                                      const struct fc_ld_item *value, unsigned flags,
                                      char language_key[FC_LD_KEY_BYTES])
{
    struct fc_span best = fc_span_str("@null"), type;
    preferences->by = FC_LD_BY_LANGUAGE;
    if (value && value->index.data && !fc_ld_is_graph(value))
        prefer_with_set(preferences, BIT(INDEX));

    if (flags & FC_LD_FOR_REVERSE) {
        preferences->by = FC_LD_BY_TYPE;
        prefer_container(preferences, BIT(SET));
        return fc_span_str("@reverse");
    }

    if (value && value->kind == FC_LD_LIST) {
        if (!value->index.data)
            prefer_container(preferences, BIT(LIST));
        find_common_language_and_type(value, &best, &type, language_key);
        /* A list is selected by its items' common type if they have one, and else by language. */
        if (fc_span_eq(type, fc_span_str("@none")))
            return best;
        preferences->by = FC_LD_BY_TYPE;
        return type;
    }

    if (value && fc_ld_is_graph(value)) {
        prefer_graph_containers(preferences, value);
        preferences->by = FC_LD_BY_TYPE;
        return fc_span_str("@id");
    }

    if (value && value->kind == FC_LD_VALUE) {
        fc_ld_language_key(value->language, value->direction, language_key);
        if (language_key[0] && !value->index.data) {
            best = fc_span_str(language_key);
            prefer_with_set(preferences, BIT(LANGUAGE));
        } else if (value->type.data) {
            best = value->type;
            preferences->by = FC_LD_BY_TYPE;
        }
    } else {
        /* The value is a node, or there is no value. */
        best = fc_span_str("@id");
        preferences->by = FC_LD_BY_TYPE;
        prefer_with_set(preferences, BIT(ID));
        prefer_with_set(preferences, BIT(TYPE));
    }
    prefer_container(preferences, BIT(SET));
    return best;
}

/* Ranks the types or languages that a term may have in order to suit `value`. `best` is the result
 * of rank_containers, and more general markers follow it. For a German string, the ranking is "de",
 * "@none", "@any". For a node with an id, it is usually "@id", "@vocab", "@none", "@any". */
static enum fc_err rank_types_or_languages(struct fc_ld *ld, struct fc_ld_context *context,
                                           const struct fc_ld_item *value, struct fc_span best,
                                           unsigned flags, struct fc_ld_preferences *preferences)
{
    const struct fc_span id = fc_span_str("@id"), vocab = fc_span_str("@vocab");
    bool by_id = fc_span_eq(best, id) || (flags & FC_LD_FOR_REVERSE), is_term = false;
    if (flags & FC_LD_FOR_REVERSE)
        prefer_type_or_language(preferences, best);
    /* For a node whose id is itself a term, "@type": "@vocab" is preferred, because it allows that
     * term as the value. For other nodes, "@type": "@id" is preferred. */
    if (by_id && value && value->kind == FC_LD_NODE && value->has_id) {
        struct fc_span name;
        enum fc_err err =
            fc_ld_compact_iri(ld, context, value->id, nullptr, FC_LD_USE_VOCAB, &name);
        if (err != FC_OK)
            return err;
        const struct fc_ld_term *term = nullptr;
        if (name.data)
            term = fc_ld_term_find(ld, context, name, fc_json_view_hash(name));
        is_term = term && fc_span_eq(term->iri.text, value->id);
        prefer_type_or_language(preferences, is_term ? vocab : id);
        prefer_type_or_language(preferences, is_term ? id : vocab);
        prefer_type_or_language(preferences, fc_span_str("@none"));
    } else {
        prefer_type_or_language(preferences, best);
        prefer_type_or_language(preferences, fc_span_str("@none"));
        /* An empty list suits a term of any type or language. */
        if (value && value->kind == FC_LD_LIST && !value->list.first)
            preferences->by = FC_LD_BY_ANY;
    }
    prefer_type_or_language(preferences, fc_span_str("@any"));

    /* For "de_rtl", the direction "_rtl" alone is the last resort. */
    const uint8_t *direction =
        preferences->by == FC_LD_BY_LANGUAGE ? memchr(best.data, '_', best.len) : nullptr;
    if (direction)
        prefer_type_or_language(preferences,
                                fc_span(direction, best.len - (size_t)(direction - best.data)));
    return FC_OK;
}

/* Sets `*out` to the best term for an IRI and its value, if there is one. */
static enum fc_err select_term(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span iri,
                               const struct fc_ld_item *value, unsigned flags, struct fc_span *out)
{
    const struct fc_ld_inverse *inverse;
    struct fc_ld_preferences preferences = {.container_count = 0};
    char language_key[FC_LD_KEY_BYTES] = "";
    enum fc_err err = fc_ld_get_inverse(ld, context, &inverse);
    if (err != FC_OK)
        return err;

    struct fc_span best = rank_containers(&preferences, value, flags, language_key);
    prefer_container(&preferences, 0); /* no container */
    /* As a last resort, JSON-LD 1.1 can put a value into an index or language map under the key
     * "@none". */
    if (!ld->options.mode_1_0 && (!value || !value->index.data))
        prefer_with_set(&preferences, BIT(INDEX));
    const bool is_plain_value = value && value->kind == FC_LD_VALUE && !value->type.data &&
                                !value->language.data && !value->direction && !value->index.data;
    if (!ld->options.mode_1_0 && is_plain_value)
        prefer_with_set(&preferences, BIT(LANGUAGE));
    err = rank_types_or_languages(ld, context, value, best, flags, &preferences);
    if (err != FC_OK)
        return err;

    const struct fc_ld_candidate *candidate =
        fc_ld_select_term(context, inverse, iri, &preferences);
    if (candidate)
        *out = candidate->name;
    return err;
}

static bool is_undefined(struct fc_ld *ld, const struct fc_ld_context *context, struct fc_span name)
{
    return !fc_ld_term_find(ld, context, name, fc_json_view_hash(name));
}

/* Whether `a` beats `b`, the best so far, which may be absent. Ties are broken in lexicographic
 * order. */
static bool is_shorter(struct fc_span a, struct fc_span b)
{
    return !b.data || a.len < b.len || (a.len == b.len && fc_span_cmp(a, b) < 0);
}

/* Sets `*out` to the shortest compact IRI ("prefix:suffix"), if there is one. The context may
 * define that very string as a term. It is then usable only if the term maps to `iri`, and only
 * `without_value`, since the term's definition could change the meaning of a value. */
static enum fc_err shorten_by_prefix(struct fc_ld *ld, const struct fc_ld_context *context,
                                     const struct fc_ld_inverse *inverse, struct fc_span iri,
                                     bool without_value, struct fc_span *out)
{
    /* The scan of all terms is charged to the document's work budget. */
    enum fc_err err = fc_ld_spend(ld, 1 + inverse->count / 8);
    for (size_t i = 0; i < inverse->count && err == FC_OK; i++) {
        const struct fc_ld_candidate *candidate = &inverse->list[i];
        struct fc_span prefix_iri = candidate->term->iri.text, name;
        if (!candidate->term->prefix || !prefix_iri.data || prefix_iri.len >= iri.len ||
            memcmp(prefix_iri.data, iri.data, prefix_iri.len) != 0)
            continue;

        err = fc_ld_concat(ld, candidate->name, fc_span_str(":"), &name);
        if (err == FC_OK)
            err = fc_ld_concat(ld, name,
                               fc_span(iri.data + prefix_iri.len, iri.len - prefix_iri.len), &name);
        if (err != FC_OK)
            break;
        const struct fc_ld_term *term = fc_ld_term_find(ld, context, name, fc_json_view_hash(name));
        if (is_shorter(name, *out) && (!term || (without_value && fc_span_eq(term->iri.text, iri))))
            *out = name;
    }
    return err;
}

/* Fails for an absolute IRI such as "ex:a" if "ex" is also a prefix, because it would be read back
 * as a compact IRI. "ex://a" and blank node ids are never read that way. */
static enum fc_err check_scheme_is_no_prefix(struct fc_ld *ld, const struct fc_ld_context *context,
                                             struct fc_span iri)
{
    size_t len = fc_ld_prefix_len(iri);
    struct fc_span scheme = fc_span(iri.data, len);
    bool has_authority = iri.len >= len + 3 && memcmp(iri.data + len + 1, "//", 2) == 0;
    if (len == 0 || has_authority)
        return FC_OK;

    const struct fc_ld_term *term = fc_ld_term_find(ld, context, scheme, fc_json_view_hash(scheme));
    if (term && term->prefix && !fc_ld_is_blank(iri))
        return fc_ld_fail(ld, FC_LD_IRI_CONFUSED, iri, nullptr,
                          "the context defines a prefix with the same name as this IRI's scheme");
    return FC_OK;
}

enum fc_err fc_ld_compact_iri(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span iri,
                              const struct fc_ld_item *value, unsigned flags, struct fc_span *out)
{
    const struct fc_ld_inverse *inverse;
    struct fc_span vocab = context->vocab;
    *out = fc_span(nullptr, 0);
    if (!iri.data)
        return FC_OK;

    enum fc_err err = fc_ld_get_inverse(ld, context, &inverse);
    if (err == FC_OK && (flags & FC_LD_USE_VOCAB))
        err = select_term(ld, context, iri, value, flags, out);
    if (err != FC_OK || out->data)
        return err;

    if ((flags & FC_LD_USE_VOCAB) && vocab.data && iri.len > vocab.len &&
        memcmp(iri.data, vocab.data, vocab.len) == 0) {
        struct fc_span rest = fc_span(iri.data + vocab.len, iri.len - vocab.len);
        if (is_undefined(ld, context, rest)) {
            *out = rest;
            return FC_OK;
        }
    }

    if (!fc_ld_keyword(iri))
        err = shorten_by_prefix(ld, context, inverse, iri, value == nullptr, out);
    if (err != FC_OK || out->data)
        return err;

    *out = iri;
    if (fc_ld_keyword(iri))
        return FC_OK;
    return check_scheme_is_no_prefix(ld, context, iri);
}

enum fc_err fc_ld_compact_keyword(struct fc_ld *ld, struct fc_ld_context *context,
                                  enum fc_ld_keyword keyword, struct fc_span *out)
{
    return fc_ld_compact_iri(ld, context, fc_ld_keyword_text(keyword), nullptr, FC_LD_USE_VOCAB,
                             out);
}
