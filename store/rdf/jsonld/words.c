/* Term table: a hash table of the terms that a context defines, which also caches lookups in outer
 * contexts. It is not store/base/hash_table.h, for the reasons given in property.c. */
#include <string.h>

#include "store/rdf/jsonld/internal.h"

struct fc_ld_context *fc_ld_context_derive(struct fc_ld *ld, struct fc_ld_context *outer)
{
    struct fc_ld_context *context = fc_arena_take(ld->into, sizeof *context);
    if (!context)
        return NULL;
    *context = *outer;
    context->outer = outer;
    context->slots = NULL;
    context->count = context->cap = 0;
    context->made = NULL;
    context->choices = NULL;
    context->ready = false;
    context->stands_for = NULL;
    return context;
}

struct fc_ld_word *fc_ld_word_here(const struct fc_ld_context *context, struct fc_span name,
                                   uint32_t hash)
{
    struct fc_ld_word *word = context->cap ? context->slots[hash & (context->cap - 1)] : NULL;
    while (word && (word->hash != hash || !fc_span_eq(word->name, name)))
        word = word->next;
    return word;
}

/* The same, counting probes as steps: input can be crafted to cause hash collisions. */
static inline struct fc_ld_word *look_up(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash)
{
    struct fc_ld_word *word = context->cap ? context->slots[hash & (context->cap - 1)] : NULL;
    for (; word && (word->hash != hash || !fc_span_eq(word->name, name)); word = word->next)
        ld->steps -= ld->steps > 0; /* at 0, the next counted step fails */
    return word;
}

static enum fc_err grow(struct fc_ld *ld, struct fc_ld_context *context)
{
    uint32_t cap = context->cap ? 2 * context->cap : 8;
    struct fc_ld_word **slots = fc_ld_new(ld, cap * sizeof(struct fc_ld_word *));
    if (!slots)
        return fc_ld_no_memory(ld);
    for (uint32_t i = 0; i < context->cap; i++) {
        for (struct fc_ld_word *word = context->slots[i], *next; word; word = next) {
            next = word->next;
            word->next = slots[word->hash & (cap - 1)];
            slots[word->hash & (cap - 1)] = word;
        }
    }
    context->slots = slots;
    context->cap = cap;
    return FC_OK;
}

static struct fc_ld_word *look_out(struct fc_ld *ld, const struct fc_ld_context *context,
                                   struct fc_span name, uint32_t hash)
{
    struct fc_ld_word *word = NULL;
    for (; context && !word; context = context->outer) {
        ld->steps -= ld->steps > 0;
        word = look_up(ld, context, name, hash);
    }
    return word;
}

enum fc_err fc_ld_word(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                       uint32_t hash, struct fc_ld_word **out)
{
    struct fc_ld_word *word = look_up(ld, context, name, hash);
    enum fc_err err = fc_ld_spend(ld, 1);
    *out = word;
    if (word || err != FC_OK)
        return err;
    const struct fc_ld_word *known = look_out(ld, context->outer, name, hash);
    err = fc_ld_spend(ld, 1);
    if (err == FC_OK && context->count == context->cap)
        err = grow(ld, context);
    if (err != FC_OK)
        return err;
    *out = word = fc_ld_new(ld, sizeof *word);
    if (!word)
        return fc_ld_no_memory(ld);
    word->name = name;
    word->hash = hash;
    word->term = known ? known->term : NULL;
    word->next = context->slots[hash & (context->cap - 1)];
    context->slots[hash & (context->cap - 1)] = word;
    context->count++;
    return FC_OK;
}

const struct fc_ld_term *fc_ld_term_find(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash)
{
    const struct fc_ld_word *word = look_out(ld, context, name, hash);
    return word ? word->term : NULL;
}
