#include "node/governance/signing.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/control/render/record_text.h"
#include "node/governance/governance.h"
#include "node/state/home/marks.h"
#include "store/core/proof/proof.h"
#include "store/util/append.h"

/* Checks that the signing command in the key file at `path` may be run. */
static enum fc_exit check_may_run(const struct fc_cli *cli, const char *path,
                                  enum fc_key_choice choice)
{
    struct stat file;
    if (choice != FC_KEY_BY_OPTION) {
        fc_cli_warn(cli, "%s signs by running a command, so you must name it with --key", path);
        return FC_EXIT_USAGE;
    }
    /* The file must belong to the current user. Otherwise root, who can read any key file, would
     * run whatever command the node's user had written into one. */
    if (lstat(path, &file) != 0 || file.st_uid != geteuid()) {
        fc_cli_warn(cli, "%s belongs to another user, so its command is not run: sign as that user",
                    path);
        return FC_EXIT_USAGE;
    }
    return FC_EXIT_OK;
}

static enum fc_exit open_key(struct fc_cli *cli, const char *name, enum fc_key_choice choice,
                             struct fc_keyfile *key, struct fc_sign_command *command)
{
    char *in_home = nullptr;
    enum fc_exit status = FC_EXIT_OK;
    if (!fc_governance_is_file(name))
        status = fc_cli_key_path(cli, "governor", name, &in_home);
    if (status != FC_EXIT_OK)
        return status;
    const char *path = in_home ? in_home : name;
    if (fc_keyfile_read_command(path, key, command) == FC_OK && key->has_command)
        status = check_may_run(cli, path, choice);
    else
        status = fc_governance_key(cli, "governor", name, key);
    free(in_home);
    return status;
}

/* Leaves a mark in the home for each key. The mark tells the node that this governor works here,
 * even if the key is kept elsewhere. Errors are ignored, because a missing mark only means that the
 * node gives no reminders of renewals. */
static void mark_governors(const struct fc_home *home, const struct fc_signing *signing)
{
    for (uint32_t i = 0; i < signing->count && fc_home_exists(home); i++) {
        const struct fc_key *key = &signing->keys[i].public_key;
        if (fc_mark_find(home, FC_MARK_GOVERNS, key->b) == FC_E_MISSING &&
            fc_mark_set(home, FC_MARK_GOVERNS, key->b) != FC_OK)
            return;
    }
}

enum fc_exit fc_signing_open(struct fc_cli *cli, const char *const *names, uint32_t count,
                             enum fc_key_choice choice, struct fc_signing *out)
{
    *out = (struct fc_signing){.names = names};
    out->keys = calloc(count + 1, sizeof *out->keys);
    out->commands = calloc(count + 1, sizeof *out->commands);
    if (!out->keys || !out->commands) {
        fc_signing_close(out);
        return fc_cli_fail(cli, FC_E_NOMEM, "keys");
    }
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        status = open_key(cli, names[i], choice, &out->keys[i], &out->commands[i]);
        if (status == FC_EXIT_OK)
            out->count++;
    }
    if (status != FC_EXIT_OK)
        fc_signing_close(out);
    else
        mark_governors(&cli->home, out);
    return status;
}

void fc_signing_close(struct fc_signing *signing)
{
    for (uint32_t i = 0; i < signing->count; i++)
        fc_keyfile_wipe(&signing->keys[i]);
    free(signing->keys);
    free(signing->commands);
    fc_buf_finish(&signing->decisions);
    *signing = (struct fc_signing){};
}

enum fc_exit fc_signing_sign(struct fc_cli *cli, const struct fc_signing *signing, uint32_t index,
                             const struct fc_hash *hash, struct fc_sig *out)
{
    const struct fc_keyfile *key = &signing->keys[index];
    struct fc_error error;
    if (!key->has_command) {
        *out = fc_sign(&key->sign, hash);
        return FC_EXIT_OK;
    }
    (void)fflush(stdout); /* what is being signed comes before the command's prompt */
    if (fc_sign_command_run(&signing->commands[index], &key->public_key, hash, out, &error) ==
        FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(cli, "nothing was signed: the command in %s %s", signing->names[index], error.text);
    cli->status = FC_EXIT_FAILED;
    return FC_EXIT_FAILED;
}

static bool has_valid_signature(const struct fc_record *record, const struct fc_key *key)
{
    for (uint32_t i = 0; i < record->signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(record, i, &signature);
        if (fc_key_eq(&signature.signer, key))
            return fc_verify(key, &record->hash, &signature.sig);
    }
    return false;
}

/* Replaces the record in `bytes` by one that the key at `index` has signed too. */
static enum fc_exit add_signature(struct fc_cli *cli, const struct fc_signing *signing,
                                  uint32_t index, struct fc_buf *bytes)
{
    struct fc_signature signature = {.signer = signing->keys[index].public_key};
    struct fc_record record;
    struct fc_buf signed_record = {};
    char line[FC_RECORD_LINE_BYTES];
    enum fc_err err = fc_record_parse(fc_buf_span(bytes), &record);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot sign with %s", signing->names[index]);
    if (has_valid_signature(&record, &signature.signer))
        return FC_EXIT_OK; /* a hardware token need not ask for its PIN again */

    if (signing->keys[index].has_command) /* a PIN prompt does not say what it is for */
        fc_cli_note(cli, "signing with %s: %s", signing->names[index],
                    fc_record_line(&record, line));
    enum fc_exit status = fc_signing_sign(cli, signing, index, &record.hash, &signature.sig);
    if (status != FC_EXIT_OK)
        return status;
    err = fc_record_add_signature(&record, &signature, &signed_record);
    fc_buf_finish(bytes);
    *bytes = signed_record;
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot sign with %s", signing->names[index]);
}

enum fc_exit fc_signing_add(struct fc_cli *cli, const struct fc_signing *signing,
                            const struct fc_record *record, struct fc_buf *out)
{
    struct fc_buf bytes = {};
    enum fc_exit status = FC_EXIT_OK;
    fc_buf_put(&bytes, record->bytes);
    for (uint32_t i = 0; i < signing->count && status == FC_EXIT_OK; i++)
        status = add_signature(cli, signing, i, &bytes);
    if (status == FC_EXIT_OK)
        fc_buf_put(out, fc_buf_span(&bytes));
    if (status == FC_EXIT_OK && (fc_buf_check(&bytes) != FC_OK || fc_buf_check(out) != FC_OK))
        status = fc_cli_fail(cli, FC_E_NOMEM, "signing");
    fc_buf_finish(&bytes);
    return status;
}

void fc_signing_warn(const struct fc_cli *cli, const struct fc_signing *signing,
                     const struct fc_record *record, const struct fc_ledger *ledger)
{
    const struct fc_held *held = ledger ? fc_ledger_charter(ledger, nullptr) : nullptr;
    struct fc_charter *next = calloc(1, sizeof *next);
    bool is_charter =
        next && record->type == FC_RECORD_CHARTER && fc_charter_parse(record, next) == FC_OK;
    for (uint32_t i = 0; i < signing->count && (held || is_charter); i++) {
        const struct fc_key *key = &signing->keys[i].public_key;
        const bool governs_next = is_charter && fc_proof_governs(next, key);
        const bool governs_now = held && fc_proof_governs(&held->charter, key);
        if (!governs_next && !governs_now)
            fc_cli_warn(cli,
                        "%s is not a governor key in the charter: its signature does not count",
                        signing->names[i]);
    }
    free(next);
}
