/* Runs a sweep on all cores, and writes each result as soon as those before it are written. */
#ifndef FC_SIM_CLI_SWEEP_RUNNER_H
#define FC_SIM_CLI_SWEEP_RUNNER_H

#include "sim/cli/cli.h"
#include "sim/sweep/resume.h"

struct fc_sweep_options {
    struct fc_sweep_paths paths;
    uint64_t workers;
    bool csv, quiet, resume;
};
/* `sweep` is planned; `choice` selected its base scenario. Returns the exit status. `*complete`:
 * every run has a summary, even if it failed a check. */
int fc_sweep_execute(const struct fc_sweep *sweep, const struct fc_cli_choice *choice,
                     const struct fc_sweep_options *options, bool *complete);

#endif
