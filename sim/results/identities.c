#include "sim/results/identities.h"

#include <math.h>

#include "sim/results/priv.h"

/* Pairs of measures of which the first cannot exceed the second. */
static const enum fc_measure ordered[][2] = {
    {FC_MEASURE_NODES_UP, FC_MEASURE_NODES},
    {FC_MEASURE_STARTUP_DELTAS, FC_MEASURE_DELTAS},
    {FC_MEASURE_DELIVERY_MIN, FC_MEASURE_DELIVERY},
    {FC_MEASURE_LATENCY_MEAN_US, FC_MEASURE_LATENCY_MAX_US},
    {FC_MEASURE_LATENCY_P50_US, FC_MEASURE_LATENCY_P95_US},
    {FC_MEASURE_LATENCY_P95_US, FC_MEASURE_LATENCY_P99_US},
    {FC_MEASURE_LATENCY_P99_US, FC_MEASURE_LATENCY_MAX_US},
    {FC_MEASURE_LATENCY_MAX_US, FC_MEASURE_LAST_MAX_US},
    {FC_MEASURE_LAST_MEAN_US, FC_MEASURE_LAST_MAX_US},
    {FC_MEASURE_LAST_P50_US, FC_MEASURE_LAST_P95_US},
    {FC_MEASURE_LAST_P95_US, FC_MEASURE_LAST_P99_US},
    {FC_MEASURE_LAST_P99_US, FC_MEASURE_LAST_MAX_US},
    {FC_MEASURE_LAST_MAX_US, FC_MEASURE_LATENCY_MAX_US},
    {FC_MEASURE_LDH_MEAN, FC_MEASURE_LDH_MAX},
    {FC_MEASURE_DEGREE_MEAN, FC_MEASURE_DEGREE_MAX},
    {FC_MEASURE_PATH_MEAN, FC_MEASURE_DIAMETER},
    {FC_MEASURE_HEAL_BYTES, FC_MEASURE_BYTES},
    {FC_MEASURE_CROSS_BORDER_BYTES, FC_MEASURE_BYTES},
    {FC_MEASURE_CONVERGE_MAX_US, FC_MEASURE_RUN_US},
    {FC_MEASURE_DECISION_MAX_US, FC_MEASURE_RUN_US},
    {FC_MEASURE_CATCH_UP_MEAN_US, FC_MEASURE_CATCH_UP_MAX_US},
    {FC_MEASURE_CATCH_UP_MAX_US, FC_MEASURE_RUN_US},
    {FC_MEASURE_AGE_DOMESTIC_MAX_US, FC_MEASURE_AGE_MAX_US},
    {FC_MEASURE_AGE_MAX_US, FC_MEASURE_RUN_US},
    {FC_MEASURE_EDGE_UTILIZATION_MAX, FC_MEASURE_EDGE_UTILIZATION_PEAK},
    {FC_MEASURE_ECLIPSED_WITH_HONEST, FC_MEASURE_ECLIPSED},
    {FC_MEASURE_ECLIPSED, FC_MEASURE_NEWCOMERS_JUDGED},
    {FC_MEASURE_NEWCOMERS_JUDGED, FC_MEASURE_NEWCOMERS},
    {FC_MEASURE_NEWCOMERS, FC_MEASURE_NODES},
};

static const enum fc_measure shares[] = {
    FC_MEASURE_DELIVERY,       FC_MEASURE_DELIVERY_MIN,       FC_MEASURE_ATOMIC,
    FC_MEASURE_CLUSTERING,     FC_MEASURE_CROSS_BORDER,       FC_MEASURE_FRESHNESS,
    FC_MEASURE_ECLIPSED_SHARE, FC_MEASURE_FRESHNESS_DOMESTIC,
};

/* Keeps the first contradiction. */
struct verdict {
    bool holds;
    struct fc_error *error;
};

/* Allows for the rounding of means and ratios. A figure without a value exceeds nothing. */
static bool exceeds(double part, double total)
{
    return part > total + (1e-12 * fabs(total));
}

static void expect_at_most(struct verdict *verdict, const char *part_name, double part,
                           const char *total_name, double total)
{
    if (!verdict->holds || !exceeds(part, total))
        return;
    verdict->holds = false;
    (void)fc_error_set(verdict->error, FC_E_FORMAT, "%s (%.15g) exceeds %s (%.15g)", part_name,
                       part, total_name, total);
}

static void expect_equal(struct verdict *verdict, const char *name, double value,
                         const char *other_name, double other)
{
    expect_at_most(verdict, name, value, other_name, other);
    expect_at_most(verdict, other_name, other, name, value);
}

static void check_measures(struct verdict *verdict, const double *value)
{
    for (size_t i = 0; i < sizeof ordered / sizeof ordered[0]; i++)
        expect_at_most(verdict, fc_measure_info(ordered[i][0])->name, value[ordered[i][0]],
                       fc_measure_info(ordered[i][1])->name, value[ordered[i][1]]);
    for (size_t i = 0; i < sizeof shares / sizeof shares[0]; i++) {
        const char *name = fc_measure_info(shares[i])->name;
        expect_at_most(verdict, "none", 0, name, value[shares[i]]);
        expect_at_most(verdict, name, value[shares[i]], "all", 1);
    }
    expect_at_most(verdict, "catch_ups x catch_up_bytes",
                   value[FC_MEASURE_CATCH_UPS] * value[FC_MEASURE_CATCH_UP_BYTES],
                   "nodes x bytes_sync_per_node",
                   value[FC_MEASURE_NODES] * value[FC_MEASURE_BYTES_SYNC]);
}

static void check_nodes(struct verdict *verdict, const struct fc_results *results,
                        const double *value)
{
    uint64_t sent = 0, received = 0, delivered = 0, duplicates = 0;
    for (uint32_t i = 0; i < results->config.nodes; i++) {
        const struct fc_result_node *node = &results->nodes[i];
        if (!node->here)
            continue;
        for (int traffic = 0; traffic < FC_TRAFFIC_COUNT; traffic++) {
            sent += node->bytes_out[traffic];
            received += node->bytes_in[traffic];
        }
        delivered += node->delivered;
        duplicates += node->duplicates;
    }
    expect_equal(verdict, "the traffic sent in nodes.csv", (double)sent, "bytes",
                 value[FC_MEASURE_BYTES]);
    expect_equal(verdict, "the traffic received in nodes.csv", (double)received, "bytes",
                 value[FC_MEASURE_BYTES]);
    expect_equal(verdict, "the deliveries in nodes.csv", (double)delivered, "deliveries",
                 value[FC_MEASURE_DELIVERIES]);
    expect_equal(verdict, "the duplicates in nodes.csv", (double)duplicates, "duplicates",
                 value[FC_MEASURE_DUPLICATES]);
}

static void check_classes(struct verdict *verdict, const struct fc_summary *summary)
{
    double nodes = 0, published = 0, deliveries = 0;
    if (summary->class_count == 0)
        return;
    for (uint32_t i = 0; i < summary->class_count; i++) {
        nodes += summary->classes[i].value[FC_CLASS_MEASURE_NODES];
        published += summary->classes[i].value[FC_CLASS_MEASURE_PUBLISHED];
        deliveries += summary->classes[i].value[FC_CLASS_MEASURE_DELIVERIES];
    }
    expect_equal(verdict, "the nodes in classes.csv", nodes, "nodes",
                 summary->value[FC_MEASURE_NODES]);
    expect_equal(verdict, "the deltas in classes.csv", published, "deltas",
                 summary->value[FC_MEASURE_DELTAS]);
    expect_equal(verdict, "the deliveries in classes.csv", deliveries, "deliveries",
                 summary->value[FC_MEASURE_DELIVERIES]);
}

static void check_deltas(struct verdict *verdict, const struct fc_results *results)
{
    uint64_t timed = 0;
    for (uint32_t i = 0; i < results->delta_count; i++) {
        const struct fc_result_delta *delta = &results->deltas[i];
        expect_at_most(verdict, "a delta's timed arrivals and newcomers",
                       delta->timed + delta->newcomers, "the nodes it reached", delta->reached);
        expect_at_most(verdict, "the nodes that a delta reached", delta->reached,
                       "those that wanted it", delta->wanted);
        expect_at_most(verdict, "a delta's duplicates", (double)delta->duplicates, "its payloads",
                       (double)delta->payloads);
        expect_at_most(verdict, "a delta's size in a catch-up", (double)delta->fetched_bytes,
                       "its whole size", (double)delta->bytes);
        if (fc_results_is_steady(results, delta))
            timed += delta->timed;
    }
    expect_equal(verdict, "the arrivals in latency.csv", (double)results->to_each->count,
                 "the timed arrivals", (double)timed);
    expect_equal(verdict, "the arrivals in periods.csv",
                 (double)fc_periods_arrivals(&results->periods), "the timed arrivals",
                 (double)timed);
}

/* The series also covers the time before `measure.from`, so it may have more than the summary. */
static void check_series(struct verdict *verdict, const struct fc_results *results,
                         const double *value)
{
    uint64_t bytes = 0, delivered = 0;
    for (uint32_t i = 0; i < results->interval_count; i++) {
        const struct fc_result_interval *interval = &results->intervals[i];
        for (int traffic = 0; traffic < FC_TRAFFIC_COUNT; traffic++)
            bytes += interval->bytes[traffic];
        delivered += interval->delivered;
        expect_at_most(verdict, "nodes_behind", interval->behind, "nodes_up", interval->up);
    }
    expect_at_most(verdict, "bytes", value[FC_MEASURE_BYTES], "the traffic in series.csv",
                   (double)bytes);
    expect_at_most(verdict, "deliveries", value[FC_MEASURE_DELIVERIES], "those in series.csv",
                   (double)delivered);
}

bool fc_identities_hold(const struct fc_results *results, const struct fc_summary *summary,
                        struct fc_error *error)
{
    struct verdict verdict = {.holds = true, .error = error};
    check_measures(&verdict, summary->value);
    check_nodes(&verdict, results, summary->value);
    check_classes(&verdict, summary);
    check_deltas(&verdict, results);
    check_series(&verdict, results, summary->value);
    return verdict.holds;
}

bool fc_identities_floor_holds(const struct fc_results *results, const struct fc_summary *summary,
                               struct fc_error *error)
{
    struct verdict verdict = {.holds = true, .error = error};
    expect_at_most(&verdict, "the delivered part of bytes_floor",
                   (double)results->floor.delivered_bytes, "bytes",
                   summary->value[FC_MEASURE_BYTES]);
    return verdict.holds;
}
