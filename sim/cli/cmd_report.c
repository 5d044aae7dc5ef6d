#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cli/cli.h"
#include "sim/results/report.h"

struct input {
    char **paths;
    int count;
    const char *output;
};

static const char doc[] =
    "Creates a report with the figures and plots of a run or a sweep, as one self-contained HTML "
    "file.\v"
    "DIR is the output of `fedcat-sim run --output`. SUMMARIES are files with a line of JSON per "
    "run, as written by `fedcat-sim sweep`. Several files and directories are combined. The "
    "output \"-\" is standard output.\n\n"
    "Examples:\n"
    "  fedcat-sim run churn --small --output churn/\n"
    "  fedcat-sim report churn/ --output churn.html\n"
    "  fedcat-sim sweep first-run --vary federation.active=3,5,7 -o active.jsonl\n"
    "  fedcat-sim report active.jsonl --output active.html\n"
    "  fedcat-sim report churn/summary.json active.jsonl -o - > all.html";

static const struct fc_option table[] = {
    {"output", 'o', "FILE", "Write the report to FILE (default: report.html)", FC_TEXT(output)},
    FC_ARGUMENTS(paths, count, "missing argument: a results directory or the summaries of a sweep"),
    {0}};

int fc_cmd_report(int argc, char **argv)
{
    struct fc_report_error error;
    struct input input = {.output = "report.html"};
    struct fc_options syntax = {"DIR|SUMMARIES...", doc, table, .input = &input};
    if (fc_options_read(&syntax, argc, argv) != 0)
        return FC_EXIT_USAGE;
    if (fc_report_write((const char *const *)input.paths, (uint32_t)input.count, input.output,
                        &error) != FC_OK) {
        fprintf(stderr, "fedcat-sim: %s\n", error.text);
        return FC_EXIT_FAILED;
    }
    if (strcmp(input.output, "-") != 0)
        printf("%s\n", input.output);
    return EXIT_SUCCESS;
}
