/* The command `fedcat-sim figure`. */
#include <math.h>
#include <stdlib.h>

#include "sim/cli/cli.h"
#include "sim/cli/figure_options.h"
#include "sim/figure/string_set.h"
#include "sim/report/labels.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/rows.h"

struct input {
    char **paths;
    int count;
    struct fc_figure_spec figure;
    bool list;
};

static const char doc[] =
    "Plots a measure of a sweep over one varied key, as means over the seeds with 95 % confidence "
    "intervals. Writes a standalone SVG file, and its data beside it as CSV.\v"
    "Examples:\n"
    "  fedcat-sim sweep first-run --vary links.loss=0%,1%,5% -o loss.jsonl\n"
    "  fedcat-sim figure loss.jsonl --list\n"
    "  fedcat-sim figure loss.jsonl --measure latency_p99_us -o latency.svg\n";

static const struct fc_option table[] = {
    {"output", 'o', "FILE", "Write the figure to FILE (default: figure.svg)", FC_TEXT(figure.path)},
    {"list", 0, nullptr, "List the measures that the runs have", FC_FLAG(list)},
    FC_CLI_FIGURE_OPTIONS,
    FC_ARGUMENTS(paths, count, "missing argument: the output file of a sweep"),
    {0}};

/* Adds the names of the measures that have a value in this run to the string set `ctx`. */
static bool add_measures(void *ctx, const struct fc_run_row *row)
{
    struct fc_summary summary;
    enum fc_err err = fc_summary_parse(row->text, &summary);
    char name[FC_SUMMARY_NAME_MAX];
    double value;
    for (int i = 0; err == FC_OK && i < FC_MEASURE_COUNT; i++)
        if (!isnan(summary.value[i]) &&
            fc_strings_add(ctx, fc_measure_info((enum fc_measure)i)->name) == UINT32_MAX)
            err = FC_E_NOMEM;
    /* The extra measures are those of the scenario's modules and classes of nodes. */
    for (uint32_t i = 0; err == FC_OK && fc_summary_extra(&summary, i, name, &value); i++)
        if (!isnan(value) && fc_strings_add(ctx, name) == UINT32_MAX)
            err = FC_E_NOMEM;
    return err == FC_OK || fc_fail_file(row->path, err);
}

static bool list_measures(const struct input *input)
{
    struct fc_strings names = {};
    bool ok = true;
    for (int i = 0; ok && i < input->count; i++)
        ok = fc_rows_read(input->paths[i], false, add_measures, &names);
    for (uint32_t i = 0; ok && i < names.count; i++) {
        struct fc_measure_label label = fc_label_of_measure(names.list[i]);
        printf("%-32s %s\n", names.list[i], label.text);
    }
    fc_strings_finish(&names);
    return ok;
}

int fc_cmd_figure(int argc, char **argv)
{
    struct input input = {.figure.path = "figure.svg"};
    struct fc_options syntax = {"SUMMARIES...", doc, table, .input = &input};
    if (fc_options_read(&syntax, argc, argv) != 0 || !fc_figure_check(&input.figure))
        return FC_EXIT_USAGE;
    if (input.list)
        return list_measures(&input) ? EXIT_SUCCESS : FC_EXIT_FAILED;
    if (!fc_figure_write(&input.figure, (const char *const *)input.paths, (uint32_t)input.count))
        return FC_EXIT_FAILED;
    printf("%s\n", input.figure.path);
    return EXIT_SUCCESS;
}
