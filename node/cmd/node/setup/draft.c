#include "node/cmd/node/setup/draft.h"

#include <stdlib.h>

#include "node/cmd/review/quorum/admission.h"
#include "node/cmd/review/quorum/governance.h"
#include "node/cmd/review/quorum/signing.h"
#include "node/control/cli/output.h"
#include "node/state/home/cosigned.h"
#include "store/util/os/file.h"

void fc_draft_finish(struct fc_draft *draft)
{
    fc_record_file_finish(&draft->file);
    free(draft->terms);
    free(draft->operator);
    *draft = (struct fc_draft){0};
}

static enum fc_err parse(struct fc_draft *draft)
{
    draft->charter = fc_record_file_last(&draft->file, FC_RECORD_CHARTER);
    draft->certificate = fc_record_file_last(&draft->file, FC_RECORD_CERTIFICATE);
    draft->terms = calloc(1, sizeof *draft->terms);
    draft->operator= calloc(1, sizeof *draft->operator);
    if (!draft->terms || !draft->operator)
        return FC_E_NOMEM;
    if (!draft->charter || !draft->certificate)
        return FC_E_ARG;
    enum fc_err err = fc_charter_parse(draft->charter, draft->terms);
    if (err == FC_OK)
        err = fc_certificate_parse(draft->certificate, draft->operator);
    if (err == FC_OK && (draft->terms->version != 1 ||
                         !fc_hash_eq(&draft->operator->charter, &draft->charter->hash)))
        err = FC_E_ARG;
    return err;
}

enum fc_exit fc_draft_read(struct fc_cli *cli, const char *path, struct fc_draft *out)
{
    *out = (struct fc_draft){0};
    enum fc_err err = fc_record_file_read(path, &out->file);
    if (err == FC_OK)
        err = parse(out);
    if (err == FC_OK) {
        out->charter_tally = fc_tally_of(out->charter, NULL, &out->file);
        out->certificate_tally = fc_tally_of(out->certificate, NULL, &out->file);
        return FC_EXIT_OK;
    }
    fc_draft_finish(out);
    if (err != FC_E_ARG)
        return fc_governance_unread(cli, err, path);
    fc_cli_warn(cli,
                "%s: not a file written by fedcat setup: expected a first charter and its "
                "operator's certificate",
                path);
    return FC_EXIT_USAGE;
}

bool fc_draft_complete(const struct fc_draft *draft)
{
    return fc_tally_complete(&draft->charter_tally) && fc_tally_complete(&draft->certificate_tally);
}

/* Writes both records unsigned. */
static enum fc_exit write_bare(struct fc_cli *cli, struct fc_span charter_body,
                               struct fc_span application, struct fc_record_file *out)
{
    struct fc_record charter, asked;
    enum fc_err err = fc_record_write(FC_RECORD_CHARTER, charter_body, NULL, 0, &out->bytes);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&out->bytes), &charter);
    if (err == FC_OK)
        err = fc_record_parse(application, &asked);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot create the charter");
    struct fc_buf certificate = {0};
    enum fc_exit status = fc_admission_first(cli, &asked, &charter, &certificate);
    if (status == FC_EXIT_OK) {
        fc_buf_append(&out->bytes, certificate.data, certificate.len);
        err = fc_record_file_split(out);
        status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "cannot create the charter");
    }
    fc_buf_finish(&certificate);
    return status;
}

static enum fc_exit save(struct fc_cli *cli, const char *path, const struct fc_buf *bytes)
{
    enum fc_err err = fc_buf_check(bytes);
    if (err == FC_OK)
        err = fc_output_write(cli, NULL, path, fc_buf_span(bytes), 0644);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path);
}

enum fc_exit fc_draft_write(struct fc_cli *cli, const char *path, struct fc_span charter_body,
                            struct fc_span application, const char *key)
{
    struct fc_record_file bare = {0};
    struct fc_buf signed_records = {0};
    struct fc_signing signing = {0};
    enum fc_exit status = write_bare(cli, charter_body, application, &bare);
    if (status == FC_EXIT_OK)
        status = fc_signing_open(cli, &key, 1, &signing);
    for (size_t i = 0; i < bare.count && status == FC_EXIT_OK; i++)
        status = fc_signing_add(cli, &signing, &bare.records[i], &signed_records);
    if (status == FC_EXIT_OK)
        status = save(cli, path, &signed_records);
    fc_signing_close(&signing);
    fc_buf_finish(&signed_records);
    fc_record_file_finish(&bare);
    return status;
}

enum fc_exit fc_draft_gather(struct fc_cli *cli, const char *path, const char *copy)
{
    struct fc_draft ours, theirs;
    struct fc_buf both = {0};
    enum fc_exit status = fc_draft_read(cli, path, &ours);
    if (status != FC_EXIT_OK)
        return status;
    status = fc_draft_read(cli, copy, &theirs);
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_cosigned_merge(ours.charter, theirs.charter, &both);
        if (err == FC_OK)
            err = fc_cosigned_merge(ours.certificate, theirs.certificate, &both);
        if (err == FC_E_ARG) {
            fc_cli_warn(cli, "%s founds a different federation from %s", copy, path);
            status = FC_EXIT_REFUSED;
        } else {
            status = err == FC_OK ? save(cli, path, &both) : fc_cli_fail(cli, err, "%s", copy);
        }
        fc_draft_finish(&theirs);
    }
    fc_buf_finish(&both);
    fc_draft_finish(&ours);
    return status;
}
