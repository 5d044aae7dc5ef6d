#include "node/cmd/node/setup/founding_draft.h"

#include <assert.h>
#include <stdlib.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/output_files.h"
#include "node/governance/admission.h"
#include "node/governance/governance.h"
#include "node/governance/signature_tally.h"
#include "node/governance/signing.h"
#include "node/state/home/cosigned.h"

void fc_founding_draft_finish(struct fc_founding_draft *draft)
{
    fc_record_file_finish(&draft->file);
    free(draft->terms);
    free(draft->operator_certificate);
    *draft = (struct fc_founding_draft){};
}

/* Finds and parses the two records in `draft->file`. Returns FC_E_ARG unless they are a first
 * charter and a certificate that was issued under that charter. */
static enum fc_err parse_draft(struct fc_founding_draft *draft)
{
    draft->charter = fc_record_file_last(&draft->file, FC_RECORD_CHARTER);
    draft->certificate = fc_record_file_last(&draft->file, FC_RECORD_CERTIFICATE);
    draft->terms = calloc(1, sizeof *draft->terms);
    draft->operator_certificate = calloc(1, sizeof *draft->operator_certificate);
    if (!draft->terms || !draft->operator_certificate)
        return FC_E_NOMEM;
    if (!draft->charter || !draft->certificate)
        return FC_E_ARG;
    enum fc_err err = fc_charter_parse(draft->charter, draft->terms);
    if (err == FC_OK)
        err = fc_certificate_parse(draft->certificate, draft->operator_certificate);
    if (err == FC_OK && (draft->terms->version != 1 ||
                         !fc_hash_eq(&draft->operator_certificate->charter, &draft->charter->hash)))
        err = FC_E_ARG;
    return err;
}

enum fc_exit fc_founding_draft_read(struct fc_cli *cli, const char *path,
                                    struct fc_founding_draft *out)
{
    *out = (struct fc_founding_draft){};
    enum fc_err err = fc_record_file_read(path, &out->file);
    if (err == FC_OK)
        err = parse_draft(out);
    if (err == FC_OK) {
        out->charter_tally = fc_tally_of(out->charter, nullptr, &out->file);
        out->certificate_tally = fc_tally_of(out->certificate, nullptr, &out->file);
        return FC_EXIT_OK;
    }

    fc_founding_draft_finish(out);
    if (err != FC_E_ARG) {
        /* Print why the file could not be read. */
        enum fc_exit status = fc_governance_unread(cli, err, path);
        assert(status != FC_EXIT_OK);
        return status;
    }
    fc_cli_warn(cli,
                "%s: not a file written by fedcat setup: expected a first charter and its "
                "operator's certificate",
                path);
    return FC_EXIT_USAGE;
}

bool fc_founding_draft_is_complete(const struct fc_founding_draft *draft)
{
    return fc_tally_complete(&draft->charter_tally) && fc_tally_complete(&draft->certificate_tally);
}

/* Fills `out` with two unsigned records: the charter, and a certificate that admits the
 * applicant. */
static enum fc_exit write_unsigned(struct fc_cli *cli, struct fc_span charter_body,
                                   struct fc_span application, struct fc_record_file *out)
{
    struct fc_record charter, application_record;
    enum fc_err err = fc_record_write(FC_RECORD_CHARTER, charter_body, nullptr, 0, &out->bytes);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&out->bytes), &charter);
    if (err == FC_OK)
        err = fc_record_parse(application, &application_record);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot create the charter");

    struct fc_buf certificate = {};
    enum fc_exit status = fc_admission_first(cli, &application_record, &charter, &certificate);
    if (status == FC_EXIT_OK) {
        fc_buf_append(&out->bytes, certificate.data, certificate.len);
        err = fc_record_file_split(out);
        status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "cannot create the charter");
    }
    fc_buf_finish(&certificate);
    return status;
}

static enum fc_exit save_records(struct fc_cli *cli, const char *path, const struct fc_buf *bytes)
{
    enum fc_err err = fc_buf_check(bytes);
    if (err == FC_OK)
        err = fc_output_write(cli, nullptr, path, fc_buf_span(bytes), 0644);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", path);
}

enum fc_exit fc_founding_draft_write(struct fc_cli *cli, const char *path,
                                     struct fc_span charter_body, struct fc_span application,
                                     const char *key, enum fc_key_choice choice)
{
    struct fc_record_file unsigned_records = {};
    struct fc_buf signed_records = {};
    struct fc_signing signing = {};
    enum fc_exit status = write_unsigned(cli, charter_body, application, &unsigned_records);
    if (status == FC_EXIT_OK)
        status = fc_signing_open(cli, &key, 1, choice, &signing);
    for (size_t i = 0; i < unsigned_records.count && status == FC_EXIT_OK; i++)
        status = fc_signing_add(cli, &signing, &unsigned_records.records[i], &signed_records);
    if (status == FC_EXIT_OK)
        status = save_records(cli, path, &signed_records);
    fc_signing_close(&signing);
    fc_buf_finish(&signed_records);
    fc_record_file_finish(&unsigned_records);
    return status;
}

enum fc_exit fc_founding_draft_merge(struct fc_cli *cli, const char *path, const char *copy)
{
    struct fc_founding_draft ours, theirs;
    struct fc_buf merged = {};
    enum fc_exit status = fc_founding_draft_read(cli, path, &ours);
    if (status != FC_EXIT_OK)
        return status;
    status = fc_founding_draft_read(cli, copy, &theirs);
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_cosigned_merge(ours.charter, theirs.charter, &merged);
        if (err == FC_OK)
            err = fc_cosigned_merge(ours.certificate, theirs.certificate, &merged);
        if (err == FC_E_ARG) {
            fc_cli_warn(cli, "%s founds a different federation from %s", copy, path);
            status = FC_EXIT_REFUSED;
        } else {
            if (err == FC_OK)
                status = save_records(cli, path, &merged);
            else
                status = fc_cli_fail(cli, err, "%s", copy);
        }
        fc_founding_draft_finish(&theirs);
    }
    fc_buf_finish(&merged);
    fc_founding_draft_finish(&ours);
    return status;
}
