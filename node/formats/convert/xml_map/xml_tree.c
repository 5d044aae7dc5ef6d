#include "node/formats/convert/xml_map/xml_tree.h"

#include "store/util/arena.h"
#include "store/util/ascii.h"

enum { TREE_DEPTH = 100, TREE_BYTES = 48 * 1024 * 1024 };

struct reader {
    struct fc_xml_records *records;
    struct fc_rdf_diagnostics *diagnostics;
    struct fc_arena arena;
    struct fc_buf text;   /* of all open elements, outermost first */
    unsigned outer_depth; /* open elements around the record */
    unsigned depth;       /* open elements of the record */
    uint64_t number;      /* of the record, from 1 */
    bool too_large;       /* the current record exceeds a limit and is being skipped */
    struct {
        struct fc_xml_node *node, *last_child;
        size_t text_at; /* where its text starts in `text` */
    } open[TREE_DEPTH];
};

static const char *copy_trimmed(struct reader *reader, struct fc_span text)
{
    text = fc_ascii_strip(text);
    return text.len > 0 ? fc_arena_copy(&reader->arena, text) : "";
}

static struct fc_xml_node *new_node(struct reader *reader, const char *name, const char *text,
                                    struct fc_xml_node *parent)
{
    struct fc_xml_node *node = fc_arena_alloc(&reader->arena, sizeof *node);
    if (!node)
        return nullptr;
    *node = (struct fc_xml_node){.parent = parent};
    node->name = copy_trimmed(reader, fc_span_str(fc_xml_local_name(name)));
    node->text = copy_trimmed(reader, fc_span_str(text));
    return node->name && node->text ? node : nullptr;
}

/* Reaching the arena's limit only skips the record; running out of memory is an error. */
static enum fc_err allocation_failed(struct reader *reader)
{
    reader->too_large = true;
    return reader->arena.over_limit ? FC_OK : FC_E_NOMEM;
}

static enum fc_err open_element(struct reader *reader, const char *name, const char **attributes)
{
    unsigned level = reader->depth - 1;
    struct fc_xml_node *node =
        new_node(reader, name, "", level > 0 ? reader->open[level - 1].node : nullptr);
    if (!node)
        return allocation_failed(reader);
    for (struct fc_xml_node **link = &node->attributes; attributes[0]; attributes += 2) {
        if (strncmp(attributes[0], "xmlns", 5) == 0)
            continue;
        *link = new_node(reader, attributes[0], attributes[1], node);
        if (!*link)
            return allocation_failed(reader);
        link = &(*link)->next;
    }
    if (level > 0) {
        struct fc_xml_node *last = reader->open[level - 1].last_child;
        if (last)
            last->next = node;
        else
            node->parent->children = node;
        reader->open[level - 1].last_child = node;
    }
    reader->open[level].node = node;
    reader->open[level].last_child = nullptr;
    reader->open[level].text_at = reader->text.len;
    return FC_OK;
}

static enum fc_err on_start(void *ctx, const char *name, const char **attributes,
                            struct fc_span tag)
{
    struct reader *reader = ctx;
    const struct fc_xml_records *records = reader->records;
    (void)tag;
    if (reader->depth == 0 && records->is_record &&
        !records->is_record(records->ctx, fc_xml_local_name(name), attributes,
                            reader->outer_depth)) {
        reader->outer_depth++;
        return FC_OK;
    }
    reader->depth++;
    reader->too_large = reader->too_large || reader->depth > TREE_DEPTH;
    if (reader->too_large)
        return FC_OK;
    return open_element(reader, name, attributes);
}

static enum fc_err end_record(struct reader *reader)
{
    enum fc_err err = FC_OK;
    reader->number++;
    if (reader->too_large) {
        char place[40];
        fc_rdf_snprintf(place, sizeof place, "record %llu", (unsigned long long)reader->number);
        (void)fc_rdf_diagnostics_add(reader->diagnostics, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_span_str(place),
                                     fc_span_str("skipped: it is too large or too deeply nested"));
        reader->records->skipped++;
    } else {
        err = reader->records->each(reader->records->ctx, reader->open[0].node);
    }
    fc_arena_clear(&reader->arena);
    fc_buf_clear(&reader->text);
    reader->too_large = reader->arena.over_limit = false;
    return err;
}

static enum fc_err on_end(void *ctx, const char *name, struct fc_span tag)
{
    struct reader *reader = ctx;
    enum fc_err err = FC_OK;
    (void)name, (void)tag;
    if (reader->depth == 0) {
        reader->outer_depth--;
        return FC_OK;
    }
    reader->depth--;
    /* Pop the element's own text off the buffer, so that its parent's text continues there. */
    if (!reader->too_large && reader->text.len > reader->open[reader->depth].text_at) {
        size_t at = reader->open[reader->depth].text_at;
        const char *text =
            copy_trimmed(reader, fc_span(reader->text.data + at, reader->text.len - at));
        reader->open[reader->depth].node->text = text;
        reader->text.len = at;
        if (!text)
            err = allocation_failed(reader);
    }
    if (err == FC_OK && reader->depth == 0)
        return end_record(reader);
    return err;
}

static enum fc_err on_text(void *ctx, struct fc_span piece)
{
    struct reader *reader = ctx;
    if (reader->depth > 0 && !reader->too_large) {
        fc_buf_append(&reader->text, piece.data, piece.len);
        reader->too_large = reader->text.len > TREE_BYTES;
    }
    return fc_buf_check(&reader->text);
}

enum fc_err fc_xml_records_read(struct fc_span bytes, struct fc_xml_records *records,
                                struct fc_rdf_diagnostics *diagnostics, struct fc_error *error)
{
    struct reader reader = {
        .records = records, .diagnostics = diagnostics, .arena = {.bytes_max = TREE_BYTES}};
    const struct fc_xml_events events = {&reader, on_start, on_end, on_text};
    enum fc_err err = fc_xml_events_read(bytes, &events, diagnostics, error);
    fc_arena_finish(&reader.arena);
    fc_buf_finish(&reader.text);
    return err;
}
