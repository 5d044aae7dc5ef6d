/* Files that `review` handles as a whole, not as items of its list. */
#include "node/cmd/review/internal.h"

#include <sys/stat.h>

#include "node/control/cli/bundle.h"
#include "node/control/cli/prompt.h"
#include "store/core/ledger/decisions/lapse.h"
#include "store/util/os/file.h"

/* The checks in this file read only regular files. A pipe can be read only once, so it is left
 * untouched for the main review. */
static bool is_regular(const char *path)
{
    struct stat info;
    return stat(path, &info) == 0 && S_ISREG(info.st_mode);
}

bool fc_review_is_founding(const char *path)
{
    struct fc_record_file file = {};
    struct fc_charter charter;
    bool lacks_signatures = false;
    /* A founding file holds the first charter, alone or with the founder's certificate. */
    bool has_first_charter = is_regular(path) && fc_record_file_read(path, &file) == FC_OK &&
                             file.count <= 2 && file.records[0].type == FC_RECORD_CHARTER &&
                             fc_charter_parse(&file.records[0], &charter) == FC_OK &&
                             charter.version == 1;
    for (size_t i = 0; has_first_charter && i < file.count; i++) {
        struct fc_signature_tally tally = fc_tally_of(&file.records[i], nullptr, &file);
        lacks_signatures = lacks_signatures || (tally.known && !fc_tally_complete(&tally));
    }
    fc_record_file_finish(&file);
    return lacks_signatures;
}

enum fc_exit fc_review_sign_founding(struct fc_cli *cli, const struct fc_governance_input *input,
                                     const char *path, bool yes)
{
    struct fc_record_file file = {};
    struct fc_ask ask;
    if (!yes && !cli->json && fc_record_file_read(path, &file) == FC_OK)
        for (size_t i = 0; i < file.count; i++)
            fc_record_print(&file.records[i], nullptr, stdout);
    fc_record_file_finish(&file);
    fflush(stdout);

    fc_ask_begin(&ask, cli);
    if (!yes && input->key_count > 0)
        yes = fc_ask_yes(&ask, "\nSign the founding charter?", false);
    enum fc_exit status = ask.status;
    fc_ask_finish(&ask);
    if (yes)
        return fc_governance_cosign(cli, input, path, 0); /* 0: sign records of every type */
    fc_cli_warn(cli, "%s was not signed: give your --key, and answer yes or add --yes", path);
    return status;
}

/* A recovery is a certificate that the participant's recovery key signed; `r` counts these. */
static bool is_recovery(const struct fc_record *record)
{
    struct fc_certificate certificate;
    return record->type == FC_RECORD_CERTIFICATE &&
           fc_certificate_parse(record, &certificate) == FC_OK && certificate.r > 0;
}

/* Whether the file can be submitted without a review. It must have a signed delta, a descriptor or
 * a recovery, and nothing that awaits a governor's signature. */
static bool needs_no_governor(const char *path, const struct fc_ledger *ledger)
{
    struct fc_record_file file = {};
    bool readable = fc_file_read(path, FC_RECORD_FILE_BYTES_MAX, &file.bytes) == FC_OK;
    /* A signed delta comes as a "bundle". Any other file is read as a list of records. */
    bool has_submittable = readable && fc_bundle_is(fc_buf_span(&file.bytes));
    bool needs_signature = false;
    readable = readable && !has_submittable && fc_record_file_split(&file) == FC_OK;
    for (size_t i = 0; readable && i < file.count; i++) {
        const struct fc_record *record = &file.records[i];
        if (record->type == FC_RECORD_DESCRIPTOR || is_recovery(record)) {
            has_submittable = true;
        } else if (record->type == FC_RECORD_APPLICATION) {
            needs_signature = true;
        } else if (fc_ledger_charter_of(ledger, record) == fc_ledger_charter(ledger, nullptr)) {
            /* This record is a decision under the current charter. */
            struct fc_signature_tally tally = fc_tally_of(record, ledger, nullptr);
            needs_signature = needs_signature || !fc_tally_complete(&tally);
        }
    }
    fc_record_file_finish(&file);
    return has_submittable && !needs_signature;
}

enum fc_exit fc_review_submit_finished_files(struct fc_cli *cli, const struct fc_ledger *ledger,
                                             char **paths, int *count)
{
    const bool json = cli->json, quiet = cli->quiet;
    enum fc_exit status = FC_EXIT_OK;
    int kept = 0;
    cli->json = false; /* the review's list is the only JSON output */
    cli->quiet = quiet || json;
    for (int i = 0; i < *count && status == FC_EXIT_OK; i++)
        if (is_regular(paths[i]) && needs_no_governor(paths[i], ledger))
            status = fc_submit_file(cli, paths[i], false);
        else
            paths[kept++] = paths[i];
    cli->json = json;
    cli->quiet = quiet;
    *count = kept;
    return status;
}
