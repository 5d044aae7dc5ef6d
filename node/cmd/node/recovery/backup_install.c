#include "node/cmd/node/recovery/backup_install.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/cmd/node/recovery/backup_directory.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/control/cli/cli.h"
#include "node/os/clock.h"
#include "node/state/erasure/erasure.h"
#include "node/state/home/restored.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

static enum fc_err copy_file(const char *from, const char *to)
{
    int in = open(from, O_RDONLY | O_CLOEXEC);
    int out = -1;
    if (in >= 0)
        out = open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    enum fc_err err = out < 0 ? fc_file_error(errno) : FC_OK;

    static constexpr size_t chunk_bytes = 1024 * 1024;
    uint8_t *chunk = malloc(chunk_bytes);
    ssize_t bytes_read = 1;
    while (err == FC_OK && bytes_read > 0) {
        bytes_read = chunk ? read(in, chunk, chunk_bytes) : -1;
        err = bytes_read < 0 ? FC_E_IO : fc_file_write_all(out, fc_span(chunk, (size_t)bytes_read));
    }
    if (err == FC_OK && fsync(out) != 0)
        err = fc_file_error(errno);

    free(chunk);
    if (in >= 0)
        close(in);
    if (out >= 0 && close(out) != 0 && err == FC_OK)
        err = fc_file_error(errno);
    return err;
}

/* Creates `to` and copies the regular files of `from` into it. */
static enum fc_err copy_directory(const char *from, const char *to)
{
    struct fc_directory files;
    enum fc_err err = fc_directory_list(from, "*", &files);
    if (err == FC_OK && mkdir(to, 0700) != 0)
        err = fc_file_error(errno);
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        struct stat info;
        char *target = fc_path_join(to, files.entries[i].name);
        if (!target)
            err = FC_E_NOMEM;
        else if (stat(files.entries[i].path, &info) == 0 && S_ISREG(info.st_mode))
            err = copy_file(files.entries[i].path, target);
        free(target);
    }
    fc_directory_finish(&files);
    return err;
}

static void remove_directory(const char *path)
{
    struct fc_directory files;
    if (fc_directory_list(path, "*", &files) == FC_OK)
        for (size_t i = 0; i < files.count; i++)
            unlink(files.entries[i].path);
    fc_directory_finish(&files);
    rmdir(path);
}

/* Checks every page of the copied store, gives it a new epoch, and computes its digest.
 *
 * A store lists its records in order of arrival, and peers remember how far they have read that
 * list. Those positions are wrong for a store that has gone back in time. The epoch identifies the
 * list, so a new one tells the peers to discard them. */
static enum fc_err verify_and_reset_epoch(const char *path, struct fc_digest *digest)
{
    struct fc_replica *replica = nullptr;
    enum fc_err err = fc_backup_open_store(path, &replica);
    if (err == FC_OK)
        err = fc_kv_check(fc_replica_kv(replica));
    if (err == FC_OK)
        err = fc_kv_reserve(fc_replica_kv(replica), 4 * 1024 * 1024);
    if (err == FC_OK)
        err = fc_replica_begin(replica);
    if (err == FC_OK) {
        err = fc_replica_new_epoch(replica);
        if (err == FC_OK)
            err = fc_replica_commit(replica);
        else
            fc_replica_abort(replica);
    }
    if (err == FC_OK)
        err = fc_replica_digest(replica, digest);
    fc_replica_close(replica);
    return err;
}

/* Restores what the backup holds besides the store and the configuration, such as the sources. */
static enum fc_err restore_inventory(const struct fc_cli *cli, const char *backup,
                                     const char *store)
{
    struct fc_replica *replica = nullptr;
    enum fc_err err = fc_backup_open_store(store, &replica);
    if (err == FC_OK)
        err = fc_inventory_restore(cli, backup, replica);
    fc_replica_close(replica);
    return err;
}

enum fc_err fc_backup_rename_old_store(struct fc_cli *cli)
{
    char *store = fc_home_path(&cli->home, "store"), *aside = nullptr;
    enum fc_err err = FC_OK;
    if (!store || asprintf(&aside, "%s.%" PRIu64, store, fc_clock_wall_ms()) < 0) {
        free(store);
        return FC_E_NOMEM;
    }
    if (rename(store, aside) == 0)
        fc_cli_warn(cli, "the previous store was moved to %s. %s", aside,
                    fc_erasure_old_store_warning);
    else if (errno != ENOENT)
        err = FC_E_IO;
    free(aside);
    free(store);
    return err;
}

static enum fc_err replace_store(struct fc_cli *cli, const char *staged, const char *store)
{
    const enum fc_err err = fc_backup_rename_old_store(cli);
    if (err != FC_OK)
        return err;
    if (rename(staged, store) != 0)
        return fc_file_error(errno);
    return fc_file_sync_directory(store);
}

static void report(const struct fc_cli *cli, const struct fc_digest *digest, bool caller_continues)
{
    fc_cli_note(cli, "%s: %" PRIu64 " entries in %" PRIu64 " feeds restored", cli->home.path,
                digest->entries, digest->feeds);
    if (caller_continues)
        return;
    if (fc_home_exists(&cli->home)) {
        fc_cli_note(cli, "start the node: it serves no entries until it has caught up with its "
                         "peers. If it has none, run fedcat repair --caught-up");
    } else {
        fc_cli_warn(cli, "this home has no keys, so peers will refuse the node. Finish with: "
                         "fedcat repair MEMBER-URL --recovery KEY. Programs that publish "
                         "over HTTP need new tokens: fedcat token new");
    }
}

enum fc_exit fc_backup_install(struct fc_cli *cli, const char *backup, bool force,
                               bool caller_continues)
{
    struct fc_digest digest = {};
    char *from = fc_path_join(backup, "store"), *staged = fc_home_path(&cli->home, "store.restore");
    char *store = fc_home_path(&cli->home, "store");
    enum fc_err err = from && staged && store ? fc_home_create(&cli->home) : FC_E_NOMEM;
    if (err == FC_OK) {
        remove_directory(staged); /* left by an interrupted attempt */
        err = copy_directory(from, staged);
    }
    if (err == FC_OK)
        err = verify_and_reset_epoch(staged, &digest);
    if (err == FC_OK) {
        rmdir(store); /* succeeds only for the empty one that init creates */
        err = force || access(store, F_OK) != 0 ? FC_OK : FC_E_KNOWN;
    }

    /* The "restored" mark stops the node from serving outdated entries. The store is installed
     * last, so that it is never in place without that mark. */
    if (err == FC_OK)
        err = fc_backup_copy_settings(backup, cli->home.path);
    if (err == FC_OK)
        err = restore_inventory(cli, backup, staged);
    if (err == FC_OK)
        err = fc_restored_mark(&cli->home);
    if (err == FC_OK)
        err = replace_store(cli, staged, store);

    enum fc_exit status = FC_EXIT_OK;
    if (err == FC_E_KNOWN) {
        fc_cli_warn(cli, "%s: a store already exists; use --force to move it aside", store);
        status = FC_EXIT_FAILED;
    } else if (err == FC_E_MISSING) {
        fc_cli_warn(cli, "%s: no backup found; expected a directory written by fedcat backup",
                    backup);
        status = FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", backup);
    } else {
        report(cli, &digest, caller_continues);
    }

    if (err != FC_OK && staged)
        remove_directory(staged);
    free(from);
    free(staged);
    free(store);
    return status;
}
