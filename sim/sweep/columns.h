/* Determines the columns of a sweep's CSV table. A sweep runs a scenario with many combinations of
 * values, and may be split into shards that run separately. The columns follow from the scenarios
 * alone, so the header can be written before the first run, and is the same for all shards. */
#ifndef FC_SIM_SWEEP_COLUMNS_H
#define FC_SIM_SWEEP_COLUMNS_H

#include "sim/results/summary_csv.h"
#include "sim/sweep/sweep.h"

/* Adds the sweep's columns to `columns`, which the caller finishes even on failure. On failure,
 * prints an error and returns false. */
bool fc_sweep_columns(const struct fc_sweep *sweep, struct fc_summary_columns *columns);

#endif
