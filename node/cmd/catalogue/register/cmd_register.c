/* `fedcat register`: publishes an issuer's list of certifications. Each row of this register says
 * that a participant (the holder) is certified under a scheme, such as ISO 27001. This file has the
 * options and the subcommands `withdraw` and `accept`. */
#include <inttypes.h>
#include <limits.h>

#include "node/cmd/catalogue/export/export_sheet.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/catalogue/register/internal.h"
#include "node/control/cli/faults.h"
#include "node/ingest/register/offer_edits.h"
#include "store/model/codes/schemes.h"
#include "store/util/config/quantity.h"

/* The subcommands. The tables `verbs` and `forms` follow this order. */
enum verb { IMPORT, WITHDRAW, ACCEPT, LIST };
static const char *const verbs[] = {"import", "withdraw", "accept", "list", nullptr};

struct input {
    struct fc_publisher_options key;
    const char *verb_name, *scheme, *dates, *out, *group, *max_delete;
    char **arguments;
    int argument_count;
    enum verb verb;
    bool dry_run, is_public, is_complete;
    struct fc_force force;
    struct fc_list_options list;
    struct fc_deletion_limit limit;
    struct fc_register_sheet_options sheet;
};

static const struct fc_option options[] = {
    {"scheme", 0, "CODE", "With import: the scheme of the whole sheet, such as secnumcloud",
     FC_TEXT(scheme)},
    {"dry-run", 'n', nullptr, "With import: show what would change, and publish nothing",
     FC_FLAG(dry_run)},
    FC_FORCE_OPTION("Accept these hazards"),
    {"complete", 0, nullptr,
     "With import: the sheet is the whole register, so end the published rows that are not in it",
     FC_FLAG(is_complete)},
    {"max-delete", 0, "N|N%",
     "With --complete: how many missing rows may be ended (default: as in fedcat import)",
     FC_TEXT(max_delete)},
    {"map", 0, "NAME|FILE",
     "With import: read the file with this shipped mapping or jq file (default: detected)",
     FC_TEXT(list.map)},
    {"dates", 0, "dmy|mdy", "With import: whether 01/02/2026 starts with the day or the month",
     FC_TEXT(dates)},
    {"encoding", 0, "NAME", "With import: the encoding of a CSV file (default: detected)",
     FC_TEXT(sheet.encoding)},
    {"out", 'o', "FILE", "With list: write the rows to this .csv or .xlsx file", FC_TEXT(out)},
    {"for", 0, "GROUP", "Refused: a register cannot be restricted to a group", FC_TEXT(group)},
    {"public", 0, nullptr, "Has no effect: a register is always public", FC_FLAG(is_public)},
    FC_PUBLISHER_OPTIONS,
    FC_ARGUMENT(verb_name, nullptr),
    FC_ARGUMENTS(arguments, argument_count, nullptr),
    {0}};

static void check_sheet_options(struct argp_state *state, struct input *input)
{
    if (input->verb != IMPORT &&
        (input->scheme || input->dry_run || input->dates || input->sheet.encoding))
        argp_error(state, "--scheme, --dry-run, --dates and --encoding go with import");
    if (input->verb != IMPORT && (input->is_complete || input->list.map))
        argp_error(state, "--complete and --map go with import");
    input->limit.is_given = input->max_delete != nullptr;
    if (input->max_delete &&
        (!input->is_complete ||
         fc_number_share(input->max_delete, &input->limit.max, &input->limit.is_percent) != FC_OK))
        argp_error(state, "--max-delete goes with --complete, and must be a number of rows or a "
                          "percentage such as 20%%");
    if (input->scheme)
        input->sheet.scheme = fc_code_find(FC_CODES_SCHEME, fc_span_str(input->scheme));
    if (input->scheme && !input->sheet.scheme)
        argp_error(state, "unknown scheme \"%s\": expected one such as secnumcloud or iso-27001",
                   input->scheme);
    if (!input->dates)
        return;
    if (strcmp(input->dates, "dmy") == 0)
        input->sheet.dates = FC_SHEET_DAY_FIRST;
    else if (strcmp(input->dates, "mdy") == 0)
        input->sheet.dates = FC_SHEET_MONTH_FIRST;
    else
        argp_error(state, "invalid --dates: expected dmy or mdy");
}

static void check(struct argp_state *state)
{
    /* How many arguments each subcommand takes. */
    static const struct {
        int min, max;
        const char *usage;
    } forms[] = {{1, 1, "import SHEET"},
                 {1, INT_MAX, "withdraw KEY..."},
                 {1, INT_MAX, "accept KEY..."},
                 {0, 0, "list"}};
    struct input *input = state->input;
    enum fc_sheet_format format;

    fc_cli_check_subcommand(state, input->verb_name, verbs);
    while (input->verb < LIST && strcmp(input->verb_name, verbs[input->verb]) != 0)
        input->verb++;
    if (input->argument_count < forms[input->verb].min ||
        input->argument_count > forms[input->verb].max)
        argp_error(state, "expected %s", forms[input->verb].usage);

    if (input->group)
        argp_error(state, "a register is always public, so that every node can check it: omit "
                          "--for");
    if (input->out && (input->verb != LIST || !fc_export_sheet_format(input->out, &format)))
        argp_error(state, "--out goes with list, and names a file that ends in .csv or .xlsx");
    check_sheet_options(state, input);
}

struct failure_log {
    struct fc_cli *cli;
    struct fc_faults faults; /* for JSON */
};

static void on_failure(void *ctx, const char *key, const char *text)
{
    struct failure_log *failure_log = ctx;
    if (failure_log->cli->json)
        fc_faults_keep(&failure_log->faults, failure_log->cli, key, text);
    else
        fc_cli_warn(failure_log->cli, "%s: %s", key, text);
}

/* `outcome` is "withdrawn" or "accepted". */
static enum fc_exit print_update(struct fc_cli *cli, const struct fc_row_update *update,
                                 const char *outcome, const struct fc_faults *faults)
{
    const struct fc_publisher *publisher = update->publisher;
    char text[FC_VERSION_TEXT_BYTES];
    const char *version = publisher->version ? fc_version_text(publisher->version, text) : nullptr;
    if (!cli->json) {
        printf("%s: %" PRIu64 " %s, %" PRIu64 " unchanged, %" PRIu64 " failed%s%s\n",
               publisher->name, update->changed, outcome, update->unchanged,
               update->missing + update->failed, version ? "; version " : "",
               version ? version : "");
        return FC_EXIT_OK;
    }

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &publisher->participant);
    fc_json_text(json, "version", version);
    fc_json_uint(json, outcome, update->changed);
    fc_json_uint(json, "unchanged", update->unchanged);
    fc_faults_json(json, faults, "entry");
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

/* Publishes the rows with the given keys again: as withdrawn, or with their offers as they are. */
static enum fc_exit update_rows(struct fc_cli *cli, struct fc_publisher *publisher,
                                const struct input *input)
{
    struct failure_log failure_log = {.cli = cli};
    struct fc_row_update update = {.publisher = publisher,
                                   .keys = (const char *const *)input->arguments,
                                   .key_count = (size_t)input->argument_count,
                                   .ctx = &failure_log,
                                   .fault = on_failure};
    const bool withdraws = input->verb == WITHDRAW;
    const enum fc_err err = withdraws ? fc_own_rows_withdraw(&update) : fc_own_rows_accept(&update);
    enum fc_exit status;
    if (err == FC_OK)
        status =
            print_update(cli, &update, withdraws ? "withdrawn" : "accepted", &failure_log.faults);
    else
        status = fc_client_fail(cli, publisher->client, err, "stopped");
    fc_faults_finish(&failure_log.faults);

    if (status != FC_EXIT_OK || update.missing + update.failed == 0)
        return status;
    if (update.changed + update.unchanged > 0)
        return FC_EXIT_PARTLY;
    return update.failed > 0 ? FC_EXIT_REFUSED : FC_EXIT_MISSING;
}

static enum fc_exit change_register(struct fc_cli *cli, struct fc_publisher *publisher,
                                    const struct input *input)
{
    const struct fc_register_import import = {.publisher = publisher,
                                              .options = input->sheet,
                                              .dry_run = input->dry_run,
                                              .limit =
                                                  input->is_complete ? &input->limit : nullptr};
    const enum fc_err err = fc_audience_choose(publisher, &(struct fc_audience){.is_public = true});
    if (err != FC_OK)
        return fc_client_fail(cli, publisher->client, err, "audience");
    if (input->verb == IMPORT)
        return fc_register_run_import(cli, input->arguments[0], &input->list, import);
    return update_rows(cli, publisher, input);
}

static enum fc_exit run_subcommand(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_publisher publisher;
    struct fc_hash participant;
    if (input->verb == LIST) {
        /* Listing signs nothing, so it needs only the id of the participant that the options
         * select. */
        const enum fc_exit status = fc_provider_find(cli, client, &input->key, &participant);
        if (status != FC_EXIT_OK)
            return status;
        return fc_cli_wrote(cli, fc_register_run_list(cli, client, &participant, input->out),
                            input->out);
    }
    struct fc_publisher_options key = input->key;
    key.signs_nothing = input->dry_run;
    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    if (fc_publisher_open(cli, client, &key, &publisher) != FC_OK)
        return cli->status;
    publisher.review.accepted = input->force.named;
    const enum fc_exit status = change_register(cli, &publisher, input);
    fc_publisher_close(&publisher);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"import SHEET", "Publish the rows of a sheet",
     "as key force scheme complete max-delete dates encoding map dry-run for public"},
    {"withdraw KEY...", "Withdraw rows", "as key force"},
    {"accept KEY...", "Make rows cover their offers as these are now", "as key force"},
    {"list", "List the published rows", "as key out"},
    {0}};

const struct fc_command fc_command_register = {
    .name = "register",
    .subcommands = subcommands,
    .summary = "Publish a register of the certificates that others hold",
    .help =
        "A SHEET is a CSV, XLSX or ODS file with the columns holder, scheme and status. It may "
        "also have the columns service, offers, valid from, valid until, scope, number, url, "
        "company number and website.\n\n"
        "A holder is a participant's name, id, id prefix, URL or DID. If the row has a company "
        "number or a website, the holder need not have joined the federation yet.\n\n"
        "Each row becomes a public entry. It counts as an attestation once the governors have "
        "named you as an issuer for its scheme. A row that is missing from a later sheet is kept "
        "until you withdraw it, unless you import that sheet with --complete.\n\n"
        "`list` marks the offers that were edited after you added them to the register. `accept` "
        "takes the keys of rows or offers, and makes the rows cover those offers as they are now.",
    .example = "fedcat register import qualified.xlsx --scheme secnumcloud",
    .options = options,
    .check = check,
    .input = &(struct input){.verb_name = nullptr},
    .work = run_subcommand,
    .run = fc_client_run_command,
};
