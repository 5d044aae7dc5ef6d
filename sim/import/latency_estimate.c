/* Estimates latencies for edges that have none, normally from the distance between their ends.
 *
 * A site is `placed` if the file gave its coordinates. Any other node is assumed to be at the
 * centre of its neighbours. That position serves only for latencies; the site stays without
 * coordinates.
 *
 * Sums are integers and the rest is exact under IEEE 754, so all machines get the same result. */
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

#include "sim/import/builder.h"
#include "sim/topology/construction.h"

enum { DEFAULT_US = 10000, SMOOTHING_ROUNDS = 32 };
/* What an edge's latency was estimated from, best first. */
enum source { FROM_COORDINATES, FROM_LENGTH, FROM_NEIGHBOURS, FROM_DEFAULT, SOURCES };

struct layout {
    const struct fc_topology *topology;
    /* Each node's position, as a vector of length 2^30 from the centre of the Earth. It is the zero
     * vector while the position is unknown. */
    struct fc_place *places;
    bool *known; /* the node has a position, given or estimated */
    /* The adjacency lists. The neighbours of node i start at neighbours[first[i]], and end before
     * neighbours[first[i + 1]]. */
    uint32_t *first, *neighbours;
    uint32_t *order; /* nodes by their distance in hops from one with coordinates */
};

/* A counting sort: count the degrees, sum them to get each list's end, and fill it backwards. */
static void list_neighbours(struct layout *layout)
{
    const struct fc_topology *topology = layout->topology;
    uint32_t *first = layout->first;
    for (uint64_t i = 0; i < topology->edge_count; i++) {
        first[topology->edges[i].a]++;
        first[topology->edges[i].b]++;
    }
    for (uint32_t i = 0; i < topology->node_count; i++)
        first[i + 1] += first[i];
    for (uint64_t i = 0; i < topology->edge_count; i++) {
        layout->neighbours[--first[topology->edges[i].a]] = topology->edges[i].b;
        layout->neighbours[--first[topology->edges[i].b]] = topology->edges[i].a;
    }
}

/* Moves a node to the normalised sum of its neighbours' vectors. */
static void move_to_centre(struct layout *layout, uint32_t node)
{
    int64_t x = 0, y = 0, z = 0;
    for (uint32_t at = layout->first[node]; at < layout->first[node + 1]; at++) {
        const struct fc_place *other = &layout->places[layout->neighbours[at]];
        x += other->x;
        y += other->y;
        z += other->z;
    }
    /* Scaled down so that the sum of squares is an exact integer. */
    while (llabs(x) > INT32_MAX / 2 || llabs(y) > INT32_MAX / 2 || llabs(z) > INT32_MAX / 2) {
        x /= 2;
        y /= 2;
        z /= 2;
    }
    int64_t length = (int64_t)sqrt((double)(x * x + y * y + z * z)), unit_length = 1 << 30;
    if (length > 0)
        layout->places[node] = (struct fc_place){(int32_t)(x * unit_length / length),
                                                 (int32_t)(y * unit_length / length),
                                                 (int32_t)(z * unit_length / length)};
}

/* Gives a position to every node that is connected to a placed one. A breadth-first search first
 * copies to each node the position of the placed node that is fewest hops away. Each unplaced node
 * is then moved repeatedly to the centre of its neighbours, which spreads a chain of them evenly
 * between its ends. */
static void lay_out(struct layout *layout)
{
    const struct fc_topology *topology = layout->topology;
    uint32_t count = 0;
    list_neighbours(layout);
    for (uint32_t i = 0; i < topology->node_count; i++) {
        const struct fc_site *site = &topology->sites[i];
        if (!site->placed)
            continue;
        layout->places[i] = fc_place_at(site->latitude_udeg, site->longitude_udeg);
        layout->known[i] = true;
        layout->order[count++] = i;
    }

    uint32_t placed = count;
    for (uint32_t next = 0; next < count; next++) {
        uint32_t node = layout->order[next];
        for (uint32_t at = layout->first[node]; at < layout->first[node + 1]; at++) {
            uint32_t other = layout->neighbours[at];
            if (layout->known[other])
                continue;
            layout->known[other] = true;
            layout->places[other] = layout->places[node];
            layout->order[count++] = other;
        }
    }

    for (int round = 0; round < SMOOTHING_ROUNDS; round++)
        for (uint32_t i = placed; i < count; i++)
            move_to_centre(layout, layout->order[i]);
}

/* Sets the latency of an edge from the best source available, and returns that source. */
static enum source estimate_edge(const struct fc_builder *builder, const struct layout *layout,
                                 size_t index)
{
    struct fc_edge *edge = &builder->out->edges[index];
    const struct fc_site *sites = builder->out->sites;
    double length_m = builder->edges[index].value[FC_ROLE_LENGTH];
    bool has_coordinates = sites[edge->a].placed && sites[edge->b].placed;
    const struct fc_latency *latency = &builder->settings.latency;

    if (!has_coordinates && !isnan(length_m)) {
        edge->latency_us = fc_topology_distance_us(latency, (uint32_t)length_m);
        return FROM_LENGTH;
    }
    /* Positions spread along edges, so if one end has a position, the other has one too. */
    if (has_coordinates || layout->known[edge->a]) {
        uint32_t distance_m = fc_distance_m(&layout->places[edge->a], &layout->places[edge->b]);
        edge->latency_us = fc_topology_distance_us(latency, distance_m);
        return has_coordinates ? FROM_COORDINATES : FROM_NEIGHBOURS;
    }
    edge->latency_us = DEFAULT_US;
    return FROM_DEFAULT;
}

static void estimate_all(struct fc_builder *builder, const struct layout *layout)
{
    const struct fc_topology *out = builder->out;
    const struct fc_latency *latency = &builder->settings.latency;
    uint64_t counts[SOURCES] = {}, edge_count = out->edge_count;
    const char *example[SOURCES] = {"", "", "", ""};
    for (size_t i = 0; i < edge_count; i++) {
        const struct fc_site *a = &out->sites[out->edges[i].a], *b = &out->sites[out->edges[i].b];
        if (out->edges[i].latency_us != FC_TOPOLOGY_NONE)
            continue;
        enum source source = estimate_edge(builder, layout, i);
        /* For the messages, remember an end of the first such edge, preferably one without
         * coordinates. */
        if (counts[source]++ == 0)
            example[source] = a->placed ? b->name : a->name;
    }

    /* A user who explicitly asked for latencies from the map gets an error instead of the
     * default. */
    if (counts[FROM_DEFAULT] > 0 && builder->settings.latency_stated)
        fc_builder_fail(builder, FC_E_FORMAT, "node '%s' has no coordinates to take latencies from",
                        example[FROM_DEFAULT]);
    fc_builder_note(builder, "latency-from-coordinates", counts[FROM_COORDINATES],
                    "edges without a latency, estimated from coordinates (%g ms + %g times the "
                    "distance in fibre): %" PRIu64 " of %" PRIu64,
                    latency->hop_us / 1e3, latency->inflation_permille / 1e3,
                    counts[FROM_COORDINATES], edge_count);
    fc_builder_note(builder, "latency-from-length", counts[FROM_LENGTH],
                    "edges without a latency, estimated from their length (in km unless the file "
                    "names a unit): %" PRIu64 " of %" PRIu64,
                    counts[FROM_LENGTH], edge_count);
    fc_builder_note(builder, "latency-from-neighbours", counts[FROM_NEIGHBOURS],
                    "edges without a latency at a node without coordinates, such as '%s', "
                    "estimated as if it were at the centre of its neighbours: %" PRIu64
                    " of %" PRIu64,
                    example[FROM_NEIGHBOURS], counts[FROM_NEIGHBOURS], edge_count);
    fc_builder_note(builder, "default-latency", counts[FROM_DEFAULT],
                    "edges without a latency or coordinates, given the default of %d ms: %" PRIu64
                    " of %" PRIu64 "; choose another with --latency (latency in a scenario)",
                    DEFAULT_US / 1000, counts[FROM_DEFAULT], edge_count);
}

static void estimate_by_distance(struct fc_builder *builder)
{
    size_t nodes = builder->out->node_count;
    struct layout layout = {.topology = builder->out,
                            .places = calloc(nodes, sizeof *layout.places),
                            .known = calloc(nodes, sizeof *layout.known),
                            .first = calloc(nodes + 1, sizeof *layout.first),
                            .neighbours =
                                calloc(2 * builder->out->edge_count, sizeof *layout.neighbours),
                            .order = calloc(nodes, sizeof *layout.order)};
    if (layout.places && layout.known && layout.first && layout.neighbours && layout.order) {
        lay_out(&layout);
        estimate_all(builder, &layout);
    } else {
        fc_builder_check_alloc(builder, false);
    }
    free(layout.order);
    free(layout.neighbours);
    free(layout.first);
    free(layout.known);
    free(layout.places);
}

void fc_import_estimate_latencies(struct fc_builder *builder, uint64_t seed)
{
    struct fc_topology *out = builder->out;
    uint64_t missing = 0;
    for (uint64_t i = 0; builder->err == FC_OK && i < out->edge_count; i++)
        if (out->edges[i].latency_us == FC_TOPOLOGY_NONE)
            missing++;
    if (missing == 0)
        return;
    if (builder->settings.latency.kind == FC_LATENCY_MAP) {
        estimate_by_distance(builder);
        return;
    }

    /* fc_topology_time gives each of these edges the latency that the user stated, or draws one
     * from the stated range. */
    struct fc_rng rng = fc_topology_rng(seed, "times");
    builder->err = fc_topology_time(out, &builder->settings.latency, &rng, builder->fault);
    fc_builder_note(builder, "stated-latency", missing,
                    "edges without a latency, given the one you stated: %" PRIu64 " of %" PRIu64,
                    missing, out->edge_count);
}
