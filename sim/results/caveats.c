/* Warnings about the measurements themselves: full tables, and figures that include start-up. */
#include <math.h>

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

static void warn_of_startup(const struct fc_results *results, struct fc_summary *summary)
{
    uint64_t lost = 0;
    for (uint32_t i = 0; i < results->delta_count; i++)
        if (results->deltas[i].measured && results->deltas[i].startup)
            lost += results->deltas[i].wanted - results->deltas[i].reached;
    double early = summary->value[FC_MEASURE_STARTUP_DELTAS];
    double end_s = (double)(results->starting ? results->end_us : results->startup_us) / 1e6;
    if (early > 0 && !results->steady)
        fc_warn(&summary->warnings, "start-up", 1,
                "all measured deltas were published during start-up, while links were still "
                "opening, so the figures are not those of the steady state; publish after %.0f s",
                ceil(end_s));
    else if (lost > 0)
        fc_warn(&summary->warnings, "start-up", 1,
                "deltas published during start-up, while links were still opening, missed nodes "
                "%llu times, which lowers the delivery; set measure.from to %.0f s or later",
                (unsigned long long)lost, ceil(end_s));
    else if (2 * early > summary->value[FC_MEASURE_DELTAS])
        fc_warn(&summary->warnings, "start-up", 1,
                "most measured deltas were published during start-up, which lasted %.1f s, and are "
                "left out of latencies, hops and redundancy; publish for longer",
                end_s);
}

void fc_results_warn(const struct fc_results *results, struct fc_summary *summary)
{
    warn_of_limits(results, &summary->warnings);
    warn_of_startup(results, summary);
}
