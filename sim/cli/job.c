#include "sim/cli/job.h"

#include <stdlib.h>

#include "sim/sweep/checksum.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/inputs.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

bool fc_job_run(struct fc_run_config config, bool want_files, struct fc_job *job)
{
    struct fc_error error = {.text = "out of memory"};
    struct fc_scratch lmdb;
    *job = (struct fc_job){.status = FC_EXIT_FAILED};
    if (want_files && !config.out_dir) {
        enum fc_err err = fc_scratch_create(&job->folder);
        if (err != FC_OK)
            return fc_fail_file("a temporary folder", err);
        config.out_dir = job->folder.path;
    }
    if (!fc_cli_make_scratch(config.scenario, &lmdb))
        return false;
    job->results = config.out_dir;
    config.lmdb_dir = lmdb.path;

    struct fc_summary *summary = calloc(1, sizeof *summary);
    enum fc_err err = summary ? fc_run(&config, summary, &error) : FC_E_NOMEM;
    fc_scratch_destroy(&lmdb);
    if (err == FC_OK) {
        fc_summary_write_json(summary, &job->summary);
        job->status = fc_run_passed(summary) ? EXIT_SUCCESS : FC_EXIT_FAILED;
    } else {
        job->status = fc_cli_status(err);
    }
    free(summary);
    if (err != FC_OK)
        return fc_fail("%s", error.text);
    if (job->summary.failed)
        return fc_fail_memory();
    return true;
}

enum fc_err fc_job_read(const struct fc_job *job, const char *name, struct fc_buf *out)
{
    char *path = fc_path_join(job->results, name);
    enum fc_err err = path ? fc_file_read(path, FC_STUDY_FILE_BYTES_MAX, out) : FC_E_NOMEM;
    free(path);
    return err;
}

void fc_job_finish(struct fc_job *job)
{
    fc_scratch_destroy(&job->folder);
    fc_buf_finish(&job->summary);
}
