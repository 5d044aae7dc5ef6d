/* Output of the import of spreadsheets. */
#include <inttypes.h>

#include "node/cmd/catalogue/ingest/import_report.h"
#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/render/record_text.h"
#include "node/control/rpc/groups/group_members.h"

enum {
    PRINTED = 100, /* errors; also warnings */
    LISTED = 1000, /* problems and changes in JSON */
};

struct run {
    struct fc_cli *cli;
    const struct fc_harvest *plan;
    const struct fc_publisher *publisher;
    struct fc_sheet_result result;
    struct fc_faults faults; /* for JSON */
    struct fc_json *problems, *changes;
    uint64_t change_count;
};

static void print_problem(void *ctx, const char *path, const struct fc_sheet_problem *problem,
                          uint64_t number)
{
    struct run *run = ctx;
    char place[FC_SHEET_PLACE_BYTES];
    if (number > (run->cli->json ? LISTED : PRINTED))
        return;
    fc_sheet_place(problem, place);
    if (!run->cli->json || problem->row == 0)
        fc_cli_warn(run->cli, "%s: %s%s%s%s", path, place, place[0] ? ": " : "",
                    problem->warning && !problem->note ? "warning: " : "", problem->message);
    if (!problem->warning)
        fc_faults_keep(&run->faults, run->cli, place, problem->message);
    fc_json_object(run->problems, NULL);
    fc_json_text(run->problems, "file", path);
    fc_sheet_problem_json(run->problems, problem);
    fc_json_end(run->problems);
}

static void print_rejected(void *ctx, const char *key, const char *text, uint64_t number)
{
    struct run *run = ctx;
    if (number <= PRINTED && !run->cli->json)
        fc_cli_warn(run->cli, "%s: %s", key, text);
    fc_faults_keep(&run->faults, run->cli, key, text);
}

static void print_line(const char *text)
{
    for (; *text; text++)
        (void)putchar((uint8_t)*text < ' ' ? ' ' : *text);
}

static void print_change(void *ctx, const char *change, const struct fc_sheet_offer *offer)
{
    struct run *run = ctx;
    if (!run->cli->json) {
        printf("%-8s %s", change, offer->key);
        if (offer->row)
            printf("  row %u: ", offer->row);
        print_line(offer->title);
        for (size_t i = 0; i < offer->field_count; i++) {
            print_line(i ? ", " : " (");
            print_line(offer->fields[i]);
        }
        (void)puts(offer->field_count > 0 ? ")" : "");
    } else if (run->change_count++ < LISTED) {
        fc_json_object(run->changes, NULL);
        fc_json_text(run->changes, "change", change);
        fc_json_text(run->changes, "key", offer->key);
        fc_json_text(run->changes, "title", offer->title);
        fc_json_uint(run->changes, "row", offer->row);
        fc_json_array(run->changes, "fields");
        for (size_t i = 0; i < offer->field_count; i++)
            fc_json_text(run->changes, NULL, offer->fields[i]);
        fc_json_end(run->changes);
        fc_json_end(run->changes);
    }
}

static void embed(struct fc_json *json, const char *name, struct fc_json *list)
{
    struct fc_buf text = {0};
    fc_json_end(list);
    if (fc_json_write(list, &text) == FC_OK)
        fc_json_embed(json, name, fc_buf_span(&text));
    fc_buf_finish(&text);
}

static enum fc_exit print_json(struct run *run, const char *version)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "participant", &run->publisher->participant);
    fc_json_text(json, "name", run->publisher->name);
    fc_json_text(json, "version", version);
    fc_json_bool(json, "dry_run", run->result.dry);
    fc_group_members_keyless_json(json, run->publisher->keyless_members);
    fc_json_uint(json, "new", run->result.counts.fresh);
    fc_json_uint(json, "changed", run->result.counts.changed);
    fc_json_uint(json, "unchanged", run->result.counts.unchanged);
    fc_json_uint(json, "skipped", run->result.skipped);
    fc_json_uint(json, "deleted", run->result.counts.deleted);
    fc_json_uint(json, "gone", run->result.counts.gone);
    fc_faults_json(json, &run->faults, "entry");
    fc_json_uint(json, "errors", run->result.problem_counts[0]);
    fc_json_uint(json, "warnings", run->result.problem_counts[1]);
    fc_import_keys_json(json, "deleted_keys", run->result.gone.list,
                        (size_t)run->result.counts.deleted);
    embed(json, "problems", run->problems);
    embed(json, "changes", run->changes);
    fc_json_end(json);
    return fc_cli_print_json(run->cli, json);
}

static void report_audience(const struct run *run)
{
    const char *group = run->publisher->audience.group;
    if (run->result.dry && group)
        fc_cli_note(run->cli, "audience: the group \"%s\"", group);
    else if (run->result.dry)
        fc_cli_note(
            run->cli,
            "audience: everyone. Only --for GROUP restricts offers; no column or worksheet does");
    if (run->result.moved > 0)
        fc_cli_note(run->cli, "%s: %" PRIu64,
                    group ? "offers moved from another audience" : "restricted offers made PUBLIC",
                    run->result.moved);
}

static enum fc_exit report(struct run *run)
{
    const struct fc_harvest_counts *counts = &run->result.counts;
    char text[FC_VERSION_TEXT_BYTES], skipped[32] = "";
    const char *version =
        run->publisher->version ? fc_version_text(run->publisher->version, text) : NULL;
    enum fc_exit status = run->cli->json ? print_json(run, version) : FC_EXIT_OK;
    if (run->result.skipped > 0)
        (void)snprintf(skipped, sizeof skipped, ", %" PRIu64 " skipped", run->result.skipped);
    if (!run->cli->json)
        printf("%s: %s%" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " unchanged, %" PRIu64
               " deleted, %" PRIu64 " failed%s%s%s\n",
               run->publisher->name, run->result.dry ? "dry run: " : "", counts->fresh,
               counts->changed, counts->unchanged, counts->deleted, counts->failed, skipped,
               version ? "; version " : "", version ? version : "");
    (void)fflush(stdout);
    report_audience(run);
    if (!run->cli->json && !run->result.dry)
        fc_import_keys_print(run->cli, "deleted", run->result.gone.list, (size_t)counts->deleted);
    if (!run->cli->json &&
        (run->result.problem_counts[0] > PRINTED || run->result.problem_counts[1] > PRINTED))
        fc_cli_warn(run->cli,
                    "%" PRIu64 " errors and %" PRIu64 " warnings; at most %d of each shown",
                    run->result.problem_counts[0], run->result.problem_counts[1], PRINTED);
    if (counts->gone > counts->deleted && !run->plan->keep)
        fc_cli_note(run->cli,
                    "kept %" PRIu64 " %s from earlier sheets that this input lacks. If it is "
                    "complete for its audience, %sadd --max-delete %" PRIu64
                    "; --dry-run lists what that deletes",
                    counts->gone, fc_cli_entries(counts->gone),
                    counts->failed ? "correct its errors and " : "", counts->gone);
    if (status != FC_EXIT_OK || counts->failed == 0)
        return status;
    return counts->fresh + counts->changed + counts->unchanged + run->result.skipped > 0
               ? FC_EXIT_PARTLY
               : FC_EXIT_USAGE;
}

static enum fc_exit conclude(struct run *run, const char *path, enum fc_err err)
{
    struct fc_cli *cli = run->cli;
    switch (run->result.end) {
    case FC_SHEET_READ:
        break;
    case FC_SHEET_UNREADABLE:
        return cli->json && print_json(run, NULL) != FC_EXIT_OK ? cli->status : FC_EXIT_USAGE;
    case FC_SHEET_NEEDS_AUDIENCE:
        return fc_audience_refuse_unspecified(cli, run->result.restricted);
    case FC_SHEET_TOO_MANY_GONE:
        fc_cli_warn(cli,
                    "%s: %" PRIu64 " of %" PRIu64 " entries are no longer in the sheet; nothing "
                    "was changed. Raise --max-delete to delete them, or omit it to keep them",
                    path, run->result.counts.gone, run->result.counts.held);
        return FC_EXIT_REFUSED;
    }
    enum fc_exit status = report(run);
    return err == FC_OK ? status : fc_client_fail(cli, run->publisher->client, err, "stopped");
}

enum fc_exit fc_sheet_import_print(struct fc_cli *cli, struct fc_sheet_import import)
{
    struct run run = {.cli = cli,
                      .plan = import.plan,
                      .publisher = import.plan->publisher,
                      .problems = fc_json_create(),
                      .changes = fc_json_create()};
    fc_json_array(run.problems, NULL);
    fc_json_array(run.changes, NULL);
    import.ctx = &run;
    import.problem = print_problem;
    import.rejected = print_rejected;
    import.preview = print_change;
    enum fc_err err = fc_sheet_import(&import, &run.result);
    enum fc_exit status = conclude(&run, import.files[0].path, err);
    if (run.result.invalid)
        fc_cli_warn(cli, "nothing was imported; fix the input%s",
                    import.strict ? " or omit --strict" : "");
    fc_harvest_names_finish(&run.result.gone);
    fc_faults_finish(&run.faults);
    fc_json_destroy(run.problems);
    fc_json_destroy(run.changes);
    return run.result.invalid ? FC_EXIT_USAGE : status;
}
