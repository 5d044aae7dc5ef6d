#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cli/cli.h"
#include "sim/output/rule.h"
#include "sim/report/report.h"
#include "sim/results/repeats.h"
#include "sim/results/summary_csv.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/rows.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

struct input {
    char **paths;
    int count;
    const char *output;
    bool csv;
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
    {"csv", 0, NULL, "Write the summaries as CSV instead, to standard output or FILE",
     FC_FLAG(csv)},
    FC_ARGUMENTS(paths, count, "missing argument: a results directory or the summaries of a sweep"),
    {0}};

/* The rows are kept, because the header depends on all of them and the input may be a pipe. */
struct csv_input {
    struct fc_buf lines;
    struct fc_summary_columns columns;
    struct fc_repeats repeats;
};

static bool collect_row(void *ctx, const struct fc_run_row *row)
{
    struct csv_input *input = ctx;
    struct fc_summary summary;
    const struct fc_json_value *vary = fc_json_get(row->sweep, "vary");
    enum fc_err err = fc_summary_parse(row->text, &summary);
    if (err == FC_OK)
        err = fc_repeats_add(&input->repeats, &summary);
    if (err == FC_E_KNOWN)
        return true;
    if (err != FC_OK && err != FC_E_CONTESTED) /* the column `trace` tells those runs apart */
        return fc_fail_file(row->path, err);
    for (size_t i = 0; i < fc_json_count(vary); i++) {
        const char *set = fc_json_as_text(fc_json_at(vary, i));
        if (set)
            fc_summary_columns_add_key(&input->columns, fc_span(set, strcspn(set, "=")));
    }
    for (uint32_t i = 0; !row->sweep && i < summary.set_count; i++)
        fc_summary_columns_add_key(&input->columns, fc_span_str(summary.sets[i].key));
    fc_summary_columns_add_measures(&input->columns, &summary);
    fc_buf_append(&input->lines, row->text.data, row->text.len);
    fc_buf_text(&input->lines, "\n");
    return !input->lines.failed || fc_fail_memory();
}

static bool write_csv(const struct input *input)
{
    const char *path = input->output ? input->output : "-";
    struct csv_input read = {0};
    struct fc_buf csv = {0};
    bool ok = true;
    for (int i = 0; ok && i < input->count; i++)
        ok = fc_rows_read(input->paths[i], false, collect_row, &read);
    fc_repeats_warn(&read.repeats, stderr);
    fc_repeats_finish(&read.repeats);
    fc_summary_write_csv_header(&read.columns, &csv);
    for (struct fc_span lines = fc_buf_span(&read.lines); ok && lines.len > 0;) {
        struct fc_summary summary;
        const struct fc_span line = fc_span_take(&lines, '\n');
        if (line.len == 0)
            continue;
        ok = fc_summary_parse(line, &summary) == FC_OK || fc_fail_memory();
        fc_summary_write_csv(&read.columns, &summary, &csv);
    }
    fc_buf_finish(&read.lines);
    fc_summary_columns_finish(&read.columns);
    if (ok) {
        enum fc_err err = fc_buf_check(&csv);
        if (err == FC_OK)
            err = fc_output_file_write(path, fc_sim_output_rule("report"), fc_buf_span(&csv));
        ok = err == FC_OK || fc_fail_file(path, err);
    }
    fc_buf_finish(&csv);
    return ok;
}

int fc_cmd_report(int argc, char **argv)
{
    struct fc_error error;
    struct input input = {0};
    struct fc_options syntax = {"DIR|SUMMARIES...", doc, table, .input = &input};
    if (fc_options_read(&syntax, argc, argv) != 0)
        return FC_EXIT_USAGE;
    if (input.csv)
        return write_csv(&input) ? EXIT_SUCCESS : FC_EXIT_FAILED;
    input.output = input.output ? input.output : "report.html";
    if (fc_report_write((const char *const *)input.paths, (uint32_t)input.count, input.output,
                        &error) != FC_OK) {
        fprintf(stderr, "fedcat-sim: %s\n", error.text);
        return FC_EXIT_FAILED;
    }
    if (strcmp(input.output, "-") != 0)
        printf("%s\n", input.output);
    return EXIT_SUCCESS;
}
