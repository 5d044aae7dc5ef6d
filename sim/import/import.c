/* Detects the format of a file, and runs its reader and the builder. */
#include <stdlib.h>
#include <string.h>

#include "sim/import/builder.h"
#include "sim/import/delimited_text.h"
#include "sim/topology/construction.h"
#include "store/util/ascii.h"

enum { HEAD_BYTES = 4096 }; /* how much of a file format detection reads */

/* The text after white space and # comments. */
static struct fc_span skip_comments(struct fc_span text)
{
    bool in_comment = false;
    for (; text.len > 0; text = fc_span(text.data + 1, text.len - 1)) {
        uint8_t c = text.data[0];
        in_comment = c == '#' || (in_comment && c != '\n' && c != '\r');
        if (!in_comment && !fc_ascii_space(c))
            break;
    }
    return text;
}

/* Whether the text starts with this word and then, after any white space, this character. */
static bool opens_block(struct fc_span text, const char *word, char bracket)
{
    if (!fc_ascii_begins(text, word))
        return false;
    text = skip_comments(fc_span(text.data + strlen(word), text.len - strlen(word)));
    return text.len > 0 && text.data[0] == (uint8_t)bracket;
}

static bool is_gml(struct fc_span content)
{
    static const char *const starts[] = {"Creator ", "Creator\t", "Version ", "comment "};
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++)
        if (fc_ascii_begins(content, starts[i]))
            return fc_span_contains(fc_span_head(content, HEAD_BYTES), "graph") &&
                   fc_span_contains(fc_span_head(content, HEAD_BYTES), "[");
    return opens_block(content, "graph", '[');
}

/* Fails on formats that would otherwise be misread as an edge list. */
static void reject_unsupported_format(struct fc_builder *builder, struct fc_span text)
{
    struct fc_span content = skip_comments(text), head = fc_span_head(content, HEAD_BYTES);
    bool dot = fc_ascii_begins(content, "graph ") || fc_ascii_begins(content, "digraph") ||
               fc_ascii_begins(content, "strict ");
    const char *name = nullptr;
    if (dot && !is_gml(content) && fc_span_contains(head, "{"))
        name = "Graphviz DOT";
    else if (fc_ascii_begins(content, "*Vertices") || fc_ascii_begins(content, "*Network"))
        name = "Pajek";
    else if (fc_ascii_begins(content, "%%MatrixMarket"))
        name = "Matrix Market";
    else if (fc_ascii_begins(content, "Topology: ("))
        name = "BRITE";
    else if (fc_ascii_begins(content, "<") && fc_span_contains(head, "<gexf"))
        name = "GEXF";
    if (name)
        fc_builder_fail(builder, FC_E_FORMAT,
                        "the %s format is not supported; convert the file to GraphML", name);
    else if (fc_ascii_begins(content, "version https://git-lfs"))
        fc_builder_fail(builder, FC_E_FORMAT, "this is a Git LFS pointer; run 'git lfs pull'");
}

/* Returns FC_FORMAT_AUTO for delimited text, whose format depends on the separator. */
static enum fc_format detect_format(struct fc_span text)
{
    struct fc_span content = skip_comments(text), head = fc_span_head(content, HEAD_BYTES);
    if (fc_ascii_begins(content, "<"))
        return !fc_span_contains(head, "<graphml") && fc_span_contains(head, "<network")
                   ? FC_FORMAT_SNDLIB
                   : FC_FORMAT_GRAPHML;
    if (fc_ascii_begins(content, "{") || fc_ascii_begins(content, "[["))
        return FC_FORMAT_JSON;
    if (opens_block(content, "[", '{'))
        return FC_FORMAT_JSON;
    if (fc_ascii_begins(content, "?SNDlib") || opens_block(content, "NODES", '('))
        return FC_FORMAT_SNDLIB;
    if (is_gml(content))
        return FC_FORMAT_GML;
    return fc_import_is_rocketfuel(text) ? FC_FORMAT_ROCKETFUEL : FC_FORMAT_AUTO;
}

static void read_delimited(struct fc_builder *builder, struct fc_span text)
{
    const char *separator = builder->settings.separator;
    if (!separator)
        separator = fc_delimited_detect_separator(text);
    if (builder->format == FC_FORMAT_AUTO)
        builder->format = fc_import_is_matrix(text, separator)
                              ? FC_FORMAT_MATRIX
                              : fc_edge_list_format(text, separator);
    if (builder->format == FC_FORMAT_MATRIX)
        fc_import_read_matrix(builder, text, separator);
    else
        fc_import_read_edge_list(builder, text, separator);
}

static void read_text(struct fc_builder *builder, struct fc_span text)
{
    bool xml = fc_ascii_begins(skip_comments(text), "<");
    enum fc_format format = builder->settings.format;
    /* FC_EDGE_LIST_START begins every edge list that this program writes. Such a file skips
     * detection, which the node names in it could mislead. */
    if ((format == FC_FORMAT_AUTO || format == FC_FORMAT_EDGES) &&
        fc_ascii_begins(text, FC_EDGE_LIST_START)) {
        format = FC_FORMAT_EDGES;
        builder->settings.separator = " ";
    } else if (format == FC_FORMAT_AUTO) {
        reject_unsupported_format(builder, text);
        format = detect_format(text);
    } else if (format == FC_FORMAT_SHADOW) {
        /* The Shadow simulator's graphs are GraphML or GML, with latencies in milliseconds. */
        builder->file_unit[FC_ROLE_LATENCY] = 1e3;
        format = xml ? FC_FORMAT_GRAPHML : FC_FORMAT_GML;
    }
    builder->format = format;

    if (text.len == 0)
        fc_builder_fail(builder, FC_E_FORMAT, "the file is empty");
    /* A document type can define entities, which could expand to a huge size or read other
     * files. */
    if (fc_span_contains(text, "<!DOCTYPE") &&
        (format == FC_FORMAT_GRAPHML || format == FC_FORMAT_SNDLIB))
        fc_builder_fail(builder, FC_E_FORMAT,
                        "XML must be without a document type; remove the <!DOCTYPE> declaration");
    if (builder->err != FC_OK)
        return;

    if (format == FC_FORMAT_GRAPHML || format == FC_FORMAT_GML)
        fc_import_read_graph(builder, text);
    else if (format == FC_FORMAT_JSON)
        fc_import_read_node_link(builder, text);
    else if (format == FC_FORMAT_SNDLIB && xml)
        fc_import_read_sndlib_xml(builder, text);
    else if (format == FC_FORMAT_SNDLIB)
        fc_import_read_sndlib_native(builder, text);
    else if (format == FC_FORMAT_ROCKETFUEL)
        fc_import_read_rocketfuel(builder, text);
    else
        read_delimited(builder, text);
}

/* Indexes the topology, and adds a note if it is not connected. `whole` marks a complete graph
 * without listed edges. */
static void check_and_index(struct fc_builder *builder)
{
    struct fc_topology *out = builder->out;
    struct fc_topology_fault error = {{0}};
    uint32_t components = 1, largest_size = 0;
    bool *in_largest = nullptr;
    enum fc_err err = fc_topology_index(out, &error);
    /* Count the connected components, and find out which nodes are in the largest. */
    if (err == FC_OK && !out->whole)
        err = fc_graph_parts(out->node_count, out->edges, out->edge_count, &components, &in_largest,
                             &largest_size);
    if (err != FC_OK)
        fc_builder_fail(builder, err == FC_E_ARG ? FC_E_FORMAT : err, "%s",
                        error.text[0] ? error.text : fc_err_text(err));

    for (uint32_t i = 0; err == FC_OK && components > 1 && i < out->node_count; i++)
        if (!in_largest[i]) {
            fc_builder_note(builder, "disconnected", out->node_count - largest_size,
                            "the graph is not connected: it has %u components; nodes outside the "
                            "largest: %u, such as '%s'",
                            components, out->node_count - largest_size, out->sites[i].name);
            break;
        }
    free(in_largest);
}

enum fc_err fc_import_bytes(struct fc_span bytes, const char *name,
                            const struct fc_import_options *options, uint64_t seed,
                            struct fc_topology *out, struct fc_topology_fault *error)
{
    struct fc_builder builder = {.file = name, .out = out, .fault = error};
    struct fc_buf scratch[2] = {{0}};
    *out = (struct fc_topology){};
    builder.err = fc_import_settings(options, &builder.settings, error);

    struct fc_span text = fc_input_text(&builder, bytes, scratch);
    if (builder.err == FC_OK)
        read_text(&builder, text);
    fc_buf_finish(&scratch[0]);
    fc_buf_finish(&scratch[1]);

    fc_import_build_sites(&builder);
    fc_import_convert_units(&builder);
    fc_import_build_edges(&builder);
    fc_import_estimate_latencies(&builder, seed);
    if (builder.err == FC_OK)
        check_and_index(&builder);

    out->format = fc_format_names[builder.format];
    fc_builder_finish(&builder);
    if (builder.err != FC_OK)
        fc_topology_finish(out);
    return builder.err;
}

enum fc_err fc_import_file(const char *path, const struct fc_import_options *options, uint64_t seed,
                           struct fc_topology *out, struct fc_topology_fault *error)
{
    struct fc_buf bytes = {};
    *out = (struct fc_topology){};
    enum fc_err err = fc_input_read(path, &bytes, error);
    if (err == FC_OK)
        err = fc_import_bytes(fc_buf_span(&bytes), path, options, seed, out, error);
    fc_buf_finish(&bytes);
    return err;
}
