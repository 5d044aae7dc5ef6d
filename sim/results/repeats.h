/* Detects runs that are given more than once, such as those that a pilot sweep shares with the full
 * one. Counted twice, they would narrow the confidence intervals. A run is identified by its
 * scenario's name, its settings and its seed. */
#ifndef FC_SIM_RESULTS_REPEATS_H
#define FC_SIM_RESULTS_REPEATS_H

#include <stdio.h>

#include "sim/results/summary.h"
#include "store/util/hash_map.h"

struct fc_repeats { /* all zero at first */
    struct fc_hash_map traces;
    uint32_t count; /* runs that were repeats */
};

/* What to tell the user after FC_E_CONTESTED. */
#define FC_REPEATS_CONFLICT                                                                        \
    "an earlier run has the same scenario name, settings and seed, but another trace; it comes "   \
    "from a different build or scenario file, so the two cannot be combined"

/* Returns FC_OK for a new run, FC_E_KNOWN for a repeat, FC_E_CONTESTED for a repeat with a
 * different trace, or FC_E_NOMEM. */
enum fc_err fc_repeats_add(struct fc_repeats *repeats, const struct fc_summary *run);

/* Prints a warning if there were repeats. */
void fc_repeats_warn(const struct fc_repeats *repeats, FILE *out);
void fc_repeats_finish(struct fc_repeats *repeats);

#endif
