/* The cache of remote JSON-LD contexts. Each URL is requested from the `load` callback only once.
 * The parsed result is kept in the list `ld->loaded`, in the `shared` arena, which lasts as long as
 * the reader. A URL that the callback does not know is cached too, as `missing`. */
#include <string.h>

#include "store/rdf/jsonld/reader.h"

/* Parses a document and adds it to the cache. One allocation holds the struct, the URL and the
 * text. Invalid JSON gives a document without a context. */
static enum fc_err cache_document(struct fc_ld *ld, struct fc_span url, struct fc_span text,
                                  bool missing, struct fc_ld_document **document)
{
    const struct fc_json_view *top;
    struct fc_ld_document *entry = fc_arena_alloc(&ld->shared, sizeof *entry + url.len + text.len);
    if (!entry)
        return fc_arena_error(&ld->shared);
    uint8_t *copy = (uint8_t *)(entry + 1);
    memcpy(copy, url.data, url.len);
    if (text.len > 0)
        memcpy(copy + url.len, text.data, text.len);
    *entry = (struct fc_ld_document){
        .next = ld->loaded, .url = fc_span(copy, url.len), .missing = missing};
    text.data = copy + url.len;

    if (!missing) {
        enum fc_err err = fc_json_view_read(&ld->shared, text, nullptr, &top, nullptr);
        if (err == FC_OK)
            entry->context = fc_json_view_get(top, "@context");
        else if (err != FC_E_JSON)
            return err;
    }
    ld->loaded = entry;
    *document = entry;
    return FC_OK;
}

/* Reports an unknown context: to the warning callback (`options.odd`) in lenient mode, and
 * otherwise as an error. This is done even if only another remote context refers to it, because the
 * caller needs to know. */
static enum fc_err report_missing(struct fc_ld *ld, struct fc_span url, const uint8_t *at)
{
    static const char text[] = "this context is unknown, and contexts are never fetched: expand "
                               "the file first, or use Turtle";
    const struct fc_ld_odd warning = {FC_LD_LOADING_CONTEXT, url, at, text, fc_span("", 0)};
    if (fc_ld_is_lenient(ld))
        return ld->options.odd(ld->options.ctx, &warning);
    return fc_ld_fail(ld, FC_LD_LOADING_CONTEXT, url, at, text);
}

/* Lossless mode (lossless.h) reports an unknown URL every time that it is used. This collects the
 * URLs for context_cache.c, which stores them with the context that it is building. */
enum fc_err fc_ld_record_unknown_context(struct fc_ld *ld, struct fc_span url)
{
    if (!ld->lossless)
        return FC_OK;
    struct fc_ld_name *entry = fc_ld_alloc(ld, sizeof *entry);
    if (!entry)
        return fc_ld_no_memory(ld);
    *entry = (struct fc_ld_name){ld->cache.unknown, url, nullptr};
    ld->cache.unknown = entry;
    return FC_OK;
}

enum fc_err fc_ld_load_remote(struct fc_ld *ld, struct fc_span url,
                              const struct fc_json_view *reference,
                              struct fc_ld_document **document)
{
    struct fc_buf text = {};
    struct fc_ld_document *cached = ld->loaded;
    for (; cached && !fc_span_eq(cached->url, url); cached = cached->next)
        fc_ld_spend_unchecked(ld, 1);
    *document = cached;
    if (cached && cached->missing)
        return fc_ld_record_unknown_context(ld, cached->url);
    if (cached)
        return FC_OK;

    enum fc_err err = FC_E_MISSING;
    if (ld->options.load)
        err = ld->options.load(ld->options.ctx, url, &text);
    bool missing = err == FC_E_MISSING;
    if (missing)
        err = report_missing(ld, url, reference->at);
    if (err == FC_OK)
        err = cache_document(ld, url, fc_buf_span(&text), missing, document);
    fc_buf_finish(&text);
    if (err == FC_OK && missing)
        err = fc_ld_record_unknown_context(ld, (*document)->url);
    return err;
}
