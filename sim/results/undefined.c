/* Says why a run has no value for a measure. The reason follows from the summary's other values,
 * so it is also known for the summaries of earlier releases. */
#include <fnmatch.h>
#include <math.h>

#include "sim/results/summary.h"

static bool matches(const char *pattern, enum fc_measure measure)
{
    return fnmatch(pattern, fc_measure_info(measure)->name, FNM_EXTMATCH) == 0;
}

static const char *why_no_recovery(const double *value)
{
    if (value[FC_MEASURE_FAULTS] == 0)
        return "no fault ended";
    if (isnan(value[FC_MEASURE_CONVERGE_MAX_US]))
        return "the nodes had not converged when the run ended";
    return "nothing was missing when the faults ended";
}

static const char *why_no_newcomers(const double *value)
{
    if (isnan(value[FC_MEASURE_NEWCOMERS]) || value[FC_MEASURE_NEWCOMERS] == 0)
        return "no node joined with a bootstrap list";
    if (value[FC_MEASURE_NEWCOMERS_JUDGED] == 0)
        return "no newcomer could be judged";
    return "no newcomer got an honest head in time";
}

const char *fc_measure_why_undefined(const struct fc_summary *summary, enum fc_measure measure)
{
    static const struct {
        const char *pattern, *reason;
    } fixed[] = {
        {"decision_*", "governors decided nothing, or a decision had not reached every node"},
        {"catch_up_*", "no node completed a catch-up"},
        {"@(rows*|store_*)", "no node with a store was running; light nodes have none"},
        {"cross_border*", "there was no traffic between sites that have a country"},
        {"edge_bytes", "the topology has no edges"},
        {"edge_utilization_*", "the topology has no edges with a speed"},
        {"@(degree_*|path_mean|diameter|clustering|components)",
         "the final overlay had no links, or too many nodes to be measured"},
        {"startup_us", "the run ended during start-up"},
        {"events_per_s", "the run took no measurable time"},
        {"*domestic*", "no running node was sampled in the country of another that publishes"},
        {"@(freshness|age_*)", "no pair of a publishing feed and a running node was sampled"},
    };
    const double *value = summary->value;
    if (!isnan(value[measure]))
        return nullptr;
    if (matches("@(converge_*|heal_*)", measure))
        return why_no_recovery(value);
    if (matches("@(newcomers*|eclipsed*|first_head_*)", measure))
        return why_no_newcomers(value);
    for (size_t i = 0; i < sizeof fixed / sizeof fixed[0]; i++)
        if (matches(fixed[i].pattern, measure))
            return fixed[i].reason;
    /* All remaining measures are computed from the deliveries of deltas. */
    return value[FC_MEASURE_DELTAS] == 0 ? "no delta was measured"
                                         : "no measured delta was pushed to a running node";
}
