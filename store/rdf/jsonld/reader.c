/* The JSON-LD reader's lifecycle, memory, limits and error reporting. A reader has two arenas:
 * `shared` keeps contexts for the reader's lifetime, and `arena` is cleared for each document.
 * fc_ld_alloc uses whichever `current_arena` points to. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/jsonld/reader.h"
#include "store/util/os/spill.h"
#include "store/util/text.h"

enum fc_err fc_ld_create(const struct fc_ld_options *options, struct fc_ld **out)
{
    struct fc_ld *ld = calloc(1, sizeof *ld);
    *out = ld;
    if (!ld)
        return FC_E_NOMEM;
    ld->options = *options;
    ld->shared.bytes_max = FC_LD_MEMORY;
    ld->current_arena = &ld->shared;
    ld->empty_context = fc_ld_alloc(ld, sizeof *ld->empty_context);
    if (!ld->empty_context) {
        fc_ld_destroy(ld);
        *out = nullptr;
        return FC_E_NOMEM;
    }
    if (options->base.len > 0)
        ld->empty_context->base = options->base;
    ld->current_arena = &ld->arena;
    /* A document that must be read at once may be large, so its memory may spill to disk. */
    ld->arena.source = &fc_spill_source;
    return FC_OK;
}

void fc_ld_destroy(struct fc_ld *ld)
{
    if (!ld)
        return;
    fc_ld_thread_context_put(ld->inline_context);
    fc_arena_finish(&ld->shared);
    fc_arena_finish(&ld->arena);
    fc_buf_finish(&ld->buf);
    free(ld);
}

const struct fc_ld_fault *fc_ld_fault(const struct fc_ld *ld)
{
    return &ld->error;
}

void fc_ld_begin_document(struct fc_ld *ld, struct fc_span text)
{
    fc_arena_clear(&ld->arena);
    ld->arena.bytes_max = FC_LD_MEMORY + (size_t)FC_LD_MEMORY_EACH * text.len;
    ld->current_arena = &ld->arena;
    ld->steps_left = FC_LD_STEPS + (uint64_t)FC_LD_STEPS_EACH * text.len;
    ld->text = text;
    ld->blank_count = 0;
    ld->error = (struct fc_ld_fault){};
}

enum fc_err fc_ld_parse_json(struct fc_ld *ld, struct fc_span text, size_t *used,
                             const struct fc_json_view **view)
{
    struct fc_error json_error;
    unsigned line, column;
    enum fc_err err = fc_json_view_read(&ld->arena, text, used, view, &json_error);
    if (err == FC_OK)
        return FC_OK;

    /* The error's position is relative to `text`: add the lines and columns before that. */
    fc_json_view_place(ld->text, text.data, &line, &column);
    if (line > 0)
        line--;
    if (column > 0)
        column--;
    ld->error.line = json_error.line + line;
    ld->error.column = json_error.line > 1 ? json_error.column : json_error.column + column;
    fc_error_copy_text(&json_error, ld->error.text, sizeof ld->error.text);
    /* A failure without a message is a failed allocation. */
    if (!json_error.text[0])
        return fc_ld_no_memory(ld);
    return FC_E_FORMAT;
}

void fc_ld_report_limit(struct fc_ld *ld)
{
    bool out_of_memory = ld->current_arena->over_limit;
    if (!ld->error.text[0])
        snprintf(ld->error.text, sizeof ld->error.text,
                 "its contexts and terms expand to too much data (the limit is %d %s plus %d for "
                 "each byte): use fewer of them, or split the document",
                 out_of_memory ? FC_LD_MEMORY : FC_LD_STEPS,
                 out_of_memory ? "bytes of memory" : "steps",
                 out_of_memory ? FC_LD_MEMORY_EACH : FC_LD_STEPS_EACH);
}

enum fc_err fc_ld_concat(struct fc_ld *ld, struct fc_span a, struct fc_span b, struct fc_span *out)
{
    /* Copying costs one step of the work budget for every four bytes. */
    enum fc_err err = fc_ld_spend(ld, 1 + (a.len + b.len) / 4);
    if (err != FC_OK)
        return err;
    uint8_t *joined = fc_arena_alloc(ld->current_arena, a.len + b.len + 1);
    if (!joined)
        return fc_ld_no_memory(ld);

    if (a.len > 0)
        memcpy(joined, a.data, a.len);
    if (b.len > 0)
        memcpy(joined + a.len, b.data, b.len);
    *out = fc_span(joined, a.len + b.len);
    return FC_OK;
}

enum fc_err fc_ld_fail(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                       const uint8_t *at, const char *message)
{
    struct fc_ld_fault *error = &ld->error;
    enum { SHOWN_NAME_BYTES = 80 };
    size_t len = fc_utf8_fit(name, SHOWN_NAME_BYTES);
    *error = (struct fc_ld_fault){.code = code};
    snprintf(error->text, sizeof error->text, "\"%.*s%s\": %s", (int)len, (const char *)name.data,
             len < name.len ? "…" : "", message);
    /* `at` may point into a remote context, and then has no line in this document. */
    if (at && at >= ld->text.data && at <= ld->text.data + ld->text.len)
        fc_json_view_place(ld->text, at, &error->line, &error->column);
    return FC_E_FORMAT;
}

enum fc_err fc_ld_warn(struct fc_ld *ld, enum fc_ld_code code, struct fc_span name,
                       const uint8_t *at, const char *message)
{
    bool in_document = at && at >= ld->text.data && at <= ld->text.data + ld->text.len;
    const struct fc_ld_odd warning = {code, name, in_document ? at : nullptr, message,
                                      fc_span("", 0)};
    /* `options.odd` is the caller's warning callback. */
    if (fc_ld_is_lenient(ld))
        return ld->options.odd(ld->options.ctx, &warning);
    /* The specification silently ignores undefined keys and values outside any property. */
    if (code == FC_LD_KEY || code == FC_LD_ALONE)
        return FC_OK;
    return fc_ld_fail(ld, code, name, at, message);
}

struct fc_span fc_ld_display_name(const struct fc_json_view *value)
{
    if (value->name.data)
        return value->name;
    return value->kind == FC_JSON_TEXT ? value->text : fc_span("", 0);
}

const struct fc_json_view *fc_ld_as_list(const struct fc_json_view *value,
                                         struct fc_json_view *single)
{
    if (value->kind == FC_JSON_ARRAY)
        return value->first;
    *single = *value;
    single->next = nullptr;
    return single;
}
