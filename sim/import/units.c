/* Chooses the attribute that holds the latencies, and converts the measures of all edges to their
 * base units: latency to microseconds, bandwidth to bits per second, and length to metres. A unit
 * is represented by its size in base units, so a millisecond is 1e3. 0 means that the unit is
 * unknown.
 *
 * A value that carried its own unit, such as "10 ms", was converted when it was read. For plain
 * numbers, one unit is determined here for each attribute. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/import/builder.h"

/* Statistics over an attribute's plain numbers, from which their unit is guessed. */
struct unitless_stats {
    uint64_t count;
    double min, max;
    bool fractional; /* some value is not a whole number */
};

/* Writes the names of the attributes that have values as "a, b, ...", and returns how many there
 * are. */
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
        /* The 8 bytes cover the ", " before this name, a later ", ...", and the NUL. */
        full = len + strlen(attribute->name) + 8 >= size;
        len += (size_t)snprintf(out + len, size - len, "%s%s", len ? ", " : "",
                                full ? "..." : attribute->name);
    }
    return count;
}

/* Fails if the user chose an attribute for this role that no edge has. */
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

/* Keeps only the latencies that come from the attribute with the best (lowest) rank. Attributes
 * must not be mixed: an edge without a `delay` must not fall back on its `weight`. */
static void choose_latency(struct fc_builder *builder)
{
    size_t best = SIZE_MAX;
    for (size_t i = 0; i < builder->edge_count; i++) {
        const struct fc_raw_edge *edge = &builder->edges[i];
        size_t attribute_id = edge->attribute[FC_ROLE_LATENCY];
        if (!isnan(edge->value[FC_ROLE_LATENCY]) &&
            (best == SIZE_MAX ||
             builder->attributes[attribute_id].rank < builder->attributes[best].rank))
            best = attribute_id;
    }

    for (size_t i = 0; i < builder->edge_count; i++)
        if (builder->edges[i].attribute[FC_ROLE_LATENCY] != best)
            builder->edges[i].value[FC_ROLE_LATENCY] = NAN;
    for (size_t i = 0; i < builder->attribute_count; i++)
        if (builder->attributes[i].role == FC_ROLE_LATENCY && i != best)
            builder->attributes[i].role = FC_ROLE_UNUSED;
}

static bool is_converted(const struct fc_raw_edge *edge, enum fc_role role)
{
    return (edge->converted >> role) & 1;
}

/* Converts a link speed whose only unit is the prefix in a separate attribute. */
static void apply_speed_prefix(const struct fc_builder *builder, struct fc_raw_edge *edge)
{
    if (edge->speed_prefix == 0 || isnan(edge->value[FC_ROLE_BANDWIDTH]))
        return;
    if (is_converted(edge, FC_ROLE_BANDWIDTH) ||
        builder->attributes[edge->attribute[FC_ROLE_BANDWIDTH]].unit != 0)
        return;
    for (int power = 0; power < edge->speed_prefix; power++)
        edge->value[FC_ROLE_BANDWIDTH] *= 1000;
    edge->converted |= 1 << FC_ROLE_BANDWIDTH;
}

/* Applies the speed prefixes, and then collects statistics on the values that still lack a unit.
 * `all_stats` is indexed by attribute. */
static void collect_unitless_stats(struct fc_builder *builder, struct unitless_stats *all_stats)
{
    for (size_t i = 0; i < builder->edge_count; i++) {
        struct fc_raw_edge *edge = &builder->edges[i];
        apply_speed_prefix(builder, edge);
        for (enum fc_role role = FC_ROLE_LATENCY; role <= FC_ROLE_LENGTH; role++) {
            double value = edge->value[role];
            if (isnan(value) || is_converted(edge, role))
                continue;
            struct unitless_stats *stats = &all_stats[edge->attribute[role]];
            if (stats->count == 0 || value < stats->min)
                stats->min = value;
            if (stats->count == 0 || value > stats->max)
                stats->max = value;
            stats->fractional |= value != floor(value);
            stats->count++;
        }
    }
}

/* Guesses the unit of an attribute's plain numbers from their range, and returns its size in base
 * units. A note tells the user about the guess. */
static double guess_unit(struct fc_builder *builder, const struct fc_attribute *attribute,
                         const struct unitless_stats *stats)
{
    if (attribute->role == FC_ROLE_LENGTH)
        return 1e3; /* kilometres; latency_estimate.c adds the note */
    if (attribute->role == FC_ROLE_BANDWIDTH) {
        bool in_bps = stats->max >= 1e6;
        fc_builder_note(builder, "bandwidth-unit", stats->count,
                        "link speeds in %s (%g to %g) have no unit and are assumed to be %s; "
                        "state it with --bandwidth-unit (bandwidth_unit in a scenario)",
                        attribute->name, stats->min, stats->max, in_bps ? "bit/s" : "Mbit/s");
        return in_bps ? 1 : 1e6;
    }

    /* Latencies are taken as milliseconds, unless the format writes whole microseconds, or the
     * largest value would then exceed the limit. */
    bool in_us = (attribute->integers_are_us && !stats->fractional) ||
                 stats->max * 1e3 > FC_TOPOLOGY_LATENCY_MAX_US;
    fc_builder_note(
        builder, "latency-unit", stats->count,
        "the values in %s (%g to %g) have no unit and are assumed to be latencies in "
        "%s%s; state the unit with --latency-unit (latency_unit in a scenario)",
        attribute->name, stats->min, stats->max, in_us ? "microseconds" : "milliseconds",
        in_us && stats->max < 1000 ? ", which is unusually low for a wide-area network" : "");
    return in_us ? 1 : 1e3;
}

/* The user's unit wins, then the one in the attribute's name, then the file's, and last a guess.
 * Also decides whether the values are round-trip times. */
static void resolve_unit(struct fc_builder *builder, struct fc_attribute *attribute,
                         const struct unitless_stats *stats)
{
    const struct fc_import_settings *settings = &builder->settings;
    enum fc_role role = attribute->role;
    if (settings->unit[role] > 0)
        attribute->unit = settings->unit[role];
    if (attribute->unit == 0)
        attribute->unit = builder->file_unit[role];
    if (attribute->unit == 0 && stats->count > 0)
        attribute->unit = guess_unit(builder, attribute, stats);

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

/* Converts a measure to its base unit. A value out of range is dropped; for a latency, that is an
 * error. */
static void convert(struct fc_builder *builder, struct fc_raw_edge *edge, enum fc_role role)
{
    static const double max[] = {FC_TOPOLOGY_LATENCY_MAX_US, FC_FASTEST_BPS, 4e9}; /* by role */
    const struct fc_attribute *attribute = &builder->attributes[edge->attribute[role]];
    double given = edge->value[role];
    double value = is_converted(edge, role) ? given : given * attribute->unit;
    edge->value[role] = attribute->round_trip ? value / 2 : value;
    if (edge->value[role] >= 0 && edge->value[role] <= max[role])
        return;
    edge->value[role] = NAN;
    /* A loop's latency does not matter, because loops are removed. */
    if (role == FC_ROLE_LATENCY && edge->from != edge->to)
        fc_builder_fail(builder, FC_E_FORMAT,
                        "the edge between '%.30s' and '%.30s': %g in %.30s is not a latency from 0 "
                        "to 60 s; use --latency-unit, or --latency-attribute with another name or "
                        "none",
                        fc_builder_node_label(builder, edge->from),
                        fc_builder_node_label(builder, edge->to), given, attribute->name);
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

void fc_import_convert_units(struct fc_builder *builder)
{
    check_choice(builder, FC_ROLE_LATENCY);
    check_choice(builder, FC_ROLE_BANDWIDTH);
    if (builder->err != FC_OK)
        return;
    struct unitless_stats *all_stats = calloc(builder->attribute_count + 1, sizeof *all_stats);
    if (!fc_builder_check_alloc(builder, all_stats != nullptr))
        return;

    choose_latency(builder);
    collect_unitless_stats(builder, all_stats);
    for (size_t i = 0; i < builder->attribute_count; i++)
        if (builder->attributes[i].role <= FC_ROLE_LENGTH)
            resolve_unit(builder, &builder->attributes[i], &all_stats[i]);
    free(all_stats);

    for (size_t i = 0; i < builder->edge_count; i++)
        for (enum fc_role role = FC_ROLE_LATENCY; role <= FC_ROLE_LENGTH; role++)
            if (!isnan(builder->edges[i].value[role]))
                convert(builder, &builder->edges[i], role);
    note_unused(builder);
}
