/* Recovery of an interrupted sweep's files. */
#ifndef FC_SIM_STUDY_RESUME_H
#define FC_SIM_STUDY_RESUME_H

#include "sim/sweep/sweep.h"

/* The outputs of a sweep: the summaries, the per-node table and the folder of results. Those that
 * are not wanted are NULL. */
#define FC_SWEEP_CLAIM_FILE "sweep-id" /* in a results folder: the id of its sweep */

struct fc_sweep_paths {
    const char *rows, *per_node, *results;
};

/* The folder of a run within `results`, which the caller frees; NULL when out of memory. */
char *fc_sweep_folder(const struct fc_sweep *sweep, const char *results, uint32_t number);

/* Creates `results` and marks it as this sweep's. If it is another's, prints an error and returns
 * false. */
bool fc_sweep_claim_folder(const struct fc_sweep *sweep, const char *results);

/* Rewrites the files so that they hold exactly the runs that are complete in all of them, in the
 * order of their numbers. Changes nothing and returns false, with a message, if a row is from
 * another sweep, shard or build. */
bool fc_sweep_recover(const struct fc_sweep *sweep, const struct fc_sweep_paths *paths);

#endif
