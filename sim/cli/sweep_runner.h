/* Runs a sweep on all cores. A sweep simulates a base scenario once for each seed and each
 * combination of the varied settings. Each result is written as soon as those before it are. */
#ifndef FC_SIM_CLI_SWEEP_RUNNER_H
#define FC_SIM_CLI_SWEEP_RUNNER_H

#include "sim/cli/cli.h"
#include "sim/sweep/resume.h"

struct fc_sweep_options {
    struct fc_sweep_paths paths;
    uint64_t workers;
    bool csv, quiet, resume;
};

/* Runs a sweep that has passed fc_sweep_plan, and returns the exit status. `choice` holds the
 * arguments that selected its base scenario. Sets `*complete` if every run has a summary, even one
 * that failed a check. */
int fc_sweep_execute(const struct fc_sweep *sweep, const struct fc_cli_choice *choice,
                     const struct fc_sweep_options *options, bool *complete);

#endif
