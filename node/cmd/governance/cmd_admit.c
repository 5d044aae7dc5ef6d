#include "node/control/cli/cli.h"
#include "node/governance/admission.h"
#include "node/governance/summary/duplicates.h"
#include "node/governance/governance.h"

/* `admit`: a governor turns applications into certificates. */
struct input {
    struct fc_governance_input common;
    const char *path;
    struct fc_admission terms;
};

static const struct fc_option options[] = {
    FC_ADMISSION_OPTIONS,
    FC_GOVERNANCE_OPTIONS,
    FC_ARGUMENT(path, "missing argument: the application file"),
    {0}};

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
            "Governors then sign the certificate in turn with fedcat review until it has the "
            "signatures that the charter requires. Admitting a participant again renews its "
            "certificate and lifts a revocation.",
    .example = "fedcat admit nimbus.fcr --records charter.fcr --key keys/governor-alice.key "
               "-o nimbus-certificate.fcr",
    .options = options,
    .run = run,
};
