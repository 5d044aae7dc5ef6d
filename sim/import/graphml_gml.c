/* GraphML and GML, including Shadow's graphs. igraph parses both. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/import/builder.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/text_encoding.h"

/* GML writes characters outside ASCII as "&#233;", which igraph leaves as they are. */
static struct fc_span decode_references(const char *text, struct fc_buf *out)
{
    fc_buf_clear(out);
    while (*text) {
        char *end = NULL;
        bool reference = text[0] == '&' && text[1] == '#', hex = reference && text[2] == 'x';
        unsigned long code = reference ? strtoul(text + 2 + hex, &end, hex ? 16 : 10) : 0;
        if (code == 0 || code > 0xffff || *end != ';') {
            fc_buf_append(out, text++, 1);
            continue;
        }
        const uint8_t unit[2] = {(uint8_t)(code >> 8), (uint8_t)code};
        fc_decode_utf16(FC_ENCODING_UTF16_BE, fc_span(unit, 2), out);
        text = end + 1;
    }
    return fc_buf_span(out);
}

static void read_column(struct fc_builder *builder, const struct fc_graph_document *document,
                        enum fc_graph_element element, struct fc_graph_column column)
{
    uint16_t attribute = fc_builder_attribute(builder, element, fc_span_str(column.name));
    uint64_t count = fc_graph_count(document, element);
    struct fc_buf decoded = {0};
    for (uint32_t i = 0; i < count && builder->err == FC_OK; i++) {
        if (column.type == FC_GRAPH_NUMBER) {
            fc_builder_number(builder, attribute, i, fc_graph_number(document, element, column, i));
        } else if (column.type == FC_GRAPH_TEXT) {
            const char *text = fc_graph_text(document, element, column, i);
            bool encoded = builder->format == FC_FORMAT_GML && strstr(text, "&#");
            fc_builder_text(builder, attribute, i,
                            encoded ? decode_references(text, &decoded) : fc_span_str(text));
            fc_builder_allocated(builder, fc_buf_check(&decoded) == FC_OK);
        } else {
            builder->attributes[attribute].role = FC_ROLE_UNUSED;
            builder->attributes[attribute].count++;
        }
    }
    fc_buf_finish(&decoded);
}

static void read_own(struct fc_builder *builder, const struct fc_graph_document *document,
                     struct fc_graph_column column)
{
    char text[32];
    double number = fc_graph_number(document, FC_GRAPH_ITSELF, column, 0);
    snprintf(text, sizeof text, "%.15g", number);
    if (column.type == FC_GRAPH_TEXT)
        fc_builder_graph_text(builder, column.name,
                              fc_graph_text(document, FC_GRAPH_ITSELF, column, 0));
    else if (!isnan(number))
        fc_builder_graph_text(builder, column.name, text);
}

static void read_attributes(struct fc_builder *builder, const struct fc_graph_document *document,
                            enum fc_graph_element element)
{
    for (size_t i = 0; builder->err == FC_OK; i++) {
        struct fc_graph_column column = fc_graph_column(document, element, i);
        if (!column.name)
            return;
        if (element == FC_GRAPH_ITSELF)
            read_own(builder, document, column);
        else
            read_column(builder, document, element, column);
    }
}

/* Gephi and the Topology Zoo write the type "integer", which igraph only accepts as "int". Returns
 * the text, or a corrected copy in `hold`. */
static struct fc_span correct_types(struct fc_span text, struct fc_buf *hold)
{
    static const char wrong[] = "attr.type=\"integer\"";
    size_t len = sizeof wrong - 1;
    for (const uint8_t *at; (at = memmem(text.data, text.len, wrong, len));) {
        size_t before = (size_t)(at - text.data);
        fc_buf_append(hold, text.data, before);
        fc_buf_text(hold, "attr.type=\"int\"");
        text = fc_span(at + len, text.len - before - len);
    }
    if (hold->len == 0)
        return text;
    fc_buf_put(hold, text);
    return fc_buf_span(hold);
}

void fc_read_graph(struct fc_builder *builder, struct fc_span text)
{
    struct fc_graph_document *document;
    struct fc_topology_fault fault = {{0}};
    struct fc_buf hold = {0};
    text = correct_types(text, &hold);
    enum fc_err err = fc_buf_check(&hold);
    if (err == FC_OK)
        err = fc_graph_read(text, builder->format == FC_FORMAT_GML, &document, &fault);
    fc_buf_finish(&hold);
    if (err != FC_OK) {
        char *rest = fault.text; /* broken XML gives "Line 5: problem" */
        if (strncmp(rest, "Line ", 5) == 0 && fc_ascii_digit((uint8_t)rest[5])) {
            builder->line = (unsigned)strtoul(rest + 5, &rest, 10);
            rest += strspn(rest, ": ");
        }
        fc_builder_fail(builder, err, "%s", *rest ? rest : fc_err_text(err));
        return;
    }
    builder->directed = fc_graph_directed(document) ? FC_YES : FC_NO;
    for (uint64_t i = fc_graph_count(document, FC_GRAPH_NODES); i > 0 && builder->err == FC_OK; i--)
        fc_builder_add_node(builder);
    for (uint64_t i = 0; i < fc_graph_count(document, FC_GRAPH_EDGES) && builder->err == FC_OK;
         i++) {
        uint32_t from, to;
        fc_graph_ends(document, i, &from, &to);
        fc_builder_edge(builder, from, to);
    }
    read_attributes(builder, document, FC_GRAPH_ITSELF);
    read_attributes(builder, document, FC_GRAPH_NODES);
    read_attributes(builder, document, FC_GRAPH_EDGES);
    fc_graph_close(document);
}
