#include "sim/cli/cli.h"

#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "sim/cli/batch.h"
#include "sim/results/wording.h"
#include "sim/run/check.h"
#include "sim/scenario/text.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/list.h"

int fc_cli_dispatch(const char *program, const char *about, const char *examples,
                    const struct fc_cli_command *commands, int argc, char **argv)
{
    const char *word = argc > 1 ? argv[1] : "";
    for (const struct fc_cli_command *command = commands; command->name; command++)
        if (strcmp(word, command->name) == 0) {
            char title[64]; /* argp's name for the program */
            snprintf(title, sizeof title, "%s %s", program, word);
            argv[1] = title;
            return command->run(argc - 1, argv + 1);
        }
    bool help = strcmp(word, "--help") == 0 || strcmp(word, "help") == 0 ||
                strcmp(word, "-h") == 0 || strcmp(word, "-?") == 0;
    FILE *out = help ? stdout : stderr;
    if (!help && argc > 1)
        fprintf(out, "%s: unknown command '%s'\n\n", program, word);
    fprintf(out, "Usage: %s COMMAND [OPTION...]\n%s\n\n", program, about);
    for (; commands->name; commands++)
        fprintf(out, "  %-10s %s\n", commands->name, commands->summary);
    fprintf(out, "\nRun `%s COMMAND --help` for details. Examples:\n%s", program, examples);
    return help ? EXIT_SUCCESS : FC_EXIT_USAGE;
}

/* -- which scenario --------------------------------------------------------------------------- */

static void add_set(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct fc_cli_choice *choice = state->input;
    if (!fc_list_room_of(choice->sets, choice->set_count))
        argp_failure(state, FC_EXIT_FAILED, ENOMEM, "--%s", option->name);
    choice->sets[choice->set_count++] = arg;
}

bool fc_cli_parse_choice(struct fc_options options, struct fc_cli_choice *choice, int argc,
                         char **argv)
{
    struct input {
        struct fc_cli_choice choice;
    };
    static const struct fc_option table[] = {
        {"nodes", 'n', "N", "Short for --set federation.nodes=N", FC_TEXT(choice.nodes)},
        {"seed", 's', "S", "Short for --set seed=S, which determines all random choices",
         FC_TEXT(choice.seed)},
        {"store", 0, "memory|lmdb", "Short for --set federation.store=...", FC_TEXT(choice.store)},
        {"set", 0, "KEY=VALUE",
         "Override a scenario value (see `fedcat-sim list --keys`); may be repeated",
         FC_CALL(add_set)},
        {"small", 0, NULL, "Use the scenario's small variant, which runs in seconds",
         FC_FLAG(choice.small)},
        {0}};
    options.common = table;
    options.common_title = "Scenario options:";
    options.common_input = choice;
    return fc_options_read(&options, argc, argv) == 0;
}

void fc_cli_choice_finish(struct fc_cli_choice *choice)
{
    free(choice->sets);
}

static enum fc_err set_short(struct fc_scenario *scenario, const char *key, const char *value,
                             struct fc_error *error)
{
    char text[FC_SCENARIO_TEXT_MAX];
    if (!value)
        return FC_OK;
    snprintf(text, sizeof text, "%s=%s", key, value);
    return fc_scenario_set(scenario, text, error);
}

int fc_cli_open(const struct fc_cli_choice *choice, struct fc_scenario *scenario)
{
    struct fc_error error = {0};
    bool is_check = strcmp(choice->name, "check") == 0;
    enum fc_err err = is_check ? fc_check_scenario(choice->seed, scenario, &error)
                               : fc_scenario_open(choice->name, scenario, &error);
    if (err != FC_OK) {
        fprintf(stderr, "fedcat-sim: %s\n", error.text[0] ? error.text : fc_err_text(err));
        return FC_EXIT_USAGE;
    }
    if (choice->small)
        err = fc_scenario_set_small(scenario, &error);
    if (err == FC_OK)
        err = set_short(scenario, "federation.nodes", choice->nodes, &error);
    if (err == FC_OK)
        err = set_short(scenario, "seed", choice->seed, &error);
    if (err == FC_OK)
        err = set_short(scenario, "federation.store", choice->store, &error);
    for (uint32_t i = 0; i < choice->set_count && err == FC_OK; i++)
        err = fc_scenario_set(scenario, choice->sets[i], &error);
    if (err == FC_OK)
        err = fc_scenario_check(scenario, &error);
    if (err == FC_OK)
        return 0;
    fprintf(stderr, "fedcat-sim: %s\n", error.text[0] ? error.text : fc_err_text(err));
    fc_scenario_finish(scenario);
    return FC_EXIT_USAGE;
}

int fc_cli_status(enum fc_err err)
{
    bool here = err == FC_E_NOMEM || err == FC_E_IO || err == FC_E_FULL || err == FC_E_AGAIN;
    return here ? FC_EXIT_FAILED : FC_EXIT_USAGE;
}

_Static_assert((int)FC_SUMMARY_SET_MAX >= (int)FC_SCENARIO_TEXT_MAX, "no setting is cut");

static void note_set(struct fc_summary_set *set, const char *key, size_t key_len, const char *value)
{
    snprintf(set->key, sizeof set->key, "%.*s", (int)key_len, key);
    fc_text_fit(value, set->value, sizeof set->value);
}

uint32_t fc_cli_sets(const struct fc_cli_choice *choice,
                     struct fc_summary_set sets[FC_SUMMARY_SETS_MAX])
{
    static const char nodes[] = "federation.nodes", store[] = "federation.store";
    uint32_t count = 0;
    if (choice->nodes)
        note_set(&sets[count++], nodes, strlen(nodes), choice->nodes);
    if (choice->store)
        note_set(&sets[count++], store, strlen(store), choice->store);
    for (uint32_t i = 0; i < choice->set_count && count < FC_SUMMARY_SETS_MAX; i++) {
        size_t len = strcspn(choice->sets[i], "=");
        note_set(&sets[count++], choice->sets[i], len,
                 choice->sets[i] + len + (choice->sets[i][len] == '='));
    }
    return count;
}

/* In single quotes where a shell would see more in it. */
static void append_word(struct fc_buf *out, const char *word)
{
    bool plain = word[0] != 0 && word[strspn(word, FC_ASCII_ALNUM "_-./=:,%+")] == 0;
    fc_buf_text(out, plain ? " " : " '");
    for (const char *at = word; *at; at++)
        if (*at == '\'')
            fc_buf_text(out, "'\\''");
        else
            fc_buf_append(out, at, 1);
    fc_buf_text(out, plain ? "" : "'");
}

void fc_cli_command(const char *verb, const struct fc_cli_choice *choice,
                    const struct fc_scenario *scenario, struct fc_buf *out)
{
    fc_buf_format(out, "fedcat-sim %s", verb);
    append_word(out, choice->name);
    fc_buf_format(out, "%s --seed %" PRIu64, choice->small ? " --small" : "", scenario->seed);
    if (choice->nodes) {
        fc_buf_text(out, " --nodes");
        append_word(out, choice->nodes);
    }
    if (choice->store) {
        fc_buf_text(out, " --store");
        append_word(out, choice->store);
    }
    for (uint32_t i = 0; i < choice->set_count; i++) {
        fc_buf_text(out, " --set");
        append_word(out, choice->sets[i]);
    }
    fc_buf_append(out, "", 1);
}

/* -- running ---------------------------------------------------------------------------------- */

/* A line on stderr that is written over as the run goes on. */
struct meter {
    double started_s, shown_s; /* 0: not shown yet */
};

static void show_meter(void *ctx, const struct fc_run_progress *progress)
{
    struct meter *meter = ctx;
    double at_s = fc_batch_now_s();
    if (at_s - meter->started_s < 2 || at_s - meter->shown_s < 0.2)
        return;
    meter->shown_s = at_s;
    double done = progress->end_us ? (double)progress->now_us / (double)progress->end_us : 1;
    double left_s = done > 0 ? (at_s - meter->started_s) * (1 - done) / done : 0;
    fprintf(stderr,
            "\r%s %5.1f %%  %.1f of %.1f s, %" PRIu64 " deltas, %.1f M events, %.0f s left ",
            progress->settling ? "settling" : "running ", 100 * done,
            (double)progress->now_us / 1e6, (double)progress->end_us / 1e6, progress->published,
            (double)progress->events / 1e6, left_s);
    fflush(stderr);
}

struct fc_summary *fc_cli_play(struct fc_run_config config, bool show_progress, int *status)
{
    struct fc_error error;
    struct fc_scratch scratch;
    struct fc_summary *summary = calloc(1, sizeof *summary);
    *status = FC_EXIT_FAILED;
    if (!summary || !fc_cli_make_scratch(config.scenario, &scratch)) {
        free(summary);
        return NULL;
    }
    struct meter meter = {.started_s = fc_batch_now_s()};
    if (show_progress && isatty(STDERR_FILENO)) {
        config.progress = show_meter;
        config.ctx = &meter;
    }
    config.lmdb_dir = scratch.path;
    enum fc_err err = fc_run(&config, summary, &error);
    fc_scratch_destroy(&scratch);
    if (meter.shown_s > 0)
        fprintf(stderr, "\r\033[K");
    if (err == FC_OK)
        return summary;
    fprintf(stderr, "fedcat-sim: %s\n", error.text);
    *status = fc_cli_status(err);
    free(summary);
    return NULL;
}

/* -- results ---------------------------------------------------------------------------------- */

static void print_as(const struct fc_summary *summary, const char *label, enum fc_measure measure,
                     const char *unit)
{
    char text[FC_WORDING_MAX];
    fc_wording_value(unit, summary->value[measure], text);
    if (!isnan(summary->value[measure]))
        printf("  %-36s %s\n", label, text);
}

static void print_value(const struct fc_summary *summary, const char *label,
                        enum fc_measure measure)
{
    print_as(summary, label, measure, fc_measure_info(measure)->unit);
}

static void print_dissemination(const struct fc_summary *summary)
{
    print_as(summary, "delivered", FC_MEASURE_DELIVERY, "share");
    print_value(summary, "latency to a node, median", FC_MEASURE_LATENCY_P50_US);
    print_value(summary, "                   99th percentile", FC_MEASURE_LATENCY_P99_US);
    print_value(summary, "latency to the last, 99th percentile", FC_MEASURE_LAST_P99_US);
    print_value(summary, "  / direct to the farthest", FC_MEASURE_LAST_RATIO_P99);
    print_value(summary, "message redundancy", FC_MEASURE_RMR);
    print_value(summary, "last delivery hop, mean", FC_MEASURE_LDH_MEAN);
    print_value(summary, "control messages per delta", FC_MEASURE_CONTROL);
    print_value(summary, "bytes / minimum possible", FC_MEASURE_BYTES_RATIO);
    double early = summary->value[FC_MEASURE_STARTUP_DELTAS];
    if (early > 0 && early < summary->value[FC_MEASURE_DELTAS]) {
        print_value(summary, "start-up", FC_MEASURE_STARTUP_US);
        print_value(summary, "  its deltas, left out of latencies", FC_MEASURE_STARTUP_DELTAS);
    }
}

static void print_rest(const struct fc_summary *summary)
{
    print_as(summary, "bytes that cross a border", FC_MEASURE_CROSS_BORDER, "share");
    print_as(summary, "peak load of the busiest edge", FC_MEASURE_EDGE_UTILIZATION_PEAK, "share");
    print_value(summary, "links per node, mean", FC_MEASURE_DEGREE_MEAN);
    print_value(summary, "hops between two nodes, mean", FC_MEASURE_PATH_MEAN);
    print_value(summary, "clustering", FC_MEASURE_CLUSTERING);
    print_value(summary, "converged after a fault, at most", FC_MEASURE_CONVERGE_MAX_US);
    print_value(summary, "bytes to recover / missing", FC_MEASURE_HEAL_RATIO);
    print_value(summary, "a decision to every node, maximum", FC_MEASURE_DECISION_MAX_US);
    print_as(summary, "copies of feeds that are up to date", FC_MEASURE_FRESHNESS, "share");
    print_value(summary, "  oldest copy in any sample", FC_MEASURE_AGE_MAX_US);
    print_value(summary, "    within its feed's country", FC_MEASURE_AGE_DOMESTIC_MAX_US);
    print_value(summary, "catch-up of a node, mean", FC_MEASURE_CATCH_UP_MEAN_US);
    print_value(summary, "  maximum", FC_MEASURE_CATCH_UP_MAX_US);
    print_value(summary, "  bytes received, mean", FC_MEASURE_CATCH_UP_BYTES);
    print_value(summary, "newcomers", FC_MEASURE_NEWCOMERS);
    print_value(summary, "  eclipsed", FC_MEASURE_ECLIPSED);
    print_as(summary, "    share of those judged", FC_MEASURE_ECLIPSED_SHARE, "share");
    print_value(summary, "    despite an honest peer", FC_MEASURE_ECLIPSED_WITH_HONEST);
    print_value(summary, "  time to an honest head, mean", FC_MEASURE_FIRST_HEAD_MEAN_US);
    print_value(summary, "events", FC_MEASURE_EVENTS);
    print_as(summary, "events per second, wall clock", FC_MEASURE_EVENTS_PER_S, "");
    print_value(summary, "memory per node", FC_MEASURE_RSS_PER_NODE);
    print_value(summary, "store per node", FC_MEASURE_STORE_BYTES);
    print_value(summary, "rows per replica", FC_MEASURE_ROWS);
    print_value(summary, "  / at the run's midpoint", FC_MEASURE_ROWS_GROWTH);
    print_value(summary, "wall-clock time", FC_MEASURE_WALL_US);
    print_value(summary, "  CPU time", FC_MEASURE_CPU_US);
}

static void print_expectations(const struct fc_summary *summary)
{
    for (uint32_t i = 0; i < summary->expect_count; i++) {
        const struct fc_summary_expect *expect = &summary->expects[i];
        char label[64], limit[FC_WORDING_MAX], value[FC_WORDING_MAX];
        snprintf(label, sizeof label, "expected %.40s", expect->name);
        fc_wording_value(expect->unit, expect->limit, limit);
        fc_wording_expect(summary, expect, value);
        const char *met = isnan(expect->value) ? "   not checked" : "";
        printf("  %-36s %s %s, actual: %s%s\n", label, expect->at_least ? "at least" : "at most",
               limit, value, expect->met ? met : "   NOT MET");
    }
}

void fc_cli_print_summary(const struct fc_summary *summary, const struct fc_scenario *scenario)
{
    const struct fc_federation_spec *federation = &scenario->federation;
    double count = federation->nodes ? federation->nodes : summary->value[FC_MEASURE_NODES];
    char deltas[FC_WORDING_MAX], nodes[FC_WORDING_MAX];
    fc_wording_value("", summary->value[FC_MEASURE_DELTAS], deltas);
    fc_wording_value("", count, nodes); /* of a file, where it says how many */
    printf("%s: %s\n", summary->name, summary->about);
    printf("  %s node%s, %s view, %s, seed %" PRIu64 ", %s delta%s measured over %.1f s\n", nodes,
           count == 1 ? "" : "s", federation->view, federation->spread, summary->seed, deltas,
           summary->value[FC_MEASURE_DELTAS] == 1 ? "" : "s",
           summary->value[FC_MEASURE_RUN_US] / 1e6);
    print_dissemination(summary);
    print_rest(summary);
    for (uint32_t i = 0; i < summary->counter_count; i++) {
        char value[FC_WORDING_MAX];
        fc_wording_value("", summary->counters[i].value, value);
        printf("  %-36s %s\n", summary->counters[i].name, value);
    }
    fc_summary_print_classes(summary, stdout);
    print_expectations(summary);
    printf("  %-36s %.16s\n", "trace hash", summary->trace);
}

void fc_cli_print_failure(const struct fc_summary *summary)
{
    const char *rest = strstr(summary->command, " run ");
    (void)fflush(stdout); /* so that both streams stay in order in one file */
    fc_warnings_print(&summary->warnings, stderr);
    if (summary->failure[0] == 0)
        return;
    fprintf(stderr, "BROKEN at %s\n", summary->failure);
    if (rest)
        fprintf(stderr, "to reproduce: fedcat-sim replay %s --until %.6f\n", rest + 5,
                strtod(summary->failure, NULL));
}

/* A seed with blanks around it, and on behind it. */
static bool read_seed(const char **text, uint64_t *seed)
{
    char *end = NULL;
    const char *at = *text + strspn(*text, " ");
    if (*at < '0' || *at > '9')
        return false;
    errno = 0;
    *seed = strtoull(at, &end, 10);
    *text = end + strspn(end, " ");
    return errno != ERANGE;
}

/* "1,5,9", or one; NULL when it is none. */
static uint64_t *seed_list(const char *text, uint32_t *count)
{
    uint64_t *seeds = calloc(strlen(text) / 2 + 1, sizeof *seeds);
    for (*count = 0; seeds && read_seed(&text, &seeds[*count]); text++) {
        uint32_t first = 0;
        while (seeds[first] != seeds[*count])
            first++;
        if (first == *count)
            (*count)++;
        else
            fprintf(stderr, "fedcat-sim: warning: seed %llu is listed twice, and counts once\n",
                    (unsigned long long)seeds[first]);
        if (*text == 0)
            return seeds;
        if (*text != ',')
            break;
    }
    free(seeds);
    return NULL;
}

uint64_t *fc_cli_seeds(const char *text, uint32_t *count)
{
    enum { SEEDS_MAX = 1000000 };
    const char *at = text;
    uint64_t first, last, *seeds = NULL;
    if (!read_seed(&at, &first) || strncmp(at, "..", 2) != 0) {
        seeds = seed_list(text, count);
    } else {
        at += 2;
        if (read_seed(&at, &last) && *at == 0 && first <= last && last - first < SEEDS_MAX)
            seeds = calloc(last - first + 1, sizeof *seeds);
        for (*count = 0; seeds && *count <= last - first; (*count)++)
            seeds[*count] = first + *count;
    }
    if (!seeds)
        fprintf(
            stderr,
            "fedcat-sim: seeds must be a range (1..10) or a list (1,5,9) of at most a million\n");
    return seeds;
}

bool fc_cli_make_scratch(const struct fc_scenario *scenario, struct fc_scratch *scratch)
{
    *scratch = (struct fc_scratch){0};
    enum fc_err err =
        scenario->federation.store == FC_STORE_LMDB ? fc_scratch_create(scratch) : FC_OK;
    if (err != FC_OK)
        fprintf(stderr, "fedcat-sim: cannot create a directory for LMDB in %s: %s\n",
                getenv("TMPDIR") ? getenv("TMPDIR") : "/tmp",
                err == FC_E_IO ? strerror(errno) : fc_err_text(err));
    return err == FC_OK;
}
