/* GraphML and GML, including Shadow's graphs. igraph parses both. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/import/builder.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

struct read_state {
    struct fc_builder *builder;
    uint16_t attribute;    /* the builder's number for the attribute being read */
    struct fc_buf decoded; /* scratch space for decode_references */
};

/* Copies `text` to `out`, and replaces character references such as "&#233;" with UTF-8. GML uses
 * them for all characters outside ASCII, and igraph does not decode them. */
static struct fc_span decode_references(const char *text, struct fc_buf *out)
{
    fc_buf_clear(out);
    while (*text) {
        char *end = nullptr;
        unsigned long code = 0;
        if (strncmp(text, "&#x", 3) == 0)
            code = strtoul(text + 3, &end, 16);
        else if (strncmp(text, "&#", 2) == 0)
            code = strtoul(text + 2, &end, 10);
        const bool is_surrogate = code >= 0xd800 && code < 0xe000;
        if (code == 0 || code > 0x10ffff || is_surrogate || *end != ';') {
            fc_buf_append(out, text++, 1);
            continue;
        }
        uint8_t utf8[4];
        fc_buf_append(out, utf8, fc_utf8_put(utf8, (uint32_t)code));
        text = end + 1;
    }
    return fc_buf_span(out);
}

static void add_nodes(void *ctx, uint64_t count, bool directed)
{
    struct fc_builder *builder = ((struct read_state *)ctx)->builder;
    builder->directed = directed ? FC_YES : FC_NO;
    for (; count > 0 && builder->err == FC_OK; count--)
        fc_builder_add_node(builder);
}

static void add_edge(void *ctx, uint32_t from, uint32_t to)
{
    fc_builder_add_edge(((struct read_state *)ctx)->builder, from, to);
}

static void set_graph_value(struct fc_builder *builder, const struct fc_graph_value *value)
{
    char number[32];
    snprintf(number, sizeof number, "%.15g", value->number);
    if (value->text || !isnan(value->number))
        fc_builder_set_graph_text(builder, value->name, value->text ? value->text : number);
}

/* Passes one value to the builder. fc_graph_read delivers one attribute's values for all nodes or
 * edges before it starts on the next attribute, so index 0 marks a new attribute. */
static void set_value(void *ctx, const struct fc_graph_value *value)
{
    struct read_state *state = ctx;
    struct fc_builder *builder = state->builder;
    if (value->element != FC_GRAPH_ITSELF && value->index == 0)
        state->attribute =
            fc_builder_find_or_add_attribute(builder, value->element, fc_span_str(value->name));
    if (builder->err != FC_OK)
        return;

    if (value->element == FC_GRAPH_ITSELF) {
        set_graph_value(builder, value);
    } else if (value->unsupported) {
        /* The value is neither text nor a number. Count it, so that the attribute is reported as
         * unused. */
        builder->attributes[state->attribute].role = FC_ROLE_UNUSED;
        builder->attributes[state->attribute].count++;
    } else if (value->text) {
        bool encoded = builder->format == FC_FORMAT_GML && strstr(value->text, "&#");
        fc_builder_set_text(builder, state->attribute, value->index,
                            encoded ? decode_references(value->text, &state->decoded)
                                    : fc_span_str(value->text));
        fc_builder_check_alloc(builder, fc_buf_check(&state->decoded) == FC_OK);
    } else {
        fc_builder_set_number(builder, state->attribute, value->index, value->number);
    }
}

/* Gephi and the Topology Zoo write the type "integer", which igraph only accepts as "int". Returns
 * the text, or a corrected copy in `scratch`. */
static struct fc_span correct_types(struct fc_span text, struct fc_buf *scratch)
{
    static const char wrong[] = "attr.type=\"integer\"";
    size_t len = sizeof wrong - 1;
    for (const uint8_t *at; (at = memmem(text.data, text.len, wrong, len));) {
        size_t before = (size_t)(at - text.data);
        fc_buf_append(scratch, text.data, before);
        fc_buf_text(scratch, "attr.type=\"int\"");
        text = fc_span(at + len, text.len - before - len);
    }
    if (scratch->len == 0)
        return text;
    fc_buf_put(scratch, text);
    return fc_buf_span(scratch);
}

void fc_import_read_graph(struct fc_builder *builder, struct fc_span text)
{
    struct read_state state = {builder};
    const struct fc_graph_reader reader = {&state, add_nodes, add_edge, set_value};
    struct fc_topology_fault error = {{0}};
    struct fc_buf scratch = {};
    text = correct_types(text, &scratch);
    enum fc_err err = fc_buf_check(&scratch);
    if (err == FC_OK)
        err = fc_graph_read(text, builder->format == FC_FORMAT_GML, &reader, &error);
    fc_buf_finish(&state.decoded);
    fc_buf_finish(&scratch);

    if (err != FC_OK) {
        char *rest = error.text; /* broken XML gives "Line 5: problem" */
        if (strncmp(rest, "Line ", 5) == 0 && fc_ascii_digit((uint8_t)rest[5])) {
            builder->line = (unsigned)strtoul(rest + 5, &rest, 10);
            rest += strspn(rest, ": ");
        }
        fc_builder_fail(builder, err, "%s", *rest ? rest : fc_err_text(err));
    }
}
