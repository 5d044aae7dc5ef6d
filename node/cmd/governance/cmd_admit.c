#include "node/cmd/review/quorum/admission.h"
#include "node/cmd/review/quorum/duplicates.h"
#include "node/cmd/review/quorum/governance.h"
#include "node/control/cli/cli.h"

/* `admit`: a governor turns applications into certificates. */
struct input {
    struct fc_governance_input common;
    const char *path, *spent;
    struct fc_admission terms;
};

static const struct fc_option options[] = {
    {"quota-entries", 0, "N",
     "Maximum number of entries (default: unchanged, or the charter's for a new participant)",
     FC_NUMBER(terms.entries, FC_NUMBER_MAX)},
    {"quota-bytes", 0, "N",
     "Maximum total size of documents in bytes (default: unchanged, or the charter's)",
     FC_SIZE(terms.bytes, FC_NUMBER_MAX)},
    {"quota-ops", 0, "N", "Maximum operations per delta (default: unchanged, or the charter's)",
     FC_NUMBER(terms.ops, FC_OPS_MAX)},
    {"quota-nodes", 0, "N", "Maximum number of nodes (default: unchanged, or the charter's)",
     FC_NUMBER(terms.nodes, UINT32_MAX)},
    {"days", 0, "N", "Validity of the certificate in days (default: 1095)",
     FC_NUMBER(terms.days, FC_ADMISSION_DAYS_MAX)},
    {"restart-after", 0, "VERSION",
     "Restart the feed after this version, such as 1.57. Use it when other nodes hold back "
     "versions that were signed with a clock that was ahead; fedcat status on the feed's own node "
     "shows the version",
     FC_TEXT(spent)},
    FC_GOVERNANCE_OPTIONS,
    FC_ARGUMENT(path, "missing argument: the application file"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    if (input->terms.days == 0)
        argp_error(state, "the validity must be from 1 to %d days", FC_ADMISSION_DAYS_MAX);
    if (input->spent && fc_governance_version(input->spent, &input->terms.spent) != FC_OK)
        argp_error(state, "invalid --restart-after %s: expected a version such as 1.57",
                   input->spent);
}

/* All of them, or none: who admits a file can hand on a file. */
static enum fc_exit admit_all(struct fc_cli *cli, const struct input *input,
                              const struct fc_record_file *file, const struct fc_ledger *ledger)
{
    struct fc_buf certificates = {0};
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < file->count && status == FC_EXIT_OK; i++)
        if (file->records[i].type == FC_RECORD_APPLICATION)
            status = fc_admission_certificate(cli, input->path, &file->records[i], ledger,
                                              &input->terms, &certificates);
    if (status == FC_EXIT_OK)
        status = fc_duplicates_confirm(cli, ledger, file);
    if (status == FC_EXIT_OK)
        status = fc_governance_issue_all(cli, &input->common, ledger, fc_buf_span(&certificates),
                                         "certificate.fcr");
    fc_buf_finish(&certificates);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.terms = FC_ADMISSION_DEFAULT};
    struct fc_record_file file = {0};
    struct fc_ledger *ledger = NULL;
    size_t count = 0;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_record_file_read(input.path, &file);
    if (err != FC_OK)
        return fc_governance_unread(cli, err, input.path);
    for (size_t i = 0; i < file.count; i++)
        count += file.records[i].type == FC_RECORD_APPLICATION;
    if (count == 0) {
        fc_cli_warn(cli, "%s contains no application; create one with fedcat apply", input.path);
        status = FC_EXIT_USAGE;
    } else {
        if (count == 1 && !cli->json && !cli->quiet)
            fc_record_print(fc_record_file_last(&file, FC_RECORD_APPLICATION), NULL, stderr);
        status = fc_governance_open(cli, input.common.records, &ledger);
    }
    if (status == FC_EXIT_OK)
        status = admit_all(cli, &input, &file, ledger);
    fc_ledger_destroy(ledger);
    fc_record_file_finish(&file);
    return status;
}

const struct fc_command fc_command_admit = {
    .name = "admit",
    .args = "APPLICATION",
    .summary = "Turn an application into a certificate",
    .help = "Shows the application first, or a summary of each if the file contains several. "
            "Governors then sign the certificate in turn with fedcat cosign until it has the "
            "signatures that the charter requires. Admitting a participant again renews its "
            "certificate and lifts a revocation.",
    .example = "fedcat admit nimbus.fcr --records charter.fcr --key keys/governor-alice.key "
               "-o nimbus-certificate.fcr",
    .options = options,
    .check = check,
    .run = run,
};
