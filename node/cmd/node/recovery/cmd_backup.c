/* `backup`. It copies neither keys nor counters, so that a restored node cannot fork its feeds. */
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/cmd/catalogue/groups/missing_keys.h"
#include "node/cmd/node/recovery/backup_directory.h"
#include "node/cmd/node/recovery/backup_series.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/control/cli/client_status.h"
#include "node/os/clock.h"
#include "node/state/conditions/damage_mark.h"
#include "node/state/conditions/last_backup.h"
#include "store/maintenance/scrub.h"
#include "store/util/os/path.h"
#include "node/state/config/config.h"

enum { KEEP_MAX = 10000 };
static const uint64_t not_a_series = UINT64_MAX;

struct input {
    const char *path;
    uint64_t keep;
};

struct backup {
    struct fc_cli *cli;
    struct fc_client *client;
    struct fc_key node_key;
    uint64_t serial; /* in its series, or 0 */
};

static enum fc_exit verify_copy(struct fc_cli *cli, struct fc_replica *replica)
{
    struct fc_error damage = {0};
    const enum fc_err err = fc_backup_verify(replica, true, &damage);
    if (err == FC_OK)
        return FC_EXIT_OK;
    if (err == FC_E_CORRUPT)
        fc_damage_mark_put(&cli->home, true);
    fc_cli_warn(cli,
                "no backup was made, and the older ones are kept: the copy is damaged (%s); check "
                "the database with fedcat verify",
                damage.text);
    return fc_cli_exit(err);
}

/* The copy has all text that was removed since the node's last erasure pass. Scrubbing the copy,
 * rather than the node's store first, also covers what is removed in between. */
static enum fc_exit scrub_copy(const struct backup *backup, const char *store)
{
    struct fc_replica *replica = NULL;
    enum fc_err err = fc_backup_open_store(store, &replica);
    if (err == FC_OK && fc_scrub_needed(replica))
        err = fc_scrub_run(replica);
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_exit(err);
    if (err != FC_OK)
        fc_cli_warn(backup->cli, "no backup was made: cannot erase deleted text from %s: %s", store,
                    fc_scrub_error_text(err));
    else
        status = verify_copy(backup->cli, replica);
    fc_replica_close(replica);
    return status;
}

static enum fc_exit fill(const struct backup *backup, const char *path)
{
    struct fc_cli *cli = backup->cli;
    char *store = fc_path_join(path, "store");
    enum fc_err err = store ? fc_client_backup(backup->client, store) : FC_E_NOMEM;
    enum fc_exit status = err == FC_OK ? scrub_copy(backup, store)
                                       : fc_client_fail(cli, backup->client, err, "cannot back up the store");
    free(store);
    if (status != FC_EXIT_OK)
        return status;
    err = fc_backup_copy_settings(cli->home.path, path);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot back up fedcat.yaml and bootstrap.json");
    status = fc_inventory_back_up(cli, path, backup->serial);
    err = status == FC_EXIT_OK ? fc_backup_complete(path) : FC_OK;
    return err == FC_OK ? status : fc_cli_fail(cli, err, "%s", path);
}

/* An interrupted backup of this node gives way. */
static enum fc_exit create_directory(const struct backup *backup, const char *path, int *lock)
{
    const enum fc_backup_state state = fc_backup_state(path, &backup->node_key, NULL);
    enum fc_err err = state == FC_BACKUP_INTERRUPTED ? fc_backup_remove(path, &backup->node_key) : FC_OK;
    if (err == FC_OK)
        err = fc_backup_begin(path, &backup->node_key, lock);
    if (err == FC_OK)
        return FC_EXIT_OK;
    if (err != FC_E_KNOWN)
        return fc_cli_fail_to_create(backup->cli, err, path);
    if (state == FC_BACKUP_IN_PROGRESS) {
        fc_cli_warn(backup->cli, "%s: another backup is being written there", path);
        return FC_EXIT_BUSY;
    }
    fc_cli_warn(backup->cli, "%s already exists; name a new directory for the backup to create", path);
    return FC_EXIT_FAILED;
}

/* A running node ends the connection after the copy. */
static void name_unsaved_keys(struct fc_cli *cli, struct fc_client *client)
{
    struct fc_client *again = NULL;
    if (!cli->quiet && (!fc_client_running(client) || fc_client_open(cli, &again) == FC_OK))
        fc_gap_report_warn(cli, again ? again : client, FC_GAP_READING_KEY_UNSAVED,
                           FC_GAP_GOVERNOR_KEY_UNSAVED);
    fc_client_close(again);
}

static void warn_of_bad_settings(const struct fc_cli *cli)
{
    struct fc_config *config = NULL;
    struct fc_error fault = {0};
    if (fc_config_load(&cli->home, &config, &fault) != FC_OK)
        fc_cli_warn(cli, "the backup's fedcat.yaml must be corrected before a restore: %s", fault.text);
    fc_config_free(config);
}

static enum fc_exit print_json(struct fc_cli *cli, const char *path)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "directory", path);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static void report(const struct backup *backup, const char *path)
{
    struct fc_cli *cli = backup->cli;
    fc_cli_note(cli,
                "%s: backed up the store and the configuration; keys, counters and tokens are "
                "not included",
                path);
    const enum fc_err err = fc_last_backup_write(&cli->home, path, fc_clock_wall_ms());
    if (err != FC_OK)
        fc_cli_warn(cli, "the backup is complete, but the node cannot note that in %s: %s",
                    cli->home.path, fc_err_text(err));
    warn_of_bad_settings(cli);
    name_unsaved_keys(cli, backup->client);
}

static enum fc_exit make_backup(const struct backup *backup, const char *path)
{
    int lock = -1;
    enum fc_exit status = create_directory(backup, path, &lock);
    if (status != FC_EXIT_OK)
        return status;
    char *absolute = realpath(path, NULL);
    status = absolute ? fill(backup, absolute) : fc_cli_fail(backup->cli, FC_E_IO, "%s", path);
    close(lock);
    if (status == FC_EXIT_OK)
        report(backup, absolute);
    else if (fc_backup_remove(path, &backup->node_key) != FC_OK)
        fc_cli_warn(backup->cli, "%s is incomplete and may hold deleted text; delete it", path);
    if (status == FC_EXIT_OK && backup->cli->json)
        status = print_json(backup->cli, absolute);
    free(absolute);
    return status;
}

static enum fc_exit back_up(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct backup backup = {.cli = cli, .client = client};
    struct fc_keyfile key;
    if (fc_home_key_read(&cli->home, "node", "", &key) == FC_OK)
        backup.node_key = key.public_key;
    if (input->keep == not_a_series)
        return make_backup(&backup, input->path);
    struct fc_client_status node;
    const enum fc_err err = fc_client_status(client, &node);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "status");
    if (node.membership == FC_MEMBERSHIP_REVOKED) {
        fc_cli_warn(cli,
                    "no backup was made, and the older ones are kept: the governors have revoked "
                    "this node's operator, so they may be the last copies of its entries");
        return FC_EXIT_REFUSED;
    }
    const struct fc_backup_series series = {input->path, backup.node_key, input->keep};
    char *path = NULL;
    enum fc_exit status =
        fc_backup_series_prepare(cli, &series, node.used_bytes, &backup.serial, &path);
    if (status == FC_EXIT_OK)
        status = make_backup(&backup, path);
    if (status == FC_EXIT_OK)
        status = fc_backup_series_prune(cli, &series, path);
    free(path);
    return status;
}

static enum fc_exit run_backup(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.keep = not_a_series};
    return fc_client_run(cli, argc, argv, &input, back_up);
}

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    if (input->keep == 0)
        argp_error(state, "--keep must be at least 1: the new backup is always kept");
}

static const struct fc_option backup_options[] = {
    {"keep", 0, "N",
     "Make a dated backup inside DIR, and then delete all but the newest N there",
     FC_NUMBER(keep, KEEP_MAX)},
    FC_ARGUMENT(path, "missing argument: the backup directory to create"),
    {0}};

const struct fc_command fc_command_backup = {
    .name = "backup",
    .args = "DIR",
    .summary = "Copy the database and the configuration to a new directory",
    .help = "Works while the node is running, and verifies the copy. The backup does not contain keys, signing counters "
            "or tokens. Save the keys with fedcat key export. Never copy a signing counter, "
            "because an outdated copy lets its key sign the same version twice.",
    .example = "fedcat backup /srv/backup/fedcat-monday",
    .options = backup_options,
    .check = check,
    .run = run_backup,
};
