#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/cli/batch.h"
#include "sim/cli/cli.h"
#include "sim/run/check.h"
#include "store/util/config/quantity.h"

struct input {
    uint64_t first, count, for_s, workers;
    bool json, quiet, keep_going, on_disk;
    const char *print;
    /* so far */
    uint32_t failed;
    double virtual_s, deltas, events;
    double shown_s;
    bool shown;
};

static void set_store(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct input *options = state->input;
    options->on_disk = strcmp(arg, "lmdb") == 0;
    if (!options->on_disk && strcmp(arg, "memory") != 0)
        argp_error(state, "--%s must be memory or lmdb, not '%s'", option->name, arg);
}

static void set_print(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    uint64_t seed;
    ((struct input *)state->input)->print = arg;
    if (fc_number_read(arg, UINT64_MAX, &seed) != FC_OK)
        argp_error(state, "--%s must be a seed (a whole number), not '%s'", option->name, arg);
}

static const struct fc_option table[] = {
    {"count", 'c', "N", "Number of seeds (default: 1000)", FC_NUMBER(count, 100000000), .min = 1},
    {"first", 0, "S", "First seed (default: 1)", FC_NUMBER(first, UINT64_MAX / 2)},
    {"for", 0, "SECONDS", "Start no new run after this time; lifts the default --count",
     FC_NUMBER(for_s, 100000000), .min = 1},
    {"jobs", 'j', "N", "Parallel processes (default: one per core)", FC_NUMBER(workers, 1024),
     .min = 1},
    {"keep-going", 0, NULL, "Continue after a failure", FC_FLAG(keep_going)},
    {"print", 0, "S", "Print the scenario of seed S without running it", FC_CALL(set_print)},
    {"store", 0, "memory|lmdb", "Keep replicas in memory (default) or on disk", FC_CALL(set_store)},
    {"json", 0, NULL, "Print a line of JSON with the summary of each seed", FC_FLAG(json)},
    {"quiet", 'q', NULL, "Do not show progress", FC_FLAG(quiet)},
    {0}};
static const char doc[] =
    "Runs small random federations, each generated from a seed: links, workloads, crashes, "
    "partitions, full disks, skewed and jumping clocks, rollbacks to disk snapshots, governance, "
    "joins, dial-only nodes, dying hubs, and dishonest nodes and bootstrap peers. "
    "The protocol's invariants are checked during and after "
    "each run: nothing acknowledged is lost, nothing unsigned is stored, no honest node signs "
    "twice or with a date in the future, "
    "honest nodes converge and know it, replicas are consistent, dial-only nodes keep two "
    "links, one honest bootstrap peer prevents an eclipse, and removed members get nothing new. "
    "The main figures of each run are also recomputed from its raw events.\n"
    "A failure reports what broke, when and where, and the command that reproduces it.\v"
    "Examples:\n"
    "  fedcat-sim check\n"
    "  fedcat-sim check --for 3600 --first 100000\n"
    "  fedcat-sim check --print 17 > seed-17.yaml\n";

static int print_scenario(const char *seed)
{
    struct fc_scenario scenario;
    struct fc_error error;
    struct fc_buf text = {0};
    if (fc_check_scenario(seed, &scenario, &error) != FC_OK) {
        fprintf(stderr, "fedcat-sim: %s\n", error.text);
        return FC_EXIT_FAILED;
    }
    fc_scenario_write(&scenario, &text);
    fwrite(text.data, 1, text.len, stdout);
    fc_buf_finish(&text);
    fc_scenario_finish(&scenario);
    return EXIT_SUCCESS;
}

/* On disk where the scenario can be there: nodes that fork cannot. Returns what the command that
 * repeats it needs. */
static const char *choose_store(const struct input *options, struct fc_scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->dishonest_count; i++)
        if (scenario->dishonest[i].kind == FC_DISHONEST_FORK)
            return "";
    if (options->on_disk)
        scenario->federation.store = FC_STORE_LMDB;
    return options->on_disk ? " --store lmdb" : "";
}

/* In a process of its own. */
static int work(void *ctx, uint32_t job, FILE *out)
{
    const struct input *options = ctx;
    char seed[32], command[128];
    struct fc_scenario scenario;
    struct fc_error error;
    struct fc_buf json = {0};
    struct fc_scratch scratch;
    snprintf(seed, sizeof seed, "%" PRIu64, options->first + job);
    if (fc_check_scenario(seed, &scenario, &error) != FC_OK)
        return FC_EXIT_FAILED;
    snprintf(command, sizeof command, "fedcat-sim run check --seed %s%s", seed,
             choose_store(options, &scenario));
    struct fc_summary *summary = calloc(1, sizeof *summary);
    if (!summary || !fc_cli_make_scratch(&scenario, &scratch)) {
        free(summary);
        fc_scenario_finish(&scenario);
        return FC_EXIT_FAILED;
    }
    struct fc_run_config config = {
        .scenario = &scenario, .command = command, .lmdb_dir = scratch.path};
    enum fc_err err = fc_run(&config, summary, &error);
    fc_scratch_destroy(&scratch);
    if (err == FC_OK)
        fc_summary_write_json(summary, &json);
    else
        fprintf(stderr, "seed %s: %s\n", seed, error.text);
    fwrite(json.data, 1, json.len, out);
    bool passed = err == FC_OK && fc_run_passed(summary);
    fc_buf_finish(&json);
    fc_scenario_finish(&scenario);
    free(summary);
    return passed ? EXIT_SUCCESS : FC_EXIT_FAILED;
}

static void clear_line(struct input *options)
{
    if (options->shown)
        fprintf(stderr, "\r\033[K");
    options->shown = false;
}

static bool done(void *ctx, uint32_t job, struct fc_span said, int status)
{
    struct input *options = ctx;
    struct fc_summary *summary = calloc(1, sizeof *summary);
    bool known = summary && fc_summary_parse(said, summary) == FC_OK;
    if (known && options->json)
        fwrite(said.data, 1, said.len, stdout);
    if (known) {
        options->virtual_s += summary->value[FC_MEASURE_RUN_US] / 1e6;
        options->deltas += summary->value[FC_MEASURE_DELTAS];
        options->events += summary->value[FC_MEASURE_EVENTS];
    }
    if (status != 0) {
        options->failed++;
        clear_line(options);
        if (known)
            fc_cli_print_failure(summary);
        else
            fprintf(stderr,
                    "BROKEN: seed %" PRIu64
                    " ended with %s %d\nto reproduce: fedcat-sim replay check --seed %" PRIu64
                    "%s\n",
                    options->first + job, status < 0 ? "signal" : "status",
                    status < 0 ? -status : status, options->first + job,
                    options->on_disk ? " --store lmdb" : "");
    }
    free(summary);
    return status == 0 || options->keep_going;
}

static void progress(void *ctx, uint32_t told, double elapsed_s)
{
    struct input *options = ctx;
    if (options->quiet || elapsed_s < 2 || elapsed_s - options->shown_s < 0.2 ||
        !isatty(STDERR_FILENO))
        return;
    options->shown_s = elapsed_s;
    options->shown = true;
    double left_s = told ? elapsed_s * (double)(options->count - told) / told : 0;
    if (options->for_s > 0 && (double)options->for_s - elapsed_s < left_s)
        left_s = (double)options->for_s - elapsed_s;
    fprintf(stderr, "\r%u of %" PRIu64 " seeds, %u broken, %.0f s left ", told, options->count,
            options->failed, left_s);
    fflush(stderr);
}

int fc_cmd_check(int argc, char **argv)
{
    struct input options = {.first = 1};
    uint32_t ran = 0;
    struct fc_options syntax = {.doc = doc, .own = table, .input = &options};
    if (fc_options_read(&syntax, argc, argv) != 0)
        return FC_EXIT_USAGE;
    if (options.print)
        return print_scenario(options.print);
    if (options.count == 0)
        options.count = options.for_s > 0 ? 100000000 : 1000;
    struct fc_batch batch = {.count = (uint32_t)options.count,
                             .workers = (uint32_t)options.workers,
                             .for_s = (double)options.for_s,
                             .ctx = &options,
                             .work = work,
                             .done = done,
                             .progress = progress};
    enum fc_err err = fc_batch_run(&batch, &ran);
    clear_line(&options);
    if (err != FC_OK)
        fprintf(stderr, "fedcat-sim: %s\n", fc_err_text(err));
    if (!options.json)
        printf("%u seed%s, %u broken: %.0f deltas and %.1f M events in %.0f virtual seconds\n", ran,
               ran == 1 ? "" : "s", options.failed, options.deltas, options.events / 1e6,
               options.virtual_s);
    return err == FC_OK && options.failed == 0 ? EXIT_SUCCESS : FC_EXIT_FAILED;
}
