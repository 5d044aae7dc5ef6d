#include "node/http/offers/outline.h"

#include <stdlib.h>

#include "store/model/document/jsonld_processor.h"
#include "store/rdf/contexts/contexts.h"
#include "store/util/json/json.h"
#include "store/util/json/view_load.h"
#include "store/util/list.h"

struct outline {
    struct fc_json *json;
    uintptr_t start; /* the address of the opening bracket in the parser's copy of the text */
    size_t bytes;    /* the length of the text */
    uint32_t count;  /* nodes written */
};

/* Writes the offset of `at` in the text, unless it points elsewhere. */
static void position_json(const struct outline *outline, const char *key, const uint8_t *at)
{
    if ((uintptr_t)at >= outline->start && (uintptr_t)at - outline->start < outline->bytes)
        fc_json_uint(outline->json, key, (uintptr_t)at - outline->start);
}

static void literal_json(const struct outline *outline, const struct fc_ld_item *item)
{
    const struct fc_json_view *value = item->value;
    if (value->kind == FC_JSON_BOOL) {
        fc_json_text(outline->json, "text", value->truth ? "true" : "false");
    } else if (value->kind == FC_JSON_TEXT || value->kind == FC_JSON_INT ||
               value->kind == FC_JSON_REAL) {
        fc_json_span(outline->json, "text", value->text);
    }
    position_json(outline, "text_at", value->at);
    if (item->language.len > 0)
        fc_json_span(outline->json, "language", item->language);
    if (item->type.len > 0)
        fc_json_span(outline->json, "datatype", item->type);
}

/* Writes the object for one node. The nodes among its values have been written already, and
 * `children` lists their indexes in the output array, in the order of the values. */
static void node_json(const struct outline *outline, const struct fc_ld_item *node,
                      const uint32_t *children)
{
    struct fc_json *json = outline->json;
    fc_json_object(json, nullptr);
    position_json(outline, "at", node->at);
    if (node->id.len > 0)
        fc_json_span(json, "id", node->id);
    fc_json_array(json, "types");
    for (const struct fc_ld_name *type = node->types; type; type = type->next)
        fc_json_span(json, nullptr, type->iri);
    fc_json_end(json);
    fc_json_array(json, "values");
    for (const struct fc_ld_property *property = node->properties.first; property;
         property = property->next) {
        for (const struct fc_ld_item *item = property->items.first; item; item = item->next) {
            fc_json_object(json, nullptr);
            fc_json_span(json, "property", property->iri);
            position_json(outline, "at", item->at);
            if (item->kind == FC_LD_NODE && children)
                fc_json_uint(json, "node", *children++);
            else if (item->kind == FC_LD_VALUE && !fc_span_eq(item->type, fc_span_str("@json")))
                literal_json(outline, item);
            fc_json_end(json);
        }
    }
    fc_json_end(json);
    fc_json_end(json);
}

struct indexes {
    uint32_t *list;
    size_t count, cap;
};

static enum fc_err write_node(struct outline *outline, const struct fc_ld_item *node);

/* Writes the nodes among `items`, and appends their indexes to `written` unless that is NULL. The
 * recursion is as deep as the JSON, which FC_JSON_LOAD_DEPTH_MAX limits. */
static enum fc_err write_items(struct outline *outline, const struct fc_ld_items *items,
                               struct indexes *written)
{
    enum fc_err err = FC_OK;
    for (const struct fc_ld_item *item = items->first; item && err == FC_OK; item = item->next) {
        if (item->kind == FC_LD_LIST) {
            err = write_items(outline, &item->list, nullptr);
        } else if (item->kind == FC_LD_NODE) {
            err = write_node(outline, item);
            if (!written)
                continue;
            if (!fc_list_room(written->list, written->count, written->cap))
                return FC_E_NOMEM;
            written->list[written->count++] = outline->count - 1; /* the node just written */
        }
    }
    return err;
}

/* Writes all nodes nested in `node`, and then the node itself, which can thus refer to its children
 * by index. */
static enum fc_err write_node(struct outline *outline, const struct fc_ld_item *node)
{
    struct indexes children = {nullptr, 0, 0};
    enum fc_err err = write_items(outline, &node->graph, nullptr);
    if (err == FC_OK)
        err = write_items(outline, &node->included, nullptr);
    for (const struct fc_ld_property *property = node->reverse ? node->reverse->first : nullptr;
         property && err == FC_OK; property = property->next) {
        err = write_items(outline, &property->items, nullptr);
    }
    for (const struct fc_ld_property *property = node->properties.first; property && err == FC_OK;
         property = property->next)
        err = write_items(outline, &property->items, &children);
    if (err == FC_OK) {
        node_json(outline, node, children.list);
        outline->count++;
    }
    free(children.list);
    return err;
}

static enum fc_err ignore_context(void *ctx, const struct fc_json_view *context)
{
    (void)ctx;
    (void)context;
    return FC_OK;
}

static enum fc_err ignore_unknown(void *ctx, struct fc_span url)
{
    (void)ctx;
    (void)url;
    return FC_OK;
}

enum fc_err fc_outline_write(struct fc_span document, const struct fc_contexts *contexts,
                             struct fc_buf *out)
{
    /* Only the expanded nodes are needed, so reports about the document's contexts are ignored. */
    const struct fc_ld_lossless mode = {.context = ignore_context, .unknown = ignore_unknown};
    struct fc_arena arena = {};
    const struct fc_json_view *root = nullptr;
    struct fc_ld *ld = nullptr;
    struct fc_ld_items items;
    struct outline outline = {.json = fc_json_create(), .bytes = document.len};
    enum fc_err err = fc_json_view_load(&arena, document, false, &root, nullptr);
    if (err == FC_OK)
        err = fc_processor_create(contexts, &ld);
    if (err == FC_OK) {
        outline.start = (uintptr_t)root->at;
        fc_ld_lossless_begin(ld, &mode, document.len);
        err = fc_ld_lossless_expand(ld, root, &items);
    }
    if (err == FC_OK) {
        fc_json_array(outline.json, nullptr);
        err = write_items(&outline, &items, nullptr);
        fc_json_end(outline.json);
    }
    if (err == FC_OK)
        err = fc_json_write(outline.json, out);
    fc_json_destroy(outline.json);
    fc_ld_destroy(ld);
    fc_arena_finish(&arena);
    return err;
}
