#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/cli/cli.h"
#include "store/util/crypto.h"

/* What jemalloc(3) looks for: a million small rows, read here and there by one thread, are found
 * sooner in large pages, and are all given back at the end. */
extern const char *malloc_conf;
const char *malloc_conf = "thp:always,metadata_thp:always,dirty_decay_ms:-1,narenas:1";

static const struct fc_cli_command commands[] = {
    {"run", "Run a scenario once", fc_cmd_run},
    {"sweep", "Run a scenario for many values and seeds, on all cores", fc_cmd_sweep},
    {"check", "Check all invariants in random federations with random faults", fc_cmd_check},
    {"replay", "Repeat a run up to a given time and print its events", fc_cmd_replay},
    {"report", "Create an HTML report with figures and plots from results", fc_cmd_report},
    {"figure", "Plot a sweep as an SVG file, with its data as CSV", fc_cmd_figure},
    {"pack", "Pack results with all their inputs into one archive", fc_cmd_pack},
    {"reproduce", "Repeat the runs in an archive and compare the results", fc_cmd_reproduce},
    {"topology", "Generate, convert and describe network topologies", fc_cmd_topology},
    {"list", "List the built-in scenarios and the scenario keys", fc_cmd_list},
    {0}};

/* Whatever was printed has arrived, or the status says so: argp's help ends the program too. */
static void close_output(void)
{
    bool lost = ferror(stdout) != 0;
    errno = 0;
    if (fclose(stdout) == 0 && !lost)
        return;
    fprintf(stderr, "fedcat-sim: standard output: %s\n", errno ? strerror(errno) : "write error");
    _exit(FC_EXIT_FAILED);
}

int main(int argc, char **argv)
{
    atexit(close_output);
    argp_program_version = "fedcat-sim " FEDCAT_VERSION;
    argp_err_exit_status = FC_EXIT_USAGE;
    if (argc > 1 && (strcmp(argv[1], "--version") == 0 || strcmp(argv[1], "-V") == 0)) {
        puts(argp_program_version);
        return EXIT_SUCCESS;
    }
    if (fc_crypto_init() != FC_OK)
        return FC_EXIT_FAILED;
    return fc_cli_dispatch(
        "fedcat-sim",
        "Simulates a federation in one process: the real node code on a virtual network and clock.",
        "  fedcat-sim run first-run\n"
        "  fedcat-sim run churn --small --output churn/ && fedcat-sim report churn/\n"
        "  fedcat-sim sweep first-run --vary federation.active=3,5,7 --seeds 1..10\n",
        commands, argc, argv);
}
