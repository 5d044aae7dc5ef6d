#include "store/rdf/jsonld/lossless.h"

#include "store/rdf/jsonld/object.h"

enum {
    LIMIT_DIVISOR = 4, /* a trial and the cache each get a quarter of the limits */
    CACHED_BYTES_MAX = 8 * 1024 * 1024,
    CACHED_CONTEXTS_MAX = 512,
};

void fc_ld_lossless_begin(struct fc_ld *ld, const struct fc_ld_lossless *mode, size_t bytes)
{
    const unsigned divisor = mode->trial ? LIMIT_DIVISOR : 1;
    fc_ld_begin_document(ld, fc_span("", 0));
    ld->lossless = mode;
    ld->steps_left = (FC_LD_STEPS + (uint64_t)FC_LD_STEPS_EACH * bytes) / divisor;
    ld->arena.bytes_max = (FC_LD_MEMORY + (size_t)FC_LD_MEMORY_EACH * bytes) / divisor;
    /* `arena` holds this document, and `shared` holds the context cache. */
    ld->shared.bytes_max = FC_LD_MEMORY / divisor;
    /* Expansion starts in the empty context. Marking it as complete lets it cache lookups. */
    ld->empty_context->ready = true;
}

enum fc_err fc_ld_lossless_expand(struct fc_ld *ld, const struct fc_json_view *value,
                                  struct fc_ld_items *items)
{
    const struct fc_ld_place place = {.under = FC_LD_UNDER_NOTHING, .context = ld->empty_context};
    struct fc_ld_result result = {};
    enum fc_err err = fc_ld_expand_element(ld, &place, value, &result);
    *items = result.items;
    return err;
}

bool fc_ld_lossless_end(struct fc_ld *ld)
{
    fc_arena_clear(&ld->arena);
    return ld->shared.total_bytes <= CACHED_BYTES_MAX &&
           ld->cache.steps <= FC_LD_STEPS / LIMIT_DIVISOR &&
           ld->cache.contexts <= CACHED_CONTEXTS_MAX;
}
