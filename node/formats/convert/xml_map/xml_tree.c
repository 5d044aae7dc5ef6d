#include "node/formats/convert/xml_map/xml_tree.h"

#include "store/util/arena.h"
#include "store/util/ascii.h"

enum { TREE_DEPTH = 100, TREE_BYTES = 48 * 1024 * 1024 };

struct reading {
    struct fc_xml_records *records;
    struct fc_rdf_diagnostics *odds;
    struct fc_arena arena;
    struct fc_buf text; /* of all open elements, outermost first */
    unsigned outside;   /* open elements around the record */
    unsigned depth;     /* open elements of the record */
    uint64_t number;    /* of the record, from 1 */
    bool too_large;
    struct {
        struct fc_xml_node *node, *last_child;
        size_t text_at;
    } open[TREE_DEPTH];
};

static const char *copy_trimmed(struct reading *r, struct fc_span text)
{
    text = fc_ascii_strip(text);
    return text.len > 0 ? fc_arena_copy(&r->arena, text) : "";
}

static struct fc_xml_node *new_node(struct reading *r, const char *name, const char *text,
                                    struct fc_xml_node *parent)
{
    struct fc_xml_node *node = fc_arena_take(&r->arena, sizeof *node);
    if (!node)
        return NULL;
    *node = (struct fc_xml_node){.parent = parent};
    node->name = copy_trimmed(r, fc_span_str(fc_xml_local_name(name)));
    node->text = copy_trimmed(r, fc_span_str(text));
    return node->name && node->text ? node : NULL;
}

static enum fc_err allocation_failed(struct reading *r)
{
    r->too_large = true;
    return r->arena.full ? FC_OK : FC_E_NOMEM;
}

static enum fc_err open_element(struct reading *r, const char *name, const char **attributes)
{
    unsigned at = r->depth - 1;
    struct fc_xml_node *node = new_node(r, name, "", at > 0 ? r->open[at - 1].node : NULL);
    if (!node)
        return allocation_failed(r);
    for (struct fc_xml_node **link = &node->attributes; attributes[0]; attributes += 2) {
        if (strncmp(attributes[0], "xmlns", 5) == 0)
            continue;
        *link = new_node(r, attributes[0], attributes[1], node);
        if (!*link)
            return allocation_failed(r);
        link = &(*link)->next;
    }
    if (at > 0) {
        struct fc_xml_node *last = r->open[at - 1].last_child;
        *(last ? &last->next : &node->parent->children) = node;
        r->open[at - 1].last_child = node;
    }
    r->open[at].node = node;
    r->open[at].last_child = NULL;
    r->open[at].text_at = r->text.len;
    return FC_OK;
}

static enum fc_err on_start(void *ctx, const char *name, const char **attributes,
                            struct fc_span tag)
{
    struct reading *r = ctx;
    const struct fc_xml_records *records = r->records;
    (void)tag;
    if (r->depth == 0 && records->is_record &&
        !records->is_record(records->ctx, fc_xml_local_name(name), attributes, r->outside)) {
        r->outside++;
        return FC_OK;
    }
    r->depth++;
    r->too_large = r->too_large || r->depth > TREE_DEPTH;
    return r->too_large ? FC_OK : open_element(r, name, attributes);
}

static enum fc_err end_record(struct reading *r)
{
    enum fc_err err = FC_OK;
    r->number++;
    if (r->too_large) {
        char which[40];
        fc_rdf_format(which, sizeof which, "record %llu", (unsigned long long)r->number);
        (void)fc_rdf_diagnostics_add(r->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(which),
                                     fc_span_str("skipped: it is too large or too deeply nested"));
        r->records->skipped++;
    } else {
        err = r->records->each(r->records->ctx, r->open[0].node);
    }
    fc_arena_clear(&r->arena);
    fc_buf_clear(&r->text);
    r->too_large = r->arena.full = false;
    return err;
}

static enum fc_err on_end(void *ctx, const char *name, struct fc_span tag)
{
    struct reading *r = ctx;
    enum fc_err err = FC_OK;
    (void)name, (void)tag;
    if (r->depth == 0) {
        r->outside--;
        return FC_OK;
    }
    r->depth--;
    if (!r->too_large && r->text.len > r->open[r->depth].text_at) {
        size_t at = r->open[r->depth].text_at;
        const char *text = copy_trimmed(r, fc_span(r->text.data + at, r->text.len - at));
        r->open[r->depth].node->text = text;
        r->text.len = at;
        err = text ? FC_OK : allocation_failed(r);
    }
    return err == FC_OK && r->depth == 0 ? end_record(r) : err;
}

static enum fc_err on_text(void *ctx, struct fc_span piece)
{
    struct reading *r = ctx;
    if (r->depth > 0 && !r->too_large) {
        fc_buf_append(&r->text, piece.data, piece.len);
        r->too_large = r->text.len > TREE_BYTES;
    }
    return fc_buf_check(&r->text);
}

enum fc_err fc_xml_records_read(struct fc_span bytes, struct fc_xml_records *records,
                                struct fc_rdf_diagnostics *odds, struct fc_error *fault)
{
    struct reading r = {.records = records, .odds = odds, .arena = {.bound = TREE_BYTES}};
    const struct fc_xml_events events = {&r, on_start, on_end, on_text};
    enum fc_err err = fc_xml_events_read(bytes, &events, odds, fault);
    fc_arena_finish(&r.arena);
    fc_buf_finish(&r.text);
    return err;
}

/* -- xml sniff --------------------------------------------------------------------------------- */

bool fc_xml_begins(struct fc_span text)
{
    size_t at = fc_ascii_begins(text, "\xef\xbb\xbf") ? 3 : 0;
    while (at < text.len && fc_ascii_space(text.data[at]))
        at++;
    if (at == text.len || text.data[at] != '<')
        return false;
    while (at < text.len && text.data[at] != '>' && !fc_ascii_space(text.data[at])) {
        if (fc_ascii_begins(fc_span(text.data + at, text.len - at), "://"))
            return false;
        at++;
    }
    return true;
}

bool fc_xml_next_name(struct fc_span *text, char name[FC_XML_NAME_BYTES])
{
    const uint8_t *data = text->data;
    for (size_t at = 0; at + 1 < text->len; at++) {
        if (fc_ascii_begins(fc_span(data + at, text->len - at), "<!--")) {
            const uint8_t *end = memmem(data + at, text->len - at, "-->", 3);
            at = end ? (size_t)(end - data) : text->len;
        } else if (data[at] == '<' && fc_ascii_letter(data[at + 1])) {
            size_t len = 0;
            for (at++; at < text->len && !memchr(" \t\r\n/>", data[at], 6); at++) {
                name[len] = (char)data[at];
                len = data[at] == ':' ? 0 : len + (len + 1 < FC_XML_NAME_BYTES);
            }
            name[len] = 0;
            *text = fc_span(data + at, text->len - at);
            return true;
        }
    }
    return false;
}
