#include "node/cmd/quorum/admission.h"
#include "node/cmd/quorum/governance.h"
#include "node/cmd/quorum/summary.h"
#include "node/control/cli/cli.h"

/* `admit`: a governor turns applications into certificates. */
struct input {
    struct fc_governance_input common;
    const char *path, *spent;
    struct fc_admission terms;
};

static const struct fc_option options[] = {
    {"quota-entries", 0, "N", "Entries (default: as before, else the charter's)",
     FC_NUMBER(terms.entries, FC_NUMBER_MAX)},
    {"quota-bytes", 0, "N", "Bytes of contents (default likewise)",
     FC_SIZE(terms.bytes, FC_NUMBER_MAX)},
    {"quota-ops", 0, "N", "Operations in one delta (default likewise)",
     FC_NUMBER(terms.ops, FC_OPS_MAX)},
    {"quota-nodes", 0, "N", "Nodes (default likewise)", FC_NUMBER(terms.nodes, UINT32_MAX)},
    {"days", 0, "N", "How long it is valid (default: 1095)",
     FC_NUMBER(terms.days, FC_ADMISSION_DAYS_MAX)},
    {"restart-after", 0, "VERSION",
     "The feed starts afresh after this version of its own, such as 1.57: what its node signed "
     "while "
     "its clock was ahead is held back by everybody. fedcat status says there which version",
     FC_TEXT(spent)},
    FC_GOVERNANCE_OPTIONS,
    FC_ARGUMENT(path, "which application?"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    if (input->terms.days == 0)
        argp_error(state, "\"0\" days: from 1 to %d", FC_ADMISSION_DAYS_MAX);
    if (input->spent && fc_governance_version(input->spent, &input->terms.spent) != FC_OK)
        argp_error(state, "--restart-after %s: a version looks like 1.57", input->spent);
}

/* The application as it is where there is one, else a few lines of each. */
static void show(const struct fc_cli *cli, const struct fc_record_file *file, size_t count)
{
    for (size_t i = 0; i < file->count && !cli->json && !cli->quiet; i++) {
        if (file->records[i].type == FC_RECORD_APPLICATION && count == 1)
            fc_record_print(&file->records[i], NULL, stderr);
        else if (file->records[i].type == FC_RECORD_APPLICATION)
            fc_summary_print(&file->records[i], NULL, stderr);
    }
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
        fc_cli_warn(cli, "%s holds no application; fedcat apply writes one", input.path);
        status = FC_EXIT_USAGE;
    } else {
        show(cli, &file, count);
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
    .family = "governance",
    .args = "APPLICATION",
    .summary = "Turn an application into a certificate",
    .help = "Shows the application first, or a few lines of each where the file has several. As "
            "many governors as the charter asks for sign the "
            "certificate, one after the other, with fedcat cosign. Admitting a participant again "
            "renews its certificate, and lifts a revocation.",
    .example = "fedcat admit nimbus.fcr --records charter.fcr --key keys/governor-alice.key "
               "-o nimbus-certificate.fcr",
    .options = options,
    .check = check,
    .run = run,
};
