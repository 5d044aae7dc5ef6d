#include "node/control/cli/output_files.h"

#include <stdlib.h>
#include <unistd.h>

#include "node/os/terminal.h"
#include "node/state/home/overwrite_guard.h"
#include "node/state/home/record_file.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

/* Whether everyone who validly signed `old` has also signed `copy`. */
static bool has_signatures_of(const struct fc_record *copy, const struct fc_record *old)
{
    for (uint32_t i = 0; i < old->signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(old, i, &signature);
        if (!fc_record_signed_by(copy, &signature.signer) &&
            fc_record_signed_by(old, &signature.signer))
            return false;
    }
    return true;
}

/* Whether the applicant is neither a member nor applies again in `next`. */
static bool is_application_lost(const struct fc_record *old, const struct fc_ledger *ledger,
                                const struct fc_record_file *next)
{
    struct fc_application application;
    struct fc_participant member;
    if (fc_application_parse(old, &application) != FC_OK)
        return false;
    const struct fc_hash *applicant = &application.wanted.participant;
    if (ledger && fc_ledger_participant(ledger, applicant, &member) == FC_OK)
        return false;
    for (size_t i = 0; i < next->count; i++) {
        struct fc_application other;
        if (next->records[i].type == FC_RECORD_APPLICATION &&
            fc_application_parse(&next->records[i], &other) == FC_OK &&
            fc_hash_eq(&other.wanted.participant, applicant))
            return false;
    }
    return true;
}

/* Whether the record `old` needs a backup before its file is replaced by `next`. A record for
 * governors to sign does unless it is in the ledger, or is in `next` with all its signatures.
 *
 * `old_index` is the record's position in the old file. The search in `next` starts there and wraps
 * around, because signing a file does not reorder its records. */
static bool is_lost(const struct fc_record *old, size_t old_index, const struct fc_ledger *ledger,
                    const struct fc_record_file *next)
{
    if (old->type == FC_RECORD_APPLICATION)
        return is_application_lost(old, ledger, next);
    if (old->type != FC_RECORD_CHARTER && !fc_record_is_governed(old->type))
        return false;
    if (ledger && fc_ledger_find(ledger, &old->hash))
        return false;
    for (size_t i = 0; i < next->count; i++) {
        const struct fc_record *copy = &next->records[(old_index + i) % next->count];
        if (fc_hash_eq(&copy->hash, &old->hash) && has_signatures_of(copy, old))
            return false;
    }
    return true;
}

static enum fc_err save_copy(const struct fc_cli *cli, const char *path, struct fc_span bytes)
{
    char *copy = NULL;
    struct fc_hash hash = fc_sha256(bytes);
    if (asprintf(&copy, "%s.%.8s.bak", path, fc_hex_of(&hash)) < 0)
        return FC_E_NOMEM;
    enum fc_err err = fc_file_write(copy, bytes, 0644, false);
    if (err == FC_OK)
        fc_cli_warn(cli, "%s had an earlier draft, which may not be submitted yet: kept as %s",
                    path, copy);
    free(copy);
    return err;
}

/* Backs up the file at `path` if replacing its contents by `next` would lose a draft. */
enum fc_err fc_output_keep(const struct fc_cli *cli, const struct fc_ledger *ledger,
                           const char *path, struct fc_span next)
{
    struct fc_record_file old, replacement = {0};
    enum fc_err err =
        fc_overwrite_guard_is_regular_file(path) ? fc_record_file_read(path, &old) : FC_E_MISSING;
    /* Anything but a readable file of records has nothing to keep. */
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;

    fc_buf_put(&replacement.bytes, next);
    /* If the new contents are not a file of records, they preserve none of the old ones. */
    if (fc_buf_check(&replacement.bytes) != FC_OK || fc_record_file_split(&replacement) != FC_OK)
        replacement.count = 0;

    bool lost = false;
    for (size_t i = 0; i < old.count && !lost; i++)
        lost = is_lost(&old.records[i], i, ledger, &replacement);
    if (lost)
        err = save_copy(cli, path, fc_buf_span(&old.bytes));
    fc_record_file_finish(&old);
    fc_record_file_finish(&replacement);
    return err;
}

enum fc_err fc_output_open(const char *path, struct fc_file_draft *draft)
{
    enum fc_err err = fc_file_draft_open(path, draft);
    if (err == FC_OK)
        draft->stream = fc_terminal_filter(draft->stream);
    return err;
}

enum fc_err fc_output_write(const struct fc_cli *cli, const struct fc_ledger *ledger,
                            const char *path, struct fc_span bytes, unsigned mode)
{
    struct fc_file_draft draft;
    enum fc_err err = fc_output_keep(cli, ledger, path, bytes);
    if (err == FC_OK)
        err = fc_output_open(path, &draft);
    if (err != FC_OK)
        return err;
    if (!isatty(draft.fd))
        err = fc_file_write_all(draft.fd, bytes); /* unlike fwrite, this reports a full disk */
    else if (bytes.len > 0)
        (void)fwrite(bytes.data, 1, bytes.len, draft.stream); /* closing reports errors */
    enum fc_err close_err = fc_file_draft_close(&draft, mode, err == FC_OK);
    return err == FC_OK ? close_err : err;
}
