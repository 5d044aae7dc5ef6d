/* `restore`: installs a backup and, with recovery keys, replaces a dead machine.
 *
 * Without --recovery, only the store and settings are put back, for a node that still has its keys.
 * With it, the restore is "guided": it also creates a node key, announces the new node so that
 * peers accept it (replacement_node.c), catches up, and gives the feeds new keys (takeover.c). The
 * "owners" are the participants whose recovery keys were given. --caught-up is the operator's word
 * that no peer has newer data.
 *
 * Every step checks what is already done, so the command can be interrupted and repeated.
 * HOME/restoring names the backup of an unfinished restore (fc_restoring_begin and
 * fc_restoring_end). */
#include "node/cmd/node/recovery/restore.h"

#include <stdlib.h>
#include <string.h>

#include "node/cmd/node/recovery/address_config.h"
#include "node/cmd/node/recovery/backup_install.h"
#include "node/cmd/node/recovery/backup_series.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/cmd/node/setup/operator_details.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/governance/governance.h"
#include "node/state/config/config.h"
#include "node/state/home/restored.h"
#include "store/util/os/file.h"

void fc_restore_check_values(struct argp_state *state, struct fc_restore *input)
{
    char endpoint[FC_OPERATOR_ENDPOINT_BYTES];
    if (input->path && fc_member_is_url(input->path)) {
        if (input->via_count > FC_RESTORE_VIA_OPTIONS)
            argp_error(state, "too many URLs");
        input->via[input->via_count++] = input->path;
        input->path = nullptr;
    }
    if (input->charter && input->via_count == 0)
        argp_error(state, "--charter needs a member's URL; without one, use fedcat charter pin");
    for (uint32_t i = 0; i < input->via_count; i++)
        if (!fc_member_is_url(input->via[i]))
            argp_error(state, "--via: expected a URL such as https://node.example");
    if (input->address && strcmp(input->address, "none") != 0 &&
        !fc_operator_endpoint(input->address, endpoint))
        argp_error(state, "--address: invalid address; example: node.example.org:7400");
    if (input->listen && !fc_config_endpoint_fits(input->listen))
        argp_error(state, "--listen: invalid endpoint; example: tcp://*:7400");
}

static enum fc_exit refuse_running(const struct fc_cli *cli)
{
    fc_cli_warn(cli, "%s: the node is running; stop it first", cli->home.path);
    return FC_EXIT_BUSY;
}

/* Installs the backup, unless an unfinished restore of the same backup has already done so. */
static enum fc_exit install_backup(struct fc_cli *cli, const struct fc_restore *input)
{
    struct fc_hash id;
    bool guided = input->recovery_count > 0;
    enum fc_err err = fc_restoring_hash_backup(input->path, &id);
    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", input->path);

    if (guided && !input->force && fc_home_has(&cli->home, "store/data.mdb")) {
        if (!fc_restoring_is_unfinished(&cli->home, &id)) {
            fc_cli_warn(cli,
                        "%s already has a store, and it is not an unfinished restore of %s. To "
                        "replace the store, add --force. To keep it, leave out the backup",
                        cli->home.path, input->path);
            return FC_EXIT_FAILED;
        }
        fc_cli_note(cli, "continuing the unfinished restore of this backup");
    } else if (fc_client_node_runs(cli)) {
        return refuse_running(cli);
    } else {
        /* HOME/restoring must never name a backup that the store did not come from.
         *
         * - If there is no store yet, the file is written first, so that an interrupted command can
         *   be repeated. It is removed again if the installation leaves no store.
         * - If a store is being replaced, the file is removed first, and written after the
         *   installation. */
        const bool is_first_store = !fc_home_has(&cli->home, "store/data.mdb");
        if (is_first_store)
            err = fc_home_create(&cli->home);
        else if (input->force)
            err = fc_restoring_end(&cli->home);
        if (err == FC_OK && is_first_store)
            err = fc_restoring_begin(&cli->home, &id, guided);
        if (err == FC_OK)
            status = fc_backup_install(cli, input->path, input->force,
                                       guided || input->caught_up || input->caller_continues);
        if (status != FC_EXIT_OK && !fc_home_has(&cli->home, "store/data.mdb"))
            err = fc_restoring_end(&cli->home);
    }

    /* The store now comes from this backup, so record that in HOME/restoring. */
    if (status == FC_EXIT_OK && err == FC_OK)
        err = fc_restoring_begin(&cli->home, &id, guided);
    if (err == FC_OK)
        return status;
    return fc_cli_fail(cli, err, "%s/restoring", cli->home.path);
}

/* Installs the backup, if one was given. Without one, the restore needs an existing store or a
 * member's URL. */
static enum fc_exit install(struct fc_cli *cli, const struct fc_restore *input)
{
    if ((input->address || input->listen) && fc_client_node_runs(cli))
        return refuse_running(cli);
    if (input->path)
        return install_backup(cli, input);
    if (input->via_count > 0 || fc_home_has(&cli->home, "store/data.mdb"))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "%s: no node found; name a backup directory or a member's URL",
                cli->home.path);
    return FC_EXIT_MISSING;
}

static void explain_manual_delivery(const struct fc_cli *cli)
{
    fc_cli_warn(cli,
                "peers refuse this node until they know it. Give %s/new-node.fcr to the operator "
                "of a running hub, who runs: fedcat review new-node.fcr. If this node was the only "
                "hub, give it to every member. Or add --via URL, a member's page. If the "
                "federation has no other node, nobody needs the file",
                cli->home.path);
}

/* Signs the records that announce the new node, writes them to new-node.fcr, and submits them to
 * the --via members. `*delivered` is false if no member accepted them, so that the operator must
 * pass on the file. */
static enum fc_exit announce(struct fc_cli *cli, const struct fc_announcement *announcement,
                             struct fc_recovery_members *members, bool *delivered)
{
    struct fc_buf records = {};
    char *path = fc_home_path(&cli->home, "new-node.fcr");
    enum fc_exit status = path ? fc_announce_node(cli, announcement, &records)
                               : fc_cli_fail(cli, FC_E_NOMEM, "%s", cli->home.path);
    *delivered = records.len == 0;
    if (status == FC_EXIT_OK && records.len > 0) {
        enum fc_err err = fc_file_write(path, fc_buf_span(&records), 0644, false);
        status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path);
        *delivered = status == FC_EXIT_OK && fc_members_submit(members, fc_buf_span(&records));
    }
    fc_buf_finish(&records);
    free(path);
    return status;
}

/* Matches the recovery keys to participants. Unmatched keys are kept for now, because the ledger is
 * not final until the node has caught up. */
static enum fc_exit identify_owners(struct fc_cli *cli, struct fc_owners *owners)
{
    struct fc_ledger *ledger = nullptr;
    enum fc_exit status = fc_governance_open(cli, nullptr, &ledger);
    if (status == FC_EXIT_OK)
        status = fc_owners_identify(cli, ledger, false, owners);
    fc_ledger_destroy(ledger);
    return status;
}

/* Runs the steps of a guided restore that follow the installation of the backup. */
static enum fc_exit replace_machine(struct fc_cli *cli, const struct fc_restore *input,
                                    struct fc_owners *owners, struct fc_recovery_members *members)
{
    /* The inventory is the backup's list of the old node's keys and tokens. It is NULL without a
     * backup. */
    struct fc_json_value *inventory = fc_inventory_load(&cli->home);
    struct fc_announcement announcement = {.owners = owners,
                                           .inventory = inventory,
                                           .replaces = input->replaces,
                                           .records_are_current =
                                               input->via_count > 0 || input->caught_up};
    struct fc_takeover takeover = {.owners = owners,
                                   .wait_ms = input->wait_ms,
                                   .caught_up = input->caught_up,
                                   .stolen = input->stolen,
                                   .inventory = inventory};
    bool delivered = false;
    enum fc_exit status =
        fc_new_node_ensure_key(cli, FC_KEY_NODE, "", false, &announcement.node_key);
    if (status == FC_EXIT_OK)
        status = fc_members_fetch(members);
    if (status == FC_EXIT_OK)
        status = identify_owners(cli, owners);
    if (status == FC_EXIT_OK)
        status = announce(cli, &announcement, members, &delivered);
    if (status == FC_EXIT_OK && !delivered)
        explain_manual_delivery(cli);
    if (status == FC_EXIT_OK)
        status = fc_takeover_run(cli, &takeover);

    if (takeover.no_peer)
        fc_cli_warn(
            cli,
            "the restore is not finished: no current peer has accepted this node yet. %s, then run "
            "this command again. If the federation has no other node, add --caught-up; that also "
            "goes on regardless of silent nodes, and loses what only they hold",
            delivered ? "Check the addresses and firewalls (see catch-up.log in the home)"
                      : "Pass the file on");
    else if (takeover.too_few)
        fc_cli_warn(cli, "the restore is not finished: " FC_TAKEOVER_TOO_FEW);
    fc_json_free(inventory);
    return status;
}

static enum fc_exit restore(struct fc_cli *cli, const struct fc_restore *input,
                            struct fc_owners *owners, struct fc_recovery_members *members)
{
    enum fc_exit status = fc_owners_open(cli, input->recovery, input->recovery_count, owners);
    if (status == FC_EXIT_OK)
        status = install(cli, input);
    if (status != FC_EXIT_OK)
        return status;

    status = fc_members_open(members, cli, input->via, input->via_count, input->federation);
    if (status != FC_EXIT_OK) {
        fc_cli_warn(cli, "the restore is not finished: run it again when that node answers, or "
                         "name another member's node");
        return status;
    }

    /* With --caught-up, no peer will confirm the restored data. Pause the sources for which that is
     * unsafe. fc_restored_accept then lets the node serve its entries without waiting for a
     * peer. */
    if (input->caught_up && fc_backup_sources_pause_unconfirmed(cli) != FC_EXIT_OK)
        return FC_EXIT_FAILED;
    enum fc_err err = fc_home_create(&cli->home);
    if (err == FC_OK && input->caught_up)
        err = fc_restored_accept(&cli->home);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", cli->home.path);

    if (owners->count > 0 || input->address || input->listen)
        status = fc_address_config_update(cli, input->address, input->listen);
    if (status != FC_EXIT_OK)
        return status;

    if (owners->count > 0)
        return replace_machine(cli, input, owners, members);
    if (input->caught_up) {
        fc_backup_sources_report(cli, true);
        fc_cli_note(cli, "the node serves its entries again; repeat any deletions and takedowns "
                         "that were made after the backup");
    }
    return FC_EXIT_OK;
}

enum fc_exit fc_restore_run(struct fc_cli *cli, const struct fc_restore *input)
{
    struct fc_owners owners = {};
    struct fc_recovery_members members = {.token_file = input->token_file,
                                          .charter = input->charter};
    struct fc_restore resolved = *input;
    char *backup = nullptr;
    enum fc_exit status =
        input->path ? fc_backup_series_find(cli, input->path, &backup) : FC_EXIT_OK;
    if (backup && strcmp(backup, input->path) != 0)
        fc_cli_note(cli, "the latest backup there is %s", backup);
    resolved.path = backup;
    if (status == FC_EXIT_OK)
        status = restore(cli, &resolved, &owners, &members);
    free(backup);
    fc_members_close(&members);
    fc_owners_finish(&owners);
    return status;
}
