/* The recovery from each fault: how long it takes, and how much traffic.
 *
 * A fault's recovery begins when the fault ends. It waits for the deltas that were published before
 * then, at the honest nodes that were running then. A node that stops or leaves is no longer waited
 * for, and one that starts later never is.
 *
 * Recoveries can overlap, and each byte still counts once. Missing data belongs to the first fault
 * that found it missing. Traffic is shared equally among the recoveries that are under way. */
#ifndef FC_SIM_RESULTS_RECOVERY_H
#define FC_SIM_RESULTS_RECOVERY_H

#include "sim/results/results.h"

struct fc_result_delta;

struct fc_recovery {
    uint64_t begin_us;      /* when the fault ended */
    uint64_t last_start;    /* the start_number of the last node that had started by then */
    uint64_t pending;       /* pairs of a delta and a node that it still waits for */
    uint64_t done_us;       /* valid once nothing is pending */
    uint64_t missing_bytes; /* what no earlier recovery had found missing */
    /* Its share of the traffic. It can be negative for a time, because a new delta is subtracted
     * when it arrives, and may have been sent before the recovery began. */
    int64_t traffic_share;
    /* That share when it last made progress, and at least 0. A recovery that never finishes thus
     * does not take all the rest of the run's traffic. */
    uint64_t bytes;
};

/* All zero at first. A later recovery waits for all that an earlier one still waits for, so they
 * finish in the order in which they began: those from `first_active` on are under way. */
struct fc_recoveries {
    struct fc_recovery *list;
    uint32_t count, cap, first_active;
    int64_t unshared_bytes; /* traffic that has not been added to the active recoveries yet */
};

/* Begins the recovery from a fault that has just ended. Returns its index in the list, or
 * FC_RESULTS_NONE when out of memory. */
uint32_t fc_recovery_begin(struct fc_results *results, uint64_t at_us);

/* The node has received the delta in `bytes` of traffic. If no recovery waited for it, that is
 * ordinary traffic, and is subtracted from theirs. */
void fc_recovery_on_delivery(struct fc_results *results, uint64_t at_us,
                             const struct fc_result_delta *delta, uint32_t node, uint64_t bytes);

/* Stops waiting for this node. Call it before the node is marked as down or gone. */
void fc_recovery_excuse_node(struct fc_results *results, uint64_t at_us, uint32_t node);

/* Stops waiting for this open delta. */
void fc_recovery_excuse_delta(struct fc_results *results, uint64_t at_us,
                              const struct fc_result_delta *delta);

/* Fills in the measures of faults and recovery in `value`, which is indexed by enum fc_measure. */
void fc_recovery_summarize(const struct fc_results *results, double *value);

#endif
