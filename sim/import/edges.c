/* Turns the edges as the file listed them into those of a simple undirected graph: loops are
 * removed, and all edges between the same two nodes are merged into one.
 *
 * An edge's `value` is an array of its latency, bandwidth and length, indexed by FC_ROLE_*. An
 * unknown value is NAN. */
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

#include "sim/import/builder.h"

/* Sorts the edges between the same two nodes together, in the order of the file. */
struct edge_key {
    /* The lower and the higher number of the edge's two nodes, and its position in the file. */
    uint32_t low, high, index;
};

/* What the merging found, for the notes to the user. */
struct counts {
    /* `loops` and `parallel` count removed edges. The others count pairs of nodes: those with edges
     * in both directions, those with edges in only one, and those whose two directions differ in
     * latency. */
    uint64_t loops, parallel, two_way, one_way, asymmetric;
    double max_difference_us; /* the largest of those differences */
};

static int compare_edge_keys(const void *a, const void *b)
{
    const struct edge_key *left = a, *right = b;
    if (left->low != right->low)
        return left->low < right->low ? -1 : 1;
    if (left->high != right->high)
        return left->high < right->high ? -1 : 1;
    if (left->index != right->index)
        return left->index < right->index ? -1 : 1;
    return 0;
}

/* Keeps the lower latency and length, and adds the bandwidths. fmin returns the other operand of a
 * NAN, so a known value wins over an unknown one. */
static void merge_parallel(double *into, const double *other)
{
    double sum = into[FC_ROLE_BANDWIDTH] + other[FC_ROLE_BANDWIDTH];
    for (int role = 0; role < FC_MEASURES; role++)
        into[role] = fmin(into[role], other[role]);
    if (!isnan(sum))
        into[FC_ROLE_BANDWIDTH] = fmin(sum, FC_FASTEST_BPS);
}

/* Keeps the lower bandwidth and length, and the mean latency. */
static void merge_directions(double *into, const double *reverse, struct counts *counts)
{
    double forward = into[FC_ROLE_LATENCY], backward = reverse[FC_ROLE_LATENCY];
    for (int role = 0; role < FC_MEASURES; role++)
        into[role] = fmin(into[role], reverse[role]);
    counts->two_way++;
    if (fabs(forward - backward) > 0) { /* false if either is NAN */
        into[FC_ROLE_LATENCY] = (forward + backward) / 2;
        counts->asymmetric++;
        counts->max_difference_us = fmax(counts->max_difference_us, fabs(forward - backward));
    }
}

/* Merges all edges between two nodes into the first. Edges in the same direction as the first are
 * merged into it as parallel edges. Those in the opposite direction are merged likewise into
 * `reverse`, and the two directions are combined at the end. Every edge but the first is turned
 * into a loop, which merge_all removes. */
static void merge_node_pair(struct fc_builder *builder, const struct edge_key *keys, size_t count,
                            struct counts *counts)
{
    struct fc_raw_edge *first = &builder->edges[keys[0].index], *reverse = nullptr;
    for (size_t i = 1; i < count; i++) {
        struct fc_raw_edge *edge = &builder->edges[keys[i].index];
        bool is_reverse = builder->directed != FC_NO && edge->from != first->from;
        edge->to = edge->from; /* marks the edge for removal */
        if (is_reverse && !reverse) {
            reverse = edge;
            continue;
        }
        merge_parallel((is_reverse ? reverse : first)->value, edge->value);
        counts->parallel++;
    }
    if (reverse)
        merge_directions(first->value, reverse->value, counts);
    else
        counts->one_way++;
}

static void add_notes(struct fc_builder *builder, const struct counts *counts)
{
    bool matrix = builder->format == FC_FORMAT_MATRIX;
    uint64_t nodes = builder->node_count;
    uint64_t missing_pairs =
        matrix ? nodes * (nodes - 1) / 2 - counts->one_way - counts->two_way : 0;
    fc_builder_note(builder, "self-loops", counts->loops,
                    "edges from a node to itself, left out: %" PRIu64, counts->loops);
    fc_builder_note(builder, "parallel-edges", counts->parallel,
                    "parallel or repeated edges, merged with the lowest latency and the sum of "
                    "the link speeds: %" PRIu64,
                    counts->parallel);
    if (!matrix)
        fc_builder_note(builder, "both-directions", counts->two_way,
                        "edges listed in both directions, counted once: %" PRIu64, counts->two_way);
    if (builder->directed == FC_YES)
        fc_builder_note(builder, "one-direction", counts->one_way,
                        "edges given in one direction only, used in both: %" PRIu64,
                        counts->one_way);
    fc_builder_note(builder, "asymmetric-latencies", counts->asymmetric,
                    "edges whose two directions differ (by up to %g ms), given the mean latency: "
                    "%" PRIu64,
                    counts->max_difference_us / 1e3, counts->asymmetric);
    fc_builder_note(builder, "matrix-gaps", missing_pairs,
                    "pairs of nodes without a latency in the matrix, left without an edge: "
                    "%" PRIu64,
                    missing_pairs);
}

static void merge_all(struct fc_builder *builder)
{
    struct counts counts = {};
    size_t count = 0;
    struct edge_key *keys = malloc((builder->edge_count + 1) * sizeof *keys);
    if (!fc_builder_check_alloc(builder, keys != nullptr))
        return;
    for (uint32_t i = 0; i < builder->edge_count; i++) {
        uint32_t from = builder->edges[i].from, to = builder->edges[i].to;
        if (from == to)
            counts.loops++;
        else
            keys[count++] =
                from < to ? (struct edge_key){from, to, i} : (struct edge_key){to, from, i};
    }

    qsort(keys, count, sizeof *keys, compare_edge_keys);
    for (size_t start = 0, end = 0; start < count; start = end) {
        while (end < count && keys[end].low == keys[start].low &&
               keys[end].high == keys[start].high)
            end++;
        merge_node_pair(builder, keys + start, end - start, &counts);
    }
    free(keys);

    /* Remove the loops, including those that mark merged edges. */
    count = 0;
    for (size_t i = 0; i < builder->edge_count; i++)
        if (builder->edges[i].from != builder->edges[i].to)
            builder->edges[count++] = builder->edges[i];
    builder->edge_count = count;
    add_notes(builder, &counts);
}

/* The edges keep the order of the file, which is also the order in which missing latencies are
 * later drawn at random. */
void fc_import_build_edges(struct fc_builder *builder)
{
    struct fc_topology *out = builder->out;
    uint64_t raised = 0, no_speed = 0;
    if (builder->err == FC_OK)
        merge_all(builder);
    if (builder->err != FC_OK)
        return;

    out->edges = calloc(builder->edge_count + 1, sizeof *out->edges);
    if (!fc_builder_check_alloc(builder, out->edges != nullptr))
        return;
    out->edge_count = builder->edge_count;
    for (size_t i = 0; i < builder->edge_count; i++) {
        const struct fc_raw_edge *raw = &builder->edges[i];
        struct fc_edge *edge = &out->edges[i];
        double us = raw->value[FC_ROLE_LATENCY], bps = raw->value[FC_ROLE_BANDWIDTH];
        edge->a = raw->from;
        edge->b = raw->to;
        /* FC_TOPOLOGY_NONE marks a latency that fc_import_estimate_latencies has yet to fill in. */
        edge->latency_us = isnan(us) ? FC_TOPOLOGY_NONE : (uint32_t)lround(fmax(us, 1));
        edge->bandwidth_bps = isnan(bps) ? 0 : (uint64_t)llround(bps);
        if (us < 0.5) /* it would have been rounded to 0 */
            raised++;
        if (edge->bandwidth_bps == 0)
            no_speed++;
    }

    fc_builder_note(builder, "zero-latencies", raised,
                    "edges with a latency below 1 us, raised to 1 us: %" PRIu64, raised);
    /* A file that has no link speeds at all needs no note. */
    if (no_speed < out->edge_count)
        fc_builder_note(builder, "no-bandwidth", no_speed,
                        "edges without a usable link speed: %" PRIu64 " of %" PRIu64, no_speed,
                        out->edge_count);
}
