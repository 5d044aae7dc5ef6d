#include "node/cmd/catalogue/groups/key_export.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "node/cmd/catalogue/groups/after_recovery.h"
#include "node/cmd/catalogue/groups/provider.h"
#include "node/governance/governance.h"
#include "node/governance/signed_decisions.h"
#include "node/state/config/config.h"
#include "node/state/home/marks.h"
#include "node/state/home/node_operator.h"
#include "node/state/restricted/reading_keys.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

#define HEADING "participant "

enum {
    ID_DIGITS = 64,
    HEADING_LINE_BYTES = sizeof HEADING - 1 + ID_DIGITS + 1,
    EXPORT_BYTES_MAX = 4096
};

static bool file_equals(const char *path, struct fc_span text)
{
    struct fc_buf content = {};
    bool is_equal = fc_file_read(path, EXPORT_BYTES_MAX, &content) == FC_OK &&
                    fc_span_eq(fc_buf_span(&content), text);
    fc_keyfile_wipe_buf(&content);
    return is_equal;
}

/* A governor goes on signing with the copy. It must know what the original has signed, or it could
 * sign a rival charter, or one that drops a decision. */
static void export_signing_history(struct fc_cli *cli, const struct fc_key *key, const char *from,
                                   const char *to)
{
    enum fc_err err = fc_drafts_copy(cli, from, to);
    if (err == FC_OK)
        err = fc_signed_decisions_copy(cli, key, from, to);
    if (err != FC_OK)
        fc_cli_warn(cli,
                    "cannot copy the .charters and .decisions files of %s (%s): put them beside %s "
                    "before you sign with it",
                    from, fc_err_text(err), to);
}

/* Copies a key file and marks the key as exported. Never overwrites a key. `reader` is the
 * participant of a reading key, and otherwise NULL. */
static enum fc_exit export_key(struct fc_cli *cli, const char *from, const struct fc_hash *reader,
                               const char *to)
{
    struct fc_keyfile key;
    struct fc_buf text = {};
    if (reader)
        fc_buf_format(&text, HEADING "%s\n", fc_hex_of(reader));
    enum fc_err err = from && to ? fc_keyfile_read(from, &key) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_read(from, EXPORT_BYTES_MAX, &text);
    const char *failed_path = err == FC_OK ? to : from;
    if (err == FC_OK)
        err = fc_file_write(to, fc_buf_span(&text), 0600, true);
    /* FC_E_KNOWN means that the file exists. An identical copy counts as success. */
    if (err == FC_E_KNOWN && file_equals(to, fc_buf_span(&text)))
        err = FC_OK;
    fc_keyfile_wipe_buf(&text);

    if (err == FC_E_KNOWN) {
        fc_cli_warn(cli,
                    "%s already exists and differs from this node's key. Do not delete it: it may "
                    "be the only copy of another key. Export to another place",
                    to);
        return cli->status = FC_EXIT_FAILED;
    }
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", failed_path ? failed_path : "a key");

    if (key.kind == FC_KEY_GOVERNOR)
        export_signing_history(cli, &key.public_key, from, to);
    /* Such a key file only names a command that signs with a hardware token. */
    if (key.has_command)
        fc_cli_warn(cli, "%s holds no secret, so it is no backup of the key on the token", to);
    if (fc_mark_set(&cli->home, FC_MARK_EXPORTED, key.public_key.b) != FC_OK)
        fc_cli_warn(cli, "cannot write to %s/marks, so status will still call the key unsaved",
                    cli->home.path);
    return FC_EXIT_OK;
}

enum fc_exit fc_reading_key_export(struct fc_cli *cli, struct fc_client *client,
                                   const struct fc_hash *participant, const char *file)
{
    struct fc_key key;
    enum fc_err err = fc_provider_fetch_reading_key(client, participant, &key);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "the participant has no reading key: make one with fedcat reading-key new");
        return FC_EXIT_MISSING;
    }
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "the participant's current reading key");
    char *path = fc_reading_key_path(&cli->home, participant, &key);
    enum fc_exit status = export_key(cli, path, participant, file);
    free(path);
    if (status == FC_EXIT_OK)
        fc_cli_note(cli,
                    "%s: whoever has this file can read all restricted offers for this "
                    "participant and see its groups, but cannot sign",
                    file);
    return status;
}

/* Whether the file name is that of a reading, recovery or governor key; for a reading key, also
 * sets `*reader`. Names that do not end in ".key" are temporary or retired files. */
static bool should_export(const char *name, struct fc_hash *reader, bool *is_reading)
{
    char id[ID_DIGITS + 1] = "";
    const char *dot = strrchr(name, '.');
    *is_reading = sscanf(name, "reading-%64[0-9a-f]", id) == 1 && fc_cli_hash(id, reader) == FC_OK;
    return dot && strcmp(dot, ".key") == 0 &&
           (*is_reading || fc_span_begins(fc_span_str(name), fc_span_str("recovery-")) ||
            fc_span_begins(fc_span_str(name), fc_span_str("governor-")));
}

/* Finds the participant that `name`, as in keys/feed-NAME.key, stands for. Normally that is the
 * participant with that feed key. On a member's second node, however, the feed key that `fedcat
 * init` created belongs to no participant. So if `name` is the operator's, the participant is found
 * by the node's key instead. */
static bool find_holder(const struct fc_home *home, const struct fc_ledger *ledger,
                        const char *name, struct fc_participant *holder)
{
    struct fc_keyfile key;
    struct fc_config *config = nullptr;
    const bool has_feed_key = fc_home_key_read(home, "feed", name, &key) == FC_OK;
    for (size_t i = 0; has_feed_key && i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, holder);
        if (fc_key_eq(&holder->certificate->certificate.feed_key, &key.public_key))
            return true;
    }

    const bool is_operator =
        fc_config_load(home, &config, nullptr) == FC_OK && strcmp(config->operator_name, name) == 0;
    fc_config_free(config);
    return is_operator && fc_home_key_read(home, "node", "", &key) == FC_OK &&
           fc_node_operator(home, ledger, &key.public_key, holder);
}

/* Whether `file` is a recovery key that is useless and should not be exported. There are three
 * cases for a file recovery-NAME.key:
 * - The key is in some participant's certificate. It is exported.
 * - NAME stands for no participant. The key may be an applicant's, so it is exported with a
 *   warning.
 * - NAME stands for a participant that has another recovery key. It is skipped with a warning. */
static bool is_unused_recovery_key(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                   const char *file)
{
    char name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_participant member;
    struct fc_keyfile key;
    const size_t start = strlen("recovery-");
    if (!ledger || !fc_span_begins(fc_span_str(file), fc_span_str("recovery-")))
        return false;
    (void)snprintf(name, sizeof name, "%.*s", (int)(strlen(file) - start - strlen(".key")),
                   file + start);
    if (fc_home_key_read(&cli->home, "recovery", name, &key) != FC_OK)
        return false;

    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, &member);
        if (fc_key_eq(&member.certificate->certificate.recovery_key, &key.public_key))
            return false;
    }

    if (!find_holder(&cli->home, ledger, name, &member)) {
        fc_cli_warn(cli,
                    "keys/%s belongs to no participant yet, and is saved for when it is admitted. "
                    "If this is a member's second node, that is not the member's recovery key",
                    file);
        return false;
    }
    fc_cli_warn(cli,
                "keys/%s belongs to no participant and is not saved. The recovery key of "
                "participant %.12s is not on this node: keep your copy of it with the saved keys",
                file, fc_hex_of(&member.id));
    return true;
}

/* Returns NULL if the node has not joined a federation or its store is damaged. Keys are exported
 * even then. */
static struct fc_ledger *open_ledger(const struct fc_cli *cli)
{
    struct fc_cli cli_copy = *cli; /* so that a failure leaves cli->status unchanged */
    struct fc_ledger *ledger = nullptr;
    if (fc_home_has(&cli->home, "store/data.mdb") &&
        fc_governance_open(&cli_copy, nullptr, &ledger) != FC_EXIT_OK) {
        fc_ledger_destroy(ledger);
        return nullptr;
    }
    return ledger;
}

enum fc_exit fc_keys_export(struct fc_cli *cli, const char *folder)
{
    struct fc_directory keys = {};
    char *path = fc_home_path(&cli->home, "keys");
    size_t saved = 0, failed = 0;
    enum fc_err err = path ? fc_directory_list_if_any(path, "*", &keys) : FC_E_NOMEM;
    free(path);
    if (err == FC_OK && keys.count == 0)
        err = FC_E_MISSING;
    enum fc_exit status =
        err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s/keys", cli->home.path);
    if (status == FC_EXIT_OK && mkdir(folder, 0700) != 0 && errno != EEXIST)
        status = fc_cli_fail_to_create(cli, fc_file_error(errno), folder);

    struct fc_ledger *ledger = status == FC_EXIT_OK ? open_ledger(cli) : nullptr;
    for (size_t i = 0; i < keys.count && status == FC_EXIT_OK; i++) {
        struct fc_hash reader;
        bool is_reading;
        if (!should_export(keys.entries[i].name, &reader, &is_reading) ||
            is_unused_recovery_key(cli, ledger, keys.entries[i].name))
            continue;
        char *from = keys.entries[i].path, *to = fc_path_join(folder, keys.entries[i].name);
        if (export_key(cli, from, is_reading ? &reader : nullptr, to) == FC_EXIT_OK)
            saved++;
        else
            failed++;
        free(to);
    }
    fc_ledger_destroy(ledger);
    fc_directory_finish(&keys);

    if (status == FC_EXIT_OK && saved == 0)
        fc_cli_note(cli, "%s: no key was saved", folder);
    else if (status == FC_EXIT_OK)
        fc_cli_note(cli,
                    "%s: saved %zu key%s. Keep the folder off this machine and secret, and give it "
                    "to fedcat repair --recovery",
                    folder, saved, saved == 1 ? "" : "s");
    if (failed == 0)
        return status;
    return saved > 0 ? FC_EXIT_PARTLY : FC_EXIT_FAILED;
}

/* Undoes what an editor or shell may have done to the file. The format is ASCII, so dropping NUL
 * and non-ASCII bytes removes a byte order mark and converts UTF-16. White space before a newline,
 * including CR, is dropped too, and the text ends in exactly one newline. */
static void normalise(struct fc_buf *text)
{
    size_t len = 0;
    for (size_t i = 0; i < text->len; i++) {
        uint8_t byte = text->data[i];
        while (byte == '\n' && len > 0 && isspace(text->data[len - 1]))
            len--;
        if (byte != 0 && byte < 0x80)
            text->data[len++] = byte;
    }
    while (len > 0 && isspace(text->data[len - 1]))
        len--;
    text->len = len;
    fc_buf_append(text, "\n", 1);
}

/* Parses an exported reading key. `*key_file` points to the part of `text` after the heading
 * line. */
static bool parse_export(struct fc_span text, struct fc_hash *participant,
                         struct fc_key *public_key, struct fc_span *key_file)
{
    struct fc_keyfile key;
    char id[ID_DIGITS + 1] = "";
    if (text.len <= HEADING_LINE_BYTES || !fc_span_begins(text, fc_span_str(HEADING)) ||
        text.data[HEADING_LINE_BYTES - 1] != '\n')
        return false;
    memcpy(id, text.data + sizeof HEADING - 1, ID_DIGITS);
    *key_file = fc_span(text.data + HEADING_LINE_BYTES, text.len - HEADING_LINE_BYTES);
    bool is_valid = fc_keyfile_parse(*key_file, true, fc_span(nullptr, 0), &key) == FC_OK &&
                    key.kind == FC_KEY_READING && fc_cli_hash(id, participant) == FC_OK;
    *public_key = key.public_key;
    fc_keyfile_wipe(&key);
    return is_valid;
}

struct exported_key {
    struct fc_buf text; /* secret: the caller must wipe it */
    struct fc_hash participant;
    struct fc_key public_key;
    struct fc_span key_file; /* points into `text` */
};

/* Returns FC_E_FORMAT if the file is not an exported reading key, or the error from reading it. */
static enum fc_err read_export(const char *file, struct exported_key *out)
{
    *out = (struct exported_key){};
    enum fc_err err = fc_file_read(file, EXPORT_BYTES_MAX, &out->text);
    normalise(&out->text);
    if (err != FC_OK)
        return err == FC_E_BOUND ? FC_E_FORMAT : err;
    if (parse_export(fc_buf_span(&out->text), &out->participant, &out->public_key, &out->key_file))
        return FC_OK;
    return FC_E_FORMAT;
}

bool fc_reading_key_identify(const char *file, struct fc_hash *participant,
                             struct fc_key *public_key)
{
    struct exported_key key;
    bool is_export = read_export(file, &key) == FC_OK;
    *participant = key.participant;
    *public_key = key.public_key;
    fc_keyfile_wipe_buf(&key.text);
    return is_export;
}

/* Copies an exported key into the home. On return, only the participant and public key in `key` are
 * valid. `client` may be NULL. */
static enum fc_exit install(struct fc_cli *cli, struct fc_client *client, const char *file,
                            struct exported_key *key)
{
    char *path = nullptr;
    enum fc_err err = read_export(file, key);
    if (err == FC_OK) {
        path = fc_reading_key_path(&cli->home, &key->participant, &key->public_key);
        err = path ? fc_file_write(path, key->key_file, 0600, false) : FC_E_NOMEM;
        if (err == FC_OK)
            err = fc_mark_set(&cli->home, FC_MARK_EXPORTED, key->public_key.b);
        /* if run as root: chown the key, so that the node can read it */
        fc_home_give_back(&cli->home);
    }
    fc_keyfile_wipe_buf(&key->text);

    enum fc_exit status = err == FC_E_FORMAT ? FC_EXIT_USAGE : FC_EXIT_OK;
    if (err == FC_E_FORMAT)
        fc_cli_warn(cli, "%s: expected a file that fedcat reading-key export has written", file);
    else if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s", path ? path : file);
    else
        fc_cli_note(cli, "imported the reading key of participant %.12s%s",
                    fc_hex_of(&key->participant), fc_client_name(client, &key->participant).text);
    free(path);
    return status;
}

enum fc_exit fc_reading_key_install(struct fc_cli *cli, const char *file)
{
    struct exported_key key;
    return install(cli, nullptr, file, &key);
}

/* Imports all exported reading keys in the folder, in two passes. The first installs the keys. The
 * second finishes the work that has waited for them since a recovery. The passes are separate
 * because a participant may have several keys, which must all be there before any is used. */
static enum fc_exit import_folder(struct fc_cli *cli, struct fc_client *client, const char *folder)
{
    struct fc_directory files;
    enum fc_err err = fc_directory_list_if_any(folder, "*", &files);
    size_t count = files.count, found = 0;
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", folder);

    for (size_t i = 0; i < count; i++) {
        struct exported_key key;
        const char *name = files.entries[i].name, *file = files.entries[i].path;
        enum fc_exit file_status = FC_EXIT_OK;
        if (fc_reading_key_identify(file, &key.participant, &key.public_key)) {
            found++;
            file_status = install(cli, client, file, &key);
        } else if (fc_span_begins(fc_span_str(name), fc_span_str("reading-"))) {
            file_status = fc_reading_key_install(cli, file); /* reports why it is invalid */
        }
        if (file_status != FC_EXIT_OK)
            status = FC_EXIT_PARTLY;
    }

    for (size_t i = 0; i < count; i++) {
        struct exported_key key;
        if (!fc_reading_key_identify(files.entries[i].path, &key.participant, &key.public_key))
            continue;
        found++;
        if (fc_groups_resume(cli, client, &key.participant, nullptr) != FC_EXIT_OK)
            status = FC_EXIT_PARTLY;
    }

    fc_directory_finish(&files);
    if (status != FC_EXIT_OK || found > 0)
        return status;
    fc_cli_warn(cli, "%s: no exported reading key in this folder", folder);
    return FC_EXIT_MISSING;
}

enum fc_exit fc_reading_key_import(struct fc_cli *cli, struct fc_client *client, const char *path)
{
    struct exported_key key;
    struct fc_key published;
    struct stat info;
    if (stat(path, &info) == 0 && S_ISDIR(info.st_mode))
        return import_folder(cli, client, path);
    enum fc_exit status = install(cli, client, path, &key);
    if (status != FC_EXIT_OK)
        return status;

    /* Warn if this is not the published key. That is expected if the key was withdrawn as
     * stolen. */
    if (fc_mark_find(&cli->home, FC_MARK_STOLEN, key.participant.b) != FC_OK &&
        (fc_provider_fetch_reading_key(client, &key.participant, &published) != FC_OK ||
         !fc_key_eq(&published, &key.public_key)))
        fc_cli_warn(cli, "this is not the key that the participant has published, as far as this "
                         "node knows, so it may open nothing");
    return fc_groups_resume(cli, client, &key.participant, nullptr);
}
