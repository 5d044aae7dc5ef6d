/* The member `interpreted` of a search's answer. */
#include <stdio.h>

#include "node/control/search/reading.h"
#include "store/util/append.h"

struct writer {
    struct fc_json *json;
    const struct fc_search_parts *parts;
    const struct fc_search_labeller *labeller;
    bool failed;
};

/* Writes the text, and frees it. */
static void put_buffer(struct writer *writer, const char *key, struct fc_buf *text)
{
    fc_json_span(writer->json, key, fc_buf_span(text));
    writer->failed |= text->failed;
    fc_buf_finish(text);
}

static void put_other(struct writer *writer, const struct fc_search_part *part)
{
    struct fc_buf label = {};
    fc_json_span(writer->json, "other", part->other);
    fc_search_label_query(writer->labeller, part->other, &label);
    put_buffer(writer, "other_label", &label);
}

static void put_part(struct writer *writer, const struct fc_search_part *part)
{
#define KIND_NAME(id, name) name,
    static const char *const kinds[] = {FC_SEARCH_PART_KINDS(KIND_NAME)};
#undef KIND_NAME
    struct fc_json *json = writer->json;
    struct fc_buf label = {};
    fc_json_object(json, nullptr);
    fc_json_text(json, "kind", kinds[part->kind]);
    if (part->typed.len > 0) {
        fc_json_span(json, "typed", part->typed);
        fc_json_uint(json, "at", (uint64_t)(part->typed.data - writer->parts->text.data));
    }
    fc_json_span(json, "query", fc_buf_span(&part->query));
    fc_search_label_part(writer->labeller, part, &label);
    put_buffer(writer, "label", &label);
    if (part->parameter.len > 0)
        fc_json_span(json, "parameter", fc_buf_span(&part->parameter));
    if (part->other.len > 0)
        put_other(writer, part);
    if (part->is_implied)
        fc_json_bool(json, "implied", true);
    fc_json_end(json);
}

static void put_not_applied(struct writer *writer)
{
    const struct fc_search_parts *parts = writer->parts;
    fc_json_array(writer->json, "not_applied");
    for (size_t i = 0; i < parts->count; i++)
        if (parts->items[i].kind == FC_SEARCH_NOT_APPLIED)
            fc_json_span(writer->json, nullptr, parts->items[i].typed);
    fc_json_end(writer->json);

    fc_json_array(writer->json, "offered");
    for (size_t i = 0; i < parts->count; i++) {
        const struct fc_search_part *part = &parts->items[i];
        if (part->kind != FC_SEARCH_NOT_APPLIED || part->other.len == 0)
            continue;
        fc_json_object(writer->json, nullptr);
        fc_json_span(writer->json, "typed", part->typed);
        put_other(writer, part);
        fc_json_end(writer->json);
    }
    fc_json_end(writer->json);
}

static void put_loosening(struct writer *writer, const struct fc_search_loosening *loosening)
{
    struct fc_json *json = writer->json;
    char amount[32];
    fc_json_object(json, nullptr);
    fc_json_span(json, "query", fc_buf_span(&loosening->part->query));
    if (loosening->uses_other)
        fc_json_span(json, "other", loosening->part->other);
    fc_json_uint(json, "total", loosening->total);
    if (loosening->currency[0]) {
        fc_json_object(json, "cheapest");
        (void)snprintf(amount, sizeof amount, "%.15g", loosening->cheapest);
        fc_json_made(json, "amount", fc_span_str(amount));
        fc_json_text(json, "currency", loosening->currency);
        fc_json_end(json);
    }
    fc_json_end(json);
}

enum fc_err fc_search_reading_json(struct fc_json *json, const struct fc_search_reading *reading,
                                   const struct fc_search_labeller *labeller, const char *root)
{
    const struct fc_search_parts *parts = &reading->parts;
    struct writer writer = {json, parts, labeller, parts->failed};
    fc_json_object(json, "interpreted");
    fc_json_span(json, "query", reading->query);
    fc_json_bool(json, "sentence", parts->is_sentence);
    fc_json_array(json, "parts");
    for (size_t i = 0; i < parts->count; i++)
        if (parts->items[i].kind != FC_SEARCH_NOT_APPLIED)
            put_part(&writer, &parts->items[i]);
    fc_json_end(json);
    put_not_applied(&writer);
    fc_json_array(json, "loosen");
    for (size_t i = 0; i < reading->loosening_count; i++)
        put_loosening(&writer, &reading->loosenings[i]);
    fc_json_end(json);
    if (reading->titled[0]) {
        struct fc_buf path = {};
        fc_buf_format(&path, "%s%s", root, reading->titled);
        put_buffer(&writer, "titled", &path);
    }
    fc_json_end(json);
    if (writer.failed)
        return FC_E_NOMEM;
    return FC_OK;
}
