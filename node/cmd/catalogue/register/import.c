/* `fedcat register import`: its input, output and exit status. */
#include <inttypes.h>

#include "node/cmd/catalogue/register/internal.h"
#include "node/control/cli/faults.h"
#include "node/control/cli/rules_client.h"
#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "store/core/ledger/rules.h"
#include "store/util/os/file.h"

static const char *const change_names[FC_REGISTER_CHANGES] = {[FC_REGISTER_FAILED] = "failed",
                                                              [FC_REGISTER_NEW] = "new",
                                                              [FC_REGISTER_CHANGED] = "changed",
                                                              [FC_REGISTER_UNCHANGED] =
                                                                  "unchanged"};

struct output {
    struct fc_cli *cli;
    const char *path;
    const struct fc_register_import *import;
    /* The number of rows with each outcome, and the numbers of errors and warnings. */
    uint64_t changes[FC_REGISTER_CHANGES], errors, warnings;
    struct fc_faults faults; /* for JSON */
    /* Open JSON arrays, which the callbacks append to. Without --json they are NULL, and the
     * fc_json functions then do nothing. */
    struct fc_json *problems, *rows, *absent;
};

/* Counts and reports a problem. It is an error unless `warning` is set, and merely a note if `note`
 * is set too. */
static void on_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    struct output *output = ctx;
    const bool is_warning = problem->warning && !problem->note;
    char place[FC_SHEET_PLACE_BYTES];
    fc_sheet_format_location(problem, place);
    if (!problem->warning)
        output->errors++;
    if (is_warning)
        output->warnings++;

    if (output->cli->json) {
        if (!problem->warning)
            fc_faults_keep(&output->faults, output->cli, place, problem->message);
        fc_json_object(output->problems, NULL);
        fc_sheet_problem_json(output->problems, problem);
        fc_json_end(output->problems);
    } else if (!problem->note || !output->cli->quiet) {
        fc_cli_warn(output->cli, "%s: %s%s%s%s", output->path, place, place[0] ? ": " : "",
                    is_warning ? "warning: " : "", problem->message);
    }
}

/* Called for each row of the sheet, with what the import did to it, or would do in a dry run. */
static void on_line(void *ctx, const struct fc_register_line *line, enum fc_register_change change)
{
    struct output *output = ctx;
    output->changes[change]++;
    if (output->cli->json) {
        fc_json_object(output->rows, NULL);
        fc_json_text(output->rows, "worksheet", line->worksheet[0] ? line->worksheet : NULL);
        fc_json_uint(output->rows, "row", line->number);
        fc_json_text(output->rows, "key", line->row.key);
        fc_json_text(output->rows, "change", change_names[change]);
        fc_json_end(output->rows);
    } else if (output->import->dry_run &&
               (change == FC_REGISTER_NEW || change == FC_REGISTER_CHANGED)) {
        fc_register_print_row(line->row.withdrawn ? "withdrawn" : change_names[change], &line->row);
    }
}

/* Called for each published row that the sheet no longer has. */
static void on_absent(void *ctx, const struct fc_own_row *own)
{
    const struct output *output = ctx;
    fc_json_text(output->absent, NULL, own->row.key);
}

static struct fc_json *begin_list(const struct fc_cli *cli)
{
    struct fc_json *list = cli->json ? fc_json_create() : NULL;
    fc_json_array(list, NULL);
    return list;
}

/* Closes the open array `list`, and copies it into `json` as the member `name`. */
static void embed_list(struct fc_json *json, const char *name, struct fc_json *list)
{
    struct fc_buf text = {0};
    fc_json_end(list);
    if (fc_json_write(list, &text) == FC_OK)
        fc_json_made(json, name, fc_buf_span(&text));
    fc_buf_finish(&text);
}

static enum fc_exit print_json(const struct output *output, const char *version)
{
    const struct fc_publisher *publisher = output->import->publisher;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "participant", &publisher->participant);
    fc_json_text(json, "name", publisher->name);
    fc_json_text(json, "version", version);
    fc_json_bool(json, "dry_run", output->import->dry_run);
    /* FC_REGISTER_FAILED is skipped, because fc_faults_json writes "failed" as a list. */
    for (int change = FC_REGISTER_NEW; change < FC_REGISTER_CHANGES; change++)
        fc_json_uint(json, change_names[change], output->changes[change]);
    fc_faults_json(json, &output->faults, "entry");
    fc_json_uint(json, "errors", output->errors);
    fc_json_uint(json, "warnings", output->warnings);
    embed_list(json, "rows", output->rows);
    embed_list(json, "absent", output->absent);
    embed_list(json, "problems", output->problems);
    fc_json_end(json);
    return fc_cli_print_json(output->cli, json);
}

static enum fc_exit print_summary(const struct output *output)
{
    const struct fc_publisher *publisher = output->import->publisher;
    const uint64_t *changes = output->changes;
    char text[FC_VERSION_TEXT_BYTES];
    const char *version = publisher->version ? fc_version_text(publisher->version, text) : NULL;
    if (!output->cli->json)
        printf("%s: %s%" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " unchanged, %" PRIu64
               " failed%s%s\n",
               publisher->name, output->import->dry_run ? "dry run: " : "",
               changes[FC_REGISTER_NEW], changes[FC_REGISTER_CHANGED],
               changes[FC_REGISTER_UNCHANGED], changes[FC_REGISTER_FAILED],
               version ? "; version " : "", version ? version : "");
    else if (print_json(output, version) != FC_EXIT_OK)
        return output->cli->status;

    if (output->errors == 0)
        return FC_EXIT_OK;
    const uint64_t succeeded =
        changes[FC_REGISTER_NEW] + changes[FC_REGISTER_CHANGED] + changes[FC_REGISTER_UNCHANGED];
    return succeeded > 0 ? FC_EXIT_PARTLY : FC_EXIT_USAGE;
}

static enum fc_exit import_and_report(struct fc_cli *cli, const char *path,
                                      struct fc_register_import *import)
{
    struct output output = {.cli = cli,
                            .path = path,
                            .import = import,
                            .problems = begin_list(cli),
                            .rows = begin_list(cli),
                            .absent = begin_list(cli)};
    enum fc_exit status = FC_EXIT_USAGE;
    bool unreadable;

    import->options.ctx = &output;
    import->options.problem = on_problem;
    import->line = on_line;
    import->absent = on_absent;
    const enum fc_err err = fc_register_import(import, &unreadable);
    /* If the whole file is `unreadable`, on_problem has already been given the reason. Text output
     * has printed it, but JSON output must still be written. */
    if (err == FC_OK || (unreadable && cli->json))
        status = print_summary(&output);
    else if (!unreadable)
        status = fc_client_fail(cli, import->publisher->client, err, "stopped");

    import->options.ctx = NULL;
    fc_faults_finish(&output.faults);
    fc_json_destroy(output.problems);
    fc_json_destroy(output.rows);
    fc_json_destroy(output.absent);
    return status;
}

/* Fetches and parses the list of issuers that the hash `manifest` identifies. A failure is recorded
 * in `issuers->state`. */
static void read_section(struct fc_client *client, const struct fc_hash *manifest,
                         struct fc_issuers *issuers)
{
    struct fc_buf data = {0};
    if (fc_client_section(client, manifest, &data) != FC_OK)
        issuers->state = FC_ISSUERS_UNAVAILABLE;
    else if (fc_issuers_parse(fc_buf_span(&data), issuers, NULL) != FC_OK)
        issuers->state = FC_ISSUERS_MALFORMED;
    fc_buf_finish(&data);
}

/* Loads the list of trusted issuers in force; `issuers` stays empty if there is none. */
static enum fc_exit read_issuers(struct fc_cli *cli, struct fc_client *client,
                                 struct fc_issuers *issuers)
{
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_ISSUERS_SECTION));
    struct fc_ledger *ledger = NULL;
    const enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status != FC_EXIT_OK)
        return status;
    /* The list is one named section of the federation's rules. fc_ledger_ruling finds the
     * governors' current decision about it, by the federation's id (the hash of the first charter)
     * and the hash of the section's name. The decision is stored as a takedown record, whose
     * `commitment` field holds the hash by which the section's data is fetched. */
    const struct fc_hash *federation = &fc_ledger_charter_version(ledger, 1)->record.hash;
    const struct fc_ruling ruling = fc_ledger_ruling(ledger, federation, &name);
    if (ruling.rule.kind == FC_RULE_SECTION)
        read_section(client, &ruling.held->takedown.commitment, issuers);
    fc_ledger_destroy(ledger);
    return FC_EXIT_OK;
}

enum fc_exit fc_register_run_import(struct fc_cli *cli, const char *path,
                                    struct fc_register_import import)
{
    struct fc_issuers issuers = {0};
    struct fc_buf file = {0};
    const enum fc_err err = fc_file_read(path, FC_WORKBOOK_BYTES_MAX, &file);
    enum fc_exit status;
    if (err == FC_OK)
        status = read_issuers(cli, import.publisher->client, &issuers);
    else
        status = fc_cli_fail(cli, err, "%s", path);

    import.issuers = &issuers;
    import.bytes = fc_buf_span(&file);
    import.now_ms = fc_clock_wall_ms();
    if (status == FC_EXIT_OK)
        status = import_and_report(cli, path, &import);
    fc_issuers_finish(&issuers);
    fc_buf_finish(&file);
    return status;
}
