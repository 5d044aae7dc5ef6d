/* Code shared by the commands of fedcat-sim: scenario options, progress and result output. */
#ifndef FC_SIM_CLI_H
#define FC_SIM_CLI_H

#include "sim/cli/commands.h"
#include "sim/cli/scratch.h"
#include "sim/run/run.h"
#include "store/util/config/option.h"

enum { FC_EXIT_FAILED = 1, FC_EXIT_USAGE = 2 };

/* Runs the command that argv[1] names, or prints the help. `commands` ends with {0}. */
struct fc_cli_command {
    const char *name, *summary;
    int (*run)(int argc, char **argv);
};
int fc_cli_dispatch(const char *program, const char *about, const char *examples,
                    const struct fc_cli_command *commands, int argc, char **argv);

/* The scenario that the command line selects, and the changes to it. Zero it first. */
struct fc_cli_choice {
    const char *name;  /* a scenario, or a file */
    const char **sets; /* key=value, in their order; borrowed from argv */
    uint32_t set_count;
    const char *nodes, *seed, *store; /* short for --set; NULL: as the scenario says */
    bool small;
};
/* The SCENARIO row for the option table of a `struct input` that has a `choice`. */
#define FC_CLI_SCENARIO                                                                            \
    FC_ARGUMENT(choice.name, "missing scenario; `fedcat-sim list` shows the built-in ones")
/* Parses a command line that has the scenario options besides the command's own. */
bool fc_cli_parse_choice(struct fc_options options, struct fc_cli_choice *choice, int argc,
                         char **argv);
void fc_cli_choice_finish(struct fc_cli_choice *choice);
/* Opens and changes the scenario; on failure says why on stderr and returns an exit status, else 0.
 */
int fc_cli_open(const struct fc_cli_choice *choice, struct fc_scenario *scenario);
/* The exit status for a run that could not be played: the machine's fault, or the scenario's. */
int fc_cli_status(enum fc_err err);
/* The values that were given, for the summary; how many. */
uint32_t fc_cli_sets(const struct fc_cli_choice *choice,
                     struct fc_summary_set sets[FC_SUMMARY_SETS_MAX]);
/* "fedcat-sim VERB NAME --seed S ...": what repeats the run. Appends a NUL. */
void fc_cli_command(const char *verb, const struct fc_cli_choice *choice,
                    const struct fc_scenario *scenario, struct fc_buf *out);

/* Plays a run, and returns its summary for the caller to free; NULL, with a message, if it cannot
 * be played. `*status` is the exit status unless the run passed. `show_progress` uses `config.ctx`,
 * and has no effect unless stderr is a terminal. */
struct fc_summary *fc_cli_play(struct fc_run_config config, bool show_progress, int *status);

/* The result for people. */
void fc_cli_print_summary(const struct fc_summary *summary, const struct fc_scenario *scenario);
/* Prints to stderr the warnings, a violated invariant and the command that reproduces it. */
void fc_cli_print_failure(const struct fc_summary *summary);
/* "1..10", "1,5,9" or "7": seeds, ascending as written. NULL with a line on stderr; `*count` of
 * them, the caller's to free. */
uint64_t *fc_cli_seeds(const char *text, uint32_t *count);

/* Where LMDB replicas go, for a scenario that has them; else none. False, with a line on stderr: it
 * cannot be made. */
bool fc_cli_make_scratch(const struct fc_scenario *scenario, struct fc_scratch *scratch);

#endif
