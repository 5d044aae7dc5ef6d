/* Each run is done in a worker process, which sends back its summary as one line of JSON (a "row"),
 * followed by its part of the per-node table. The parent receives these in the order of the runs,
 * and appends them to the output files. The first JSON row also gets the base scenario. With
 * --resume, the runs that are complete in those files are counted, and not done again. */
#include "sim/cli/sweep_runner.h"

#include <stdlib.h>
#include <unistd.h>

#include "sim/cli/batch.h"
#include "sim/cli/job.h"
#include "sim/output/rule.h"
#include "sim/sweep/columns.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/means_table.h"
#include "sim/sweep/more_seeds.h"
#include "sim/sweep/progress.h"
#include "sim/sweep/rows.h"
#include "store/util/append.h"

struct runner {
    const struct fc_sweep *sweep;
    const struct fc_cli_choice *choice;
    const struct fc_sweep_options *options;
    bool *resumed;  /* by run number: --resume found the run in the files */
    uint32_t *jobs; /* the numbers of the runs to do */
    /* `finished` counts the runs with a summary, including resumed ones, and `failed` those of them
     * that failed a check. `last_resumed` is the number of the last run that was found in the
     * files. */
    uint32_t job_count, finished, failed, last_resumed;
    /* the outputs for summaries and for per-node results; NULL if not wanted */
    struct fc_output_log rows_log, per_node_log;
    FILE *rows, *per_node;
    /* Whether `rows` has the base scenario already, and whether `per_node` has its header. */
    bool has_scenario, has_node_header;
    bool write_failed;
    struct fc_summary summary;         /* the latest */
    struct fc_summary_columns columns; /* with --csv */
    struct fc_means *table;            /* the means over the seeds, which are printed at the end */
    struct fc_eta progress;
};

/* Adds a member to the JSON object that is the last line of `line`. */
static void add_member(struct fc_buf *line, const char *name, struct fc_span value)
{
    if (line->failed)
        return;
    line->len -= strlen("}\n");
    fc_buf_format(line, ",\"%s\":", name);
    fc_buf_put(line, value);
    fc_buf_text(line, "}\n");
}

/* -- one run, in a worker --------------------------------------------------------------------- */

/* Sends a run's results to the parent: the summary's line, and then the run's part of the per-node
 * table with its header. The summary first gains the member "sweep", which places the run in its
 * sweep. The whole message is assembled in `job->summary`. */
static bool send_results(const struct runner *runner, const struct fc_sweep_run *run,
                         struct fc_scenario *scenario, struct fc_job *job, FILE *out)
{
    struct fc_buf nodes = {}, header = {}, rows = {}, member = {};
    enum fc_err err = FC_OK;
    if (runner->options->paths.per_node)
        err = fc_job_read(job, "nodes.csv", &nodes);
    if (nodes.len > 0)
        fc_sweep_per_node(run, fc_buf_span(&nodes), &header, &rows);

    bool ok;
    if (err == FC_OK)
        ok = fc_sweep_describe(runner->sweep, run, scenario, fc_buf_span(&rows), &member);
    else
        ok = fc_fail_file("nodes.csv", err);
    if (ok) {
        add_member(&job->summary, "sweep", fc_buf_span(&member));
        fc_buf_put(&job->summary, fc_buf_span(&header));
        fc_buf_put(&job->summary, fc_buf_span(&rows));
        if (job->summary.failed || rows.failed)
            ok = fc_fail_memory();
    }
    ok = ok && fwrite(job->summary.data, 1, job->summary.len, out) == job->summary.len;
    fc_buf_finish(&nodes);
    fc_buf_finish(&header);
    fc_buf_finish(&rows);
    fc_buf_finish(&member);
    return ok;
}

static int run_scenario(const struct runner *runner, const struct fc_sweep_run *run,
                        struct fc_scenario *scenario, const struct fc_cli_choice *choice, FILE *out)
{
    const struct fc_sweep_paths *paths = &runner->options->paths;
    struct fc_summary_set sets[FC_SUMMARY_SETS_MAX];
    struct fc_buf command = {};
    struct fc_job job = {.status = FC_EXIT_FAILED};
    char *folder =
        paths->results ? fc_sweep_folder(runner->sweep, paths->results, run->number) : nullptr;
    fc_cli_command("run", choice, scenario, &command);
    struct fc_run_config config = {.scenario = scenario,
                                   .out_dir = folder,
                                   .command = (const char *)command.data,
                                   .sets = sets,
                                   .set_count = fc_cli_sets(choice, sets)};
    if (command.failed || (paths->results && !folder))
        (void)fc_fail_memory();
    else if (fc_job_run(config, paths->per_node != nullptr, &job) &&
             !send_results(runner, run, scenario, &job, out))
        job.status = FC_EXIT_FAILED;
    fc_job_finish(&job);
    fc_buf_finish(&command);
    free(folder);
    return job.status;
}

static int run_in_worker(void *ctx, uint32_t index, FILE *out)
{
    const struct runner *runner = ctx;
    struct fc_cli_choice choice = *runner->choice;
    struct fc_sweep_run run;
    struct fc_scenario scenario;
    /* Despite its name, fc_sweep_run only looks up the run's seed and varied values. */
    fc_sweep_run(runner->sweep, runner->jobs[index], &run);
    if (!fc_sweep_scenario(runner->sweep, &run, &scenario))
        return FC_EXIT_USAGE;

    /* The summary records the command for this run alone: the user's --set, then the varied values.
     */
    int status = FC_EXIT_FAILED;
    choice.seed = nullptr;
    choice.sets = calloc(choice.set_count + run.set_count + 1u, sizeof *choice.sets);
    if (choice.sets) {
        for (uint32_t i = 0; i < choice.set_count; i++)
            choice.sets[i] = runner->choice->sets[i];
        for (uint32_t i = 0; i < run.set_count; i++)
            choice.sets[choice.set_count++] = run.sets[i];
        status = run_scenario(runner, &run, &scenario, &choice, out);
    }
    fc_cli_choice_finish(&choice);
    fc_scenario_finish(&scenario);
    return status;
}

/* -- output ----------------------------------------------------------------------------------- */

/* Flushes, so that a finished run survives the end of the process. */
static bool write_and_flush(FILE *file, const char *path, struct fc_span text)
{
    bool written = text.len == 0 || fwrite(text.data, 1, text.len, file) == text.len;
    if (!written || fflush(file) != 0)
        return fc_fail_file(path ? path : "standard output", FC_E_IO);
    return true;
}

static bool write_to_rows(const struct runner *runner, const struct fc_buf *line)
{
    if (line->failed)
        return fc_fail_memory();
    return write_and_flush(runner->rows, runner->options->paths.rows, fc_buf_span(line));
}

/* Includes the line break. Returns 0 if there is no complete line. */
static size_t first_line_len(struct fc_span text)
{
    const uint8_t *end = text.len > 0 ? memchr(text.data, '\n', text.len) : nullptr;
    return end ? (size_t)(end - text.data) + 1 : 0;
}

/* Adds the base scenario to a row, unless the line would become too long to be read again. */
static void add_scenario(const struct fc_sweep *sweep, struct fc_buf *line)
{
    struct fc_buf yaml = {}, value = {};
    struct fc_json *json = fc_json_create();
    fc_scenario_write(&sweep->base, &yaml);
    fc_json_span(json, nullptr, fc_buf_span(&yaml));
    if (yaml.failed || fc_json_write(json, &value) != FC_OK)
        line->failed = true;
    else if (line->len + value.len + sizeof ",\"scenario\":" <= FC_SUMMARY_LINE_MAX)
        add_member(line, "scenario", fc_buf_span(&value));
    fc_json_destroy(json);
    fc_buf_finish(&yaml);
    fc_buf_finish(&value);
}

static bool write_row(struct runner *runner, struct fc_span json)
{
    struct fc_buf line = {};
    if (runner->options->csv)
        fc_summary_write_csv(&runner->columns, &runner->summary, &line);
    else
        fc_buf_put(&line, json);
    if (!runner->options->csv && !runner->has_scenario)
        add_scenario(runner->sweep, &line);
    runner->has_scenario = true;
    bool ok = write_to_rows(runner, &line);
    fc_buf_finish(&line);
    return ok;
}

/* Appends one run's part of the per-node table. Each part begins with the header, which is written
 * only once. A sweep may be split into shards, numbered from 1, whose files are later joined with
 * cat. So only the first shard writes a header at all. */
static bool write_per_node(struct runner *runner, struct fc_span table)
{
    size_t skipped =
        runner->has_node_header || runner->sweep->shard > 1 ? first_line_len(table) : 0;
    runner->has_node_header = true;
    return write_and_flush(runner->per_node, runner->options->paths.per_node,
                           fc_span(table.data + skipped, table.len - skipped));
}

/* Counts the summary that was parsed last. */
static bool count_run(struct runner *runner, uint32_t number)
{
    runner->finished++;
    if (!fc_run_passed(&runner->summary))
        runner->failed++;
    if (!fc_means_add(runner->table, number, &runner->summary))
        return fc_fail_memory();
    if (runner->summary.failure[0] != 0) {
        runner->summary.warnings.count = 0; /* they are printed once, at the end */
        fc_eta_clear(&runner->progress);
        fc_cli_print_failure(&runner->summary);
    }
    return true;
}

/* Stores a worker's output. `status` is its exit status, or minus the signal that killed it.
 * Returns false to stop the sweep, after a write error or if the run's scenario was invalid. A run
 * that fails in any other way is skipped. */
static bool on_run_done(void *ctx, uint32_t index, struct fc_span output, int status)
{
    struct runner *runner = ctx;
    size_t len = first_line_len(output);
    struct fc_span json = fc_span(output.data, len);
    if (runner->write_failed)
        return false;
    if (status < 0 || len == 0 || fc_summary_parse(json, &runner->summary) != FC_OK) {
        fc_eta_clear(&runner->progress);
        if (status < 0)
            (void)fc_fail("run %u was killed by signal %d", runner->jobs[index], -status);
        return status != FC_EXIT_USAGE;
    }

    /* The row comes last, because it marks the run as done. */
    bool ok = true;
    if (runner->per_node)
        ok = write_per_node(runner, fc_span(output.data + len, output.len - len));
    if (ok && runner->rows)
        ok = write_row(runner, json);
    if (ok)
        ok = count_run(runner, runner->jobs[index]);
    runner->write_failed = !ok;
    return ok;
}

static void on_progress(void *ctx, uint32_t count, double elapsed_s)
{
    fc_eta_show(&((struct runner *)ctx)->progress, count, elapsed_s);
}

static bool open_output(const struct runner *runner, const char *path, struct fc_output_log *log)
{
    if (!path)
        return true;
    const enum fc_err err =
        fc_output_log_open(path, fc_sim_output_rule("sweep"), runner->options->resume, log);
    return err == FC_OK || fc_fail_file(path, err);
}

static bool open_outputs(struct runner *runner)
{
    const struct fc_sweep_options *options = runner->options;
    if (!open_output(runner, options->paths.rows, &runner->rows_log) ||
        !open_output(runner, options->paths.per_node, &runner->per_node_log))
        return false;
    runner->rows = runner->rows_log.stream;
    runner->per_node = runner->per_node_log.stream;
    runner->has_node_header = runner->per_node && ftello(runner->per_node) > 0;
    if (options->csv && !runner->rows)
        runner->rows = stdout;
    if (!options->csv || runner->sweep->shard > 1)
        return true;

    struct fc_buf header = {};
    fc_summary_write_csv_header(&runner->columns, &header);
    bool ok = write_to_rows(runner, &header);
    fc_buf_finish(&header);
    return ok;
}

static bool close_output(const struct runner *runner, struct fc_output_log *log, const char *path)
{
    const bool is_complete = !runner->write_failed && runner->finished == runner->progress.total;
    if (fc_output_log_close(log, is_complete) == FC_OK)
        return true;
    if (runner->write_failed)
        return false; /* reported already */
    return fc_fail_file(path, FC_E_IO);
}

/* -- all runs --------------------------------------------------------------------------------- */

static bool count_resumed(void *ctx, const struct fc_run_row *row)
{
    struct runner *runner = ctx;
    if (row->runs != runner->sweep->runs || fc_summary_parse(row->text, &runner->summary) != FC_OK)
        return fc_fail("%s: line %lu is not a run summary", row->path, (unsigned long)row->line);
    runner->resumed[row->run] = true;
    runner->last_resumed = row->run;
    runner->has_scenario = runner->has_scenario || fc_json_get(row->json, "scenario");
    return count_run(runner, row->run);
}

/* Determines which runs are to be done. With --resume, it first removes incomplete runs from the
 * output files, and counts the complete ones. */
static bool prepare(struct runner *runner)
{
    const struct fc_sweep *sweep = runner->sweep;
    const struct fc_sweep_options *options = runner->options;
    const struct fc_sweep_paths *paths = &options->paths;
    runner->resumed = calloc(sweep->runs + 1u, sizeof *runner->resumed);
    runner->jobs = calloc(sweep->runs, sizeof *runner->jobs);
    runner->table = fc_means_create(sweep->runs / sweep->seed_count, sweep->seed_count);
    if (!runner->resumed || !runner->jobs || !runner->table)
        return fc_fail_memory();

    if (options->csv && !fc_sweep_columns(sweep, &runner->columns))
        return false;
    if (options->resume && !fc_sweep_add_seeds(sweep, paths))
        return false;
    if (paths->results && !fc_sweep_claim_folder(sweep, paths->results))
        return false;
    if (options->resume) {
        if (!fc_sweep_recover(sweep, paths))
            return false;
        if (access(paths->rows, F_OK) == 0 &&
            !fc_rows_read(paths->rows, false, count_resumed, runner))
            return false;
    }

    for (uint32_t number = 1; number <= sweep->runs; number++)
        if (fc_sweep_in_shard(sweep, number) && !runner->resumed[number])
            runner->jobs[runner->job_count++] = number;
    runner->progress = (struct fc_eta){.out = options->quiet ? nullptr : stderr,
                                       .terminal = isatty(STDERR_FILENO),
                                       .total = runner->finished + runner->job_count,
                                       .resumed = runner->finished};
    if (runner->finished > 0 && !options->quiet)
        fprintf(stderr, "resuming: %u of %u runs are done\n", runner->finished,
                runner->progress.total);
    return true;
}

static bool run_all(struct runner *runner)
{
    const struct fc_sweep_paths *paths = &runner->options->paths;
    struct fc_batch batch = {.count = runner->job_count,
                             .workers = (uint32_t)runner->options->workers,
                             .ctx = runner,
                             .work = run_in_worker,
                             .done = on_run_done,
                             .progress = on_progress};
    uint32_t ran;
    bool ok = open_outputs(runner);
    runner->write_failed = !ok;
    enum fc_err err = FC_OK;
    if (ok)
        err = fc_batch_run(&batch, &ran);
    fc_eta_clear(&runner->progress);

    ok = close_output(runner, &runner->rows_log, paths->rows) && !runner->write_failed;
    ok = close_output(runner, &runner->per_node_log, paths->per_node) && ok;
    /* If this process filled gaps between resumed runs, the files are out of order.
     * fc_sweep_recover sorts them. */
    if (ok && runner->job_count > 0 && runner->jobs[0] < runner->last_resumed)
        ok = fc_sweep_recover(runner->sweep, paths);
    if (ok && err != FC_OK)
        return fc_fail("%s", fc_err_text(err));
    return ok;
}

static void print_outcome(const struct runner *runner)
{
    uint32_t total = runner->progress.total;
    if (!runner->options->quiet && !runner->options->csv)
        fc_means_print(runner->table, stdout);
    (void)fflush(stdout);
    fc_means_print_warnings(runner->table, stderr);
    if (runner->failed > 0)
        fprintf(stderr, "%u of %u runs violated an invariant or missed an expectation\n",
                runner->failed, runner->finished);
    if (runner->finished < total)
        fprintf(stderr, "%u of %u runs have no result\n", total - runner->finished, total);
}

int fc_sweep_execute(const struct fc_sweep *sweep, const struct fc_cli_choice *choice,
                     const struct fc_sweep_options *options, bool *complete)
{
    struct runner *runner = calloc(1, sizeof *runner);
    *complete = false;
    if (!runner) {
        (void)fc_fail_memory();
        return FC_EXIT_FAILED;
    }
    runner->sweep = sweep;
    runner->choice = choice;
    runner->options = options;
    if (prepare(runner) && run_all(runner)) {
        print_outcome(runner);
        *complete = runner->finished == runner->progress.total;
    }
    int status = *complete && runner->failed == 0 ? EXIT_SUCCESS : FC_EXIT_FAILED;
    fc_means_destroy(runner->table);
    fc_summary_columns_finish(&runner->columns);
    free(runner->resumed);
    free(runner->jobs);
    free(runner);
    return status;
}
