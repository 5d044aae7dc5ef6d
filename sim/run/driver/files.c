/* What a run leaves in a directory: the results, and the scenario with all that it names, so that
 * it repeats the run from wherever the directory is. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/results/result_file.h"
#include "sim/run/priv.h"
#include "sim/scenario/module_load.h"
#include "store/util/os/path.h"

/* With the latencies that it got when it was read. */
static enum fc_err write_topology(const struct fc_run *run, const char *name)
{
    struct fc_topology_fault fault = {{0}};
    char *path = fc_path_join(run->config.out_dir, name);
    if (!path)
        return FC_E_NOMEM;
    enum fc_err err = fc_topology_save(&run->topology, path, FC_TOPOLOGY_GRAPHML, &fault);
    if (err != FC_OK && fault.text[0] != 0)
        (void)fc_error_set(run->error, err, "%s", fault.text);
    free(path);
    return err;
}

static enum fc_err write_trace(const struct fc_run *run, const struct fc_active_fault *fault,
                               const char *name)
{
    struct fc_output_file output;
    enum fc_err err = fc_result_file_open(run->config.out_dir, name, &output);
    if (err != FC_OK)
        return err;
    FILE *file = output.draft.stream;
    for (uint32_t i = 0; err == FC_OK && i < fault->row_count; i++) {
        const struct fc_churn_row *row = &fault->rows[i];
        if (fprintf(file, "%llu.%06llu %u %s\n", (unsigned long long)(row->at_us / 1000000),
                    (unsigned long long)(row->at_us % 1000000), row->node,
                    row->up ? "up" : "down") < 0)
            err = fc_results_failure(errno);
    }
    return fc_result_file_close(&output, err);
}

/* A copy of what was named, under a name of its own beside scenario.yaml. */
static enum fc_err rename_to(char **path, const char *name)
{
    char *own = strdup(name);
    if (!own)
        return FC_E_NOMEM;
    free(*path);
    *path = own;
    return FC_OK;
}

static enum fc_err keep_named(const struct fc_run *run, struct fc_scenario *kept)
{
    static const char topology[] = "topology.graphml";
    enum fc_err err = FC_OK;
    if (kept->topology_file)
        err = write_topology(run, topology);
    if (err == FC_OK && kept->topology_file)
        err = rename_to(&kept->topology_file, topology);
    kept->topology_import = (struct fc_import_options){0}; /* the copy needs none */
    for (uint32_t i = 0; err == FC_OK && i < kept->fault_count; i++) {
        char name[32];
        if (!kept->faults[i].path)
            continue;
        snprintf(name, sizeof name, "trace-%u.txt", i);
        err = write_trace(run, run->faults[i], name);
        if (err == FC_OK)
            err = rename_to(&kept->faults[i].path, name);
    }
    return err;
}

/* Copies a run's modules into its results folder, so that the folder repeats the run. */

static bool copy_stream(FILE *in, FILE *out)
{
    char block[16384];
    size_t len = sizeof block;
    while (len == sizeof block) {
        len = fread(block, 1, sizeof block, in);
        if (fwrite(block, 1, len, out) != len)
            return false;
    }
    return ferror(in) == 0;
}

/* The copy is renamed into place, because the file it replaces may be the loaded module itself. */
static enum fc_err copy_file(const char *from, const char *dir, const char *name)
{
    struct fc_output_file out;
    FILE *in = fopen(from, "re");
    if (!in)
        return fc_results_failure(errno);
    enum fc_err err = fc_result_file_open(dir, name, &out);
    if (err == FC_OK) {
        err = copy_stream(in, out.draft.stream) ? FC_OK : fc_results_failure(errno);
        err = fc_result_file_close(&out, err);
    }
    int error = errno;
    (void)fclose(in);
    errno = error;
    return err;
}

/* Copies their files to the results folder, and points `kept` to the copies. FC_E_IO, FC_E_FULL. */
static enum fc_err run_modules_keep(const struct fc_run *run, struct fc_scenario *kept)
{
    struct fc_module_files files;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; err == FC_OK && fc_scenario_module_files(run->scenario, i, &files); i++) {
        char name[64];
        snprintf(name, sizeof name, "module-%s.so", files.name);
        err = copy_file(files.object, run->config.out_dir, name);
        if (err == FC_OK)
            err = fc_scenario_move_module(kept, files.name, name);
        if (err == FC_OK && files.source[0]) {
            snprintf(name, sizeof name, "module-%s%s", files.name, strrchr(files.source, '.'));
            err = copy_file(files.source, run->config.out_dir, name);
        }
    }
    return err;
}

enum fc_err fc_run_write(struct fc_run *run, const struct fc_summary *summary)
{
    const char *dir = run->config.out_dir;
    struct fc_scenario kept = {0};
    struct fc_buf yaml = {0};
    enum fc_err err = mkdir(dir, 0777) == 0 || errno == EEXIST ? FC_OK : fc_results_failure(errno);
    if (err == FC_OK)
        err = fc_scenario_copy(run->scenario, &kept);
    if (err == FC_OK)
        err = keep_named(run, &kept);
    if (err == FC_OK)
        err = run_modules_keep(run, &kept);
    if (err == FC_OK) {
        fc_scenario_write(&kept, &yaml);
        err = fc_buf_check(&yaml);
    }
    if (err == FC_OK)
        err = fc_underlay_write(run->underlay, dir);
    if (err == FC_OK)
        err = fc_results_write(run->results, summary, fc_buf_span(&yaml), dir);
    if (err != FC_OK && run->error->text[0] == 0)
        (void)fc_error_set(run->error, err, "%s: %s", dir,
                           err == FC_E_IO ? strerror(errno) : fc_err_text(err));
    fc_scenario_finish(&kept);
    fc_buf_finish(&yaml);
    return err;
}
