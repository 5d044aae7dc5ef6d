/* The inventory of a backup lists what the node had besides its store, without any secrets. A
 * restore uses it to name the new keys like the old ones, and to tell the operator what is missing.
 * It is node.json in the backup, next to sources/, and a restore copies it into the home as
 * restored-from.json. Backups of the first releases have none.
 *
 * Its main members are:
 *
 * - "node_key": the node's public key;
 * - "feed_keys": a map from each public feed key to its name in keys/;
 * - "reading_keys" and "tokens": lists of names;
 * - "token_rights": what each token may do;
 * - "grants": the users' roles;
 * - "marks": the names of the flag files in HOME/marks, each of which records one fact about a key
 *   or a participant. */
#include "node/cmd/node/recovery/internal.h"

#include <stdlib.h>

#include "node/cmd/node/recovery/backup_directory.h"
#include "node/os/clock.h"
#include "node/state/access/grant.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/marks.h"
#include "node/state/home/token.h"
#include "node/state/restricted/reading_keys.h"
#include "store/core/ledger/decisions/feed_restart.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/json/members.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

enum { INVENTORY_BYTES = FC_BACKUP_INVENTORY_BYTES };
static const char name_in_backup[] = "node.json", name_in_home[] = "restored-from.json";

/* Reads the public half of a key in the home as hexadecimal text. Returns false if it is
 * unreadable. */
static bool read_public_key_hex(const struct fc_home *home, const char *kind, const char *name,
                                char hex[65])
{
    struct fc_keyfile key;
    char *path = nullptr;
    bool found =
        fc_home_key_path(home, kind, name, &path) == FC_OK && fc_keyfile_read(path, &key) == FC_OK;
    if (found)
        fc_hex(key.public_key.b, sizeof key.public_key.b, hex);
    free(path);
    return found;
}

/* Lists only the keys' names. */
static enum fc_err describe_reading_keys(const struct fc_home *home, struct fc_json *json)
{
    struct fc_reading_keys keys;
    enum fc_err err = fc_reading_keys_load(home, nullptr, &keys);
    fc_json_array(json, "reading_keys");
    for (size_t i = 0; i < keys.count; i++)
        fc_json_text(json, nullptr, keys.list[i].name);
    fc_json_end(json);
    fc_reading_keys_finish(&keys);
    return err;
}

static enum fc_err describe_grants(const struct fc_home *home, struct fc_json *json)
{
    struct fc_grant *grants = nullptr;
    size_t count = 0;
    enum fc_err err = fc_grant_list(home, &grants, &count);
    fc_json_array(json, "grants");
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        fc_json_object(json, nullptr);
        fc_json_hash(json, "user", &grants[i].user);
        /* A grant without an issuer is a token's. Store its subject, because the holder's name may
         * be personal data, such as that of an applicant's contact person. */
        fc_json_text(json, "name", grants[i].issuer[0] ? grants[i].name : grants[i].subject);
        fc_json_hash(json, "participant", &grants[i].participant);
        fc_json_text(json, "role", fc_grant_role_names[grants[i].role]);
        fc_json_end(json);
    }
    fc_json_end(json);
    free(grants);
    return err;
}

static enum fc_err describe_marks(const struct fc_home *home, struct fc_json *json)
{
    struct fc_directory marks;
    enum fc_err err = fc_home_list(home, "marks", "*", &marks);
    fc_json_object(json, "marks");
    for (size_t i = 0; i < marks.count; i++)
        fc_json_bool(json, marks.entries[i].name, true);
    fc_json_end(json);
    fc_directory_finish(&marks);
    return err;
}

/* Writes the options with which `fedcat token new` would recreate the token. */
static void describe_options(struct fc_json *json, const struct fc_token *token,
                             bool has_participant)
{
    fc_json_array(json, "options");
    if (token->role != FC_TOKEN_PUBLISHER) {
        fc_json_text(json, nullptr, "--role");
        fc_json_text(json, nullptr, fc_token_role_names[token->role]);
    }
    if (token->any)
        fc_json_text(json, nullptr, "--any");
    if (has_participant) {
        fc_json_text(json, nullptr, "--participant");
        fc_json_hash(json, nullptr, &token->participant);
    }
    if (token->reads && token->role == FC_TOKEN_PUBLISHER)
        fc_json_text(json, nullptr, "--read");
    fc_json_end(json);
}

/* Writes the rights of each token, except those whose files are damaged. */
static void describe_token_rights(struct fc_json *json, const struct fc_token *tokens, size_t count)
{
    fc_json_object(json, "token_rights");
    for (const struct fc_token *token = tokens; token < tokens + count; token++) {
        if (token->fault != FC_OK)
            continue;
        /* A token is tied to one participant if it publishes or reads restricted offers (`reads`),
         * unless it is valid for `any` hosted participant. */
        const bool has_participant =
            !token->any && (token->role == FC_TOKEN_PUBLISHER || token->reads);
        fc_json_object(json, token->name);
        fc_json_text(json, "role", fc_token_role_names[token->role]);
        fc_json_text(json, "participant",
                     has_participant ? fc_hex_of(&token->participant) : nullptr);
        fc_json_bool(json, "any", token->any);
        fc_json_bool(json, "reads_restricted", token->reads);
        describe_options(json, token, has_participant);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static enum fc_err write_inventory(const struct fc_home *home, uint64_t serial, struct fc_buf *out)
{
    struct fc_token *tokens = nullptr;
    char **names = nullptr, hex[65];
    size_t name_count = 0, token_count = 0;
    enum fc_err err = fc_home_keys(home, "feed", &names, &name_count);
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_token_list(home, &tokens, &token_count);

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "node_key", read_public_key_hex(home, "node", "", hex) ? hex : nullptr);
    fc_json_uint(json, "time_ms", fc_clock_wall_ms());
    if (serial > 0)
        fc_json_uint(json, "serial", serial);
    fc_json_object(json, "feed_keys");
    for (size_t i = 0; i < name_count; i++)
        if (read_public_key_hex(home, "feed", names[i], hex))
            fc_json_text(json, hex, names[i]);
    fc_json_end(json);

    if (err == FC_OK)
        err = describe_reading_keys(home, json);
    if (err == FC_OK)
        err = describe_grants(home, json);
    if (err == FC_OK)
        err = describe_marks(home, json);
    if (token_count > 0)
        describe_token_rights(json, tokens, token_count);
    fc_json_array(json, "tokens");
    for (size_t i = 0; i < token_count; i++)
        fc_json_text(json, nullptr, tokens[i].name);
    fc_json_end(json);
    fc_json_end(json);

    if (err == FC_OK)
        err = fc_json_write(json, out);
    fc_json_destroy(json);
    fc_home_names_free(names, name_count);
    free(tokens);
    return err;
}

enum fc_exit fc_inventory_back_up(struct fc_cli *cli, const char *backup, uint64_t serial)
{
    struct fc_home backup_home = {};
    struct fc_buf text = {};
    char *path = fc_path_join(backup, name_in_backup);
    enum fc_err err = path ? fc_home_init(&backup_home, backup) : FC_E_NOMEM;
    if (err == FC_OK)
        err = write_inventory(&cli->home, serial, &text);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&text), 0600, false);
    if (err == FC_OK)
        err = fc_backup_sources_save(&cli->home, &backup_home);
    fc_home_finish(&backup_home);
    fc_buf_finish(&text);
    free(path);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot back up the key names and sources");
}

static bool has_mark(const struct fc_json_value *inventory, enum fc_mark mark, const uint8_t id[32])
{
    char name[FC_MARK_NAME_BYTES];
    return fc_json_get(fc_json_get(inventory, "marks"), fc_mark_name(mark, id, name)) != nullptr;
}

/* Restores the marks for steps that an earlier recovery left unfinished, so that those steps are
 * not skipped. FC_MARK_STOLEN means that a participant's reading key must still be replaced.
 * FC_MARK_UNCONFIRMED means that its groups may be out of date, so that restricted publishing must
 * wait. */
static enum fc_err restore_marks(const struct fc_home *home, const struct fc_json_value *inventory,
                                 const struct fc_ledger *ledger)
{
    static const enum fc_mark marks[] = {FC_MARK_STOLEN, FC_MARK_UNCONFIRMED};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        for (size_t k = 0; k < sizeof marks / sizeof marks[0] && err == FC_OK; k++)
            if (has_mark(inventory, marks[k], member.id.b))
                err = fc_mark_set(home, marks[k], member.id.b);
    }
    return err;
}

/* Sets FC_MARK_MOVED for each participant that was already publishing from another node when the
 * backup was made. That is the case if the inventory has an old feed key of the participant, but
 * not the current one. */
static enum fc_err mark_moved(const struct fc_home *home, const struct fc_json_value *inventory,
                              const struct fc_ledger *ledger)
{
    const struct fc_json_value *feed_keys = fc_json_get(inventory, "feed_keys"), *name;
    const char *hex;
    enum fc_err err = FC_OK;
    for (void *cursor = nullptr;
         feed_keys && err == FC_OK && (hex = fc_json_next(feed_keys, &cursor, &name));) {
        struct fc_key key;
        const struct fc_certificate *current_certificate =
            fc_cli_key(hex, &key) == FC_OK ? fc_ledger_replaced_key(ledger, &key) : nullptr;
        if (current_certificate &&
            !fc_json_get(feed_keys, fc_hex_of(&current_certificate->feed_key)))
            err = fc_mark_set(home, FC_MARK_MOVED, current_certificate->participant.b);
    }
    return err;
}

/* Whether this home is the one that was backed up, or was already restored from a backup of the
 * same node. Its own sources and marks are then newer than the backup's. */
static bool is_same_home(const struct fc_home *home, const struct fc_json_value *inventory)
{
    char hex[65];
    /* Compare the backup's node key with two others: this home's own key, and `replaced`, the key
     * in the inventory that an earlier restore left here. */
    const char *backed_up = fc_json_get_text(inventory, "node_key");
    struct fc_json_value *earlier = fc_inventory_load(home);
    const char *replaced = fc_json_get_text(earlier, "node_key");
    const bool is_same =
        backed_up && ((read_public_key_hex(home, "node", "", hex) && strcmp(hex, backed_up) == 0) ||
                      (replaced && strcmp(replaced, backed_up) == 0));
    fc_json_free(earlier);
    return is_same;
}

enum fc_err fc_inventory_restore(const struct fc_cli *cli, const char *backup,
                                 struct fc_replica *replica)
{
    const struct fc_home *home = &cli->home;
    struct fc_json_value *inventory = nullptr;
    struct fc_home backup_home = {};
    struct fc_buf text = {};
    char *from = fc_path_join(backup, name_in_backup);
    enum fc_err err = from ? fc_file_read(from, INVENTORY_BYTES, &text) : FC_E_NOMEM;
    /* A backup without an inventory is treated as having an empty one. */
    if (err == FC_E_MISSING) {
        fc_buf_text(&text, "{}");
        err = fc_buf_check(&text);
    }
    if (err == FC_OK && fc_json_parse(fc_buf_span(&text), &inventory, nullptr) != FC_OK)
        inventory = nullptr;

    if (err == FC_OK)
        err = fc_home_init(&backup_home, backup);
    if (err == FC_OK && is_same_home(home, inventory)) {
        fc_backup_sources_warn_removed(cli, &backup_home);
    } else if (err == FC_OK) {
        err = fc_backup_sources_restore(home, &backup_home, inventory, replica);
        if (err == FC_OK)
            err = restore_marks(home, inventory, fc_replica_ledger(replica));
    }
    if (err == FC_OK)
        err = mark_moved(home, inventory, fc_replica_ledger(replica));
    if (err == FC_OK)
        err = fc_home_write(home, name_in_home, fc_buf_span(&text), 0600);

    fc_json_free(inventory);
    fc_home_finish(&backup_home);
    fc_buf_finish(&text);
    free(from);
    return err;
}

bool fc_inventory_had_reading_key(const struct fc_json_value *inventory,
                                  const struct fc_hash *participant, const struct fc_key *key)
{
    const struct fc_json_value *names = fc_json_get(inventory, "reading_keys");
    char name[FC_READING_KEY_NAME_BYTES];
    (void)snprintf(name, sizeof name, "%s-%.16s", fc_hex_of(participant), fc_hex_of(key));
    for (size_t i = 0; i < fc_json_count(names); i++) {
        const char *listed = fc_json_as_text(fc_json_at(names, i));
        if (listed && strcmp(listed, name) == 0)
            return true;
    }
    return has_mark(inventory, FC_MARK_EXPORTED, key->b);
}

struct fc_json_value *fc_inventory_load(const struct fc_home *home)
{
    struct fc_json_value *inventory = nullptr;
    struct fc_buf text = {};
    char *path = fc_home_path(home, name_in_home);
    if (!path || fc_file_read(path, INVENTORY_BYTES, &text) != FC_OK ||
        fc_json_parse(fc_buf_span(&text), &inventory, nullptr) != FC_OK)
        inventory = nullptr;
    fc_buf_finish(&text);
    free(path);
    return inventory;
}

/* Whether the home has a file whose relative path is the three strings joined together. */
static bool has_file(const struct fc_home *home, const char *prefix, const char *name,
                     const char *suffix)
{
    char relative[2 * FC_HOME_NAME_BYTES_MAX];
    (void)snprintf(relative, sizeof relative, "%s%.96s%s", prefix, name, suffix);
    return fc_home_has(home, relative);
}

/* Warns of the old node's reading keys that belong to participants who are not being recovered,
 * that is, who are not in `owners`. Each of `names` is "PARTICIPANT-KEY": the id, and the first 16
 * digits of the public key. */
static void report_lent_keys(const struct fc_cli *cli, const struct fc_json_value *names,
                             const struct fc_owners *owners, bool stolen)
{
    for (size_t i = 0; i < fc_json_count(names); i++) {
        const char *name = fc_json_as_text(fc_json_at(names, i));
        char id[65], key[17];
        struct fc_hash participant;
        if (!name || sscanf(name, "%64[0-9a-f]-%16[0-9a-f]", id, key) != 2 ||
            fc_cli_hash(id, &participant) != FC_OK || fc_owners_find(owners, &participant))
            continue;
        if (stolen)
            fc_cli_warn(cli,
                        "the thief also has the reading key %s of participant %.12s; tell that "
                        "participant to replace it",
                        key, id);
        else if (!has_file(&cli->home, "keys/reading-", name, ".key"))
            fc_cli_warn(cli,
                        "the reading key %s of participant %.12s is not restored; add your copy "
                        "with fedcat reading-key import",
                        key, id);
    }
}

/* Warns that local settings may be outdated. No other node has them, so they cannot be checked. */
static void report_settings(const struct fc_cli *cli, const struct fc_json_value *inventory)
{
    char date[FC_DATE_TEXT_BYTES];
    const uint64_t time_ms = fc_json_uint_of(inventory, "time_ms");
    if (!inventory)
        return;
    fc_cli_warn(cli,
                "local takedowns come from the backup%s%s. On a new machine, so do fedcat.yaml "
                "and the sources. Before the node starts, repeat any later change, "
                "above all to who may read, sign in or receive entries",
                time_ms ? " of " : "", time_ms ? fc_date_text(time_ms, date) : "");
}

/* Prints the command that recreates a token. Options that are not plain words are left out, because
 * it may be pasted into a shell. Backups of earlier releases list no options. */
static void report_token(const struct fc_cli *cli, const struct fc_json_value *inventory,
                         const char *name)
{
    const struct fc_json_value *rights = fc_json_get(fc_json_get(inventory, "token_rights"), name);
    const struct fc_json_value *options = fc_json_get(rights, "options");
    struct fc_buf words = {};
    for (size_t i = 0; i < fc_json_count(options); i++) {
        const char *word = fc_json_as_text(fc_json_at(options, i));
        if (word && word[strspn(word, FC_ASCII_ALNUM "-")] == '\0')
            fc_buf_format(&words, " %s", word);
    }
    fc_cli_warn(cli, "token %s is not restored; issue a new one: fedcat token new %s%.*s", name,
                name, (int)words.len, words.data ? (const char *)words.data : "");
    fc_buf_finish(&words);
}

void fc_inventory_warn_unrestored(const struct fc_cli *cli, const struct fc_json_value *inventory,
                                  const struct fc_owners *owners, bool stolen)
{
    const struct fc_json_value *tokens = fc_json_get(inventory, "tokens"), *value = nullptr;
    const struct fc_json_value *keys = fc_json_get(inventory, "feed_keys");
    for (size_t i = 0; i < fc_json_count(tokens); i++) {
        const char *name = fc_json_as_text(fc_json_at(tokens, i));
        if (name && fc_home_name_fits(name) && !has_file(&cli->home, "tokens/", name, ".token"))
            report_token(cli, inventory, name);
    }
    /* Every inventory has "tokens", so its absence means that there is no inventory. */
    if (!tokens)
        fc_cli_warn(cli, "programs that publish over HTTP need new tokens: fedcat token new");

    if (fc_json_count(fc_json_get(inventory, "grants")) > 0 &&
        !has_file(&cli->home, "grants", "", ""))
        fc_cli_warn(cli,
                    "users' grants are not restored, because some may have been revoked since the "
                    "backup; %s/%s lists them for fedcat grant add",
                    cli->home.path, name_in_home);
    fc_backup_sources_report(cli, tokens != nullptr);
    report_settings(cli, inventory);
    report_lent_keys(cli, fc_json_get(inventory, "reading_keys"), owners, stolen);

    for (void *cursor = nullptr; keys && fc_json_next(keys, &cursor, &value);) {
        const char *name = fc_json_as_text(value);
        if (name && fc_home_name_fits(name) && !has_file(&cli->home, "keys/feed-", name, ".key"))
            fc_cli_warn(cli,
                        "the old node also had the feed key %s; if that participant still "
                        "publishes here, run fedcat repair --recovery FILE with its recovery key",
                        name);
    }
}
