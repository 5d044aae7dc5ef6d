/* Adds seeds to a sweep that was begun with fewer. The sweep's id and the numbers of its runs
 * depend on the seeds, so the existing output is renumbered. It is then that of the larger sweep,
 * with some runs missing. */
#ifndef FC_SIM_SWEEP_MORE_SEEDS_H
#define FC_SIM_SWEEP_MORE_SEEDS_H

#include "sim/sweep/resume.h"

/* Does nothing unless the output is of this sweep with only its first few seeds. If it is
 * interrupted, runs may have to be repeated, but none is mistaken for another. Prints an error and
 * returns false on failure. */
bool fc_sweep_add_seeds(const struct fc_sweep *sweep, const struct fc_sweep_paths *paths);

#endif
