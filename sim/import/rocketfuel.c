/* Rocketfuel's ISP maps (Spring et al., SIGCOMM 2002). A line of a router map (.cch) reads
 *
 *     uid @Location [+] [bb] (neighbours) [&external] -> <uid> ... {-uid} ... =name[!] rN
 *
 * or "-uid =name rN" for an external router. A line of latencies.intra or weights.intra has two
 * routers, such as "San+Jose,+CA4062", and milliseconds or a routing weight. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/import/builder.h"
#include "sim/import/delimited_text.h"
#include "store/util/ascii.h"

static bool is_router(const struct fc_delimited_reader *row)
{
    double uid;
    if (row->count < 3 || !fc_attribute_parse_number(row->fields[0], &uid))
        return false;
    if (uid < 0)
        return fc_ascii_begins(row->fields[1], "=");
    return fc_ascii_begins(row->fields[1], "@") && fc_span_contains(row->raw, "->");
}

/* Whether the row is from an .intra file, whose router names have ",+" after the city. */
static bool is_link(const struct fc_delimited_reader *row)
{
    return row->count == 3 && fc_span_contains(row->fields[0], ",+") &&
           fc_span_contains(row->fields[1], ",+");
}

bool fc_import_is_rocketfuel(struct fc_span text)
{
    struct fc_delimited_reader table = {text, " "};
    bool found = fc_delimited_next_row(&table) && (is_router(&table) || is_link(&table));
    fc_delimited_finish(&table);
    return found;
}

/* Sets a node's country from the part of its location after the last comma. For example,
 * "London,+UnitedKingdom209" gives "united kingdom". Two letters other than UK, as in "Dallas,+TX",
 * are taken to be a US state. */
static void set_country(struct fc_builder *builder, uint32_t node, struct fc_span location)
{
    const uint8_t *comma = location.len > 0 ? memrchr(location.data, ',', location.len) : nullptr;
    char words[64];
    if (!comma)
        return;
    fc_attribute_snake_case(fc_span(comma, location.len - (size_t)(comma - location.data)), words,
                            sizeof words);
    words[strcspn(words, "0123456789")] = 0;
    for (char *at = words; *at; at++)
        if (*at == '_')
            *at = ' ';

    bool is_state = strlen(words) == 2 && strcmp(words, "uk") != 0;
    if (is_state)
        fc_builder_note(builder, "assumed-countries", 1,
                        "locations that end in two letters are assumed to be in the United States");
    fc_builder_set_text(
        builder, fc_builder_find_or_add_attribute(builder, FC_GRAPH_NODES, fc_span_str("country")),
        node, fc_span_str(is_state ? "US" : words));
}

static void read_router(struct fc_builder *builder, const struct fc_delimited_reader *row)
{
    struct fc_span uid = row->fields[0], location = row->fields[1];
    uint32_t node = fc_builder_find_or_add_node(builder, uid);
    if (location.data[0] == '@' && fc_span_contains(location, ",")) {
        /* Name the router as the .intra files do: the location without its "@", and then the
         * uid. */
        char name[2 * FC_TOPOLOGY_NAME_MAX];
        snprintf(name, sizeof name, "%.*s%.*s", (int)location.len - 1,
                 (const char *)location.data + 1, (int)uid.len, (const char *)uid.data);
        fc_builder_set_text(
            builder, fc_builder_find_or_add_attribute(builder, FC_GRAPH_NODES, fc_span_str("name")),
            node, fc_span_str(name));
        set_country(builder, node, location);
    }
    /* The neighbours are written as <uid>, or as {-uid} if they are external. */
    for (size_t i = 2; i < row->count; i++) {
        struct fc_span field = row->fields[i];
        if (field.len > 2 && (field.data[0] == '<' || field.data[0] == '{'))
            fc_builder_add_edge(
                builder, node,
                fc_builder_find_or_add_node(builder, fc_span(field.data + 1, field.len - 2)));
    }
}

/* Adds the attribute for the third column of an .intra file, and returns its number. The builder
 * takes "column 3" to be the latency. Only the file's name shows whether it is, or whether it is a
 * routing weight. If the user chose the latency attribute, the name is not consulted. */
static uint16_t add_third_column(struct fc_builder *builder)
{
    const char *slash = strrchr(builder->file, '/'), *name = slash ? slash + 1 : builder->file;
    uint16_t attribute_id =
        fc_builder_find_or_add_attribute(builder, FC_GRAPH_EDGES, fc_span_str("column 3"));
    if (builder->err != FC_OK || builder->settings.attribute[FC_ROLE_LATENCY])
        return attribute_id;
    struct fc_attribute *attribute = &builder->attributes[attribute_id];
    if (strstr(name, "latenc")) {
        attribute->unit = 1e3; /* milliseconds */
    } else if (strstr(name, "weight")) {
        attribute->role = FC_ROLE_UNUSED;
        snprintf(attribute->name, sizeof attribute->name, "routing weight");
    }
    return attribute_id;
}

static void read_link(struct fc_builder *builder, const struct fc_delimited_reader *row,
                      uint16_t attribute)
{
    uint32_t ends[2];
    for (int i = 0; i < 2; i++) {
        size_t before = builder->node_count;
        ends[i] = fc_builder_find_or_add_node(builder, row->fields[i]);
        if (builder->node_count > before)
            set_country(builder, ends[i], row->fields[i]);
    }
    fc_builder_set_text(builder, attribute, fc_builder_add_edge(builder, ends[0], ends[1]),
                        row->fields[2]);
}

void fc_import_read_rocketfuel(struct fc_builder *builder, struct fc_span text)
{
    struct fc_delimited_reader table = {text, " "};
    uint16_t attribute = add_third_column(builder);
    uint64_t external = 0;
    while (builder->err == FC_OK && fc_delimited_next_row(&table)) {
        builder->line = table.line;
        if (is_router(&table)) {
            if (table.fields[0].data[0] == '-')
                external++;
            read_router(builder, &table);
        } else if (table.count == 3) {
            read_link(builder, &table, attribute);
        } else {
            fc_builder_fail(builder, FC_E_FORMAT,
                            "expected 'uid @location ... -> <uid> ...' or 'router router number'");
        }
    }
    builder->line = 0;
    fc_builder_check_alloc(builder, !table.failed);
    fc_builder_note(builder, "external-routers", external,
                    "routers of other networks (negative numbers), kept as nodes: %" PRIu64,
                    external);
    fc_delimited_finish(&table);
}
