/* `fedcat register import`: its input, output and exit status. */
#include <inttypes.h>

#include "node/cmd/catalogue/register/internal.h"
#include "node/control/cli/faults.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/formats/lists/mapped_list.h"
#include "node/formats/lists/mappings.h"
#include "node/formats/lists/response.h"
#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "store/core/ledger/rules.h"
#include "store/util/os/file.h"

static const char *const change_names[FC_REGISTER_CHANGES] = {[FC_REGISTER_FAILED] = "failed",
                                                              [FC_REGISTER_NEW] = "new",
                                                              [FC_REGISTER_CHANGED] = "changed",
                                                              [FC_REGISTER_UNCHANGED] = "unchanged",
                                                              [FC_REGISTER_SKIPPED] = "skipped"};

struct output {
    struct fc_cli *cli;
    const char *path;
    const struct fc_register_import *import;
    const struct fc_price_list *list; /* if a mapping has made the sheet; otherwise NULL */
    struct fc_register_result result;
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
    if (output->list)
        fc_register_format_record(problem, place);
    else
        fc_sheet_format_location(problem, place);
    if (!problem->warning)
        output->errors++;
    if (is_warning)
        output->warnings++;

    if (output->cli->json) {
        if (!problem->warning)
            fc_faults_keep(&output->faults, output->cli, place, problem->message);
        fc_json_object(output->problems, nullptr);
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
        fc_json_object(output->rows, nullptr);
        fc_json_text(output->rows, "worksheet", line->worksheet[0] ? line->worksheet : nullptr);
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
    fc_json_text(output->absent, nullptr, own->row.key);
    if (!output->cli->json && output->import->limit && output->import->dry_run)
        fc_register_print_row("absent", &own->row);
}

static struct fc_json *begin_list(const struct fc_cli *cli)
{
    struct fc_json *list = cli->json ? fc_json_create() : nullptr;
    fc_json_array(list, nullptr);
    return list;
}

/* Closes the open array `list`, and copies it into `json` as the member `name`. */
static void embed_list(struct fc_json *json, const char *name, struct fc_json *list)
{
    struct fc_buf text = {};
    fc_json_end(list);
    if (fc_json_write(list, &text) == FC_OK)
        fc_json_made(json, name, fc_buf_span(&text));
    fc_buf_finish(&text);
}

static enum fc_exit print_json(const struct output *output, const char *version)
{
    const struct fc_publisher *publisher = output->import->publisher;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &publisher->participant);
    fc_json_text(json, "name", publisher->name);
    fc_json_text(json, "version", version);
    fc_json_bool(json, "dry_run", output->import->dry_run);
    /* FC_REGISTER_FAILED is skipped, because fc_faults_json writes "failed" as a list. */
    for (int change = FC_REGISTER_NEW; change <= FC_REGISTER_UNCHANGED; change++)
        fc_json_uint(json, change_names[change], output->changes[change]);
    fc_faults_json(json, &output->faults, "entry");
    fc_json_uint(json, "waiting", output->result.waiting);
    fc_json_uint(json, "ended", output->result.ended);
    if (output->list) {
        fc_json_object(json, "mapping");
        fc_price_list_json(json, output->list);
        fc_json_end(json);
    }
    fc_json_uint(json, "errors", output->errors);
    fc_json_uint(json, "warnings", output->warnings);
    embed_list(json, "rows", output->rows);
    embed_list(json, "absent", output->absent);
    embed_list(json, "problems", output->problems);
    fc_json_end(json);
    return fc_cli_print_json(output->cli, json);
}

/* Returns false if a complete list has absent rows that could not be ended. */
static bool report_absent_and_waiting(const struct output *output)
{
    const struct fc_register_result *result = &output->result;
    const bool has_kept = output->import->limit && result->kept > 0;
    if (result->too_many)
        fc_cli_warn(output->cli,
                    "%" PRIu64 " %s absent, too many to end. If that is right, add "
                    "--max-delete %" PRIu64,
                    result->kept, result->kept == 1 ? "row is" : "rows are", result->kept);
    else if (has_kept)
        fc_cli_warn(output->cli,
                    "absent rows that still count, because the list has errors or gaps: %" PRIu64,
                    result->kept);
    if (!output->cli->json)
        fc_list_print_notes(
            output->cli, output->path,
            &(struct fc_price_list){.waiting_rows = result->waiting, .ended_rows = result->ended});
    return !has_kept;
}

static enum fc_exit print_summary(const struct output *output)
{
    const struct fc_publisher *publisher = output->import->publisher;
    const uint64_t *changes = output->changes;
    char text[FC_VERSION_TEXT_BYTES];
    const char *version = publisher->version ? fc_version_text(publisher->version, text) : nullptr;
    if (!output->cli->json)
        printf("%s: %s%" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " unchanged, %" PRIu64
               " failed%s%s\n",
               publisher->name, output->import->dry_run ? "dry run: " : "",
               changes[FC_REGISTER_NEW], changes[FC_REGISTER_CHANGED],
               changes[FC_REGISTER_UNCHANGED], changes[FC_REGISTER_FAILED],
               version ? "; version " : "", version ? version : "");
    else if (print_json(output, version) != FC_EXIT_OK)
        return output->cli->status;

    const bool is_settled = report_absent_and_waiting(output);
    if (output->errors == 0)
        return is_settled ? FC_EXIT_OK : FC_EXIT_PARTLY;
    const uint64_t succeeded =
        changes[FC_REGISTER_NEW] + changes[FC_REGISTER_CHANGED] + changes[FC_REGISTER_UNCHANGED];
    return succeeded > 0 ? FC_EXIT_PARTLY : FC_EXIT_USAGE;
}

static void report_failed_records(struct output *output)
{
    const struct fc_price_list *list = output->list;
    output->errors += list->failed;
    output->changes[FC_REGISTER_FAILED] += list->failed;
    for (size_t i = 0; i < list->failures.count; i++) {
        const struct fc_list_note *failure = &list->failures.items[i];
        if (output->cli->json)
            fc_faults_keep(&output->faults, output->cli, failure->place, failure->text);
        else
            fc_cli_warn(output->cli, "%s: %s: %s", output->path, failure->place,
                        fc_sheet_printable(failure->text));
    }
    if (!output->cli->json)
        fc_list_print_notes(output->cli, output->path, list);
}

static enum fc_exit import_and_report(struct fc_cli *cli, const char *path,
                                      const struct fc_price_list *list,
                                      struct fc_register_import *import)
{
    struct output output = {.cli = cli,
                            .path = path,
                            .import = import,
                            .list = list,
                            .problems = begin_list(cli),
                            .rows = begin_list(cli),
                            .absent = begin_list(cli)};
    enum fc_exit status = FC_EXIT_USAGE;
    if (list)
        report_failed_records(&output);

    import->options.ctx = &output;
    import->options.problem = on_problem;
    import->line = on_line;
    import->absent = on_absent;
    const enum fc_err err = fc_register_import(import, &output.result);
    const bool unreadable = output.result.is_unreadable;
    /* If the whole file is `unreadable`, on_problem has already been given the reason. Text output
     * has printed it, but JSON output must still be written. */
    if (err == FC_OK || (unreadable && cli->json))
        status = print_summary(&output);
    else if (!unreadable)
        status = fc_client_fail(cli, import->publisher->client, err, "stopped");

    import->options.ctx = nullptr;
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
    struct fc_buf data = {};
    if (fc_client_section(client, manifest, &data) != FC_OK)
        issuers->state = FC_ISSUERS_UNAVAILABLE;
    else if (fc_issuers_parse(fc_buf_span(&data), issuers, nullptr) != FC_OK)
        issuers->state = FC_ISSUERS_MALFORMED;
    fc_buf_finish(&data);
}

/* Loads the list of trusted issuers in force; `issuers` stays empty if there is none. */
static enum fc_exit read_issuers(struct fc_cli *cli, struct fc_client *client,
                                 struct fc_issuers *issuers)
{
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_ISSUERS_SECTION));
    struct fc_ledger *ledger = nullptr;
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

/* Turns the file into a sheet if --map names a mapping, or a shipped one recognises it. Otherwise
 * leaves `list` as it is. */
static enum fc_exit apply_mapping(struct fc_cli *cli, const char *path, struct fc_span bytes,
                                  struct fc_price_list *list)
{
    const struct fc_mapping *shipped = nullptr;
    struct fc_error error = {};
    struct fc_buf json = {};
    enum fc_err err =
        list->settings.mapping ? FC_OK : fc_mapping_recognise(bytes, &shipped, &error);
    if (shipped)
        list->settings.mapping = shipped->name;
    if (!list->settings.mapping)
        return FC_EXIT_OK;
    if (err == FC_OK)
        err = fc_response_normalise(bytes, true, &json, &error);
    if (err == FC_OK)
        err = fc_price_list_add(list, "", fc_buf_span(&json), &error);
    fc_buf_finish(&json);
    if (err == FC_OK)
        err = fc_mapped_list_read(list, true, nullptr, &error);
    if (err == FC_OK)
        return FC_EXIT_OK;
    if (!error.text[0])
        return fc_cli_fail(cli, err, "%s", path);
    fc_cli_warn(cli, "%s: %s", path, fc_sheet_printable(error.text));
    return err == FC_E_MISSING ? FC_EXIT_FAILED : FC_EXIT_USAGE;
}

enum fc_exit fc_register_run_import(struct fc_cli *cli, const char *path,
                                    const struct fc_list_options *list_options,
                                    struct fc_register_import import)
{
    struct fc_issuers issuers = {};
    struct fc_list_mapping_file mapping = {};
    struct fc_price_list list = {};
    struct fc_buf file = {};
    const enum fc_err err = fc_file_read(path, FC_WORKBOOK_BYTES_MAX, &file);
    enum fc_exit status = err == FC_OK
                              ? fc_list_options_apply(cli, list_options, &mapping, &list.settings)
                              : fc_cli_fail(cli, err, "%s", path);
    if (status == FC_EXIT_OK)
        status = apply_mapping(cli, path, fc_buf_span(&file), &list);
    if (status == FC_EXIT_OK)
        status = read_issuers(cli, import.publisher->client, &issuers);

    import.issuers = &issuers;
    import.bytes = fc_buf_span(list.is_register ? &list.register_sheet : &file);
    import.now_ms = fc_clock_wall_ms();
    import.has_gaps = !fc_price_list_is_complete(&list);
    import.options.is_mapped = list.is_register;
    if (list.is_register)
        import.options.encoding = "utf-8";
    if (status == FC_EXIT_OK)
        status = import_and_report(cli, path, list.is_register ? &list : nullptr, &import);
    fc_issuers_finish(&issuers);
    fc_price_list_finish(&list);
    fc_buf_finish(&mapping.program);
    fc_buf_finish(&file);
    return status;
}
