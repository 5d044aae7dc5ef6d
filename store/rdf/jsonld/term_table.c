/* Term table: a hash table of the terms that a context defines, which also caches lookups in outer
 * contexts. */

#include "store/rdf/jsonld/reader.h"

struct fc_ld_context *fc_ld_context_derive(struct fc_ld *ld, struct fc_ld_context *outer)
{
    struct fc_ld_context *context = fc_arena_take(ld->into, sizeof *context);
    if (!context)
        return NULL;
    *context = *outer;
    context->outer = outer;
    context->words = (struct fc_ld_table){0};
    context->depth++;
    context->made = NULL;
    context->cached = NULL;
    context->choices = NULL;
    context->ready = false;
    context->stands_for = NULL;
    return context;
}

static inline struct fc_ld_word *find(const struct fc_ld_context *context, struct fc_span name,
                                      struct fc_hash_probe *probe)
{
    while (fc_hash_probe_next(probe)) {
        struct fc_ld_word *word = context->words.items[probe->value];
        if (fc_span_eq(word->name, name))
            return word;
    }
    return NULL;
}

struct fc_ld_word *fc_ld_word_here(const struct fc_ld_context *context, struct fc_span name,
                                   uint32_t hash)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&context->words.index, hash);
    return find(context, name, &probe);
}

/* The same, counting steps. At 0, the next counted step fails. */
static inline struct fc_ld_word *look_up(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&context->words.index, hash);
    struct fc_ld_word *word = find(context, name, &probe);
    uint32_t skipped = fc_ld_table_skipped(&probe);
    ld->steps -= skipped < ld->steps ? skipped : ld->steps;
    return word;
}

static struct fc_ld_word *look_out(struct fc_ld *ld, const struct fc_ld_context *context,
                                   struct fc_span name, uint32_t hash)
{
    struct fc_ld_word *word = NULL;
    if (ld->lossless && context) /* the same cost, whichever words earlier documents have cached */
        ld->steps -= context->depth < ld->steps ? context->depth : ld->steps;
    for (; context && !word; context = context->outer) {
        ld->steps -= ld->steps > 0;
        word = look_up(ld, context, name, hash);
    }
    return word;
}

static enum fc_err add_word(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                            uint32_t hash, struct fc_ld_word **out)
{
    const struct fc_ld_word *known = look_out(ld, context->outer, name, hash);
    enum fc_err err = fc_ld_spend(ld, 1);
    if (err == FC_OK && ld->lossless) /* the word outlives the document */
        err = fc_ld_join(ld, name, fc_span("", 0), &name);
    if (err != FC_OK)
        return err;
    struct fc_ld_word *word = *out = fc_ld_new(ld, sizeof *word);
    if (!word)
        return fc_ld_no_memory(ld);
    word->name = name;
    word->term = known ? known->term : NULL;
    return fc_ld_table_add(ld, &context->words, hash, word);
}

enum fc_err fc_ld_word(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                       uint32_t hash, struct fc_ld_word **out)
{
    *out = look_up(ld, context, name, hash);
    enum fc_err err = fc_ld_spend(ld, 1);
    if (*out || err != FC_OK)
        return err;
    const struct fc_ld_outside outside = fc_ld_cache_enter(ld);
    err = add_word(ld, context, name, hash, out);
    fc_ld_cache_leave(ld, outside);
    return err;
}

const struct fc_ld_term *fc_ld_term_find(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash)
{
    const struct fc_ld_word *word = look_out(ld, context, name, hash);
    return word ? word->term : NULL;
}
