/* The steps of `repair` that concern the home's files: its list of peers and its database. */
#include "node/cmd/node/repair/internal.h"

#include <errno.h>
#include <stdlib.h>

#include "node/cmd/node/recovery/backup_directory.h"
#include "node/cmd/node/recovery/backup_install.h"
#include "node/cmd/node/recovery/via_members.h"
#include "node/cmd/node/setup/bind_federation.h"
#include "node/control/cli/client_status.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "node/state/conditions/damage_mark.h"
#include "node/state/erasure/local_takedowns.h"
#include "node/state/home/node_operator.h"
#include "node/state/home/restored.h"
#include "store/kv/lmdb/recovery.h"
#include "store/util/os/file.h"

extern const struct fc_command fc_command_erase, fc_command_verify;

/* -- bootstrap.json ---------------------------------------------------------------------------- */

static enum fc_exit rename_bootstrap_file(struct fc_cli *cli)
{
    char *from = fc_home_path(&cli->home, "bootstrap.json");
    char *to = fc_home_path(&cli->home, "bootstrap.json.damaged");
    enum fc_err err = FC_E_NOMEM;
    if (from && to)
        err = rename(from, to) == 0 ? fc_file_sync_directory(to) : fc_file_error(errno);
    free(from);
    free(to);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s/bootstrap.json", cli->home.path);
}

enum fc_exit fc_repair_bootstrap_file(struct fc_repair *repair)
{
    struct fc_bootfile file;
    struct fc_finding finding;
    const enum fc_err err = fc_bootfile_load(&repair->cli->home, &file);
    fc_bootfile_finish(&file);
    if (err == FC_OK || err == FC_E_MISSING)
        return FC_EXIT_OK;

    fc_finding_begin(&finding, FC_REPAIR_BOOTSTRAP,
                     "bootstrap.json cannot be read, so the node does not start");
    fc_finding_propose(&finding, "rename it to bootstrap.json.damaged",
                       "its list of first peers. The node still dials the members that it knows");
    enum fc_exit status = FC_EXIT_PARTLY;
    if (fc_repair_agrees(repair))
        status = rename_bootstrap_file(repair->cli);
    fc_finding_end(repair, &finding, status == FC_EXIT_OK);
    return repair->is_dry_run ? FC_EXIT_OK : status;
}

/* -- a new database ---------------------------------------------------------------------------- */

enum fc_exit fc_repair_fetch_records(const struct fc_repair *repair)
{
    const struct fc_restore *options = repair->options;
    struct fc_recovery_members members = {.token_file = options->token_file,
                                          .charter = options->charter};
    enum fc_exit status = fc_members_open(&members, repair->cli, options->via, options->via_count,
                                          options->federation);
    if (status == FC_EXIT_OK)
        status = fc_members_fetch(&members);
    fc_members_close(&members);
    return status;
}

/* Whether bootstrap.json names somebody from whom an empty node could fetch the catalogue. */
static bool knows_peers(const struct fc_home *home)
{
    struct fc_bootfile file;
    const bool has_peers =
        fc_bootfile_load(home, &file) == FC_OK && file.node_count + file.seed_count > 0;
    fc_bootfile_finish(&file);
    return has_peers;
}

/* The counters stop the keys from signing until the node has fetched their feeds again. */
static enum fc_exit create_empty_store(const struct fc_repair *repair)
{
    struct fc_cli *cli = repair->cli;
    struct fc_bootfile file;
    enum fc_err err = FC_OK;
    if (fc_home_has(&cli->home, "store/data.mdb"))
        err = fc_backup_rename_old_store(cli);
    if (err == FC_OK)
        err = fc_home_create(&cli->home);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/store", cli->home.path);
    fc_damage_mark_put(&cli->home, false);
    if (repair->options->via_count > 0)
        return fc_repair_fetch_records(repair);

    err = fc_bootfile_load(&cli->home, &file);
    const enum fc_exit status = err == FC_OK
                                    ? fc_federation_bind(cli, "bootstrap.json", &file)
                                    : fc_cli_fail(cli, err, "%s/bootstrap.json", cli->home.path);
    fc_bootfile_finish(&file);
    return status;
}

/* A node copies its local takedowns when it starts, which it may not have done since an upgrade. */
static void save_local_takedowns(struct fc_cli *cli)
{
    struct fc_replica *replica = nullptr;
    char *path = fc_home_path(&cli->home, "store");
    if (path && fc_home_has(&cli->home, "store/data.mdb") &&
        fc_backup_open_store(path, &replica) == FC_OK &&
        fc_kv_check(fc_replica_kv(replica)) == FC_OK)
        (void)!fc_local_takedowns_save(&cli->home, replica); /* the store may be too damaged */
    fc_replica_close(replica);
    free(path);
}

/* Replaces the database of a node that still has its keys. */
static enum fc_exit replace_store(struct fc_repair *repair, struct fc_finding *finding)
{
    struct fc_cli *cli = repair->cli;
    const struct fc_restore *options = repair->options;
    const struct fc_restore store_only = {.path = options->path,
                                          .address = options->address,
                                          .listen = options->listen,
                                          .caught_up = options->caught_up,
                                          .force = true,
                                          .caller_continues = true};
    if (options->path) {
        fc_finding_propose(finding, "install the backup, and fetch the rest from the other nodes",
                           "changes after the backup that no other node has, such as charter pins");
    } else if (options->via_count > 0 || knows_peers(&cli->home)) {
        fc_finding_propose(finding, "fetch the whole catalogue from the other nodes",
                           "charter pins, and changes that no other node has. To keep more, name a "
                           "backup: fedcat repair BACKUP");
    } else {
        fc_repair_say("to do", "name a backup (the package keeps them in /var/backups/fedcat), or "
                               "another member's page: fedcat repair BACKUP, or fedcat repair URL");
        return FC_EXIT_PARTLY;
    }
    if (!repair->is_dry_run && fc_client_node_runs(cli)) {
        fc_repair_say("to do", "stop the node, and run this command again");
        return FC_EXIT_PARTLY;
    }
    if (!fc_repair_agrees(repair))
        return FC_EXIT_PARTLY;
    save_local_takedowns(cli);
    if (!options->path)
        return create_empty_store(repair);
    const enum fc_exit status = fc_restore_run(cli, &store_only);
    if (status == FC_EXIT_OK)
        fc_damage_mark_put(&cli->home, false);
    return status;
}

static enum fc_exit replace_machine(struct fc_repair *repair, struct fc_finding *finding)
{
    const struct fc_restore *options = repair->options;
    const bool has_store = fc_home_has(&repair->cli->home, "store/data.mdb");
    if (options->recovery_count == 0 || (!has_store && !options->path && options->via_count == 0)) {
        fc_repair_say("to do",
                      "name the latest backup, the folder with the saved keys, and the page "
                      "of any other member:");
        fc_repair_say("", "  fedcat repair BACKUP --recovery FOLDER --via URL");
        fc_repair_say("", "Without a backup: fedcat repair URL --recovery FOLDER --federation ID");
        fc_repair_say("", "If the node is in another folder, add --home DIR");
        return FC_EXIT_PARTLY;
    }
    fc_finding_propose(finding,
                       "make this machine the dead one's successor: retire the old node, fetch "
                       "newer versions, and give the feeds new keys",
                       "changes that never left the old machine, its tokens, and the passwords of "
                       "its sources");
    if (!fc_repair_agrees(repair))
        return FC_EXIT_PARTLY;
    const enum fc_exit status = fc_restore_run(repair->cli, options);
    repair->has_replaced_machine = true;
    return status;
}

/* Whether the home has joined the federation with a node key that no member has ever announced. */
static bool is_unknown_node(struct fc_cli *cli)
{
    const struct fc_key node_key = fc_identity_key(&cli->home, "node", "");
    struct fc_ledger *ledger = nullptr;
    struct fc_participant owner;
    fc_governance_try(cli, nullptr, &ledger);
    const bool is_unknown = ledger && !fc_node_operator(&cli->home, ledger, &node_key, &owner) &&
                            !fc_home_has(&cli->home, "feed-keys.json");
    fc_ledger_destroy(ledger);
    return is_unknown;
}

enum fc_exit fc_repair_missing_store(struct fc_repair *repair)
{
    const struct fc_home *home = &repair->cli->home;
    const struct fc_restore *options = repair->options;
    const bool has_store = fc_home_has(home, "store/data.mdb");
    /* `init` also makes keys, but only a node that has joined a federation has used them. */
    const bool has_own_keys = fc_home_exists(home) && (has_store || options->recovery_count == 0 ||
                                                       fc_home_has(home, "feed-keys.json"));
    struct fc_finding finding;
    enum fc_exit status;
    if (fc_restoring_keys(home)) {
        fc_finding_begin(&finding, FC_REPAIR_RESTORE, "a restore was begun, and is not finished");
        status = replace_machine(repair, &finding);
    } else if (!has_own_keys) {
        fc_finding_begin(&finding, FC_REPAIR_RESTORE, "%s has no node, or has lost its keys",
                         home->path);
        status = replace_machine(repair, &finding);
    } else if (!has_store) {
        fc_finding_begin(&finding, FC_REPAIR_RESTORE, "the node has its keys, but no database");
        status = replace_store(repair, &finding);
    } else if (options->recovery_count > 0 && is_unknown_node(repair->cli)) {
        fc_finding_begin(&finding, FC_REPAIR_RESTORE, "no member has announced this node");
        status = replace_machine(repair, &finding);
    } else if (options->force) {
        fc_finding_begin(&finding, FC_REPAIR_RESTORE, "--force asks for a new database");
        status = replace_store(repair, &finding);
    } else {
        return FC_EXIT_OK;
    }
    fc_finding_end(repair, &finding, status == FC_EXIT_OK);
    return status;
}

/* -- a damaged database ------------------------------------------------------------------------ */

enum soundness { SOUND, DAMAGED, JOURNAL_DAMAGED, UNREADABLE };

static enum fc_exit check_store(struct fc_repair *repair, enum soundness *out)
{
    struct fc_cli *cli = repair->cli;
    struct fc_client_status node;
    struct fc_lmdb_damage damage = {};
    struct fc_client *client = nullptr;
    struct fc_buf arguments = {};
    struct fc_unpack in;
    enum fc_err err = fc_client_open_unless_damaged(cli, &damage, &client);
    if (err == FC_E_CORRUPT) {
        *out = damage.found ? JOURNAL_DAMAGED : UNREADABLE;
        return FC_EXIT_OK;
    }
    if (err != FC_OK)
        return cli->status;

    fc_pack_array(&arguments, 1);
    fc_pack_uint(&arguments, false); /* only look */
    err = fc_client_call_long(cli, client, "entries verified:", FC_VERB_VERIFY, &arguments, &in);
    enum fc_exit status = FC_EXIT_OK;
    if (err == FC_OK) {
        fc_unpack_array(&in, 2, 2);
        *out = fc_unpack_array(&in, 0, UINT16_MAX) == 0 ? SOUND : DAMAGED;
    } else if (err == FC_E_CORRUPT) {
        *out = UNREADABLE;
    } else {
        status = fc_client_fail(cli, client, err, "cannot check the database");
    }
    if (*out == DAMAGED && fc_client_status(client, &node) == FC_OK)
        repair->missing_before = node.missing;
    fc_client_close(client);
    return status;
}

/* Returns FC_EXIT_OK if the store can be used. What was dropped is still to be fetched from peers.
 */
static enum fc_exit verify_and_repair(const struct fc_repair *repair)
{
    static const char *const arguments[] = {"--repair", nullptr};
    enum fc_exit status = fc_repair_run_command(repair, &fc_command_verify, arguments);
    if (status == FC_EXIT_OK && fc_damage_mark_is_set(&repair->cli->home))
        status = FC_EXIT_FAILED;
    return status;
}

enum fc_exit fc_repair_damaged_store(struct fc_repair *repair)
{
    struct fc_finding finding;
    enum soundness soundness = SOUND;
    enum fc_exit status = check_store(repair, &soundness);
    if (status != FC_EXIT_OK)
        return status;
    if (soundness == SOUND) {
        if (!repair->is_dry_run && fc_damage_mark_is_set(&repair->cli->home))
            fc_damage_mark_put(&repair->cli->home, false);
        if (repair->options->path && repair->repaired == 0)
            fc_repair_say("note", "the database is sound, so the backup is not needed. To install "
                                  "it all the same, add --force");
        return FC_EXIT_OK;
    }

    if (soundness == JOURNAL_DAMAGED) {
        fc_finding_begin(&finding, FC_REPAIR_VERIFY, "the database's journal is damaged");
        fc_finding_propose(&finding,
                           "go back to the last good commit, and fetch the rest from peers",
                           "later changes that no other node has; they will be listed");
    } else if (soundness == DAMAGED) {
        fc_finding_begin(&finding, FC_REPAIR_VERIFY, "the database is damaged");
        fc_finding_propose(&finding, "rebuild what can be rebuilt, and fetch the rest from peers",
                           "damaged entries that no other node has; they will be listed");
    }
    if (soundness != UNREADABLE) {
        const bool agrees = fc_repair_agrees(repair);
        status = agrees ? verify_and_repair(repair) : FC_EXIT_PARTLY;
        if (status != FC_EXIT_FAILED) {
            repair->has_dropped_data = status == FC_EXIT_OK && soundness == DAMAGED;
            fc_finding_end(repair, &finding, status == FC_EXIT_OK);
            return status;
        }
    }

    fc_finding_begin(&finding, FC_REPAIR_RESTORE, "the database is damaged beyond repair");
    status = replace_store(repair, &finding);
    fc_finding_end(repair, &finding, status == FC_EXIT_OK);
    return status;
}

/* -- erasure ----------------------------------------------------------------------------------- */

enum fc_exit fc_repair_erasure(struct fc_repair *repair)
{
    static const char *const no_arguments[] = {nullptr};
    struct fc_finding finding;
    bool is_overdue;
    const enum fc_exit status = fc_repair_find_condition(repair, FC_REPAIR_ERASE, &is_overdue);
    if (status != FC_EXIT_OK || !is_overdue)
        return status;
    fc_finding_begin(&finding, FC_REPAIR_ERASE, "deleted text may still be in the node's files");
    fc_finding_propose(&finding, "erase it now", "any database that was moved aside in this home");
    const bool is_erased =
        fc_repair_agrees(repair) &&
        fc_repair_run_command(repair, &fc_command_erase, no_arguments) == FC_EXIT_OK;
    fc_finding_end(repair, &finding, is_erased);
    return FC_EXIT_OK;
}
