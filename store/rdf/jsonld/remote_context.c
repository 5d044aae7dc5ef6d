/* Remote context cache: each context is loaded once and kept in parsed form. */
#include <string.h>

#include "store/rdf/jsonld/reader.h"

/* Caches it, followed by its text. */
static enum fc_err keep(struct fc_ld *ld, struct fc_span address, struct fc_span text, bool missing,
                        struct fc_ld_document **document)
{
    const struct fc_json_view *top;
    struct fc_ld_document *made = fc_arena_take(&ld->shared, sizeof *made + address.len + text.len);
    if (!made)
        return fc_arena_fault(&ld->shared);
    uint8_t *copy = (uint8_t *)(made + 1);
    memcpy(copy, address.data, address.len);
    if (text.len > 0)
        memcpy(copy + address.len, text.data, text.len);
    *made = (struct fc_ld_document){
        .next = ld->loaded, .address = fc_span(copy, address.len), .missing = missing};
    text.data = copy + address.len;
    enum fc_err err = missing ? FC_OK : fc_json_view_read(&ld->shared, text, NULL, &top, NULL);
    if (err != FC_OK && err != FC_E_JSON)
        return err;
    made->context = err == FC_OK && !missing ? fc_json_view_get(top, "@context") : NULL;
    ld->loaded = made;
    *document = made;
    return FC_OK;
}

/* Reported even if another remote context refers to it: the caller needs to know. */
static enum fc_err tell_missing(struct fc_ld *ld, struct fc_span address, const uint8_t *at)
{
    static const char text[] = "this context is unknown, and contexts are never fetched: expand "
                               "the file first, or use Turtle";
    const struct fc_ld_odd odd = {FC_LD_LOADING_CONTEXT, address, at, text, fc_span("", 0)};
    return ld->options.odd ? ld->options.odd(ld->options.ctx, &odd)
                           : fc_ld_refuse(ld, FC_LD_LOADING_CONTEXT, address, at, text);
}

enum fc_err fc_ld_note_unknown(struct fc_ld *ld, struct fc_span address)
{
    if (!ld->lossless)
        return FC_OK;
    struct fc_ld_name *url = fc_ld_new(ld, sizeof *url);
    if (!url)
        return fc_ld_no_memory(ld);
    *url = (struct fc_ld_name){ld->cache.unknown, address, NULL};
    ld->cache.unknown = url;
    return FC_OK;
}

enum fc_err fc_ld_load(struct fc_ld *ld, struct fc_span address, const struct fc_json_view *at,
                       struct fc_ld_document **document)
{
    struct fc_buf text = {0};
    struct fc_ld_document *known = ld->loaded;
    for (; known && !fc_span_eq(known->address, address); known = known->next)
        ld->steps -= ld->steps > 0;
    *document = known;
    if (known)
        return known->missing ? fc_ld_note_unknown(ld, known->address) : FC_OK;
    enum fc_err err =
        ld->options.load ? ld->options.load(ld->options.ctx, address, &text) : FC_E_MISSING;
    bool missing = err == FC_E_MISSING;
    if (missing)
        err = tell_missing(ld, address, at->at);
    if (err == FC_OK)
        err = keep(ld, address, fc_buf_span(&text), missing, document);
    fc_buf_finish(&text);
    return err == FC_OK && missing ? fc_ld_note_unknown(ld, (*document)->address) : err;
}
