#include "sim/import/builder.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>

#include "sim/topology/construction.h"
#include "store/util/ascii.h"
#include "store/util/config/quantity.h"
#include "store/util/list.h"
#include "store/util/pack.h"

enum { RESTORED_NOTES_MAX = 64 }; /* more than there are kinds of notes */

void fc_builder_finish(struct fc_builder *builder)
{
    free(builder->nodes);
    free(builder->edges);
    free(builder->attributes);
    fc_hash_map_finish(&builder->node_ids);
    fc_hash_map_finish(&builder->attribute_names);
    fc_arena_finish(&builder->strings);
}

/* -- errors and notes ------------------------------------------------------------------------- */

static size_t utf8_sequence_len(uint8_t first_byte)
{
    if (first_byte < 0x80)
        return 1;
    if (first_byte < 0xe0)
        return 2;
    return first_byte < 0xf0 ? 3 : 4;
}

void fc_import_make_printable(char *text)
{
    for (size_t at = 0, end = strlen(text); at < end;) {
        uint8_t c = (uint8_t)text[at];
        size_t len = utf8_sequence_len(c);
        if (c < 0x20 || c == 0x7f)
            text[at++] = ' ';
        else if (len > 1 && (len > end - at || !fc_utf8_valid(fc_span(text + at, len))))
            text[at++] = '?';
        else
            at += len;
    }
}

void fc_builder_fail(struct fc_builder *builder, enum fc_err err, const char *format, ...)
{
    char message[sizeof builder->fault->text], line[16] = "", full_message[2 * sizeof message];
    /* A long path is shortened to its last 80 bytes. */
    size_t len = strlen(builder->file), skip = len > 80 ? len - 80 : 0;
    va_list arguments;
    if (builder->err != FC_OK)
        return;

    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    if (builder->line > 0)
        snprintf(line, sizeof line, ":%u", builder->line);
    snprintf(full_message, sizeof full_message, "%s%.80s%s: %s", skip ? "..." : "",
             builder->file + skip, line, message);
    builder->err = fc_topology_fail(builder->fault, err, "%s", full_message);
    if (builder->fault)
        fc_import_make_printable(builder->fault->text);
}

void fc_builder_note(struct fc_builder *builder, const char *kind, uint64_t count,
                     const char *format, ...)
{
    struct fc_topology *out = builder->out;
    va_list arguments;
    if (builder->err != FC_OK || count == 0)
        return;
    for (uint32_t i = 0; i < out->note_count; i++)
        if (strcmp(out->notes[i].kind, kind) == 0)
            return;
    if (!fc_builder_check_alloc(builder, fc_list_room_of(out->notes, out->note_count)))
        return;

    struct fc_topology_note *note = &out->notes[out->note_count++];
    note->count = count;
    snprintf(note->kind, sizeof note->kind, "%s", kind);
    va_start(arguments, format);
    vsnprintf(note->text, sizeof note->text, format, arguments);
    va_end(arguments);
    fc_import_make_printable(note->text);
}

const char *fc_builder_node_label(const struct fc_builder *builder, uint32_t node)
{
    const char *const *text = builder->nodes[node].text;
    const char *name = text[0], *id = text[FC_ROLE_ID - FC_ROLE_NAME];
    if (name)
        return name;
    return id ? id : "?";
}

/* -- nodes, edges and attributes -------------------------------------------------------------- */

static const char *copy_string(struct fc_builder *builder, struct fc_span text)
{
    char *copy = fc_arena_copy(&builder->strings, text);
    fc_builder_check_alloc(builder, copy != nullptr);
    return copy;
}

uint32_t fc_builder_add_node(struct fc_builder *builder)
{
    if (builder->node_count == FC_TOPOLOGY_NODES_MAX)
        fc_builder_fail(builder, FC_E_BOUND, "more than %d nodes", FC_TOPOLOGY_NODES_MAX);
    if (builder->err != FC_OK ||
        !fc_builder_check_alloc(
            builder, fc_list_room(builder->nodes, builder->node_count, builder->node_cap)))
        return 0;
    builder->nodes[builder->node_count] = (struct fc_raw_node){.latitude = NAN, .longitude = NAN};
    return (uint32_t)builder->node_count++;
}

uint32_t fc_builder_find_or_add_node(struct fc_builder *builder, struct fc_span id)
{
    if (id.len == 0) {
        fc_builder_fail(builder, FC_E_FORMAT, "the name of a node is empty");
        return 0;
    }
    const uint32_t *known = fc_hash_map_get(&builder->node_ids, id);
    if (known)
        return *known;

    uint32_t node = fc_builder_add_node(builder);
    if (builder->err != FC_OK)
        return 0;
    builder->nodes[node].text[FC_ROLE_ID - FC_ROLE_NAME] = copy_string(builder, id);
    fc_builder_check_alloc(builder,
                           fc_hash_map_add(&builder->node_ids, id, &node, sizeof node) == FC_OK);
    return node;
}

uint32_t fc_builder_add_edge(struct fc_builder *builder, uint32_t from, uint32_t to)
{
    /* A file may list each edge twice, once for each direction. */
    if (builder->edge_count == 2 * (size_t)FC_TOPOLOGY_EDGES_MAX)
        fc_builder_fail(builder, FC_E_BOUND, "more than %d edges", FC_TOPOLOGY_EDGES_MAX);
    if (builder->err != FC_OK ||
        !fc_builder_check_alloc(
            builder, fc_list_room(builder->edges, builder->edge_count, builder->edge_cap)))
        return 0;
    builder->edges[builder->edge_count] = (struct fc_raw_edge){from, to, {NAN, NAN, NAN}};
    return (uint32_t)builder->edge_count++;
}

uint16_t fc_builder_find_or_add_attribute(struct fc_builder *builder, enum fc_graph_element element,
                                          struct fc_span name)
{
    struct fc_attribute attribute = {.element = element};
    /* The key is one byte for the element, and then the name. */
    char key[1 + sizeof attribute.name] = {(char)element};
    size_t len = name.len < sizeof attribute.name ? name.len : sizeof attribute.name - 1;
    if (len > 0)
        memcpy(key + 1, name.data, len);
    const uint16_t *known = fc_hash_map_get(&builder->attribute_names, fc_span(key, 1 + len));
    if (known)
        return *known;

    if (builder->attribute_count == UINT16_MAX)
        fc_builder_fail(builder, FC_E_BOUND, "more than %d different attributes", UINT16_MAX);
    if (builder->err != FC_OK ||
        !fc_builder_check_alloc(builder, fc_list_room(builder->attributes, builder->attribute_count,
                                                      builder->attribute_cap)))
        return 0;

    uint16_t attribute_id = (uint16_t)builder->attribute_count++;
    memcpy(attribute.name, key + 1, len);
    fc_attribute_classify(&attribute, &builder->settings);
    builder->attributes[attribute_id] = attribute;
    fc_builder_check_alloc(builder,
                           fc_hash_map_add(&builder->attribute_names, fc_span(key, 1 + len),
                                           &attribute_id, sizeof attribute_id) == FC_OK);
    return attribute_id;
}

/* -- values ----------------------------------------------------------------------------------- */

/* Sets a measure of an edge, unless an attribute of the same or a better rank has set it. `unit` is
 * 0 if the value has no unit of its own. */
static void set_measure(struct fc_builder *builder, uint16_t attribute_id, uint32_t index,
                        double value, double unit)
{
    const struct fc_attribute *attribute = &builder->attributes[attribute_id];
    struct fc_raw_edge *edge = &builder->edges[index];
    enum fc_role role = attribute->role;
    if (!isnan(edge->value[role]) &&
        builder->attributes[edge->attribute[role]].rank <= attribute->rank)
        return;
    edge->value[role] = unit > 0 ? value * unit : value;
    edge->attribute[role] = attribute_id;
    if (unit > 0)
        edge->converted |= (uint8_t)(1u << role);
    else
        edge->converted &= (uint8_t)~(1u << role);
}

/* Parses a value such as "10 ms", and sets it as a measure of the edge `index`. Lengths are always
 * read leniently, so the error message only needs to cover latencies and speeds. */
static void set_measure_text(struct fc_builder *builder, uint16_t attribute_id, uint32_t index,
                             struct fc_span text)
{
    const struct fc_attribute *attribute = &builder->attributes[attribute_id];
    const struct fc_raw_edge *edge = &builder->edges[index];
    bool latency = attribute->role == FC_ROLE_LATENCY;
    double value, unit;
    if (fc_attribute_parse_measure(attribute->role, text, &value, &unit))
        set_measure(builder, attribute_id, index, value, unit);
    else if (!attribute->lenient && !fc_attribute_is_missing(text))
        fc_builder_fail(
            builder, FC_E_FORMAT,
            "the edge between '%.30s' and '%.30s': '%.*s' in %.30s is not a %s; "
            "correct it, or use --%s-attribute with another name or none",
            fc_builder_node_label(builder, edge->from), fc_builder_node_label(builder, edge->to),
            text.len < 30 ? (int)text.len : 30, (const char *)text.data, attribute->name,
            latency ? "latency" : "link speed", latency ? "latency" : "bandwidth");
}

static void set_coordinate(struct fc_raw_node *node, enum fc_role role, double degrees)
{
    if (role == FC_ROLE_LATITUDE)
        node->latitude = degrees;
    else
        node->longitude = degrees;
}

/* Relies on the order of enum fc_role: first an edge's measures, then a node's texts, then its
 * coordinates. */
void fc_builder_set_text(struct fc_builder *builder, uint16_t attribute_id, uint32_t index,
                         struct fc_span text)
{
    text = fc_ascii_trim(text);
    if (builder->err != FC_OK || text.len == 0)
        return;
    struct fc_attribute *attribute = &builder->attributes[attribute_id];
    enum fc_role role = attribute->role;
    double value;
    attribute->count++;
    if (role <= FC_ROLE_LENGTH) {
        set_measure_text(builder, attribute_id, index, text);
    } else if (role <= FC_ROLE_HUB) {
        struct fc_raw_node *node = &builder->nodes[index];
        unsigned slot = role - FC_ROLE_NAME;
        if (!node->text[slot] || attribute->rank < node->rank[slot]) {
            node->text[slot] = copy_string(builder, text);
            node->rank[slot] = attribute->rank;
        }
    } else if (role <= FC_ROLE_LONGITUDE && !fc_attribute_is_missing(text)) {
        /* Text that is not a number is stored as infinity. The node is then reported later, with
         * the others whose coordinates are out of range. */
        set_coordinate(&builder->nodes[index], role,
                       fc_attribute_parse_number(text, &value) ? value : INFINITY);
    } else if (role == FC_ROLE_SPEED_PREFIX) {
        static const char prefixes[] = "kmgt"; /* 1000 to the power of 1, 2, 3 and 4 */
        const char *prefix = strchr(prefixes, text.data[0] | 0x20);
        builder->edges[index].speed_prefix = prefix ? (uint8_t)(prefix - prefixes + 1) : 0;
    }
}

void fc_builder_set_number(struct fc_builder *builder, uint16_t attribute_id, uint32_t index,
                           double value)
{
    if (builder->err != FC_OK || isnan(value))
        return;
    struct fc_attribute *attribute = &builder->attributes[attribute_id];
    if (attribute->role == FC_ROLE_NAME || attribute->role == FC_ROLE_ID) {
        char text[32];
        snprintf(text, sizeof text, "%.15g", value);
        fc_builder_set_text(builder, attribute_id, index, fc_span_str(text));
        return;
    }
    attribute->count++;
    if (attribute->role <= FC_ROLE_LENGTH)
        set_measure(builder, attribute_id, index, value, 0);
    else if (attribute->role == FC_ROLE_LATITUDE || attribute->role == FC_ROLE_LONGITUDE)
        set_coordinate(&builder->nodes[index], attribute->role, value);
    else if (attribute->role != FC_ROLE_IGNORED)
        /* The remaining roles, such as the country, need text. A numeric attribute must mean
         * something else, despite its name. */
        attribute->role = FC_ROLE_UNUSED;
}

/* -- attributes of the graph ------------------------------------------------------------------ */

/* Restores a note from an earlier import. fc_topology_save writes each note as a graph attribute
 * with the name "note_KIND" and the value "COUNT TEXT". A malformed note is ignored. */
static void restore_note(struct fc_builder *builder, const char *kind, const char *text)
{
    char *end;
    uint64_t count = strtoull(text, &end, 10);
    size_t len = strlen(kind);
    if (*end == ' ' && len < sizeof builder->out->notes->kind &&
        strspn(kind, "abcdefghijklmnopqrstuvwxyz-") == len &&
        builder->out->note_count < RESTORED_NOTES_MAX)
        fc_builder_note(builder, kind, count, "%s", end + 1);
}

static void set_whole_number(struct fc_builder *builder, const char *name, const char *text,
                             uint32_t max, uint32_t *out)
{
    uint64_t value;
    if (fc_number_read(text, max, &value) == FC_OK)
        *out = (uint32_t)value;
    else
        fc_builder_fail(builder, FC_E_FORMAT,
                        "the graph's '%s' must be a whole number from 0 to %u", name, max);
}

void fc_builder_set_graph_text(struct fc_builder *builder, const char *name, const char *text)
{
    struct fc_latency *latency = &builder->out->latency;
    /* "whole" marks a complete graph, whose edges are not listed. The next three attributes are the
     * parameters of the latency model. The inflation is the ratio of fibre length to distance. */
    if (strcmp(name, "whole") == 0)
        builder->out->whole = strcmp(text, "1") == 0;
    else if (strcmp(name, "inflation_permille") == 0)
        set_whole_number(builder, name, text, 10000, &latency->inflation_permille);
    else if (strcmp(name, "hop_us") == 0)
        set_whole_number(builder, name, text, FC_TOPOLOGY_LATENCY_MAX_US, &latency->hop_us);
    else if (strcmp(name, "latency_us") == 0)
        set_whole_number(builder, name, text, FC_TOPOLOGY_LATENCY_MAX_US, &latency->min_us);
    else if (strcmp(name, "delay_unit") == 0 || strcmp(name, "latency_unit") == 0)
        builder->file_unit[FC_ROLE_LATENCY] = fc_attribute_parse_unit(FC_ROLE_LATENCY, text);
    else if (strcmp(name, "capacity_unit") == 0 || strcmp(name, "bandwidth_unit") == 0)
        builder->file_unit[FC_ROLE_BANDWIDTH] = fc_attribute_parse_unit(FC_ROLE_BANDWIDTH, text);
    else if (strcmp(name, "distance_unit") == 0)
        builder->file_unit[FC_ROLE_LENGTH] = fc_attribute_parse_unit(FC_ROLE_LENGTH, text);
    else if (strncmp(name, "note_", 5) == 0)
        restore_note(builder, name + 5, text);

    /* The graph's attributes describe a latency model: by distance on the map if they give an
     * inflation factor, and otherwise constant. */
    latency->kind = latency->inflation_permille > 0 ? FC_LATENCY_MAP : FC_LATENCY_CONSTANT;
    latency->max_us = latency->min_us;
}
