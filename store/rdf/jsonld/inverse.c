/* Inverse Context Creation and Term Selection (API, 4.3 and 4.4). The terms for an IRI are kept in
 * order of preference and tested on demand, which replaces the specification's four levels of maps.
 */
#include <stdio.h>
#include <stdlib.h>

#include "store/rdf/jsonld/compact.h"
#include "store/rdf/jsonld/reader.h"
#include "store/util/ascii.h"

/* Shorter terms first, then lexicographic order. */
static int by_length(const void *a, const void *b)
{
    const struct fc_ld_choice *x = a, *y = b;
    if (x->name.len != y->name.len)
        return x->name.len < y->name.len ? -1 : 1;
    return fc_span_cmp(x->name, y->name);
}

/* Counts the terms in force, and notes them in `list` unless it is NULL. */
static size_t collect(const struct fc_ld_context *context, struct fc_ld_choice *list)
{
    size_t count = 0;
    for (const struct fc_ld_context *c = context; c; c = c->outer)
        for (uint32_t i = 0; i < c->words.index.count; i++) {
            const struct fc_ld_word *word = c->words.items[i];
            if (!word->entry || !word->term)
                continue;
            if (list)
                list[count] = (struct fc_ld_choice){.name = word->name, .term = word->term};
            count++;
        }
    return count;
}

static struct fc_span meant(const struct fc_ld_term *term)
{
    return term->iri.keyword ? fc_ld_keyword_text(term->iri.keyword) : term->iri.text;
}

/* Whether this definition is in force and not shadowed. */
static bool holds(struct fc_ld *ld, const struct fc_ld_context *context,
                  const struct fc_ld_choice *choice)
{
    return fc_ld_term_find(ld, context, choice->name, fc_json_view_hash(choice->name)) ==
           choice->term;
}

/* Appends a choice to those with its hash. */
static enum fc_err enter(struct fc_ld *ld, struct fc_ld_table *firsts, struct fc_ld_choice *choice)
{
    struct fc_hash_probe probe =
        fc_hash_table_probe(&firsts->index, fc_json_view_hash(meant(choice->term)));
    struct fc_ld_choice *first = fc_hash_probe_next(&probe) ? firsts->items[probe.value] : choice;
    enum fc_err err = fc_ld_spend(ld, 1 + (uint64_t)fc_ld_table_skipped(&probe));
    if (first != choice)
        first->last->next = choice;
    else if (err == FC_OK)
        err = fc_ld_table_add(ld, firsts, probe.hash, choice);
    first->last = choice;
    return err;
}

enum fc_err fc_ld_choices(struct fc_ld *ld, struct fc_ld_context *context,
                          const struct fc_ld_choices **out)
{
    *out = context->choices;
    if (context->choices)
        return FC_OK;
    size_t count = collect(context, NULL), kept = 0;
    struct fc_ld_choices *made = fc_ld_new(ld, sizeof *made);
    struct fc_ld_choice *list = fc_ld_new(ld, (count + 1) * sizeof *list);
    if (!made || !list)
        return fc_ld_no_memory(ld);
    enum fc_err err = fc_ld_spend(ld, count);
    collect(context, list);
    for (size_t i = 0; i < count; i++)
        if (meant(list[i].term).data && holds(ld, context, &list[i]))
            list[kept++] = list[i];
    qsort(list, kept, sizeof *list, by_length);
    *made = (struct fc_ld_choices){.list = list, .count = kept};
    for (size_t i = 0; i < kept && err == FC_OK; i++)
        err = enter(ld, &made->firsts, &list[i]);
    if (err == FC_OK)
        *out = context->choices = made;
    return err;
}

/* -- selection --------------------------------------------------------------------------------- */

void fc_ld_language_key(struct fc_span language, enum fc_ld_direction direction,
                        char key[FC_LD_KEY_BYTES])
{
    static const char *const directions[] = {
        [FC_LD_UNSAID] = "", [FC_LD_LTR] = "_ltr", [FC_LD_RTL] = "_rtl"};
    snprintf(key, FC_LD_KEY_BYTES, "%.*s%s", (int)language.len, (const char *)language.data,
             directions[direction]);
}

/* The language key of a term that has a language or a direction. */
static void key_of(const struct fc_ld_term *term, char key[FC_LD_KEY_BYTES])
{
    fc_ld_language_key(term->language, term->direction, key);
    if (!key[0])
        snprintf(key, FC_LD_KEY_BYTES, "%s", term->has_language ? "@null" : "@none");
}

static bool fits(const struct fc_ld_context *context, const struct fc_ld_term *term,
                 enum fc_ld_by by, struct fc_span wanted)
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
        key_of(term, key);
        return by == FC_LD_BY_LANGUAGE && fc_ascii_eq(wanted, key);
    }
    if (fc_ascii_eq(wanted, "@none"))
        return true;
    fc_ld_language_key(context->language, context->direction, key);
    return by == FC_LD_BY_LANGUAGE && key[0] && fc_ascii_eq(wanted, key);
}

const struct fc_ld_choice *fc_ld_choose(const struct fc_ld_context *context,
                                        const struct fc_ld_choices *choices, struct fc_span iri,
                                        const struct fc_ld_wanted *wanted)
{
    struct fc_hash_probe probe =
        fc_hash_table_probe(&choices->firsts.index, fc_json_view_hash(iri));
    if (!fc_hash_probe_next(&probe))
        return NULL;
    const struct fc_ld_choice *first = choices->firsts.items[probe.value];
    for (size_t c = 0; c < wanted->container_count; c++)
        for (size_t v = 0; v < wanted->value_count; v++)
            for (const struct fc_ld_choice *choice = first; choice; choice = choice->next)
                if (choice->term->container == wanted->containers[c] &&
                    fc_span_eq(meant(choice->term), iri) &&
                    fits(context, choice->term, wanted->by, wanted->values[v]))
                    return choice;
    return NULL;
}
