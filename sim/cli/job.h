/* One run in a worker process, for `sweep` and `reproduce`. */
#ifndef FC_SIM_CLI_JOB_H
#define FC_SIM_CLI_JOB_H

#include "sim/cli/cli.h"

struct fc_job {
    struct fc_scratch folder; /* holds the result files, unless the caller chose a place */
    const char *results;      /* where they are; NULL if none were written */
    struct fc_buf summary;    /* a line of JSON */
    int status;               /* as `fedcat-sim run` would exit */
};

/* Runs the simulation. With `want_files`, result files are written even without `config.out_dir`.
 * Prints an error and returns false if the run could not be done. The caller finishes `job` in
 * either case. */
bool fc_job_run(struct fc_run_config config, bool want_files, struct fc_job *job);

/* Appends one of the result files to `out`. Returns the errors of fc_file_read. */
enum fc_err fc_job_read(const struct fc_job *job, const char *name, struct fc_buf *out);
void fc_job_finish(struct fc_job *job);

#endif
