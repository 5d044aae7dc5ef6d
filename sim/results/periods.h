/* Latency by fault period and country, for periods.csv.
 *
 * A period is a stretch of time in which the same faults are in force. A delta belongs to the
 * period in which it was published, and an arrival to the country of the node that receives it.
 * Faults without a duration, such as joins, do not begin a period. */
#ifndef FC_SIM_RESULTS_PERIODS_H
#define FC_SIM_RESULTS_PERIODS_H

#include "sim/results/results.h"

#define FC_PERIOD_COLUMNS                                                                          \
    "from_us,to_us,faults,country,arrivals,latency_mean_us,latency_p50_us,latency_p95_us,"         \
    "latency_p99_us,latency_max_us"

struct fc_period;

struct fc_periods {          /* all zero at first */
    struct fc_period **list; /* those in which a measured delta was published, in order */
    uint32_t count, cap;
    uint64_t last_lifted_us;  /* when a fault that had a duration last ended */
    uint32_t histogram_count; /* of all periods */
    uint64_t left_out;        /* arrivals that found no histogram because of the limit */
};

void fc_periods_finish(struct fc_periods *periods);

/* Returns the index of the period that is under way, or FC_RESULTS_NONE when out of memory. */
uint32_t fc_periods_current(struct fc_results *results);

/* Counts a timed arrival at `node` of a delta that was published in the period with this index. */
void fc_periods_add(struct fc_results *results, uint32_t period, uint32_t node, uint64_t after_us);

/* Discards all latencies so far. */
void fc_periods_clear(struct fc_periods *periods);

/* The arrivals in all periods and countries, including those that were left out. */
uint64_t fc_periods_arrivals(const struct fc_periods *periods);

void fc_periods_warn(const struct fc_periods *periods, struct fc_warnings *warnings);

/* Appends the rows of the periods from `*next` on. */
void fc_periods_write_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out);

#endif
