/* Incremental reading of long documents. Most are a list of independent nodes under one context:
 * [{...}, ...] or {"@context": ..., "@graph": [{...}, ...]}. They are read in "parts", runs of
 * consecutive nodes, of which only one is in memory at a time. Any other document is read at once.
 *
 * fc_ld_open scans the text for these shapes without parsing it. Its skip_* helpers return the
 * position after what they skip, or NULL if the text has another shape. */
#include <string.h>

#include "store/rdf/jsonld/object.h"
#include "store/util/json/scan.h"
#include "store/util/pack.h"

enum { PART_BYTES = 32 * 1024 }; /* minimum size of a part, which ends at the end of a node */

static const uint8_t *skip_space(const uint8_t *at, const uint8_t *end)
{
    while (at < end && (*at == ' ' || *at == '\t' || *at == '\n' || *at == '\r'))
        at++;
    return at;
}

/* Skips the string that starts at a quote. */
static const uint8_t *skip_string(const uint8_t *at, const uint8_t *end)
{
    at = fc_json_closing_quote(at, end);
    return at < end ? at + 1 : nullptr;
}

/* Skips an object or array by matching brackets only; other errors show when it is parsed. */
static const uint8_t *skip_brackets(const uint8_t *at, const uint8_t *end)
{
    size_t depth = 0;
    while (at && at < end) {
        if (*at == '"') {
            at = skip_string(at, end);
            continue;
        }
        uint8_t bracket = *at++ | 0x20; /* turns square brackets into curly ones */
        if (bracket == '{')
            depth++;
        else if (bracket == '}' && --depth == 0)
            return at;
    }
    return nullptr;
}

/* Skips an array of one or more objects. */
static const uint8_t *skip_node_array(const uint8_t *at, const uint8_t *end)
{
    if (at == end || *at != '[')
        return nullptr;
    do {
        at = skip_space(at + 1, end); /* past the "[" or "," */
        if (at >= end || *at != '{')
            return nullptr;
        at = skip_brackets(at, end);
        if (!at)
            return nullptr;
        at = skip_space(at, end);
    } while (at < end && *at == ',');
    return at < end && *at == ']' ? at + 1 : nullptr;
}

/* Returns a member's name and advances `*at` to its value. Sets `*at` to NULL on a syntax error. */
static struct fc_span read_member_name(const uint8_t **at, const uint8_t *end)
{
    const uint8_t *start = *at, *after = nullptr;
    *at = nullptr;
    if (start < end && *start == '"')
        after = skip_string(start, end);
    if (!after)
        return fc_span("", 0);

    const uint8_t *colon = skip_space(after, end);
    if (colon < end && *colon == ':')
        *at = skip_space(colon + 1, end);
    return fc_span(start + 1, (size_t)(after - start) - 2);
}

/* Skips a context that is an object, an array or a URL without escapes. */
static const uint8_t *skip_context(const uint8_t *at, const uint8_t *end)
{
    if (at == end || (*at != '"' && *at != '{' && *at != '['))
        return nullptr;
    const uint8_t *after = *at == '"' ? skip_string(at, end) : skip_brackets(at, end);
    bool escaped = after && *at == '"' && memchr(at, '\\', (size_t)(after - at));
    return escaped ? nullptr : after;
}

/* Skips an object that has only "@graph" and perhaps "@context", each once. Sets `progress->at` to
 * just after the graph's "[", and `progress->context` to the context's JSON text. */
static const uint8_t *skip_graph_object(struct fc_ld_progress *progress, const uint8_t *at,
                                        const uint8_t *end)
{
    do {
        at = skip_space(at + 1, end); /* past the "{" or "," */
        struct fc_span name = read_member_name(&at, end);
        const uint8_t *value = at;
        if (at && !progress->at && fc_span_eq(name, fc_span_str("@graph"))) {
            progress->at = value + 1;
            at = skip_node_array(value, end);
        } else if (at && !progress->context.data && fc_span_eq(name, fc_span_str("@context"))) {
            at = skip_context(value, end);
            progress->context = fc_span(value, at ? (size_t)(at - value) : 0);
        } else {
            return nullptr;
        }
        if (!at)
            return nullptr;
        at = skip_space(at, end);
    } while (at < end && *at == ',');
    return progress->at && at < end && *at == '}' ? at + 1 : nullptr;
}

void fc_ld_open(struct fc_ld *ld, struct fc_span text, size_t *used)
{
    const uint8_t *end = text.data + text.len, *at = skip_space(text.data, end), *after = nullptr;
    struct fc_ld_progress progress = {.used = used};
    fc_ld_begin_document(ld, text);
    if (at < end && *at == '[') {
        after = skip_node_array(at, end);
        progress.at = at + 1;
    } else if (at < end && *at == '{') {
        after = skip_graph_object(&progress, at, end);
    }
    if (after)
        after = skip_space(after, end);

    /* `after` is the end of the document, or NULL if it has another shape. More text may follow
     * only if the caller asked for the document's length, through `used`. With `options.utf8`, the
     * caller has already validated the encoding. */
    const bool is_node_list = after && (used || after == end);
    progress.has_parts = is_node_list && (ld->options.utf8 || fc_utf8_valid(text));
    if (progress.has_parts && used)
        *used = (size_t)(after - text.data);
    ld->progress = progress;
}

/* Builds the nodes' active context. This is repeated for each part, because the arena is cleared
 * between parts. */
static enum fc_err build_context(struct fc_ld *ld, struct fc_ld_context **context)
{
    struct fc_span text = ld->progress.context;
    struct fc_json_view url = {.at = text.data, .kind = FC_JSON_TEXT};
    const struct fc_json_view *view = &url;
    enum fc_err err = fc_ld_inline_context_find(ld, text, context);
    if (err != FC_OK || *context)
        return err;

    err = fc_ld_context_initial(ld, context);
    if (err != FC_OK || !text.data)
        return err;
    /* A URL needs no parsing, because skip_context accepted it only without escapes. */
    if (*text.data == '"')
        url.text = fc_span(text.data + 1, text.len - 2);
    else
        err = fc_ld_parse_json(ld, text, nullptr, &view);
    if (err != FC_OK)
        return err;
    return fc_ld_context_apply(ld, *context, view, ld->options.base, 0, context);
}

/* Reads a node and advances `*at` past it. */
static enum fc_err read_node(struct fc_ld *ld, const uint8_t **at, const struct fc_json_view **node)
{
    const uint8_t *end = ld->text.data + ld->text.len, *start = *at;
    size_t used;
    enum fc_err err = fc_json_view_read_validated(&ld->arena, fc_span(start, (size_t)(end - start)),
                                                  &used, node, nullptr);
    *at = start + used;
    if (err == FC_OK)
        return FC_OK;

    /* Parse the node again to report the error. fc_ld_open has checked that its brackets match. */
    const uint8_t *after = skip_brackets(start, end);
    return fc_ld_parse_json(ld, fc_span(start, (size_t)(after - start)), nullptr, node);
}

/* Emits the statements of the next nodes, until they add up to a part or the array ends. */
static enum fc_err read_part(struct fc_ld *ld, const struct fc_ld_place *place,
                             fc_ld_statement_fn callback, void *ctx)
{
    const uint8_t *end = ld->text.data + ld->text.len, *at = ld->progress.at, *start = at;
    enum fc_err err = FC_OK;
    /* A document of up to two parts' size is not split. */
    size_t part_bytes = ld->text.len > 2 * PART_BYTES ? PART_BYTES : ld->text.len;
    while (err == FC_OK && *at != ']' && (size_t)(at - start) < part_bytes) {
        const struct fc_json_view *node;
        struct fc_ld_result expanded;
        err = read_node(ld, &at, &node);
        if (err == FC_OK)
            err = fc_ld_expand_element(ld, place, node, &expanded);
        if (err == FC_OK)
            err = fc_ld_to_rdf(ld, &expanded.items, callback, ctx);
        if (err == FC_OK && *at == ',')
            at = skip_space(at + 1, end);
    }
    ld->progress.at = at;
    return err;
}

/* Reads a document that cannot be split into parts. */
static enum fc_err read_at_once(struct fc_ld *ld, fc_ld_statement_fn callback, void *ctx)
{
    const struct fc_ld_items *items;
    enum fc_err err = fc_ld_expand(ld, ld->text, ld->progress.used, &items);
    if (err != FC_OK)
        return err;
    return fc_ld_to_rdf(ld, items, callback, ctx);
}

enum fc_err fc_ld_next(struct fc_ld *ld, fc_ld_statement_fn callback, void *ctx, bool *more)
{
    struct fc_ld_place place = {.under = FC_LD_UNDER_GRAPH};
    *more = !ld->progress.done;
    if (ld->progress.done)
        return FC_OK;
    if (!ld->progress.has_parts) {
        ld->progress.done = true;
        return read_at_once(ld, callback, ctx);
    }

    ld->progress.at = skip_space(ld->progress.at, ld->text.data + ld->text.len);
    *more = *ld->progress.at != ']';
    if (!*more)
        return FC_OK;
    fc_arena_clear(&ld->arena);
    enum fc_err err = build_context(ld, &place.context);
    if (err != FC_OK)
        return err;
    return read_part(ld, &place, callback, ctx);
}
