/* Inverse Context Creation and Term Selection (JSON-LD 1.1 API, 4.3 and 4.4). An inverse context
 * maps an IRI back to the terms for it, the "candidates", so that compaction can choose one. They
 * are kept in order of preference and tested on demand, which replaces the specification's four
 * levels of maps. */
#include <stdio.h>
#include <stdlib.h>

#include "store/rdf/jsonld/compact.h"
#include "store/rdf/jsonld/reader.h"
#include "store/util/ascii.h"

/* Shorter terms first, then lexicographic order. */
static int compare_candidates(const void *a, const void *b)
{
    const struct fc_ld_candidate *x = a, *y = b;
    if (x->name.len != y->name.len)
        return x->name.len < y->name.len ? -1 : 1;
    return fc_span_cmp(x->name, y->name);
}

/* Counts the terms of a context and of the contexts that it inherits from, including terms that
 * were later redefined. Also stores them in `list`, unless that is NULL. */
static size_t collect_terms(const struct fc_ld_context *context, struct fc_ld_candidate *list)
{
    size_t count = 0;
    for (const struct fc_ld_context *link = context; link; link = link->outer)
        for (uint32_t i = 0; i < link->symbols.index.count; i++) {
            const struct fc_ld_symbol *symbol = link->symbols.items[i];
            /* The symbol table also caches names that were merely looked up. Only a symbol with an
             * `entry`, its JSON definition, is defined by this context. */
            if (!symbol->entry || !symbol->term)
                continue;
            if (list)
                list[count] = (struct fc_ld_candidate){.name = symbol->name, .term = symbol->term};
            count++;
        }
    return count;
}

static struct fc_span expansion_of(const struct fc_ld_term *term)
{
    return term->iri.keyword ? fc_ld_keyword_text(term->iri.keyword) : term->iri.text;
}

/* Whether this definition is in force and not shadowed. */
static bool is_in_force(struct fc_ld *ld, const struct fc_ld_context *context,
                        const struct fc_ld_candidate *candidate)
{
    return fc_ld_term_find(ld, context, candidate->name, fc_json_view_hash(candidate->name)) ==
           candidate->term;
}

/* Appends a candidate to the chain for the hash of its IRI, or starts that chain. */
static enum fc_err index_candidate(struct fc_ld *ld, struct fc_ld_table *by_iri,
                                   struct fc_ld_candidate *candidate)
{
    struct fc_hash_probe probe =
        fc_hash_table_probe(&by_iri->index, fc_json_view_hash(expansion_of(candidate->term)));
    struct fc_ld_candidate *first = candidate;
    if (fc_hash_probe_next(&probe))
        first = by_iri->items[probe.value];
    /* Hash collisions are charged to the document's work budget. */
    enum fc_err err = fc_ld_spend(ld, 1 + (uint64_t)fc_ld_table_skipped(&probe));
    if (first != candidate)
        first->last->next = candidate;
    else if (err == FC_OK)
        err = fc_ld_table_add(ld, by_iri, probe.hash, candidate);
    first->last = candidate;
    return err;
}

enum fc_err fc_ld_get_inverse(struct fc_ld *ld, struct fc_ld_context *context,
                              const struct fc_ld_inverse **out)
{
    *out = context->inverse;
    if (context->inverse)
        return FC_OK;

    size_t count = collect_terms(context, nullptr), kept = 0;
    struct fc_ld_inverse *inverse = fc_ld_alloc(ld, sizeof *inverse);
    struct fc_ld_candidate *list = fc_ld_alloc(ld, (count + 1) * sizeof *list);
    if (!inverse || !list)
        return fc_ld_no_memory(ld);

    enum fc_err err = fc_ld_spend(ld, count);
    collect_terms(context, list);
    for (size_t i = 0; i < count; i++)
        if (expansion_of(list[i].term).data && is_in_force(ld, context, &list[i]))
            list[kept++] = list[i];
    qsort(list, kept, sizeof *list, compare_candidates);

    *inverse = (struct fc_ld_inverse){.list = list, .count = kept};
    for (size_t i = 0; i < kept && err == FC_OK; i++)
        err = index_candidate(ld, &inverse->by_iri, &list[i]);
    if (err == FC_OK)
        *out = context->inverse = inverse;
    return err;
}

void fc_ld_language_key(struct fc_span language, enum fc_ld_direction direction,
                        char key[FC_LD_KEY_BYTES])
{
    static const char *const directions[] = {
        [FC_LD_NO_DIRECTION] = "", [FC_LD_LTR] = "_ltr", [FC_LD_RTL] = "_rtl"};
    snprintf(key, FC_LD_KEY_BYTES, "%.*s%s", (int)language.len, (const char *)language.data,
             directions[direction]);
}

/* Writes the language and direction of a term that specifies at least one of them. If that gives an
 * empty string, writes the marker "@null" for "@language": null, and otherwise "@none". */
static void term_language_key(const struct fc_ld_term *term, char key[FC_LD_KEY_BYTES])
{
    fc_ld_language_key(term->language, term->direction, key);
    if (!key[0])
        snprintf(key, FC_LD_KEY_BYTES, "%s", term->has_language ? "@null" : "@none");
}

/* Whether a term suits the type or language `wanted`, which may also be one of the specification's
 * markers. The first rule that applies decides:
 * - a reverse term matches only "@reverse";
 * - when selecting for an empty list (FC_LD_BY_ANY), every other term matches "@none";
 * - a term with "@type": "@none" matches "@any";
 * - a term with a type, or with a language or direction, matches just that;
 * - any other term matches "@none" and the context's default language. */
static bool term_matches(const struct fc_ld_context *context, const struct fc_ld_term *term,
                         enum fc_ld_select_by by, struct fc_span wanted)
{
    char key[FC_LD_KEY_BYTES];
    struct fc_span type =
        term->type.keyword ? fc_ld_keyword_text(term->type.keyword) : term->type.text;
    if (term->reverse)
        return by == FC_LD_BY_TYPE && fc_ascii_eq(wanted, "@reverse");
    if (by == FC_LD_BY_ANY)
        return fc_ascii_eq(wanted, "@none");
    if (term->type.keyword == FC_LD_AT_NONE)
        return fc_ascii_eq(wanted, "@any");
    if (type.data)
        return by == FC_LD_BY_TYPE && fc_span_eq(type, wanted);
    if (term->has_language || term->has_direction) {
        term_language_key(term, key);
        return by == FC_LD_BY_LANGUAGE && fc_ascii_eq(wanted, key);
    }
    if (fc_ascii_eq(wanted, "@none"))
        return true;
    fc_ld_language_key(context->language, context->direction, key);
    return by == FC_LD_BY_LANGUAGE && key[0] && fc_ascii_eq(wanted, key);
}

const struct fc_ld_candidate *fc_ld_select_term(const struct fc_ld_context *context,
                                                const struct fc_ld_inverse *inverse,
                                                struct fc_span iri,
                                                const struct fc_ld_preferences *preferences)
{
    struct fc_hash_probe probe =
        fc_hash_table_probe(&inverse->by_iri.index, fc_json_view_hash(iri));
    if (!fc_hash_probe_next(&probe))
        return nullptr;
    const struct fc_ld_candidate *first = inverse->by_iri.items[probe.value];
    /* The best container wins, then the best type or language, and then the shortest term. */
    for (size_t c = 0; c < preferences->container_count; c++)
        for (size_t v = 0; v < preferences->value_count; v++)
            for (const struct fc_ld_candidate *candidate = first; candidate;
                 candidate = candidate->next)
                if (candidate->term->container == preferences->containers[c] &&
                    fc_span_eq(expansion_of(candidate->term), iri) &&
                    term_matches(context, candidate->term, preferences->by, preferences->values[v]))
                    return candidate;
    return nullptr;
}
