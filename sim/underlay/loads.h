/* The load of each edge over time, for edge_loads.csv, and its peak. An edge's load in an interval
 * is the traffic that was offered to it, in the busier of its two directions. It can exceed the
 * edge's speed, in which case messages queue. */
#ifndef FC_SIM_UNDERLAY_LOADS_H
#define FC_SIM_UNDERLAY_LOADS_H

#include "sim/underlay/underlay.h"

struct fc_edge_peak {
    uint64_t bytes;         /* in the edge's busiest interval */
    uint64_t at_us;         /* the end of that interval */
    uint64_t overloaded_us; /* the total length of the intervals with more load than speed */
};

struct fc_edge_load_row;

struct fc_edge_loads {          /* all zero: loads are not recorded */
    struct fc_edge_peak *peaks; /* by edge */
    uint64_t *recorded_bytes;   /* by arc: its traffic in the intervals before the current one */
    uint64_t interval_us, interval_end_us;
    struct fc_edge_load_row *rows;
    uint32_t row_count, row_cap;
    uint64_t dropped_rows;
};

/* Call before counting a message that is sent now. Records the current interval if it is over. */
void fc_edge_loads_advance(struct fc_underlay *underlay, uint64_t now_us);

/* Records the last interval, and warns if rows were dropped. */
void fc_edge_loads_conclude(struct fc_underlay *underlay, struct fc_warnings *warnings);

/* Converts the bytes of one interval to bits per second. */
double fc_edge_loads_bps(const struct fc_edge_loads *loads, uint64_t bytes);

/* The same as a share of the edge's speed; NAN if that is unknown. */
double fc_edge_loads_utilization(const struct fc_underlay *underlay, uint64_t edge, uint64_t bytes);

void fc_edge_loads_put_row(const struct fc_underlay *underlay, uint64_t index, struct fc_buf *out);

#endif
