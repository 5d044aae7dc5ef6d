/* The minimum possible traffic (`bytes_floor`): what each node had to receive, at its compressed
 * size.
 *
 * A node to which a delta is pushed needs all of it. A node that catches up needs less: only the
 * documents that no later delta has replaced, and only the feed's newest head. A node that joins
 * also needs the ledger's records, and the heads that no delta brings. */
#ifndef FC_SIM_RESULTS_FLOOR_H
#define FC_SIM_RESULTS_FLOOR_H

#include "sim/results/results.h"

struct fc_result_delta;

struct fc_floor { /* all zero at first */
    uint64_t bytes;
    uint64_t delivered_bytes; /* the part that is known to have arrived, and so was sent */
};

/* Counts a delivery, and returns its size. Call it before the node's catch-up advances. */
uint64_t fc_floor_on_delivery(struct fc_results *results, uint64_t at_us,
                              const struct fc_result_delta *delta, uint32_t node);

/* Counts the first start of a node that was not seeded, and the records that it lacks. */
void fc_floor_on_join(struct fc_results *results, uint64_t at_us, uint64_t record_bytes);

/* At the end of the run, counts the running nodes that still lack this open delta. */
void fc_floor_add_missing(struct fc_results *results, const struct fc_result_delta *delta);

#endif
