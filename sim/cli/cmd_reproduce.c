/* The command `fedcat-sim reproduce`: repeats the runs of an archive in worker processes, and
 * reports how their results differ. */
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/cli/batch.h"
#include "sim/cli/compare.h"
#include "sim/cli/job.h"
#include "sim/module/module.h"
#include "sim/pack/archive.h"
#include "sim/pack/unpacked.h"
#include "sim/results/build.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/progress.h"
#include "sim/sweep/sweep.h"
#include "store/util/append.h"
#include "store/util/json/json.h"
#include "store/util/os/path.h"
#include "store/util/text.h"

enum { EXIT_DIFFERENT = 3, EXIT_DIFFERENT_BUILD = 4 };

struct input {
    const char *path, *keep;
    uint64_t workers, max_size;
    bool run_modules, quiet;
    /* The remaining members are the state of the command, not options. */
    struct fc_unpacked_results unpacked;
    struct fc_eta progress;
    /* How many runs had identical and different results, and the index of the first different
     * one. */
    uint32_t identical, different, first_different;
};

static const char doc[] =
    "Repeats the runs in an archive of `fedcat-sim pack`, or in its unpacked folder, and compares "
    "trace hashes and results. Wall-clock time, CPU time and memory are not compared.\n"
    "Exit status: 0 if all results are identical; 1 if the archive is damaged or refused, or a run "
    "cannot be done; 2 if the command line is invalid; 3 if results differ with the same build; 4 "
    "if results differ with another or an unknown build.\v"
    "Examples:\n"
    "  fedcat-sim sweep first-run --vary links.loss=0%,5% -o study.jsonl\n"
    "  fedcat-sim pack study.jsonl -o study.tar.gz\n"
    "  fedcat-sim reproduce study.tar.gz --keep study/\n";

static const struct fc_option table[] = {
    {"run-modules", 0, nullptr,
     "Run the archive's modules. They are native code with all your privileges, so use this only "
     "if you trust the archive",
     FC_FLAG(run_modules)},
    {"keep", 0, "DIR", "Unpack into the new folder DIR, and keep it", FC_TEXT(keep)},
    {"max-size", 0, "SIZE", "Refuse an archive with more content (default: 2 GiB)",
     FC_SIZE(max_size, UINT64_C(1) << 50), .min = 1},
    {"jobs", 'j', "N", "Parallel processes (default: one per core)", FC_NUMBER(workers, 1024),
     .min = 1},
    {"quiet", 'q', nullptr, "Do not show progress", FC_FLAG(quiet)},
    FC_ARGUMENT(path, "missing argument: an archive of `fedcat-sim pack`"),
    {0}};

/* -- one run, in a worker --------------------------------------------------------------------- */

/* Compares the archived CSV files of a single run with those that the rerun `job` wrote, and
 * appends the differences to `out`. Returns false only on an error. */
static bool compare_files(const struct fc_unpacked_results *unpacked, const struct fc_job *job,
                          struct fc_buf *out)
{
    const struct fc_json_value *names = fc_json_get(unpacked->manifest, "results");
    bool ok = true;
    for (size_t i = 0; ok && i < fc_json_count(names); i++) {
        const char *name = fc_json_as_text(fc_json_at(names, i));
        const char *base = name ? strrchr(name, '/') : nullptr;
        struct fc_buf archived = {}, rerun = {};
        if (!base || !strstr(base, ".csv"))
            continue;
        enum fc_err err = fc_job_read(job, base + 1, &rerun);
        if (err == FC_E_MISSING && !fc_results_columns(base + 1))
            continue; /* not one of the simulator's tables: the archive's author added it */
        if (err != FC_OK && err != FC_E_MISSING)
            ok = fc_fail_file(name, err);
        else
            ok = fc_unpacked_read(unpacked, name, &archived);
        if (ok)
            fc_compare_tables(name, fc_buf_span(&archived), fc_buf_span(&rerun), out);
        fc_buf_finish(&archived);
        fc_buf_finish(&rerun);
    }
    return ok;
}

/* Whether the rows have the archived checksum, with or without their last column: release 0.4 did
 * not write store_bytes. */
static bool has_checksum(struct fc_span rows, const char *archived)
{
    struct fc_buf narrower = {};
    if (strcmp(fc_checksum_of(rows).hex, archived) == 0)
        return true;
    while (rows.len > 0) {
        const struct fc_span row = fc_span_take(&rows, '\n');
        const uint8_t *comma = memrchr(row.data, ',', row.len);
        fc_buf_append(&narrower, row.data, comma ? (size_t)(comma - row.data) : 0);
        fc_buf_text(&narrower, "\n");
    }
    const bool matches = strcmp(fc_checksum_of(fc_buf_span(&narrower)).hex, archived) == 0;
    fc_buf_finish(&narrower);
    return matches;
}

/* A sweep can write a per-node table, with a row for each simulated node of each run. The archive
 * has only a checksum of this run's rows, in `sweep`, the part of the run's summary that places it
 * in its sweep. Rebuilds those rows from the rerun, and compares the checksums. */
static bool compare_per_node(const struct fc_json_value *sweep, uint64_t seed,
                             const struct fc_job *job, struct fc_buf *out)
{
    const struct fc_json_value *vary = fc_json_get(sweep, "vary");
    struct fc_sweep_run run = {.number = (uint32_t)fc_json_as_int(fc_json_get(sweep, "run")),
                               .seed = seed};
    struct fc_buf nodes = {}, header = {}, rows = {};
    for (size_t i = 0; i < fc_json_count(vary) && i < FC_SWEEP_KEYS_MAX; i++) {
        const char *text = fc_json_as_text(fc_json_at(vary, i));
        run.sets[run.set_count++] = text ? text : "";
    }

    enum fc_err err = fc_job_read(job, "nodes.csv", &nodes);
    fc_sweep_per_node(&run, fc_buf_span(&nodes), &header, &rows);
    bool ok = true;
    if (err != FC_OK)
        ok = fc_fail_file("nodes.csv", err);
    else if (rows.failed)
        ok = fc_fail_memory();
    else if (!has_checksum(fc_buf_span(&rows), fc_json_get_text(sweep, "per_node")))
        fc_buf_text(out, "  the per-node table has a different checksum\n");
    fc_buf_finish(&nodes);
    fc_buf_finish(&header);
    fc_buf_finish(&rows);
    return ok;
}

static bool rerun_and_compare(const struct fc_unpacked_results *unpacked,
                              const struct fc_json_value *archived,
                              const struct fc_scenario *scenario, struct fc_buf *differences)
{
    const struct fc_json_value *sweep = fc_json_get(archived, "sweep");
    bool per_node = fc_json_get_text(sweep, "per_node") != nullptr;
    struct fc_run_config config = {.scenario = scenario};
    struct fc_json_value *summary = nullptr;
    struct fc_job job;
    /* Result files are needed to compare a per-node table, or the CSV files of a single run. */
    bool ok = fc_job_run(config, per_node || !sweep, &job);
    if (ok && fc_json_parse(fc_buf_span(&job.summary), &summary, nullptr) != FC_OK)
        ok = fc_fail_memory();

    if (ok)
        fc_compare_summaries(archived, summary, differences);
    if (ok && !sweep)
        ok = compare_files(unpacked, &job, differences);
    if (ok && per_node)
        ok = compare_per_node(sweep, scenario->seed, &job, differences);

    fc_json_free(summary);
    fc_job_finish(&job);
    if (ok && differences->failed)
        return fc_fail_memory();
    return ok;
}

static bool read_seed(const char *row, uint64_t *seed)
{
    struct fc_summary *summary = calloc(1, sizeof *summary);
    bool ok = summary && fc_summary_parse(fc_span_str(row), summary) == FC_OK;
    *seed = ok ? summary->seed : 0;
    free(summary);
    return ok || fc_fail("the archive is damaged: runs.jsonl has an invalid summary");
}

/* Repeats one run, writes its differences to `out`, and returns the worker's exit status. */
static int reproduce_run(void *ctx, uint32_t index, FILE *out)
{
    const struct fc_unpacked_results *unpacked = &((const struct input *)ctx)->unpacked;
    const char *row = unpacked->rows[index];
    struct fc_json_value *archived = nullptr;
    struct fc_scenario scenario;
    struct fc_buf differences = {};
    bool ok = fc_unpacked_scenario(unpacked, index, &scenario) && read_seed(row, &scenario.seed);
    if (ok && fc_json_parse(fc_span_str(row), &archived, nullptr) != FC_OK)
        ok = fc_fail_memory();
    if (ok)
        ok = rerun_and_compare(unpacked, archived, &scenario, &differences);
    if (ok && differences.len > 0)
        fprintf(out, "run %u (%s, seed %" PRIu64 ") differs:\n%.*s", index + 1,
                fc_unpacked_scenario_name(unpacked, index), scenario.seed, (int)differences.len,
                (const char *)differences.data);
    fc_buf_finish(&differences);
    fc_json_free(archived);
    fc_scenario_finish(&scenario);
    return ok ? EXIT_SUCCESS : FC_EXIT_FAILED;
}

/* -- all runs --------------------------------------------------------------------------------- */

/* Counts and prints a run's result, in the parent process. `status` is the worker's exit status, or
 * minus the signal that killed it. Returns false to start no more runs. */
static bool on_run_done(void *ctx, uint32_t index, struct fc_span differences, int status)
{
    struct input *input = ctx;
    if (status == 0 && differences.len == 0) {
        input->identical++;
        return true;
    }
    fc_eta_clear(&input->progress);
    if (status < 0)
        return fc_fail("run %u was killed by signal %d", index + 1, -status);
    if (status > 0)
        return fc_fail("run %u could not be repeated", index + 1);
    if (input->different++ == 0)
        input->first_different = index;
    return fwrite(differences.data, 1, differences.len, stdout) == differences.len;
}

static void on_progress(void *ctx, uint32_t count, double elapsed_s)
{
    fc_eta_show(&((struct input *)ctx)->progress, count, elapsed_s);
}

/* Prints the builds that made the archive, and this one. Returns whether all are known to be the
 * same. */
static bool print_builds(const struct fc_unpacked_results *unpacked)
{
    const struct fc_json_value *builds = fc_json_get(unpacked->manifest, "builds");
    char own[160];
    snprintf(own, sizeof own, "fedcat-sim %s, commit %s", FEDCAT_VERSION, fc_build_commit());
    bool known = !strstr(own, "unknown"), same = fc_json_count(builds) > 0;
    for (size_t i = 0; i < fc_json_count(builds); i++) {
        const char *text = fc_json_as_text(fc_json_at(builds, i));
        bool printable = text && fc_text_valid(fc_span_str(text), 1, sizeof own);
        if (!printable)
            text = "unknown";
        known = known && !strstr(text, "unknown");
        same = same && strcmp(text, own) == 0;
        printf("archived build: %s\n", text);
    }
    const char *verdict = same ? "the same" : "different";
    printf("this build:     %s (%s)\n", own, known ? verdict : "cannot be compared");
    return known && same;
}

/* Prints the command that replays the first run that differed. `temporary` says that the archive
 * was unpacked into a folder that is about to be deleted. */
static void print_replay_hint(const struct input *input, bool temporary)
{
    const struct fc_unpacked_results *unpacked = &input->unpacked;
    const char *name = fc_unpacked_scenario_name(unpacked, input->first_different);
    struct fc_scenario scenario = {};
    struct fc_buf command = {};
    char *path = fc_path_join(temporary ? "DIR" : unpacked->folder, name);
    if (path && read_seed(unpacked->rows[input->first_different], &scenario.seed))
        fc_cli_command("replay", &(struct fc_cli_choice){.name = path}, &scenario, &command);
    if (command.len > 0 && !command.failed)
        printf("to see the events of run %u%s: %s --from 0\n", input->first_different + 1,
               temporary ? ", unpack with --keep DIR, then" : "", (const char *)command.data);
    fc_buf_finish(&command);
    free(path);
}

static int reproduce(struct input *input, bool temporary)
{
    const struct fc_unpacked_results *unpacked = &input->unpacked;
    if (!input->run_modules && fc_json_count(fc_json_get(unpacked->manifest, "modules")) > 0) {
        (void)fc_fail("%s contains modules, which are native code and would run with all your "
                      "privileges; if you trust it, add --run-modules",
                      input->path);
        return FC_EXIT_FAILED;
    }

    bool same_build = print_builds(unpacked);
    struct fc_batch batch = {.count = unpacked->row_count,
                             .workers = (uint32_t)input->workers,
                             .ctx = input,
                             .work = reproduce_run,
                             .done = on_run_done,
                             .progress = on_progress};
    input->progress = (struct fc_eta){.out = input->quiet ? nullptr : stderr,
                                      .terminal = isatty(STDERR_FILENO),
                                      .total = batch.count};
    uint32_t ran;
    /* The manifest could conceal a module, so the loader enforces --run-modules too; "" allows
     * none. */
    fc_module_confine(input->run_modules ? unpacked->real_folder : "");
    enum fc_err err = fc_batch_run(&batch, &ran);
    fc_module_confine(nullptr);
    fc_eta_clear(&input->progress);
    if (err != FC_OK)
        (void)fc_fail("%s", fc_err_text(err));

    uint32_t skipped = batch.count - input->identical - input->different;
    printf("%u of %u runs identical, %u different, %u not repeated\n", input->identical,
           batch.count, input->different, skipped);
    if (input->different == 0)
        return skipped > 0 ? FC_EXIT_FAILED : EXIT_SUCCESS;
    print_replay_hint(input, temporary);
    return same_build ? EXIT_DIFFERENT : EXIT_DIFFERENT_BUILD;
}

/* Returns the folder with the archive's content, or NULL after printing an error. */
static const char *unpack(const struct input *input, struct fc_scratch *scratch)
{
    struct stat info;
    if (stat(input->path, &info) == 0 && S_ISDIR(info.st_mode)) {
        if (!input->keep)
            return input->path;
        (void)fc_fail("%s is unpacked already; leave out --keep", input->path);
        return nullptr;
    }

    enum fc_err err = FC_OK;
    if (!input->keep)
        err = fc_scratch_create(scratch);
    else if (mkdir(input->keep, 0777) != 0)
        err = FC_E_IO;
    if (err != FC_OK) {
        (void)fc_fail_file(input->keep ? input->keep : "a temporary folder", err);
        return nullptr;
    }
    const char *folder = input->keep ? input->keep : scratch->path;
    return fc_archive_unpack(input->path, folder, input->max_size) ? folder : nullptr;
}

int fc_cmd_reproduce(int argc, char **argv)
{
    struct input input = {.max_size = UINT64_C(2) << 30};
    struct fc_options syntax = {"ARCHIVE", doc, table, .input = &input};
    struct fc_scratch scratch = {};
    if (fc_options_read(&syntax, argc, argv) != 0)
        return FC_EXIT_USAGE;
    unsetenv("FEDCAT_MODULE_PATH"); /* the archive names all that it needs */
    const char *folder = unpack(&input, &scratch);
    int status = FC_EXIT_FAILED;
    if (folder && fc_unpacked_open(folder, &input.unpacked))
        status = reproduce(&input, scratch.path != nullptr);
    fc_unpacked_finish(&input.unpacked);
    fc_scratch_destroy(&scratch);
    return status;
}
