#include <string.h>

#include "node/control/cli/bundle.h"
#include "node/control/cli/cli.h"
#include "node/governance/entry_preview.h"
#include "node/governance/governance.h"
#include "node/governance/summary/record_summary.h"
#include "store/util/os/file.h"

/* `show FILE`: what a file of records says, and who signed. */
struct input {
    const char *path, *records;
};

static const struct fc_option options[] = {
    {"records", 0, "FILE", "Look up the signers' names in the charters in FILE", FC_TEXT(records)},
    FC_ARGUMENT(path, "missing argument: the file to show"),
    {0}};

/* A delta, prepared or signed, is no file of records. False when this is none. */
static bool show_bundle(struct fc_cli *cli, const char *path, enum fc_exit *status)
{
    struct fc_buf bytes = {0};
    struct fc_bundle bundle = {0};
    bool is_one = fc_file_read(path, FC_BUNDLE_BYTES_MAX, &bytes) == FC_OK &&
                  fc_bundle_is(fc_buf_span(&bytes));
    if (is_one) {
        enum fc_err err = fc_bundle_parse(fc_buf_span(&bytes), &bundle);
        *status =
            err == FC_OK ? fc_bundle_print(cli, path, &bundle) : fc_cli_fail(cli, err, "%s", path);
        fc_bundle_finish(&bundle);
    }
    fc_buf_finish(&bytes);
    return is_one;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct fc_record_file file;
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (strcmp(input.path, "-") != 0 && show_bundle(cli, input.path, &status))
        return status;
    enum fc_err err = fc_record_file_read(input.path, &file);
    if (err != FC_OK)
        return fc_governance_unread(cli, err, input.path);
    fc_governance_try(cli, input.records, &ledger);
    struct fc_json *json = cli->json ? fc_json_create() : NULL;
    fc_json_array(json, NULL);
    for (size_t i = 0; i < file.count; i++) {
        const struct fc_record *record = &file.records[i];
        if (cli->json) {
            fc_record_json(json, NULL, record, ledger);
            continue;
        }
        fc_record_print(record, ledger, stdout);
        fflush(stdout);
        if (!cli->quiet && fc_record_is_governed(record->type))
            fc_summary_print(record, ledger, stderr);
        fc_entry_preview_record(cli, record, stdout);
    }
    fc_json_end(json);
    if (cli->json)
        status = fc_cli_print_json(cli, json);
    fc_ledger_destroy(ledger);
    fc_record_file_finish(&file);
    return status;
}

const struct fc_command fc_command_show = {
    .name = "show",
    .args = "FILE",
    .summary = "Show the contents and signers of a record file or a delta",
    .help = "Reads any file that fedcat writes for governors: applications, charters, "
            "certificates, revocations and takedowns. Also reads deltas written by fedcat prepare "
            "or fedcat sign, so that you can inspect one before signing it.",
    .example = "fedcat show nimbus-certificate.fcr",
    .options = options,
    .run = run,
};
