/* IRI Compaction (API, 6.2). */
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

static void want(struct fc_ld_wanted *wanted, unsigned container)
{
    if (wanted->container_count < FC_LD_WANTED_MAX)
        wanted->containers[wanted->container_count++] = container;
}

/* With and without @set. */
static void want_both(struct fc_ld_wanted *wanted, unsigned container)
{
    want(wanted, container);
    want(wanted, container | BIT(SET));
}

static void want_value(struct fc_ld_wanted *wanted, struct fc_span value)
{
    if (wanted->value_count < sizeof wanted->values / sizeof wanted->values[0])
        wanted->values[wanted->value_count++] = value;
}

/* -- by the value ------------------------------------------------------------------------------ */

/* What all items of a list have in common: a type, or else a language. */
static void common_of(const struct fc_ld_item *list, struct fc_span *language, struct fc_span *type,
                      char key[FC_LD_KEY_BYTES])
{
    const struct fc_span none = fc_span_str("@none");
    char one[FC_LD_KEY_BYTES];
    *language = *type = fc_span(NULL, 0);
    for (const struct fc_ld_item *item = list->list.first; item; item = item->next) {
        struct fc_span item_language = none, item_type = none;
        if (item->kind == FC_LD_VALUE) {
            fc_ld_language_key(item->language, item->direction, one);
            if (one[0])
                item_language = fc_span_str(one);
            else if (item->type.data)
                item_type = item->type;
            else
                item_language = fc_span_str("@null");
        } else {
            item_type = fc_span_str("@id");
        }
        if (!language->data) {
            snprintf(key, FC_LD_KEY_BYTES, "%.*s", (int)item_language.len,
                     (const char *)item_language.data);
            *language = fc_span_str(key);
        } else if (item->kind == FC_LD_VALUE && !fc_span_eq(*language, item_language)) {
            *language = none;
        }
        if (!type->data)
            *type = item_type;
        else if (!fc_span_eq(*type, item_type))
            *type = none;
    }
    *language = language->data ? *language : none;
    *type = type->data ? *type : none;
}

static void want_graph(struct fc_ld_wanted *wanted, const struct fc_ld_item *graph)
{
    if (graph->index.data)
        want_both(wanted, BIT(GRAPH) | BIT(INDEX));
    if (graph->has_id)
        want_both(wanted, BIT(GRAPH) | BIT(ID));
    if (!graph->has_id) /* its id would be lost */
        want_both(wanted, BIT(GRAPH));
    want(wanted, BIT(SET));
    if (!graph->index.data)
        want_both(wanted, BIT(GRAPH) | BIT(INDEX));
    if (!graph->has_id)
        want_both(wanted, BIT(GRAPH) | BIT(ID));
    want_both(wanted, BIT(INDEX));
}

/* The preferred containers, types and languages for a value. `key` is a buffer for a language. */
static struct fc_span want_for(struct fc_ld_wanted *wanted, const struct fc_ld_item *value,
                               unsigned how, char key[FC_LD_KEY_BYTES])
{
    struct fc_span best = fc_span_str("@null"), type;
    wanted->by = FC_LD_BY_LANGUAGE;
    if (value && value->index.data && !fc_ld_is_graph(value))
        want_both(wanted, BIT(INDEX));
    if (how & FC_LD_FOR_REVERSE) {
        wanted->by = FC_LD_BY_TYPE;
        want(wanted, BIT(SET));
        return fc_span_str("@reverse");
    }
    if (value && value->kind == FC_LD_LIST) {
        if (!value->index.data)
            want(wanted, BIT(LIST));
        common_of(value, &best, &type, key);
        if (fc_span_eq(type, fc_span_str("@none")))
            return best;
        wanted->by = FC_LD_BY_TYPE;
        return type;
    }
    if (value && fc_ld_is_graph(value)) {
        want_graph(wanted, value);
        wanted->by = FC_LD_BY_TYPE;
        return fc_span_str("@id");
    }
    if (value && value->kind == FC_LD_VALUE) {
        fc_ld_language_key(value->language, value->direction, key);
        if (key[0] && !value->index.data) {
            best = fc_span_str(key);
            want_both(wanted, BIT(LANGUAGE));
        } else if (value->type.data) {
            best = value->type;
            wanted->by = FC_LD_BY_TYPE;
        }
    } else {
        best = fc_span_str("@id");
        wanted->by = FC_LD_BY_TYPE;
        want_both(wanted, BIT(ID));
        want_both(wanted, BIT(TYPE));
    }
    want(wanted, BIT(SET));
    return best;
}

static enum fc_err prefer(struct fc_ld *ld, struct fc_ld_context *context,
                          const struct fc_ld_item *value, struct fc_span best, unsigned how,
                          struct fc_ld_wanted *wanted)
{
    const struct fc_span id = fc_span_str("@id"), vocab = fc_span_str("@vocab");
    bool by_id = fc_span_eq(best, id) || (how & FC_LD_FOR_REVERSE), word = false;
    if (how & FC_LD_FOR_REVERSE)
        want_value(wanted, best);
    if (by_id && value && value->kind == FC_LD_NODE && value->has_id) {
        struct fc_span name;
        enum fc_err err = fc_ld_shorten(ld, context, value->id, NULL, FC_LD_AS_WORD, &name);
        if (err != FC_OK)
            return err;
        const struct fc_ld_term *term =
            name.data ? fc_ld_term_find(ld, context, name, fc_json_view_hash(name)) : NULL;
        word = term && fc_span_eq(term->iri.text, value->id);
        want_value(wanted, word ? vocab : id);
        want_value(wanted, word ? id : vocab);
        want_value(wanted, fc_span_str("@none"));
    } else {
        want_value(wanted, best);
        want_value(wanted, fc_span_str("@none"));
        if (value && value->kind == FC_LD_LIST && !value->list.first)
            wanted->by = FC_LD_BY_ANY;
    }
    want_value(wanted, fc_span_str("@any"));
    const uint8_t *mark = wanted->by == FC_LD_BY_LANGUAGE ? memchr(best.data, '_', best.len) : NULL;
    if (mark)
        want_value(wanted, fc_span(mark, best.len - (size_t)(mark - best.data)));
    return FC_OK;
}

static enum fc_err choose(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span iri,
                          const struct fc_ld_item *value, unsigned how, struct fc_span *out)
{
    const struct fc_ld_choices *choices;
    struct fc_ld_wanted wanted = {.container_count = 0};
    char key[FC_LD_KEY_BYTES] = "";
    enum fc_err err = fc_ld_choices(ld, context, &choices);
    if (err != FC_OK)
        return err;
    struct fc_span best = want_for(&wanted, value, how, key);
    want(&wanted, 0);
    if (!ld->options.mode_1_0 && (!value || !value->index.data))
        want_both(&wanted, BIT(INDEX));
    if (!ld->options.mode_1_0 && value && value->kind == FC_LD_VALUE && !value->type.data &&
        !value->language.data && !value->direction && !value->index.data)
        want_both(&wanted, BIT(LANGUAGE));
    err = prefer(ld, context, value, best, how, &wanted);
    const struct fc_ld_choice *choice =
        err == FC_OK ? fc_ld_choose(context, choices, iri, &wanted) : NULL;
    if (choice)
        *out = choice->name;
    return err;
}

/* -- by prefix --------------------------------------------------------------------------------- */

static bool is_free(struct fc_ld *ld, const struct fc_ld_context *context, struct fc_span name)
{
    return !fc_ld_term_find(ld, context, name, fc_json_view_hash(name));
}

static bool is_shorter(struct fc_span a, struct fc_span b)
{
    return !b.data || a.len < b.len || (a.len == b.len && fc_span_cmp(a, b) < 0);
}

static enum fc_err shorten_by_prefix(struct fc_ld *ld, const struct fc_ld_context *context,
                                     const struct fc_ld_choices *choices, struct fc_span iri,
                                     bool alone, struct fc_span *out)
{
    enum fc_err err = fc_ld_spend(ld, 1 + choices->count / 8);
    for (size_t i = 0; i < choices->count && err == FC_OK; i++) {
        const struct fc_ld_choice *choice = &choices->list[i];
        struct fc_span start = choice->term->iri.text, name;
        if (!choice->term->prefix || !start.data || start.len >= iri.len ||
            memcmp(start.data, iri.data, start.len) != 0)
            continue;
        err = fc_ld_join(ld, choice->name, fc_span_str(":"), &name);
        if (err == FC_OK)
            err = fc_ld_join(ld, name, fc_span(iri.data + start.len, iri.len - start.len), &name);
        if (err != FC_OK)
            break;
        const struct fc_ld_term *term = fc_ld_term_find(ld, context, name, fc_json_view_hash(name));
        if (is_shorter(name, *out) && (!term || (alone && fc_span_eq(term->iri.text, iri))))
            *out = name;
    }
    return err;
}

/* An absolute IRI such as "ex:a" cannot be written if "ex" is also a prefix. */
static enum fc_err check_confused(struct fc_ld *ld, const struct fc_ld_context *context,
                                  struct fc_span iri)
{
    size_t len = fc_ld_prefix_len(iri);
    struct fc_span scheme = fc_span(iri.data, len);
    bool authority = iri.len >= len + 3 && memcmp(iri.data + len + 1, "//", 2) == 0;
    const struct fc_ld_term *term =
        len > 0 && !authority ? fc_ld_term_find(ld, context, scheme, fc_json_view_hash(scheme))
                              : NULL;
    return term && term->prefix && !fc_ld_is_blank(iri)
               ? fc_ld_refuse(
                     ld, FC_LD_IRI_CONFUSED, iri, NULL,
                     "the context defines a prefix with the same name as this IRI's scheme")
               : FC_OK;
}

enum fc_err fc_ld_shorten(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span iri,
                          const struct fc_ld_item *value, unsigned how, struct fc_span *out)
{
    const struct fc_ld_choices *choices;
    struct fc_span vocab = context->vocab;
    *out = fc_span(NULL, 0);
    if (!iri.data)
        return FC_OK;
    enum fc_err err = fc_ld_choices(ld, context, &choices);
    if (err == FC_OK && (how & FC_LD_AS_WORD))
        err = choose(ld, context, iri, value, how, out);
    if (err != FC_OK || out->data)
        return err;
    if ((how & FC_LD_AS_WORD) && vocab.data && iri.len > vocab.len &&
        memcmp(iri.data, vocab.data, vocab.len) == 0) {
        struct fc_span rest = fc_span(iri.data + vocab.len, iri.len - vocab.len);
        if (is_free(ld, context, rest)) {
            *out = rest;
            return FC_OK;
        }
    }
    if (!fc_ld_keyword(iri))
        err = shorten_by_prefix(ld, context, choices, iri, value == NULL, out);
    if (err != FC_OK || out->data)
        return err;
    *out = iri;
    return fc_ld_keyword(iri) ? FC_OK : check_confused(ld, context, iri);
}

enum fc_err fc_ld_alias(struct fc_ld *ld, struct fc_ld_context *context, enum fc_ld_keyword keyword,
                        struct fc_span *out)
{
    return fc_ld_shorten(ld, context, fc_ld_keyword_text(keyword), NULL, FC_LD_AS_WORD, out);
}
