#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cli/figure_options.h"
#include "sim/cli/sweep_runner.h"
#include "sim/sweep/ranges.h"

struct input {
    struct fc_cli_choice choice;
    struct fc_sweep sweep;
    struct fc_sweep_options options;
    struct fc_figure_spec figure;
};

static const char doc[] =
    "Runs a scenario for every combination of values and seeds, each run in its own process, on "
    "all cores. Prints the means over the seeds with their 95 % confidence intervals.\v"
    "Examples:\n"
    "  fedcat-sim sweep first-run --vary federation.active=3,5,7 --seeds 1..10\n"
    "  fedcat-sim sweep churn --small --vary federation.spread=plumtree,flood \\\n"
    "      --vary links.loss=0%,1%,5% --seeds 1..20 --output loss.jsonl \\\n"
    "      --resume --measure latency_p99_us --figure loss.svg\n"
    "  fedcat-sim report loss.jsonl --output loss.html\n"
    "On a Slurm cluster, joining the results afterwards:\n"
    "  #SBATCH --array=1-16\n"
    "  N=$SLURM_ARRAY_TASK_ID\n"
    "  fedcat-sim sweep churn --seeds 1..64 --shard $N/16 --resume -o part-$N.jsonl\n"
    "  cat part-*.jsonl > all.jsonl\n"
    "With GNU parallel:\n"
    "  parallel fedcat-sim sweep churn -j1 --shard {}/4 -o p{}.jsonl ::: 1 2 3 4\n";

static void add_value(struct fc_sweep_key *key, struct fc_span value, const char *arg,
                      struct argp_state *state)
{
    if (key->count == FC_SWEEP_VALUES_MAX)
        argp_error(state, "--vary %s has more than %d values", key->name, FC_SWEEP_VALUES_MAX);
    if (strlen(key->name) + 1 + value.len >= FC_SCENARIO_TEXT_MAX)
        argp_error(state, "--vary %s: a key and its value may have at most %d bytes", key->name,
                   FC_SCENARIO_TEXT_MAX - 2);
    const char *text = key->values[key->count++] = strndup((const char *)value.data, value.len);
    if (!text)
        exit(FC_EXIT_FAILED);
    if (value.len > 1 && text[0] == '0' && strspn(text, "0123456789") == value.len)
        argp_error(state,
                   "--vary %s: '%s' begins with a zero; commas separate values, so write "
                   "numbers in digits only",
                   arg, text);
}

static void add_vary(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct fc_sweep *sweep = &((struct input *)state->input)->sweep;
    const char *list = strchr(arg, '=');
    struct fc_span value;
    if (!list || list == arg || sweep->key_count == FC_SWEEP_KEYS_MAX) {
        argp_error(state, "--%s takes KEY=V1,V2,... and may be given %d times, not '%s'",
                   option->name, FC_SWEEP_KEYS_MAX, arg);
        return;
    }
    struct fc_sweep_key *key = &sweep->keys[sweep->key_count++];
    key->name = strndup(arg, (size_t)(list++ - arg));
    if (!key->name)
        exit(FC_EXIT_FAILED);
    while (fc_scenario_next_value(&list, &value))
        add_value(key, value, arg, state);
    if (key->count == 0)
        argp_error(state, "--vary %s has no values", arg);
}

static bool is_seed(const char *assignment)
{
    return strcspn(assignment, "= ") == 4 && strncmp(assignment, "seed", 4) == 0;
}

/* Seeds may be specified in one way only, since the others would be ignored. */
static void check_seeds(struct argp_state *state)
{
    struct input *input = state->input;
    struct fc_sweep *sweep = &input->sweep;
    const char *seed = input->choice.seed;
    for (uint32_t i = 0; i < input->choice.set_count; i++)
        if (is_seed(input->choice.sets[i]))
            argp_error(state, "specify the seeds of a sweep with --seeds, not --set seed");
    for (uint32_t i = 0; i < sweep->key_count; i++)
        if (is_seed(sweep->keys[i].name))
            argp_error(state, "specify the seeds of a sweep with --seeds, not --vary seed");
    if (seed && sweep->seeds)
        argp_error(state, "--seed and --seeds conflict; keep one of them");
    if (!sweep->seeds)
        sweep->seeds = fc_cli_seeds(seed ? seed : "1..5", &sweep->seed_count);
    if (!sweep->seeds)
        exit(FC_EXIT_USAGE);
}

static void check_varied(struct argp_state *state, const char *option, const char *key)
{
    const struct fc_sweep *sweep = &((const struct input *)state->input)->sweep;
    for (uint32_t i = 0; key && i < sweep->key_count; i++)
        if (strcmp(sweep->keys[i].name, key) == 0)
            return;
    if (key)
        argp_error(state, "%s %s: this key is not in a --vary", option, key);
}

/* Before the runs, which may take hours. */
static void check_figure(struct argp_state *state)
{
    const struct input *input = state->input;
    const struct fc_figure_spec *figure = &input->figure;
    if (!figure->path) {
        if (figure->measure_count + figure->series_count + figure->where_count > 0 || figure->x ||
            figure->x_scale || figure->y_scale || figure->x_label || figure->y_label ||
            figure->title)
            argp_error(state, "--measure, --x and the other options for figures need --figure");
        return;
    }
    if (!input->options.paths.rows || input->options.csv)
        argp_error(state, "--figure needs --output FILE, without --csv");
    if (input->sweep.shards > 1)
        argp_error(state,
                   "--figure needs the whole sweep; join the shards with `fedcat-sim figure`");
    check_varied(state, "--x", figure->x);
    for (uint32_t i = 0; i < figure->series_count; i++)
        check_varied(state, "--series", figure->series[i]);
    if (!fc_figure_check(figure))
        exit(FC_EXIT_USAGE);
}

static void check_options(struct argp_state *state)
{
    const struct input *input = state->input;
    const struct fc_sweep_options *options = &input->options;
    const struct fc_sweep_paths *paths = &options->paths;
    check_seeds(state);
    check_figure(state);
    if (options->resume && (!paths->rows || options->csv))
        argp_error(state, "--resume needs --output FILE, without --csv; `fedcat-sim report FILE "
                          "--csv` converts the result");
    if (paths->rows && paths->per_node && strcmp(paths->rows, paths->per_node) == 0)
        argp_error(state, "--output and --per-node must be different files");
    uint32_t settings = input->choice.set_count + input->sweep.key_count +
                        (input->choice.nodes != NULL) + (input->choice.store != NULL);
    if (input->sweep.key_count > 0 && settings > FC_SUMMARY_SETS_MAX)
        argp_error(state,
                   "a summary records at most %d settings, so runs could not be told apart; move "
                   "some --set options into the scenario file",
                   FC_SUMMARY_SETS_MAX);
}

static void set_shard(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct fc_sweep *sweep = &((struct input *)state->input)->sweep;
    int end = 0; /* nine digits, which fit */
    if (sscanf(arg, "%9u/%9u%n", &sweep->shard, &sweep->shards, &end) != 2 || arg[end] != 0 ||
        sweep->shard < 1 || sweep->shard > sweep->shards)
        argp_error(state, "--%s takes I/N with I from 1 to N, not '%s'", option->name, arg);
}

static void set_seeds(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct fc_sweep *sweep = &((struct input *)state->input)->sweep;
    (void)option;
    free(sweep->seeds);
    sweep->seeds = fc_cli_seeds(arg, &sweep->seed_count);
    if (!sweep->seeds)
        exit(FC_EXIT_USAGE);
}

static const struct fc_option table[] = {
    {"vary", 0, "KEY=V1,V2,...",
     "Values for a scenario key, or ranges such as 1..5 and 0%..20%:5%; repeat --vary for all "
     "combinations",
     FC_CALL(add_vary)},
    {"seeds", 0, "A..B", "Seeds for each combination: 1..10 or 1,5,9 (default: 1..5)",
     FC_CALL(set_seeds)},
    {"shard", 0, "I/N",
     "Do only every N-th run, starting with run I (1 to N), to share a sweep among machines. "
     "Join the outputs with cat; only the first has the CSV header",
     FC_CALL(set_shard)},
    {"jobs", 'j', "N", "Parallel processes (default: one per core)",
     FC_NUMBER(options.workers, 1024), .min = 1},
    {"output", 'o', "FILE", "Write the summaries as JSON lines, for `report`, `figure` and `pack`",
     FC_TEXT(options.paths.rows)},
    {"csv", 0, NULL, "Write the summaries as CSV, to standard output or FILE",
     FC_FLAG(options.csv)},
    {"per-node", 0, "FILE", "Write a CSV table with a row for each node of each run",
     FC_TEXT(options.paths.per_node)},
    {"results", 0, "DIR", "Write all result files of each run to DIR/run-N",
     FC_TEXT(options.paths.results)},
    {"resume", 0, NULL,
     "Keep the runs that the output already has, and do only the others; --seeds may add more",
     FC_FLAG(options.resume)},
    {"quiet", 'q', NULL, "Do not show progress or the table", FC_FLAG(options.quiet)},
    {"figure", 0, "FILE", "Plot the results as SVG, like `fedcat-sim figure`",
     FC_TEXT(figure.path)},
    FC_CLI_FIGURE_OPTIONS,
    FC_CLI_SCENARIO,
    {0}};

static int run_sweep(struct input *input)
{
    bool complete;
    if (!fc_sweep_expand_ranges(&input->sweep) || !fc_sweep_plan(&input->sweep))
        return FC_EXIT_USAGE;
    int status = fc_sweep_execute(&input->sweep, &input->choice, &input->options, &complete);
    input->figure.after_sweep = true;
    if (complete && input->figure.path &&
        !fc_figure_write(&input->figure, &input->options.paths.rows, 1))
        return FC_EXIT_FAILED;
    return status;
}

int fc_cmd_sweep(int argc, char **argv)
{
    struct input *input = calloc(1, sizeof *input);
    if (!input)
        return FC_EXIT_FAILED;
    struct fc_options syntax = {"SCENARIO", doc, table, .input = input, .check = check_options};
    int status = fc_cli_parse_choice(syntax, &input->choice, argc, argv)
                     ? fc_cli_open(&input->choice, &input->sweep.base)
                     : FC_EXIT_USAGE;
    if (status == 0)
        status = run_sweep(input);
    fc_sweep_finish(&input->sweep);
    fc_cli_choice_finish(&input->choice);
    free(input);
    return status;
}
