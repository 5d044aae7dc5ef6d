/* Runs a spreadsheet import and prints its problems, changes and summary, as text or JSON. */
#include <inttypes.h>

#include "node/cmd/catalogue/ingest/import_report.h"
#include "node/cmd/catalogue/ingest/rules_check.h"
#include "node/control/render/record_text.h"
#include "node/control/rpc/groups/group_members.h"

/* Indexes of fc_sheet_result.problem_counts. */
enum { ERRORS, WARNINGS };

enum {
    PRINTED_MAX = 100, /* errors in text output, and as many warnings */
    LISTED_MAX = 1000, /* problems and changes in JSON */
};

struct output {
    struct fc_cli *cli;
    const struct fc_harvest *plan; /* the import's settings */
    const struct fc_publisher *publisher;
    struct fc_sheet_result result;
    struct fc_faults faults; /* the errors, which JSON lists under "failed" */
    /* Open JSON arrays, which the callbacks append to. */
    struct fc_json *problems, *changes;
    uint64_t change_count;
    enum fc_exit rules_status; /* of the check against the federation's rules */
};

/* Prints a problem and records it for JSON. A problem is an error unless `warning` is set, and only
 * a note if `note` is set too. `number` is its position among the problems of that severity, from
 * 1.
 *
 * Row 0 means that the problem concerns no particular row. Such a problem is printed even with
 * --json. */
static void print_problem(void *ctx, const char *path, const struct fc_sheet_problem *problem,
                          uint64_t number)
{
    struct output *output = ctx;
    char place[FC_SHEET_PLACE_BYTES];
    if (number > (output->cli->json ? LISTED_MAX : PRINTED_MAX))
        return;
    fc_sheet_format_location(problem, place);
    if (!output->cli->json || problem->row == 0)
        fc_cli_warn(output->cli, "%s: %s%s%s%s", path, place, place[0] ? ": " : "",
                    problem->warning && !problem->note ? "warning: " : "", problem->message);
    if (!problem->warning)
        fc_faults_keep(&output->faults, output->cli, place, problem->message);
    fc_json_object(output->problems, nullptr);
    fc_json_text(output->problems, "file", path);
    fc_sheet_problem_json(output->problems, problem);
    fc_json_end(output->problems);
}

/* Reports an offer that the node did not accept. `number` is its position among the errors. */
static void print_rejected(void *ctx, const char *key, const char *text, uint64_t number)
{
    struct output *output = ctx;
    if (number <= PRINTED_MAX && !output->cli->json && !fc_fault_text_is_not_stored(text))
        fc_cli_warn(output->cli, "%s: %s", key, text);
    fc_faults_keep(&output->faults, output->cli, key, text);
}

static void print_without_controls(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++)
        (void)putchar(text.data[i] < ' ' ? ' ' : text.data[i]);
}

/* Shows one change that a dry run would make. */
static void print_change(void *ctx, const char *outcome, const struct fc_change *change)
{
    struct output *output = ctx;
    struct fc_span fields = fc_span_str(change->fields);
    if (!output->cli->json) {
        printf("%-8s %s", outcome, change->key);
        if (change->row)
            printf("  row %u: ", change->row);
        print_without_controls(fc_span_str(change->title));
        for (const char *separator = " ("; fields.len > 0; separator = ", ") {
            (void)fputs(separator, stdout);
            print_without_controls(fc_span_take(&fields, FC_CHANGE_FIELD_END));
        }
        (void)puts(change->fields[0] ? ")" : "");
    } else if (output->change_count++ < LISTED_MAX) {
        fc_json_object(output->changes, nullptr);
        fc_json_text(output->changes, "change", outcome);
        fc_json_text(output->changes, "key", change->key);
        fc_json_text(output->changes, "title", change->title);
        fc_json_uint(output->changes, "row", change->row);
        fc_json_array(output->changes, "fields");
        while (fields.len > 0)
            fc_json_span(output->changes, nullptr, fc_span_take(&fields, FC_CHANGE_FIELD_END));
        fc_json_end(output->changes);
        fc_json_end(output->changes);
    }
}

/* A row may edit a published entry, so the rules can be checked only once the plan is made. */
static bool check_rules(void *ctx, const struct fc_plan *plan)
{
    struct output *output = ctx;
    const struct fc_publisher *publisher = output->publisher;
    const struct fc_import_content content = {.plan = plan, .publisher = publisher};
    output->rules_status = fc_import_check_conformity(output->cli, publisher->client, &content,
                                                      publisher->review.is_strict);
    return output->rules_status == FC_EXIT_OK;
}

/* Closes the open array `list`, and copies it into `json` as the member `name`. */
static void embed_list(struct fc_json *json, const char *name, struct fc_json *list)
{
    struct fc_buf text = {};
    fc_json_end(list);
    if (fc_json_write(list, &text) == FC_OK)
        fc_json_embed(json, name, fc_buf_span(&text));
    fc_buf_finish(&text);
}

static enum fc_exit print_json(struct output *output, const char *version)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &output->publisher->participant);
    fc_json_text(json, "name", output->publisher->name);
    fc_json_text(json, "version", version);
    fc_json_bool(json, "dry_run", output->plan->dry_run);
    fc_group_members_keyless_json(json, output->publisher->keyless_members);
    fc_json_uint(json, "new", output->result.counts.fresh);
    fc_json_uint(json, "changed", output->result.counts.changed);
    fc_json_uint(json, "unchanged", output->result.counts.unchanged);
    fc_json_uint(json, "skipped", output->result.skipped);
    fc_json_uint(json, "deleted", output->result.counts.deleted);
    fc_json_uint(json, "gone", output->result.counts.gone);
    fc_faults_json(json, &output->faults, "entry");
    fc_json_uint(json, "errors", output->result.problem_counts[ERRORS]);
    fc_json_uint(json, "warnings", output->result.problem_counts[WARNINGS]);
    fc_import_keys_json(json, "deleted_keys", output->plan->deleted->list,
                        output->plan->deleted->count);
    fc_change_review_json(json, &output->publisher->review);
    embed_list(json, "problems", output->problems);
    embed_list(json, "changes", output->changes);
    fc_json_end(json);
    return fc_cli_print_json(output->cli, json);
}

/* In a dry run, prints who could read the offers: everyone, or one group. In any run, prints how
 * many offers change their audience. */
static void report_audience(const struct output *output)
{
    const char *group = output->publisher->audience.group;
    if (output->plan->dry_run && group)
        fc_cli_note(output->cli, "audience: the group \"%s\"", group);
    else if (output->plan->dry_run)
        fc_cli_note(
            output->cli,
            "audience: everyone. Only --for GROUP restricts offers; no column or worksheet does");
    if (output->result.moved > 0)
        fc_cli_note(output->cli, "%s: %" PRIu64,
                    group ? "offers moved from another audience" : "restricted offers made PUBLIC",
                    output->result.moved);
}

/* Whether the input is plainly not all that its audience has: it has no titles, or lacks most of
 * the earlier entries. */
static bool is_partial(const struct output *output)
{
    const struct fc_sheet_result *result = &output->result;
    return result->has_updates || 2 * result->counts.gone > result->counts.earlier;
}

/* `gone` counts the entries from earlier versions of the sheet that this input lacks. */
static void report_kept(const struct output *output)
{
    const struct fc_harvest_counts *counts = &output->result.counts;
    char advice[160] = "";
    if (counts->gone <= counts->deleted || output->plan->keep || output->publisher->review.holds)
        return;
    if (!is_partial(output))
        (void)snprintf(advice, sizeof advice,
                       ". If it is complete for its audience, %sadd --max-delete %" PRIu64
                       "; --dry-run lists what that deletes",
                       counts->failed ? "correct its errors and " : "", counts->gone);
    fc_cli_note(output->cli,
                "kept %" PRIu64 " %s from earlier versions of the sheet that this input lacks%s",
                counts->gone, fc_cli_entries(counts->gone), advice);
}

static enum fc_exit print_summary(struct output *output)
{
    const struct fc_harvest_counts *counts = &output->result.counts;
    char text[FC_VERSION_TEXT_BYTES], skipped[32] = "";
    const char *version =
        output->publisher->version ? fc_version_text(output->publisher->version, text) : nullptr;
    enum fc_exit status = FC_EXIT_OK;
    if (output->cli->json)
        status = print_json(output, version);

    if (output->result.skipped > 0)
        (void)snprintf(skipped, sizeof skipped, ", %" PRIu64 " skipped", output->result.skipped);
    if (!output->cli->json)
        printf("%s: %s%" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " unchanged, %" PRIu64
               " deleted, %" PRIu64 " failed%s%s%s\n",
               output->publisher->name, output->plan->dry_run ? "dry run: " : "", counts->fresh,
               counts->changed, counts->unchanged, counts->deleted, counts->failed, skipped,
               version ? "; version " : "", version ? version : "");
    (void)fflush(stdout);

    report_audience(output);
    if (!output->cli->json && !output->plan->dry_run)
        fc_import_keys_print(output->cli, "deleted", output->plan->deleted->list,
                             output->plan->deleted->count);
    const uint64_t errors = output->result.problem_counts[ERRORS];
    const uint64_t warnings = output->result.problem_counts[WARNINGS];
    if (!output->cli->json && (errors > PRINTED_MAX || warnings > PRINTED_MAX))
        fc_cli_warn(output->cli,
                    "%" PRIu64 " errors and %" PRIu64 " warnings; at most %d of each shown", errors,
                    warnings, PRINTED_MAX);

    report_kept(output);

    if (status == FC_EXIT_OK && output->publisher->review.holds)
        return FC_EXIT_PARTLY;
    if (status != FC_EXIT_OK || counts->failed == 0)
        return status;
    if (counts->fresh + counts->changed + counts->unchanged + output->result.skipped > 0)
        return FC_EXIT_PARTLY;
    return FC_EXIT_USAGE;
}

static enum fc_exit report_outcome(struct output *output, enum fc_err err)
{
    struct fc_cli *cli = output->cli;
    if (output->result.is_refused)
        return output->rules_status;
    if (output->result.is_unreadable) {
        if (cli->json && print_json(output, nullptr) != FC_EXIT_OK)
            return cli->status;
        return FC_EXIT_USAGE;
    }
    enum fc_exit status = print_summary(output);
    if (err == FC_OK)
        return status;
    return fc_client_fail(cli, output->publisher->client, err, "stopped");
}

enum fc_exit fc_sheet_import_print(struct fc_cli *cli, struct fc_sheet_import import)
{
    struct output output = {.cli = cli,
                            .plan = import.plan,
                            .publisher = import.plan->publisher,
                            .problems = fc_json_create(),
                            .changes = fc_json_create()};
    fc_json_array(output.problems, nullptr);
    fc_json_array(output.changes, nullptr);

    import.ctx = &output;
    import.problem = print_problem;
    import.rejected = print_rejected;
    import.preview = print_change;
    import.approve = check_rules;
    enum fc_err err = fc_sheet_import(&import, &output.result);
    enum fc_exit status = report_outcome(&output, err);
    const struct fc_change_review *review = &output.publisher->review;
    if (review->is_strict && review->has_stopped)
        fc_cli_warn(cli, "nothing was imported; fix the input or omit --strict");
    else if (output.result.is_unreadable && import.count > 1)
        fc_cli_warn(cli, "nothing was imported; fix the input");
    fc_faults_finish(&output.faults);
    fc_json_destroy(output.problems);
    fc_json_destroy(output.changes);
    return output.result.is_invalid && !output.result.is_refused ? FC_EXIT_USAGE : status;
}
