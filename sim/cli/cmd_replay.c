#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cli/cli.h"

struct input {
    struct fc_cli_choice choice;
    const char *node;
    double until_s, from_s;
    uint64_t lines; /* printed */
};

static void set_time(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    char *end;
    double value = strtod(arg, &end);
    end += *end == 's';
    if (end == arg || *end != 0 || !(value >= 0 && value < 1e9))
        argp_error(state, "--%s must be a time in seconds, such as 12.5, not '%s'", option->name,
                   arg);
    memcpy((char *)state->input + option->place, &value, sizeof value);
}

static const struct fc_option table[] = {
    {"until", 0, "SECONDS", "Stop at this time (default: the end of the run)", FC_CALL(set_time),
     .place = FC_PLACE(double, until_s)},
    {"from", 0, "SECONDS", "Print from this time on (default: the last two seconds)",
     FC_CALL(set_time), .place = FC_PLACE(double, from_s)},
    {"node", 0, "NAME",
     "Print only lines that mention this node: its name in nodes.csv, or its number",
     FC_TEXT(node)},
    FC_CLI_SCENARIO,
    {0}};
static const char doc[] =
    "Repeats a run up to a given time and prints the messages, log lines and faults that lead up "
    "to it. When a protocol invariant is violated, `run` and `check` print the replay command "
    "for it.\v"
    "Examples:\n"
    "  fedcat-sim replay check --seed 17 --until 12.304\n"
    "  fedcat-sim replay churn --small --seed 3 --until 30 --from 20 --node n7\n";

static void print_line(void *ctx, const char *text)
{
    struct input *options = ctx;
    if (strtod(text, NULL) < options->from_s)
        return;
    puts(text);
    options->lines++;
}

static int play(struct input *options, const struct fc_scenario *scenario)
{
    int status;
    if (options->until_s > 0 && options->from_s >= options->until_s) {
        fprintf(stderr, "fedcat-sim: --from %g is not before --until %g\n", options->from_s,
                options->until_s);
        return FC_EXIT_USAGE;
    }
    double end_s = options->until_s > 0 ? options->until_s : (double)scenario->run_us / 1e6;
    if (options->from_s < 0)
        options->from_s = end_s > 2 ? end_s - 2 : 0;
    struct fc_run_config config = {.scenario = scenario,
                                   .until_us = (uint64_t)(options->until_s * 1e6 + 0.5),
                                   .log = true,
                                   .node = options->node,
                                   .line = print_line,
                                   .ctx = options};
    struct fc_summary *summary = fc_cli_play(config, false, &status);
    if (!summary)
        return status;
    if (summary->failure[0] != 0)
        fprintf(stderr, "BROKEN at %s\n", summary->failure);
    else if (options->lines == 0)
        fprintf(stderr, "fedcat-sim: nothing happened from %g s on%s%s\n", options->from_s,
                options->node ? " that mentions " : "", options->node ? options->node : "");
    status = summary->failure[0] == 0 ? EXIT_SUCCESS : FC_EXIT_FAILED;
    free(summary);
    return status;
}

int fc_cmd_replay(int argc, char **argv)
{
    struct input options = {.from_s = -1};
    struct fc_scenario scenario;
    struct fc_options syntax = {"SCENARIO", doc, table, .input = &options};
    if (!fc_cli_parse_choice(syntax, &options.choice, argc, argv))
        return FC_EXIT_USAGE;
    int status = fc_cli_open(&options.choice, &scenario);
    if (status == 0) {
        status = play(&options, &scenario);
        fc_scenario_finish(&scenario);
    }
    fc_cli_choice_finish(&options.choice);
    return status;
}
