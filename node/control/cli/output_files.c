#include "node/control/cli/output_files.h"

#include <string.h>
#include <unistd.h>

#include "node/os/terminal.h"
#include "node/state/home/overwrite_guard.h"
#include "node/state/home/record_file.h"
#include "store/util/append.h"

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

/* Whether the record `old` is neither in the ledger, nor in `next` with all its signatures.
 *
 * `old_index` is the record's position in the old file. The search in `next` starts there and wraps
 * around, because signing a file does not reorder its records. */
static bool is_lost(const struct fc_record *old, size_t old_index, const struct fc_ledger *ledger,
                    const struct fc_record_file *next)
{
    if (old->type == FC_RECORD_APPLICATION)
        return is_application_lost(old, ledger, next);
    if (ledger && fc_ledger_find(ledger, &old->hash))
        return false;
    for (size_t i = 0; i < next->count; i++) {
        const struct fc_record *copy = &next->records[(old_index + i) % next->count];
        if (fc_hash_eq(&copy->hash, &old->hash) && has_signatures_of(copy, old))
            return false;
    }
    return true;
}

static bool awaits_governors(const struct fc_record *record)
{
    return record->type == FC_RECORD_APPLICATION || record->type == FC_RECORD_CHARTER ||
           fc_record_is_governed(record->type);
}

/* Says what replacing the file at `path` by `next` would lose, if it is a file of records. */
static enum fc_err judge_records(const struct fc_ledger *ledger, const char *path,
                                 struct fc_span next, enum fc_old_contents *out)
{
    struct fc_record_file old, replacement = {};
    enum fc_err err =
        fc_overwrite_guard_is_regular_file(path) ? fc_record_file_read(path, &old) : FC_E_MISSING;
    *out = FC_OLD_UNKNOWN;
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;

    fc_buf_put(&replacement.bytes, next);
    /* If the new contents are not a file of records, they preserve none of the old ones. */
    if (fc_buf_check(&replacement.bytes) != FC_OK || fc_record_file_split(&replacement) != FC_OK)
        replacement.count = 0;

    if (old.count > 0)
        *out = FC_OLD_REDUNDANT;
    for (size_t i = 0; i < old.count && *out != FC_OLD_NEEDED; i++)
        if (is_lost(&old.records[i], i, ledger, &replacement))
            *out = awaits_governors(&old.records[i]) ? FC_OLD_NEEDED : FC_OLD_UNKNOWN;
    fc_record_file_finish(&old);
    fc_record_file_finish(&replacement);
    return FC_OK;
}

static void tell_kept(const struct fc_output_rule *rule, const char *path, const char *copy)
{
    const char *reason = rule->old == FC_OLD_NEEDED
                             ? "had an earlier draft, which may not be submitted yet"
                             : "was edited, or was not written by this command";
    fc_cli_warn(rule->ctx, "%s %s: kept as %s", path, reason, copy);
}

static struct fc_output_rule rule_for(const struct fc_cli *cli, unsigned mode)
{
    /* `sign` may write the signed delta over the prepared one, so the two count as one command. */
    const char *name = cli->command->name;
    return (struct fc_output_rule){.command = strcmp(name, "sign") == 0 ? "prepare" : name,
                                   .mode = mode,
                                   .ctx = cli,
                                   .kept = tell_kept};
}

enum fc_err fc_output_remove(const struct fc_cli *cli, const char *path)
{
    return fc_output_file_remove(path, rule_for(cli, 0));
}

static enum fc_err open_file(const struct fc_ledger *ledger, const char *path, struct fc_span next,
                             struct fc_output_rule rule, struct fc_output_file *file)
{
    enum fc_err err = judge_records(ledger, path, next, &rule.old);
    if (err == FC_OK)
        err = fc_output_file_open(path, rule, file);
    if (err == FC_OK)
        file->draft.stream = fc_terminal_filter(file->draft.stream);
    return err;
}

enum fc_err fc_output_open(const struct fc_cli *cli, const char *path, unsigned mode,
                           struct fc_output_file *file)
{
    return open_file(nullptr, path, fc_span_str(""), rule_for(cli, mode), file);
}

enum fc_err fc_output_write(const struct fc_cli *cli, const struct fc_ledger *ledger,
                            const char *path, struct fc_span bytes, unsigned mode)
{
    struct fc_output_file file;
    enum fc_err err = open_file(ledger, path, bytes, rule_for(cli, mode), &file);
    if (err != FC_OK)
        return err;
    if (!isatty(file.draft.fd))
        err = fc_file_write_all(file.draft.fd, bytes); /* unlike fwrite, this reports a full disk */
    else if (bytes.len > 0)
        (void)fwrite(bytes.data, 1, bytes.len, file.draft.stream); /* closing reports errors */
    enum fc_err close_err = fc_output_file_close(&file, err == FC_OK);
    return err == FC_OK ? close_err : err;
}
