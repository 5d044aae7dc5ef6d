/* Node-link JSON, as NetworkX, D3 and TopoHub write it: "nodes", and "links" or "edges". */
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "sim/import/builder.h"

static struct fc_span span_of(const json_t *string)
{
    return fc_span(json_string_value(string), json_string_length(string));
}

/* An identifier is a string, or any other value in its JSON form. */
static uint32_t find_or_add_node(struct fc_builder *builder, const json_t *id)
{
    if (json_is_string(id))
        return fc_builder_find_or_add_node(builder, span_of(id));
    char text[256];
    size_t len = json_dumpb(id, text, sizeof text, JSON_ENCODE_ANY | JSON_COMPACT);
    if (len <= sizeof text)
        return fc_builder_find_or_add_node(builder, fc_span(text, len));
    fc_builder_fail(builder, FC_E_FORMAT, "the id of a node is neither a string nor a number");
    return 0;
}

static void set_attribute(struct fc_builder *builder, enum fc_graph_element element,
                          const char *name, uint32_t index, const json_t *value)
{
    uint16_t attribute = fc_builder_find_or_add_attribute(builder, element, fc_span_str(name));
    if (json_is_string(value))
        fc_builder_set_text(builder, attribute, index, span_of(value));
    else if (json_is_number(value))
        fc_builder_set_number(builder, attribute, index, json_number_value(value));
    else if (!json_is_null(value) && builder->err == FC_OK)
        /* The builder cannot use any other type. Count the value all the same, because only
         * attributes that have values are reported as unused. */
        builder->attributes[attribute].count++;
}

static void read_node(struct fc_builder *builder, json_t *object)
{
    const char *key;
    json_t *value;
    if (!json_is_object(object)) {
        find_or_add_node(builder, object);
        return;
    }
    const json_t *id = json_object_get(object, "id");
    if (!id)
        id = json_object_get(object, "name");
    uint32_t node = id ? find_or_add_node(builder, id) : fc_builder_add_node(builder);
    json_object_foreach(object, key, value)
    {
        if (strcmp(key, "pos") == 0 && json_array_size(value) == 2) {
            /* "pos" is [x, y], which may be degrees or just a position in a drawing. */
            builder->maybe_drawing = true;
            set_attribute(builder, FC_GRAPH_NODES, "longitude", node, json_array_get(value, 0));
            set_attribute(builder, FC_GRAPH_NODES, "latitude", node, json_array_get(value, 1));
        } else if (strcmp(key, "id") != 0) {
            set_attribute(builder, FC_GRAPH_NODES, key, node, value);
        }
    }
}

/* D3 and old versions of NetworkX refer to nodes by their position in the list. An integer below
 * `position_limit` is taken as such a position, and anything else as an identifier. */
static uint32_t resolve_endpoint(struct fc_builder *builder, const json_t *end,
                                 size_t position_limit)
{
    json_int_t position = json_is_integer(end) ? json_integer_value(end) : -1;
    if (position >= 0 && (size_t)position < position_limit)
        return (uint32_t)position;
    return find_or_add_node(builder, end);
}

static void read_edge(struct fc_builder *builder, json_t *object, size_t position_limit)
{
    const json_t *source = json_object_get(object, "source");
    const json_t *target = json_object_get(object, "target");
    const char *key;
    json_t *value;
    if (!source || !target) {
        fc_builder_fail(builder, FC_E_FORMAT, "edge %zu needs a \"source\" and a \"target\"",
                        builder->edge_count + 1);
        return;
    }
    uint32_t from = resolve_endpoint(builder, source, position_limit);
    uint32_t edge =
        fc_builder_add_edge(builder, from, resolve_endpoint(builder, target, position_limit));
    json_object_foreach(object, key, value)
    {
        if (value != source && value != target)
            set_attribute(builder, FC_GRAPH_EDGES, key, edge, value);
    }
}

/* The builder takes the graph's attributes as text, in which true is 1, as in GML. */
static void set_graph_attribute(struct fc_builder *builder, const char *name, const json_t *value)
{
    char number[32];
    if (json_is_string(value)) {
        fc_builder_set_graph_text(builder, name, json_string_value(value));
    } else if (json_is_boolean(value)) {
        fc_builder_set_graph_text(builder, name, json_is_true(value) ? "1" : "0");
    } else if (json_is_number(value)) {
        (void)snprintf(number, sizeof number, "%.15g", json_number_value(value));
        fc_builder_set_graph_text(builder, name, number);
    }
}

static void read_document(struct fc_builder *builder, json_t *root)
{
    json_t *nodes = json_object_get(root, "nodes"), *edges = json_object_get(root, "links"), *value;
    const char *key;
    bool has_integer_ids = false; /* numbers at the ends of edges are identifiers */
    if (!edges)
        edges = json_object_get(root, "edges");
    if (!json_is_array(nodes) || !json_is_array(edges)) {
        fc_builder_fail(builder, FC_E_FORMAT,
                        "node-link JSON needs an array \"nodes\" and an array \"links\" or "
                        "\"edges\", as NetworkX's node_link_data writes them");
        return;
    }

    value = json_object_get(root, "directed");
    builder->directed = FC_UNSTATED;
    if (value)
        builder->directed = json_is_true(value) ? FC_YES : FC_NO;
    json_object_foreach(json_object_get(root, "graph"), key, value)
    {
        set_graph_attribute(builder, key, value);
    }

    for (size_t i = 0; i < json_array_size(nodes) && builder->err == FC_OK; i++) {
        value = json_array_get(nodes, i);
        has_integer_ids |=
            json_is_integer(json_is_object(value) ? json_object_get(value, "id") : value);
        read_node(builder, value);
    }

    /* Nodes with the same identifier have been merged, so there may be fewer than the array has. */
    size_t listed = builder->node_count, repeated = json_array_size(nodes) - listed;
    /* Edges may refer to nodes by position only if no identifier is an integer, and if no merged
     * node has shifted the positions. */
    size_t position_limit = has_integer_ids || repeated > 0 ? 0 : listed;
    for (size_t i = 0; i < json_array_size(edges) && builder->err == FC_OK; i++)
        read_edge(builder, json_array_get(edges, i), position_limit);

    fc_builder_note(builder, "repeated-nodes", repeated, "nodes listed again, merged: %zu",
                    repeated);
    fc_builder_note(builder, "unlisted-nodes", builder->node_count - listed,
                    "nodes that only edges refer to, added: %zu", builder->node_count - listed);
}

void fc_import_read_node_link(struct fc_builder *builder, struct fc_span text)
{
    json_error_t error;
    json_t *root = json_loadb((const char *)text.data, text.len, 0, &error);
    if (!root) {
        builder->line = error.line > 0 ? (unsigned)error.line : 0;
        fc_builder_fail(builder, FC_E_FORMAT, "invalid JSON: %s", error.text);
        return;
    }
    read_document(builder, root);
    json_decref(root);
}
