/* Enters each delta into the results with the least bytes that it can take (sim/results/floor.h).
 *
 * A node that catches up fetches only what is still current. So this remembers which delta wrote
 * each entry and the feed's head, and shrinks that delta when a later one replaces them. */
#ifndef FC_SIM_RUN_DELTA_SIZES_H
#define FC_SIM_RUN_DELTA_SIZES_H

#include "sim/run/fleet.h"

struct fc_run;

/* A document or head that is current. */
struct fc_delta_part {
    uint32_t delta; /* the number in the results of the delta that it came with */
    uint32_t bytes; /* 0: there is none */
};

struct fc_feed_sizes {             /* all zero at first */
    struct fc_delta_part *entries; /* by serial; the feed's owner frees it */
    uint32_t entry_cap;
    struct fc_delta_part head;
    fc_version head_version;
};

/* One operation of a delta. */
struct fc_entry_change {
    uint32_t serial;
    uint32_t bytes; /* the document without the part that is common to its feed; 0 for a delete */
};

/* Enters a seeded feed's head and initial entries, as one delta. May fail with FC_E_NOMEM. */
enum fc_err fc_delta_sizes_preload(struct fc_run *run, uint32_t feed, uint32_t entries);

/* Completes `delta` with its sizes, and enters it. `changes` has an element for each operation. */
void fc_delta_sizes_publish(struct fc_run *run, const struct fc_publication *publication,
                            const struct fc_entry_change *changes, struct fc_results_delta *delta);

#endif
