/* Numeric ranges among the values of a varied key: "1..5", "0..24:4", "0%..10%:2.5%". */
#ifndef FC_SIM_SWEEP_RANGES_H
#define FC_SIM_SWEEP_RANGES_H

#include "sim/sweep/sweep.h"

/* Replaces each range by its values. Some keys take "A..B" as one value, such as a bandwidth that
 * differs between nodes; for those, only a range with a step is expanded. Prints an error and
 * returns false if a range is invalid or too long. */
bool fc_sweep_expand_ranges(struct fc_sweep *sweep);

#endif
