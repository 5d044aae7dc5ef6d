/* Incremental reading of long documents. Most are a list of independent nodes under one context, so
 * only one part needs to be in memory at a time. */
#include <string.h>

#include "store/rdf/jsonld/object.h"
#include "store/util/json/scan.h"
#include "store/util/pack.h"

enum { PART_BYTES = 32 * 1024 }; /* minimum size of a part, which ends at the end of a node */

static const uint8_t *over_space(const uint8_t *at, const uint8_t *end)
{
    while (at < end && (*at == ' ' || *at == '\t' || *at == '\n' || *at == '\r'))
        at++;
    return at;
}

/* Skips the string that starts at a quote; NULL: it is unterminated. */
static const uint8_t *over_text(const uint8_t *at, const uint8_t *end)
{
    at = fc_json_closing_quote(at, end);
    return at < end ? at + 1 : NULL;
}

/* Skips an object or array by matching brackets only; errors show when it is parsed. NULL: it is
 * unterminated. */
static const uint8_t *over_value(const uint8_t *at, const uint8_t *end)
{
    size_t depth = 0;
    while (at && at < end) {
        if (*at == '"') {
            at = over_text(at, end);
            continue;
        }
        uint8_t bracket = *at++ | 0x20; /* square ones become curly */
        depth += bracket == '{';
        if (bracket == '}' && --depth == 0)
            return at;
    }
    return NULL;
}

/* Skips an array that contains only objects; NULL: it is something else. */
static const uint8_t *over_nodes(const uint8_t *at, const uint8_t *end)
{
    if (at == end || *at != '[')
        return NULL;
    do {
        at = over_space(at + 1, end);
        at = at < end && *at == '{' ? over_value(at, end) : NULL;
        at = at ? over_space(at, end) : NULL;
    } while (at && at < end && *at == ',');
    return at && at < end && *at == ']' ? at + 1 : NULL;
}

/* Reads a member's name and advances `*at` past it. */
static struct fc_span over_name(const uint8_t **at, const uint8_t *end)
{
    const uint8_t *start = *at,
                  *behind = start < end && *start == '"' ? over_text(start, end) : NULL;
    const uint8_t *colon = behind ? over_space(behind, end) : end;
    *at = colon < end && *colon == ':' ? over_space(colon + 1, end) : NULL;
    return behind ? fc_span(start + 1, (size_t)(behind - start) - 2) : fc_span("", 0);
}

/* Skips a context that is an object, an array or a URL without escapes; NULL: it is something else.
 */
static const uint8_t *over_context(const uint8_t *at, const uint8_t *end)
{
    if (at == end || (*at != '"' && *at != '{' && *at != '['))
        return NULL;
    const uint8_t *behind = *at == '"' ? over_text(at, end) : over_value(at, end);
    bool escaped = behind && *at == '"' && memchr(at, '\\', (size_t)(behind - at));
    return escaped ? NULL : behind;
}

/* Skips an object with exactly "@context" and "@graph"; NULL: it is something else. */
static const uint8_t *over_graph(struct fc_ld_rest *rest, const uint8_t *at, const uint8_t *end)
{
    do {
        at = over_space(at + 1, end);
        struct fc_span name = over_name(&at, end);
        const uint8_t *value = at;
        if (at && !rest->at && fc_span_eq(name, fc_span_str("@graph"))) {
            rest->at = value + 1;
            at = over_nodes(value, end);
        } else if (at && !rest->context.data && fc_span_eq(name, fc_span_str("@context"))) {
            at = over_context(value, end);
            rest->context = fc_span(value, at ? (size_t)(at - value) : 0);
        } else {
            return NULL;
        }
        at = at ? over_space(at, end) : NULL;
    } while (at && at < end && *at == ',');
    return rest->at && at && at < end && *at == '}' ? at + 1 : NULL;
}

void fc_ld_open(struct fc_ld *ld, struct fc_span text, size_t *used)
{
    const uint8_t *end = text.data + text.len, *at = over_space(text.data, end), *behind = NULL;
    struct fc_ld_rest rest = {.used = used};
    fc_ld_start(ld, text);
    if (at < end && *at == '[') {
        behind = over_nodes(at, end);
        rest.at = at + 1;
    } else if (at < end && *at == '{') {
        behind = over_graph(&rest, at, end);
    }
    behind = behind ? over_space(behind, end) : NULL;
    rest.parts = behind && (used || behind == end) && (ld->options.utf8 || fc_utf8_valid(text));
    if (rest.parts && used)
        *used = (size_t)(behind - text.data);
    ld->rest = rest;
}

/* -- one part ---------------------------------------------------------------------------------- */

/* The nodes' active context. It is recomputed for each part, in that part's memory. */
static enum fc_err enter(struct fc_ld *ld, struct fc_ld_context **context)
{
    struct fc_span text = ld->rest.context;
    struct fc_json_view address = {.at = text.data, .kind = FC_JSON_TEXT};
    const struct fc_json_view *view = &address;
    enum fc_err err = fc_ld_context_begin(ld, context);
    if (err != FC_OK || !text.data)
        return err;
    if (*text.data == '"')
        address.text = fc_span(text.data + 1, text.len - 2);
    else
        err = fc_ld_view(ld, text, NULL, &view);
    return err == FC_OK ? fc_ld_context_apply(ld, *context, view, ld->options.base, 0, context)
                        : err;
}

/* Reads a node and advances `*at` past it. */
static enum fc_err read_node(struct fc_ld *ld, const uint8_t **at, const struct fc_json_view **node)
{
    const uint8_t *end = ld->text.data + ld->text.len, *start = *at;
    size_t used;
    enum fc_err err =
        fc_json_view_next(&ld->arena, fc_span(start, (size_t)(end - start)), &used, node, NULL);
    *at = start + used;
    if (err == FC_OK)
        return FC_OK;
    const uint8_t *behind = over_value(start, end); /* it was there when the document began */
    return fc_ld_view(ld, fc_span(start, (size_t)(behind - start)), NULL, node);
}

static enum fc_err read_part(const struct fc_ld_handing *h, const struct fc_ld_place *place)
{
    struct fc_ld *ld = h->ld;
    const uint8_t *end = ld->text.data + ld->text.len, *at = ld->rest.at, *start = at;
    enum fc_err err = FC_OK;
    size_t bytes = ld->text.len > 2 * PART_BYTES ? PART_BYTES : ld->text.len;
    while (err == FC_OK && *at != ']' && (size_t)(at - start) < bytes) {
        const struct fc_json_view *node;
        err = read_node(ld, &at, &node);
        if (err == FC_OK)
            err = fc_ld_straight(h, place, node);
        at = err == FC_OK && *at == ',' ? over_space(at + 1, end) : at;
    }
    ld->rest.at = at;
    return err;
}

/* A document that has no parts. */
static enum fc_err read_whole(const struct fc_ld_handing *h)
{
    const struct fc_json_view *top;
    struct fc_ld_place place = {.under = FC_LD_UNDER_NOTHING};
    enum fc_err err = fc_ld_view(h->ld, h->ld->text, h->ld->rest.used, &top);
    if (err == FC_OK)
        err = fc_ld_context_begin(h->ld, &place.context);
    if (err == FC_OK && top->kind == FC_JSON_ARRAY)
        place.under = FC_LD_UNDER_GRAPH;
    return err == FC_OK ? fc_ld_straight(h, &place, top) : err;
}

enum fc_err fc_ld_next(struct fc_ld *ld, fc_ld_take take, void *ctx, bool *more)
{
    const struct fc_ld_handing h = fc_ld_handing(ld, take, ctx);
    struct fc_ld_place place = {.under = FC_LD_UNDER_GRAPH};
    *more = !ld->rest.done;
    if (ld->rest.done)
        return FC_OK;
    if (!ld->rest.parts) {
        ld->rest.done = true;
        return read_whole(&h);
    }
    ld->rest.at = over_space(ld->rest.at, ld->text.data + ld->text.len);
    *more = *ld->rest.at != ']';
    if (!*more)
        return FC_OK;
    fc_arena_clear(&ld->arena);
    enum fc_err err = enter(ld, &place.context);
    return err == FC_OK ? read_part(&h, &place) : err;
}
