#include <math.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <time.h>

#include "sim/results/priv.h"

void fc_results_link(struct fc_results *results, uint32_t a, uint32_t b, uint64_t latency_us)
{
    if (!fc_results_room(results, &results->links, &results->link_cap, results->link_count,
                         sizeof *results->links))
        return;
    results->links[results->link_count++] = (struct fc_result_link){a, b, latency_us};
    results->nodes[a].degree++;
    results->nodes[b].degree++;
}

uint32_t fc_results_link_count(const struct fc_results *results)
{
    return results->link_count;
}

void fc_results_link_at(const struct fc_results *results, uint32_t index, uint32_t *a, uint32_t *b)
{
    *a = results->links[index].a;
    *b = results->links[index].b;
}

void fc_results_store_bytes(struct fc_results *results, uint32_t node, uint64_t bytes)
{
    results->nodes[node].store_bytes = bytes;
}

static uint64_t microseconds(struct timeval time)
{
    return (uint64_t)time.tv_sec * 1000000 + (uint64_t)time.tv_usec;
}

void fc_results_cost_read(struct fc_results_cost *cost, const struct fc_results_cost *since)
{
    struct rusage usage;
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    (void)getrusage(RUSAGE_SELF, &usage);
    cost->wall_us = (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
    cost->cpu_us = microseconds(usage.ru_utime) + microseconds(usage.ru_stime);
    cost->rss_bytes = (uint64_t)usage.ru_maxrss * 1024;
    if (since) {
        cost->wall_us -= since->wall_us;
        cost->cpu_us -= since->cpu_us;
    }
}

struct reckoning { /* over measured deltas */
    uint64_t deltas, wanted, reached, whole, timed_deltas, last_sum_us, hops_sum, hops_count;
    uint64_t hops_max, duplicates, startup;
    double worst, rmr_sum;
    uint64_t rmr_count;
    uint64_t *last_us;
    double *ratios;
    uint32_t ratio_count;
};

static void reckon_delta(struct reckoning *sum, const struct fc_result_delta *delta, bool steady)
{
    double share = delta->wanted > 0 ? (double)delta->reached / delta->wanted : 1;
    sum->deltas++;
    sum->wanted += delta->wanted;
    sum->reached += delta->reached;
    sum->whole += delta->reached == delta->wanted;
    sum->duplicates += delta->duplicates;
    sum->worst = share < sum->worst ? share : sum->worst;
    sum->startup += delta->startup;
    if (!steady)
        return;
    if (delta->reached > delta->newcomers) {
        uint64_t payloads = delta->payloads - delta->newcomer_payloads;
        sum->rmr_sum += (double)payloads / (delta->reached - delta->newcomers) - 1;
        sum->rmr_count++;
    }
    if (delta->hops_known > 0) {
        sum->hops_sum += delta->hops_max;
        sum->hops_count++;
        sum->hops_max = delta->hops_max > sum->hops_max ? delta->hops_max : sum->hops_max;
    }
    if (delta->timed == 0)
        return;
    sum->last_us[sum->timed_deltas++] = delta->last_us;
    sum->last_sum_us += delta->last_us;
    if (delta->farthest_direct_us > 0)
        sum->ratios[sum->ratio_count++] =
            (double)delta->last_us / (double)delta->farthest_direct_us;
}

static int by_value(const void *left, const void *right)
{
    const uint64_t *a = left, *b = right;
    return (*a > *b) - (*a < *b);
}

static int by_ratio(const void *left, const void *right)
{
    const double *a = left, *b = right;
    return (*a > *b) - (*a < *b);
}

static uint64_t rank_of(uint64_t count, double share)
{
    uint64_t rank = (uint64_t)ceil(share * (double)count);
    return rank > 0 ? rank - 1 : 0;
}

static void fill_latency(const struct fc_results *results, struct reckoning *sum, double *value)
{
    const struct fc_histogram *each = results->to_each;
    static const double shares[] = {0.5, 0.95, 0.99};
    if (each->count > 0) {
        value[FC_MEASURE_LATENCY_MEAN_US] = (double)each->sum / (double)each->count;
        for (int i = 0; i < 3; i++)
            value[FC_MEASURE_LATENCY_P50_US + i] = (double)fc_histogram_quantile(each, shares[i]);
        value[FC_MEASURE_LATENCY_MAX_US] = (double)each->max;
    }
    uint64_t count = sum->timed_deltas;
    if (count > 0) {
        qsort(sum->last_us, count, sizeof *sum->last_us, by_value);
        value[FC_MEASURE_LAST_MEAN_US] = (double)sum->last_sum_us / (double)count;
        for (int i = 0; i < 3; i++)
            value[FC_MEASURE_LAST_P50_US + i] = (double)sum->last_us[rank_of(count, shares[i])];
        value[FC_MEASURE_LAST_MAX_US] = (double)sum->last_us[count - 1];
    }
    if (sum->ratio_count > 0) {
        qsort(sum->ratios, sum->ratio_count, sizeof *sum->ratios, by_ratio);
        value[FC_MEASURE_LAST_RATIO_P99] = sum->ratios[rank_of(sum->ratio_count, 0.99)];
    }
}

/* To divide by. */
static double nodes_of(const struct fc_results *results)
{
    return results->here_count > 0 ? results->here_count : 1;
}

static void fill_traffic(const struct fc_results *results, const struct reckoning *sum,
                         double *value)
{
    uint64_t bytes = 0;
    for (int i = 0; i < FC_TRAFFIC_COUNT; i++) {
        bytes += results->bytes_measured[i];
        value[FC_MEASURE_BYTES_PAYLOAD + i] =
            (double)results->bytes_measured[i] / nodes_of(results);
    }
    value[FC_MEASURE_BYTES] = (double)bytes;
    value[FC_MEASURE_BYTES_FLOOR] = (double)results->floor.bytes;
    if (results->floor.bytes > 0)
        value[FC_MEASURE_BYTES_RATIO] = (double)bytes / (double)results->floor.bytes;
    if (sum->deltas > 0)
        value[FC_MEASURE_CONTROL] = (double)results->control_measured / (double)sum->deltas;
    value[FC_MEASURE_DUPLICATES] = (double)sum->duplicates;
    if (sum->rmr_count > 0)
        value[FC_MEASURE_RMR] = sum->rmr_sum / (double)sum->rmr_count;
}

static void fill_deltas(const struct reckoning *sum, double *value)
{
    value[FC_MEASURE_DELTAS] = (double)sum->deltas;
    value[FC_MEASURE_STARTUP_DELTAS] = (double)sum->startup;
    value[FC_MEASURE_DELIVERIES] = (double)sum->reached;
    if (sum->deltas == 0)
        return;
    value[FC_MEASURE_DELIVERY] = sum->wanted > 0 ? (double)sum->reached / (double)sum->wanted : 1.0;
    value[FC_MEASURE_DELIVERY_MIN] = sum->worst;
    value[FC_MEASURE_ATOMIC] = (double)sum->whole / (double)sum->deltas;
    if (sum->hops_count > 0) {
        value[FC_MEASURE_LDH_MEAN] = (double)sum->hops_sum / (double)sum->hops_count;
        value[FC_MEASURE_LDH_MAX] = (double)sum->hops_max;
    }
}

static void fill_decisions(const struct fc_results *results, double *value)
{
    double slowest_us = NAN;
    for (uint32_t i = 0; i < results->fault_count; i++) {
        const struct fc_result_fault *fault = &results->faults[i];
        if (fault->decisions == 0 || fault->at_us < results->config.measure_us)
            continue;
        if (fault->decisions_spread < fault->decisions)
            return;
        slowest_us = fmax(slowest_us, (double)(fault->decided_us - fault->at_us));
    }
    value[FC_MEASURE_DECISION_MAX_US] = slowest_us;
}

static void fill_cost(const struct fc_results *results, const struct fc_results_cost *cost,
                      double *value)
{
    uint32_t most = 0;
    for (uint32_t i = 0; i < results->config.nodes; i++)
        most = results->nodes[i].degree > most ? results->nodes[i].degree : most;
    if (results->link_count > 0) {
        value[FC_MEASURE_DEGREE_MEAN] = 2.0 * results->link_count / nodes_of(results);
        value[FC_MEASURE_DEGREE_MAX] = most;
    }
    value[FC_MEASURE_NODES] = results->here_count;
    value[FC_MEASURE_NODES_UP] = results->up_count;
    value[FC_MEASURE_RUN_US] = (double)results->end_us;
    if (!results->starting)
        value[FC_MEASURE_STARTUP_US] = (double)results->startup_us;
    value[FC_MEASURE_EVENTS] = (double)cost->events;
    value[FC_MEASURE_WALL_US] = (double)cost->wall_us;
    value[FC_MEASURE_CPU_US] = (double)cost->cpu_us;
    if (cost->wall_us > 0)
        value[FC_MEASURE_EVENTS_PER_S] = (double)cost->events * 1e6 / (double)cost->wall_us;
    value[FC_MEASURE_RSS_BYTES] = (double)cost->rss_bytes;
    value[FC_MEASURE_RSS_PER_NODE] = (double)cost->rss_bytes / nodes_of(results);
}

static void fill_stores(const struct fc_results *results, double *value)
{
    uint64_t bytes = 0, stores = 0;
    for (uint32_t i = 0; i < results->config.nodes; i++) {
        bytes += results->nodes[i].store_bytes;
        stores += results->nodes[i].store_bytes > 0;
    }
    if (stores > 0)
        value[FC_MEASURE_STORE_BYTES] = (double)bytes / (double)stores;
}

/* What is down and did not get a delta is excused from it; every delta gets its figures. */
static void excuse(struct fc_results *results)
{
    for (uint32_t i = results->open_count; i-- > 0;) {
        struct fc_result_delta *delta = &results->deltas[results->open[i]];
        delta->wanted = delta->reached + fc_results_missing(results, delta);
        fc_floor_add_missing(results, delta);
        if (delta->measured)
            fc_results_class_missing(results, delta);
        fc_results_close(results, results->open[i]);
    }
}

/* Warnings about the measurements themselves: full tables, and figures that include start-up. */

static void warn_of_limits(const struct fc_results *results, struct fc_warnings *warnings)
{
    const struct fc_result_overflows *over = &results->overflows;
    fc_warn(warnings, "hop-limit", over->hops,
            "hops are counted up to a limit of %d; longer paths count as that many", FC_HOPS_MAX);
    fc_warn(warnings, "fault-row-limit", over->faults,
            "only the first %d faults are in faults.csv and in the figures of convergence",
            FC_RESULTS_FAULTS_MAX);
    fc_periods_warn(&results->periods, warnings);
    fc_warn(warnings, "state-row-limit", over->changes,
            "states.csv has reached its limit of %d rows; later changes are missing",
            FC_CHANGES_MAX);
    fc_warn(warnings, "link-count-limit", over->pairs,
            "payloads are counted for at most %d pairs of nodes; links.csv shows 0 for the others",
            FC_RESULTS_LINKS_MAX / 4 * 3);
    fc_warn(warnings, "series-row-limit",
            results->end_us / results->config.interval_us >= FC_RESULTS_INTERVALS_MAX,
            "series.csv has reached its limit of %d rows; the last row covers the rest of the run",
            FC_RESULTS_INTERVALS_MAX);
}

/* Whether the slowest delta is an outlier on a tree from start-up, with no fault to explain it. */
static bool startup_lingers(const struct fc_results *results, const struct fc_summary *summary)
{
    enum { REPAIRED_AFTER_DELTAS = 8, OUTLIER_FACTOR = 4 };
    if (results->slowest == FC_RESULTS_NONE)
        return false;
    const struct fc_result_delta *delta = &results->deltas[results->slowest];
    if (results->fault_count > 0 && results->faults[0].at_us <= delta->at_us + delta->last_us)
        return false;
    return delta->since_startup > 0 && delta->since_startup <= REPAIRED_AFTER_DELTAS &&
           (double)delta->last_us > OUTLIER_FACTOR * summary->value[FC_MEASURE_LAST_P50_US];
}

/* How start-up shows in the figures although its deltas are left out; NULL if it does not. */
static const char *startup_effect(const struct fc_results *results,
                                  const struct fc_summary *summary)
{
    double early = summary->value[FC_MEASURE_STARTUP_DELTAS];
    if (early > 0 && !results->steady)
        return "all measured deltas belong to it, so the figures are not those of the steady state";
    for (uint32_t i = 0; i < results->delta_count; i++) {
        const struct fc_result_delta *delta = &results->deltas[i];
        if (delta->measured && delta->startup && delta->since_startup == 0 &&
            delta->reached < delta->wanted)
            return "deltas published then missed nodes, which lowers the delivery";
    }
    if (2 * early > summary->value[FC_MEASURE_DELTAS])
        return "most measured deltas belong to it and are left out of latencies";
    if (startup_lingers(results, summary))
        return "the slowest delta used a tree built then, which may inflate the high percentiles";
    return NULL;
}

static void warn_of_startup(const struct fc_results *results, struct fc_summary *summary)
{
    const char *effect = startup_effect(results, summary);
    double end_s = (double)(results->starting ? results->end_us : results->startup_us) / 1e6;
    if (effect)
        fc_warn(&summary->warnings, "start-up", 1,
                "start-up, while nodes start and links open, %s %.1f s, and %s; begin the workload "
                "after it (workload.0.from)",
                results->starting ? "outlasted the run of" : "lasted", end_s, effect);
}

enum fc_err fc_results_finish(struct fc_results *results, uint64_t at_us,
                              const struct fc_results_cost *cost, struct fc_summary *summary)
{
    struct reckoning sum = {.worst = 1};
    fc_results_clock_end(results, at_us);
    excuse(results);
    results->finished = true;
    sum.last_us = malloc((results->delta_count + 1) * sizeof *sum.last_us);
    sum.ratios = malloc((results->delta_count + 1) * sizeof *sum.ratios);
    if (sum.last_us && sum.ratios) {
        for (uint32_t i = 0; i < results->delta_count; i++)
            if (results->deltas[i].measured)
                reckon_delta(&sum, &results->deltas[i],
                             fc_results_is_steady(results, &results->deltas[i]));
        fill_deltas(&sum, summary->value);
        fill_latency(results, &sum, summary->value);
        fill_traffic(results, &sum, summary->value);
        fc_results_finish_classes(results, summary);
        fc_freshness_summarize(results, summary);
        fill_stores(results, summary->value);
        fc_recovery_summarize(results, summary->value);
        fill_decisions(results, summary->value);
        fill_cost(results, cost, summary->value);
        fc_catch_up_summarize(results, summary);
        warn_of_limits(results, &summary->warnings);
        warn_of_startup(results, summary);
    } else {
        results->failed = true;
    }
    free(sum.last_us);
    free(sum.ratios);
    if (results->failed)
        return FC_E_NOMEM;
    return fc_results_events_close(results);
}

uint32_t fc_results_median(const struct fc_results *results)
{
    uint64_t lasts[FC_SAMPLES_MAX];
    uint32_t count = results->sample_count;
    for (uint32_t i = 0; i < count; i++)
        lasts[i] = results->deltas[results->samples[i]].last_us;
    if (count == 0)
        return FC_RESULTS_NONE;
    qsort(lasts, count, sizeof *lasts, by_value);
    for (uint32_t i = 0; i < count; i++)
        if (results->deltas[results->samples[i]].last_us == lasts[count / 2])
            return results->samples[i];
    return FC_RESULTS_NONE;
}
