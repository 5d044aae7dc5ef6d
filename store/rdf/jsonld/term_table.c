/* The symbol table of a JSON-LD context. Contexts form a chain: each one stores only the terms that
 * it defines itself, and inherits the rest from its `outer` context. A "symbol" pairs a name with
 * the definition in force, if any. fc_ld_ensure_symbol also adds symbols for inherited and
 * undefined names, so that the next lookup need not walk the chain.
 *
 * fc_ld_spend and fc_ld_spend_unchecked charge "steps" to the document's work budget. */

#include "store/rdf/jsonld/reader.h"

struct fc_ld_context *fc_ld_context_derive(struct fc_ld *ld, struct fc_ld_context *outer)
{
    struct fc_ld_context *context = fc_arena_alloc(ld->current_arena, sizeof *context);
    if (!context)
        return nullptr;
    /* Inherit the settings, such as the base IRI, but start with no symbols and empty caches. */
    *context = *outer;
    context->outer = outer;
    context->symbols = (struct fc_ld_table){};
    context->depth++;
    context->applied = nullptr;
    context->cached = nullptr;
    context->inverse = nullptr;
    context->ready = false;
    context->shared_twin = nullptr;
    return context;
}

static inline struct fc_ld_symbol *probe_for(const struct fc_ld_context *context,
                                             struct fc_span name, struct fc_hash_probe *probe)
{
    while (fc_hash_probe_next(probe)) {
        struct fc_ld_symbol *symbol = context->symbols.items[probe->value];
        if (fc_span_eq(symbol->name, name))
            return symbol;
    }
    return nullptr;
}

struct fc_ld_symbol *fc_ld_find_own_symbol(const struct fc_ld_context *context, struct fc_span name,
                                           uint32_t hash)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&context->symbols.index, hash);
    return probe_for(context, name, &probe);
}

/* Finds a symbol in this context only, and charges collisions to the work budget. */
static inline struct fc_ld_symbol *find_in_context(struct fc_ld *ld,
                                                   const struct fc_ld_context *context,
                                                   struct fc_span name, uint32_t hash)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&context->symbols.index, hash);
    struct fc_ld_symbol *symbol = probe_for(context, name, &probe);
    fc_ld_spend_unchecked(ld, fc_ld_table_skipped(&probe));
    return symbol;
}

/* Finds the innermost symbol in `context`, which may be NULL, and its outer contexts. */
static struct fc_ld_symbol *find_inherited(struct fc_ld *ld, const struct fc_ld_context *context,
                                           struct fc_span name, uint32_t hash)
{
    struct fc_ld_symbol *symbol = nullptr;
    /* In lossless mode (lossless.h), contexts outlive a document, so symbols that earlier documents
     * cached can end the search early. That must not help a document to stay within its budget, so
     * the whole chain is charged regardless. */
    if (ld->lossless && context)
        fc_ld_spend_unchecked(ld, context->depth);
    for (; context && !symbol; context = context->outer) {
        fc_ld_spend_unchecked(ld, 1);
        symbol = find_in_context(ld, context, name, hash);
    }
    return symbol;
}

static enum fc_err add_symbol(struct fc_ld *ld, struct fc_ld_context *context, struct fc_span name,
                              uint32_t hash, struct fc_ld_symbol **out)
{
    const struct fc_ld_symbol *inherited = find_inherited(ld, context->outer, name, hash);
    enum fc_err err = fc_ld_spend(ld, 1);
    if (err == FC_OK && ld->lossless) /* copy the name: the symbol outlives the document */
        err = fc_ld_concat(ld, name, fc_span("", 0), &name);
    if (err != FC_OK)
        return err;
    struct fc_ld_symbol *symbol = *out = fc_ld_alloc(ld, sizeof *symbol);
    if (!symbol)
        return fc_ld_no_memory(ld);
    symbol->name = name;
    symbol->term = inherited ? inherited->term : nullptr;
    return fc_ld_table_add(ld, &context->symbols, hash, symbol);
}

enum fc_err fc_ld_ensure_symbol(struct fc_ld *ld, struct fc_ld_context *context,
                                struct fc_span name, uint32_t hash, struct fc_ld_symbol **out)
{
    *out = find_in_context(ld, context, name, hash);
    enum fc_err err = fc_ld_spend(ld, 1);
    if (*out || err != FC_OK)
        return err;
    /* In lossless mode, allocations between these two calls come from the arena that holds the
     * context, which outlives the document. */
    const struct fc_ld_cache_mark saved = fc_ld_cache_enter(ld);
    err = add_symbol(ld, context, name, hash, out);
    fc_ld_cache_leave(ld, saved);
    return err;
}

const struct fc_ld_term *fc_ld_term_find(struct fc_ld *ld, const struct fc_ld_context *context,
                                         struct fc_span name, uint32_t hash)
{
    const struct fc_ld_symbol *symbol = find_inherited(ld, context, name, hash);
    return symbol ? symbol->term : nullptr;
}
