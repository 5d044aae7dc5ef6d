/* Backs up and restores sources. A backup has each source's settings, without secrets, and the
 * hashes of the keys of its public entries and of those that were deleted by hand.
 *
 * The operator may have changed a source since the backup. Harvesting with the old settings could
 * then publish offers that are now restricted, or bring back deleted entries. A restored source is
 * therefore flagged `needs_check`, and the entries that it had at the time of the backup are listed
 * in its file FC_SOURCE_BACKUP_KEYS. Before it publishes, that list is compared with the current
 * feed (node/ingest/harvest/restored_source.h). */
#include "node/cmd/node/recovery/internal.h"

#include <stdlib.h>
#include <unistd.h>

#include "node/control/cli/client_restricted.h"
#include "node/ingest/harvest/restored_source.h"
#include "node/state/sources/list_settings.h"
#include "node/state/sources/published.h"
#include "store/core/record/restricted.h"

/* Removes the password, the API key, the token command, and any credentials in the URLs. The
 * command is removed because its arguments may be secret, and because a backup must not make a node
 * run a program. A source that loses one of them is paused. */
static void remove_secrets(struct fc_source *source)
{
    char advice[FC_SOURCE_TEXT_BYTES];
    /* A key that has been published is no secret, and the source still has to replace it. */
    const bool is_exposed = fc_source_exposure_text(source, advice) != nullptr;
    if (!is_exposed && !source->exposure.is_in_entries)
        source->exposure.url[0] = 0;
    if (source->url_key[0] && !is_exposed) {
        source->url_key[0] = 0;
        fc_source_pause(source);
    }
    if (source->login[0] || source->token.command[0])
        fc_source_pause(source);
    source->token.command[0] = 0;
    source->login[0] = 0;
    fc_url_credentials_remove(source->url);
    fc_url_credentials_remove(source->catalogue);
}

/* Saves the key hashes of the source's public entries. Those of restricted offers are left out,
 * because they would let a reader of the backup confirm a guessed key. */
static enum fc_err save_keys(const struct fc_home *home, const struct fc_home *backup,
                             const char *name)
{
    struct fc_buf keys = {};
    enum fc_err err = fc_source_keys_read(home, name, FC_SOURCE_KEYS, &keys);
    if (err == FC_OK)
        /* Add the list from an earlier restore, if the source still has one. */
        err = fc_source_keys_read(home, name, FC_SOURCE_BACKUP_KEYS, &keys);
    if (err == FC_OK)
        err = fc_source_keys_write(backup, name, FC_SOURCE_BACKUP_KEYS, fc_buf_span(&keys));
    fc_buf_finish(&keys);
    return err == FC_E_FORMAT ? FC_OK : err; /* a restore can do without a damaged list */
}

enum fc_err fc_backup_sources_save(const struct fc_home *home, const struct fc_home *backup)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(home, &sources, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        remove_secrets(&sources[i]);
        err = fc_source_write(backup, &sources[i], false);
        if (err == FC_OK)
            err = save_keys(home, backup, sources[i].name);
        if (err == FC_OK)
            err = fc_source_keys_copy(home, backup, sources[i].name, FC_SOURCE_DELETED_KEYS);
        if (err == FC_OK)
            err = fc_list_settings_copy(home, backup, sources[i].name, &(bool){false});
    }
    free(sources);
    return err;
}

/* -- restoring --------------------------------------------------------------------------------- */

struct restoring {
    const struct fc_home *home, *backup;
    /* The backup's node.json. Its "feed_keys" maps each public feed key to its name in keys/. */
    const struct fc_json_value *inventory;
    struct fc_replica *replica; /* the backup's */
    const char *operator_name;  /* the name of the operator's feed key */
};

/* Finds the participant that the source publishes for. `source->as` names a feed key or a
 * participant, and is empty for the operator. The home has no feed keys yet, so key names are
 * looked up in the inventory. */
static bool find_participant(const struct restoring *restoring, const struct fc_source *source,
                             struct fc_hash *id)
{
    const struct fc_ledger *ledger = fc_replica_ledger(restoring->replica);
    const struct fc_json_value *names = fc_json_get(restoring->inventory, "feed_keys");
    const char *wanted = source->as[0] ? source->as : restoring->operator_name;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        const char *name =
            fc_json_get_text(names, fc_hex_of(&member.certificate->certificate.feed_key));
        if (name && strcmp(name, wanted) == 0) {
            *id = member.id;
            return true;
        }
    }
    return fc_source_participant(restoring->backup, source, ledger, id) == FC_OK;
}

/* Collects the key hashes of a feed's public entries, its restricted offers, or both. */
struct key_listing {
    bool wants_public, wants_restricted;
    struct fc_buf keys;
};

static enum fc_err list_key(void *ctx, const struct fc_entry *entry)
{
    struct key_listing *listing = ctx;
    const enum fc_restricted_kind kind = fc_restricted_kind(entry->key);
    if ((kind == FC_RESTRICTED_NONE && listing->wants_public) ||
        (kind == FC_RESTRICTED_OFFER && listing->wants_restricted))
        fc_buf_append(&listing->keys, entry->key_hash.b, sizeof entry->key_hash.b);
    return fc_buf_check(&listing->keys);
}

/* Writes the list of entries that the source may have had at the time of the backup. `participant`
 * owns the source's feed, or is NULL if that is unknown. The list consists of:
 *
 * - the backup's list of public entries. If there is none, as in release 0.4 and earlier, all
 *   public entries of the feed are taken instead;
 * - all restricted offers of the feed, if the source publishes to a group. Backups never list
 *   those. */
static enum fc_err restore_keys(const struct restoring *restoring, const struct fc_source *source,
                                const struct fc_hash *participant)
{
    char *path = fc_source_path(restoring->backup, source->name, FC_SOURCE_BACKUP_KEYS);
    struct key_listing listing = {.wants_public = !path || access(path, F_OK) != 0,
                                  .wants_restricted = fc_source_group(source) != nullptr};
    enum fc_err err =
        fc_source_keys_read(restoring->backup, source->name, FC_SOURCE_BACKUP_KEYS, &listing.keys);
    if (err == FC_OK && participant && (listing.wants_public || listing.wants_restricted))
        err = fc_replica_entries_all(restoring->replica, participant, nullptr, list_key, &listing);
    if (err == FC_OK || err == FC_E_MISSING) {
        err = fc_source_keys_write(restoring->home, source->name, FC_SOURCE_BACKUP_KEYS,
                                   fc_buf_span(&listing.keys));
    }
    fc_buf_finish(&listing.keys);
    free(path);
    return err;
}

/* A backup must not make a node run a program, so a source with its own mapping stays paused. */
static enum fc_err write_restored(const struct restoring *restoring, struct fc_source *source)
{
    struct fc_source paused = *source;
    bool has_program = false;
    fc_source_pause(&paused);
    enum fc_err err = fc_source_write(restoring->home, &paused, false);
    if (err == FC_OK)
        err = fc_source_keys_copy(restoring->backup, restoring->home, source->name,
                                  FC_SOURCE_DELETED_KEYS);
    if (err == FC_OK)
        err = fc_list_settings_copy(restoring->backup, restoring->home, source->name, &has_program);
    if (has_program)
        *source = paused;
    return err == FC_OK ? fc_source_write(restoring->home, source, false) : err;
}

/* Adds a source from the backup, flagged `needs_check` so that it is compared with the feed before
 * it publishes. If the home already has the source, its settings are kept, and its list of entries
 * is restored only if it still awaits that check. */
static enum fc_err restore_source(const struct restoring *restoring, struct fc_source *source)
{
    struct fc_source existing;
    struct fc_hash participant;
    struct fc_feed feed = {};
    const bool is_present = fc_source_find(restoring->home, source->name, &existing) == FC_OK;
    if (is_present && !existing.restored.needs_check)
        return FC_OK;

    /* fc_replica_feed_kept gets the feed's version, even if the feed is currently hidden. */
    const bool has_feed = find_participant(restoring, source, &participant) &&
                          fc_replica_feed_kept(restoring->replica, &participant, &feed) == FC_OK;
    remove_secrets(source);
    /* Record the feed's version at the time of the backup. If the backed-up source was itself still
     * awaiting the check from an earlier restore, keep the version from that one. */
    if (!source->restored.needs_check)
        source->restored =
            (struct fc_source_restored){.needs_check = true, .version = feed.version};
    /* Any risks that the operator had accepted for an earlier restore must be accepted again. */
    source->restored.accepted_risks = 0;
    enum fc_err err = is_present ? FC_OK : write_restored(restoring, source);
    if (err != FC_OK)
        return err;
    return restore_keys(restoring, source, has_feed ? &participant : nullptr);
}

enum fc_err fc_backup_sources_restore(const struct fc_home *home, const struct fc_home *backup,
                                      const struct fc_json_value *inventory,
                                      struct fc_replica *replica)
{
    struct fc_source *sources = nullptr;
    struct fc_config *config = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(backup, &sources, &count);
    const bool has_config = count > 0 && fc_config_load(backup, &config, nullptr) == FC_OK;
    const struct restoring restoring = {home, backup, inventory, replica,
                                        has_config ? config->operator_name : "operator"};
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = restore_source(&restoring, &sources[i]);
    fc_config_free(config);
    free(sources);
    return err;
}

enum fc_err fc_backup_source_add_unconfirmed(const struct fc_home *home,
                                             const struct fc_home *backup, struct fc_source *source)
{
    remove_secrets(source);
    const enum fc_err err =
        write_restored(&(struct restoring){.home = home, .backup = backup}, source);
    if (err != FC_OK)
        return err;
    return fc_restored_source_pause_unconfirmed(home, source);
}

void fc_backup_sources_warn_removed(const struct fc_cli *cli, const struct fc_home *backup)
{
    struct fc_source *sources = nullptr, existing;
    size_t count = 0;
    if (fc_source_list(backup, &sources, &count) != FC_OK)
        return;
    for (size_t i = 0; i < count; i++)
        if (fc_source_find(&cli->home, sources[i].name, &existing) == FC_E_MISSING)
            fc_cli_warn(cli, "source %s was removed after the backup, and is not added again",
                        sources[i].name);
    free(sources);
}

/* -- after the restore ------------------------------------------------------------------------- */

enum fc_exit fc_backup_sources_pause_unconfirmed(struct fc_cli *cli)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(&cli->home, &sources, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_source *source = &sources[i];
        /* This pauses a restored source that publishes everything that its credential can see.
         * Other public sources only get the warning. */
        err = fc_restored_source_pause_unconfirmed(&cli->home, source);
        if (source->restored.needs_check && !source->paused &&
            source->access != FC_SOURCE_RESTRICTED) {
            fc_cli_warn(cli,
                        "source %s publishes to everyone, as at the time of the backup, and no "
                        "other node could confirm that. If you have restricted, paused or removed "
                        "it since, do so again before the node starts",
                        source->name);
        }
    }
    free(sources);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s/sources", cli->home.path);
}

enum fc_exit fc_backup_sources_pause_changed(struct fc_cli *cli, struct fc_client *client,
                                             const struct fc_ledger *ledger)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(&cli->home, &sources, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_hash participant;
        if (sources[i].restored.needs_check &&
            fc_source_participant(&cli->home, &sources[i], ledger, &participant) == FC_OK)
            err = fc_restored_source_compare(&cli->home, client, &participant, &sources[i]);
    }
    free(sources);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_client_fail(cli, client, err, "cannot compare the sources with the feed");
}

/* Does for a source in a snapshot what restore_source does for one in a backup. The source's own
 * files are as old as its settings, so they say which entries it had then. */
static enum fc_err flag_rolled_back(const struct fc_home *home, struct fc_client *client,
                                    const struct fc_hash *participant, fc_version last_signed,
                                    struct fc_source *source)
{
    struct fc_buf keys = {}, restricted = {};
    enum fc_err err = fc_source_keys_read(home, source->name, FC_SOURCE_KEYS, &keys);
    if (err == FC_OK)
        err = fc_source_keys_read(home, source->name, FC_SOURCE_RESTRICTED_KEYS, &restricted);
    if (err == FC_OK && restricted.len > 0)
        err = fc_client_encrypted_keys(client, participant, (const struct fc_hash *)restricted.data,
                                       restricted.len / sizeof(struct fc_hash), &keys);
    /* The check can do with a part of the list: a file may be damaged, or the reading key gone. */
    if (err == FC_OK || err == FC_E_FORMAT || err == FC_E_DENIED)
        err = fc_source_keys_write(home, source->name, FC_SOURCE_BACKUP_KEYS, fc_buf_span(&keys));
    fc_buf_finish(&keys);
    fc_buf_finish(&restricted);
    source->restored = (struct fc_source_restored){.needs_check = true, .version = last_signed};
    return err == FC_OK ? fc_source_write(home, source, false) : err;
}

enum fc_exit fc_backup_sources_after_rollback(struct fc_cli *cli, struct fc_client *client,
                                              const struct fc_ledger *ledger,
                                              const struct fc_hash *participant,
                                              fc_version last_signed)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(&cli->home, &sources, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_hash owner;
        if (fc_source_participant(&cli->home, &sources[i], ledger, &owner) != FC_OK ||
            !fc_hash_eq(&owner, participant))
            continue;
        if (!sources[i].restored.needs_check)
            err = flag_rolled_back(&cli->home, client, participant, last_signed, &sources[i]);
        if (err == FC_OK)
            err = fc_restored_source_compare(&cli->home, client, participant, &sources[i]);
    }
    free(sources);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_client_fail(cli, client, err, "cannot compare the sources with the feed");
}

static void report_source(const struct fc_cli *cli, const struct fc_source *source)
{
    char text[FC_SOURCE_PAUSE_TEXT_BYTES];
    if (source->token_file[0] && access(source->token_file, R_OK) != 0)
        fc_cli_warn(cli, "source %s: put its access token back in %s", source->name,
                    source->token_file);
    else if (source->token.url[0] && access(source->token.client_secret_file, R_OK) != 0)
        fc_cli_warn(cli, "source %s: put its client secret back in %s", source->name,
                    source->token.client_secret_file);
    if (fc_source_pause_text(source, text))
        fc_cli_warn(cli, "source %s is %s", source->name, text);
    else if (source->paused && fc_source_is_list(source))
        fc_cli_warn(cli,
                    "source %s is paused; if it has its own mapping, check that in "
                    "sources/%s/mapping.json, and run fedcat source resume %s",
                    source->name, source->name, source->name);
    else if (source->paused)
        fc_cli_warn(cli,
                    "source %s is paused; if it needs a password, an API key or a token command, "
                    "add it again",
                    source->name);
    else if (source->restored.needs_check && fc_source_publishes_all(source))
        fc_cli_warn(cli,
                    "source %s publishes all that its token sees, as at the time of the backup. If "
                    "that has changed, run fedcat source add %s --for GROUP before the node starts",
                    source->name, source->name);
}

void fc_backup_sources_report(const struct fc_cli *cli, bool are_in_backup)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    if (fc_source_list(&cli->home, &sources, &count) != FC_OK)
        count = 0;
    for (size_t i = 0; i < count; i++)
        report_source(cli, &sources[i]);
    if (!are_in_backup && count == 0)
        fc_cli_warn(cli, "if the old node harvested sources, add them here: fedcat source add");
    free(sources);
}
