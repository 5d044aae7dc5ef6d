/* Freshness and age of the nodes' copies of feeds, after Cho and Garcia-Molina, "Synchronizing a
 * database to improve freshness" (2000).
 *
 * A feed's host is the node that publishes it. A copy is one feed on any other running, honest
 * node. It is stale while the node lacks one of the feed's deltas, and its age is the time since
 * the oldest of those was published, or since the node joined if that was later. Freshness is the
 * share of copies that are not stale.
 *
 * Copies are counted at the end of each interval of the time series. They are grouped by the class
 * of the feed's host (the "origin") and the class of the node (the "receiver"). A class is a named
 * group of nodes in the scenario. */
#ifndef FC_SIM_RESULTS_FRESHNESS_H
#define FC_SIM_RESULTS_FRESHNESS_H

#include "sim/results/results.h"

#define FC_FRESHNESS_COLUMNS                                                                       \
    "time_us,origin,receiver,copies,freshness,age_mean_us,age_max_us,domestic_copies,"             \
    "domestic_freshness,domestic_age_max_us"

struct fc_freshness_counts {
    uint64_t copies, stale, age_sum_us, age_max_us;
};

struct fc_freshness_row {
    uint64_t at_us;
    uint32_t origin, receiver;                /* class indexes; 0 if the scenario has no classes */
    struct fc_freshness_counts all, domestic; /* domestic: host and node are in one country */
};

struct fc_freshness { /* all zero at first */
    struct fc_freshness_row *rows;
    uint32_t row_count, row_cap;
};

/* Counts the copies; call it at the end of each interval. With many classes, only every nth
 * interval is sampled. */
void fc_freshness_sample(struct fc_results *results, uint64_t at_us);

/* Fills the run's measures and those of its classes, which must be in the summary already. */
void fc_freshness_summarize(const struct fc_results *results, struct fc_summary *summary);

/* Appends rows of freshness.csv, from `*next` on. */
void fc_freshness_write_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out);

#endif
