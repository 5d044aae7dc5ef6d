/* Chooses the attribute that holds the latencies, and converts all measures to base units. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/import/builder.h"

/* The values of one attribute that have no unit of their own. */
struct plain {
    uint64_t count;
    double min, max;
    bool fractional;
};

/* "a, b, c": the node and edge attributes with values, or only those that are unused. */
static uint64_t list_attributes(const struct fc_builder *builder, enum fc_graph_element element,
                                bool only_unused, char *out, size_t size)
{
    uint64_t count = 0;
    size_t len = 0;
    bool full = false;
    out[0] = 0;
    for (size_t i = 0; i < builder->attribute_count; i++) {
        const struct fc_attribute *attribute = &builder->attributes[i];
        if (attribute->element != element || attribute->count == 0 ||
            (only_unused && attribute->role != FC_ROLE_UNUSED))
            continue;
        count++;
        if (full)
            continue;
        full = len + strlen(attribute->name) + 8 >= size;
        len += (size_t)snprintf(out + len, size - len, "%s%s", len ? ", " : "",
                                full ? "..." : attribute->name);
    }
    return count;
}

static void check_choice(struct fc_builder *builder, enum fc_role role)
{
    const char *choice = builder->settings.attribute[role];
    char names[140];
    if (!choice || strcmp(choice, "none") == 0)
        return;
    for (size_t i = 0; i < builder->attribute_count; i++)
        if (builder->attributes[i].role == role && builder->attributes[i].count > 0)
            return;
    uint64_t count = list_attributes(builder, FC_GRAPH_EDGES, false, names, sizeof names);
    fc_builder_fail(builder, FC_E_FORMAT, "no edge has the attribute '%s'; the file has: %s",
                    choice, count ? names : "none");
}

/* Latencies come from one attribute only: an edge without a `delay` must not use its `weight`. */
static void choose_latency(struct fc_builder *builder)
{
    size_t best = SIZE_MAX;
    for (size_t i = 0; i < builder->edge_count; i++) {
        const struct fc_raw_edge *edge = &builder->edges[i];
        size_t number = edge->attribute[FC_ROLE_LATENCY];
        if (!isnan(edge->value[FC_ROLE_LATENCY]) &&
            (best == SIZE_MAX || builder->attributes[number].rank < builder->attributes[best].rank))
            best = number;
    }
    for (size_t i = 0; i < builder->edge_count; i++)
        if (builder->edges[i].attribute[FC_ROLE_LATENCY] != best)
            builder->edges[i].value[FC_ROLE_LATENCY] = NAN;
    for (size_t i = 0; i < builder->attribute_count; i++)
        if (builder->attributes[i].role == FC_ROLE_LATENCY && i != best)
            builder->attributes[i].role = FC_ROLE_UNUSED;
}

static void survey(struct fc_builder *builder, struct plain *plains)
{
    for (size_t i = 0; i < builder->edge_count; i++) {
        struct fc_raw_edge *edge = &builder->edges[i];
        if (edge->speed_prefix > 0 && !isnan(edge->value[FC_ROLE_BANDWIDTH]) &&
            !(edge->converted >> FC_ROLE_BANDWIDTH & 1) &&
            builder->attributes[edge->attribute[FC_ROLE_BANDWIDTH]].unit == 0) {
            for (int power = 0; power < edge->speed_prefix; power++)
                edge->value[FC_ROLE_BANDWIDTH] *= 1000;
            edge->converted |= 1 << FC_ROLE_BANDWIDTH;
        }
        for (int role = 0; role < FC_MEASURES; role++) {
            double value = edge->value[role];
            if (isnan(value) || edge->converted >> role & 1)
                continue;
            struct plain *plain = &plains[edge->attribute[role]];
            plain->min = plain->count == 0 || value < plain->min ? value : plain->min;
            plain->max = plain->count == 0 || value > plain->max ? value : plain->max;
            plain->fractional |= value != floor(value);
            plain->count++;
        }
    }
}

static double guess_unit(struct fc_builder *builder, const struct fc_attribute *attribute,
                         const struct plain *plain)
{
    if (attribute->role == FC_ROLE_LENGTH)
        return 1e3; /* reported with the latencies that follow from lengths */
    if (attribute->role == FC_ROLE_BANDWIDTH) {
        bool bits = plain->max >= 1e6;
        fc_builder_note(builder, "bandwidth-unit", plain->count,
                        "link speeds in %s (%g to %g) have no unit and are assumed to be %s; "
                        "state it with --bandwidth-unit (bandwidth_unit in a scenario)",
                        attribute->name, plain->min, plain->max, bits ? "bit/s" : "Mbit/s");
        return bits ? 1 : 1e6;
    }
    bool us = (attribute->whole_us && !plain->fractional) ||
              plain->max * 1e3 > FC_TOPOLOGY_LATENCY_MAX_US;
    fc_builder_note(builder, "latency-unit", plain->count,
                    "the values in %s (%g to %g) have no unit and are assumed to be latencies in "
                    "%s%s; state the unit with --latency-unit (latency_unit in a scenario)",
                    attribute->name, plain->min, plain->max, us ? "microseconds" : "milliseconds",
                    us && plain->max < 1000 ? ", which is unusually low for a wide-area network"
                                            : "");
    return us ? 1 : 1e3;
}

static void settle_unit(struct fc_builder *builder, struct fc_attribute *attribute,
                        const struct plain *plain)
{
    const struct fc_import_settings *settings = &builder->settings;
    enum fc_role role = attribute->role;
    if (settings->unit[role] > 0)
        attribute->unit = settings->unit[role];
    if (attribute->unit == 0)
        attribute->unit = builder->file_unit[role];
    if (attribute->unit == 0 && plain->count > 0)
        attribute->unit = guess_unit(builder, attribute, plain);
    if (role != FC_ROLE_LATENCY)
        attribute->round_trip = false;
    else if (settings->round_trip != FC_UNSTATED)
        attribute->round_trip = settings->round_trip == FC_YES;
    else if (attribute->round_trip)
        fc_builder_note(builder, "round-trip", attribute->count,
                        "the values in %s are assumed to be round-trip times and are halved; if "
                        "they are one-way, use --round-trip=no (round_trip in a scenario)",
                        attribute->name);
}

static void convert(struct fc_builder *builder, struct fc_raw_edge *edge, enum fc_role role)
{
    static const double max[] = {FC_TOPOLOGY_LATENCY_MAX_US, FC_FASTEST_BPS, 4e9};
    const struct fc_attribute *attribute = &builder->attributes[edge->attribute[role]];
    double given = edge->value[role];
    double value = edge->converted >> role & 1 ? given : given * attribute->unit;
    edge->value[role] = attribute->round_trip ? value / 2 : value;
    if (edge->value[role] >= 0 && edge->value[role] <= max[role])
        return;
    edge->value[role] = NAN;
    if (role == FC_ROLE_LATENCY && edge->from != edge->to)
        fc_builder_fail(builder, FC_E_FORMAT,
                        "the edge between '%.30s' and '%.30s': %g in %.30s is not a latency from 0 "
                        "to 60 s; use --latency-unit, or --latency-attribute with another name or "
                        "none",
                        fc_builder_label(builder, edge->from), fc_builder_label(builder, edge->to),
                        given, attribute->name);
}

static void note_unused(struct fc_builder *builder)
{
    char names[180];
    uint64_t count = list_attributes(builder, FC_GRAPH_NODES, true, names, sizeof names);
    fc_builder_note(
        builder, "unused-node-attributes", count, "node attributes not used: %s%s", names,
        strstr(names, "bandwidth") ? "; the bandwidth of nodes is set in the scenario" : "");
    count = list_attributes(builder, FC_GRAPH_EDGES, true, names, sizeof names);
    fc_builder_note(builder, "unused-edge-attributes", count, "edge attributes not used: %s",
                    names);
}

void fc_build_units(struct fc_builder *builder)
{
    check_choice(builder, FC_ROLE_LATENCY);
    check_choice(builder, FC_ROLE_BANDWIDTH);
    if (builder->err != FC_OK)
        return;
    struct plain *plains = calloc(builder->attribute_count + 1, sizeof *plains);
    if (!fc_builder_allocated(builder, plains != NULL))
        return;
    choose_latency(builder);
    survey(builder, plains);
    for (size_t i = 0; i < builder->attribute_count; i++)
        if (builder->attributes[i].role <= FC_ROLE_LENGTH)
            settle_unit(builder, &builder->attributes[i], &plains[i]);
    free(plains);
    for (size_t i = 0; i < builder->edge_count; i++)
        for (enum fc_role role = FC_ROLE_LATENCY; role <= FC_ROLE_LENGTH; role++)
            if (!isnan(builder->edges[i].value[role]))
                convert(builder, &builder->edges[i], role);
    note_unused(builder);
}
