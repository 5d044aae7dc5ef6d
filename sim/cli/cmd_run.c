#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cli/cli.h"

struct input {
    struct fc_cli_choice choice;
    const char *out, *events;
    bool json, quiet, trace;
};

static const struct fc_option table[] = {
    {"output", 'o', "DIR",
     "Write the summary, deltas, series, nodes and links to DIR as CSV and JSON, for "
     "`fedcat-sim report DIR` or your own tools",
     FC_TEXT(out)},
    {"events", 0, "FILE", "Write each event as a line of JSON", FC_TEXT(events)},
    {"json", 0, NULL, "Print the summary as one JSON object", FC_FLAG(json)},
    {"trace", 0, NULL, "Print every message and log line", FC_FLAG(trace)},
    {"quiet", 'q', NULL, "Do not show progress", FC_FLAG(quiet)},
    FC_CLI_SCENARIO,
    {0}};
static const char doc[] =
    "Runs a scenario: a name from `fedcat-sim list`, or a file (a path that contains / or ends in "
    ".yaml). The nodes run the daemon's own code on a virtual network and clock. The same "
    "scenario and seed always give the same run and trace hash.\n"
    "Exit status: 0 if all protocol invariants held and all expectations were met; 1 if not; 2 if "
    "the command line or the scenario is invalid.\v"
    "Examples:\n"
    "  fedcat-sim run first-run\n"
    "  fedcat-sim run churn --nodes 200 --seed 7 --output churn/\n"
    "  fedcat-sim run first-run --set links.loss='5 %' --set run.for=1h\n"
    "  fedcat-sim run first-run --nodes 3 --trace | less\n"
    "  fedcat-sim run ./mine.yaml --json | jq .measures.delivery\n";

static void print_line(void *ctx, const char *text)
{
    (void)ctx;
    puts(text);
}

/* Before the run, which may take an hour. */
static bool can_write(const struct input *options)
{
    if (!options->out || fc_results_prepare(options->out) == FC_OK)
        return true;
    fprintf(stderr, "fedcat-sim: %s: %s\n", options->out, strerror(errno));
    return false;
}

static int play(const struct input *options, const struct fc_scenario *scenario)
{
    struct fc_summary_set sets[FC_SUMMARY_SETS_MAX];
    struct fc_buf command = {0}, json = {0};
    int status;
    fc_cli_command("run", &options->choice, scenario, &command);
    struct fc_run_config config = {.scenario = scenario,
                                   .out_dir = options->out,
                                   .events_path = options->events,
                                   .command = (const char *)command.data,
                                   .log = options->trace,
                                   .line = options->trace ? print_line : NULL,
                                   .sets = sets,
                                   .set_count = fc_cli_sets(&options->choice, sets)};
    struct fc_summary *summary = fc_cli_play(config, !options->quiet && !options->trace, &status);
    if (summary) {
        if (options->json) {
            fc_summary_write_json(summary, &json);
            fwrite(json.data, 1, json.len, stdout);
        } else {
            fc_cli_print_summary(summary, scenario);
        }
        fc_cli_print_failure(summary);
        status = fc_run_passed(summary) ? EXIT_SUCCESS : FC_EXIT_FAILED;
    }
    fc_buf_finish(&command);
    fc_buf_finish(&json);
    free(summary);
    return status;
}

int fc_cmd_run(int argc, char **argv)
{
    struct input options = {0};
    struct fc_scenario scenario;
    struct fc_options syntax = {"SCENARIO", doc, table, .input = &options};
    if (!fc_cli_parse_choice(syntax, &options.choice, argc, argv))
        return FC_EXIT_USAGE;
    int status = fc_cli_open(&options.choice, &scenario);
    if (status == 0) {
        status = can_write(&options) ? play(&options, &scenario) : FC_EXIT_FAILED;
        fc_scenario_finish(&scenario);
    }
    fc_cli_choice_finish(&options.choice);
    return status;
}
