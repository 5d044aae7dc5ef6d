/* Warnings about the measurements themselves: full tables, and figures that include start-up. */
#include "sim/results/priv.h"

static void warn_of_limits(const struct fc_results *results, struct fc_warnings *warnings)
{
    const struct fc_result_overflows *over = &results->overflows;
    fc_warn(warnings, "hop-limit", over->hops,
            "hops are counted up to a limit of %d; longer paths count as that many", FC_HOPS_MAX);
    fc_warn(warnings, "fault-row-limit", over->faults,
            "only the first %d faults are in faults.csv and in the figures of convergence",
            FC_RESULTS_FAULTS_MAX);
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

void fc_results_warn(const struct fc_results *results, struct fc_summary *summary)
{
    warn_of_limits(results, &summary->warnings);
    warn_of_startup(results, summary);
}
