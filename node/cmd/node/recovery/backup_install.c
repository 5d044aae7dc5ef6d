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

static enum fc_err copy_large(const char *from, const char *to)
{
    int in = open(from, O_RDONLY | O_CLOEXEC);
    int out = in < 0 ? -1 : open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    enum fc_err err = in < 0 || out < 0 ? fc_file_error(errno) : FC_OK;
    static const size_t chunk_bytes = 1024 * 1024;
    uint8_t *chunk = malloc(chunk_bytes);
    ssize_t got = 1;
    while (err == FC_OK && got > 0) {
        got = chunk ? read(in, chunk, chunk_bytes) : -1;
        err = got < 0 ? FC_E_IO : fc_file_write_all(out, fc_span(chunk, (size_t)got));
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

/* Every plain file of one directory into another, which is made. */
static enum fc_err copy_directory(const char *from, const char *to)
{
    struct fc_directory files;
    enum fc_err err = fc_directory_list(from, "*", &files);
    if (err == FC_OK && mkdir(to, 0700) != 0)
        err = fc_file_error(errno);
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        struct stat about;
        char *target = fc_path_join(to, files.entries[i].name);
        if (!target)
            err = FC_E_NOMEM;
        else if (stat(files.entries[i].path, &about) == 0 && S_ISREG(about.st_mode))
            err = copy_large(files.entries[i].path, target);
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

/* Opens the copy, checks it page by page, and gives its arrival log a new epoch: what peers
 * remember of the old log is not true of this one. */
static enum fc_err renew(const char *path, struct fc_digest *digest)
{
    struct fc_replica *replica = NULL;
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

static enum fc_err restore_inventory(const struct fc_cli *cli, const char *backup,
                                     const char *store)
{
    struct fc_replica *replica = NULL;
    enum fc_err err = fc_backup_open_store(store, &replica);
    if (err == FC_OK)
        err = fc_inventory_restore(cli, backup, replica);
    fc_replica_close(replica);
    return err;
}

/* Puts the new store in the old one's place; the old one stays beside it under another name. */
static enum fc_err exchange(struct fc_cli *cli, const char *fresh, const char *store)
{
    if (access(store, F_OK) == 0) {
        char *old_path = NULL;
        if (asprintf(&old_path, "%s.%" PRIu64, store, fc_clock_wall_ms()) < 0)
            return FC_E_NOMEM;
        if (rename(store, old_path) != 0) {
            free(old_path);
            return FC_E_IO;
        }
        fc_cli_warn(cli, "the previous store was moved to %s. %s", old_path, fc_old_store_warning);
        free(old_path);
    }
    if (rename(fresh, store) != 0)
        return fc_file_error(errno);
    return fc_file_sync_directory(store);
}

static void report(const struct fc_cli *cli, const struct fc_digest *digest, bool guided)
{
    fc_cli_note(cli, "%s: %" PRIu64 " entries in %" PRIu64 " feeds restored", cli->home.path,
                digest->entries, digest->feeds);
    if (guided)
        return;
    if (fc_home_exists(&cli->home)) {
        fc_cli_note(cli, "start the node: it serves no entries until it has caught up with its "
                         "peers. If it has none, run fedcat restore --caught-up");
    } else {
        fc_cli_warn(cli, "this home has no keys, so peers will refuse the node. Finish with: "
                         "fedcat restore --recovery KEY --via MEMBER-URL. Programs that publish "
                         "over HTTP need new tokens: fedcat token new");
    }
}

enum fc_exit fc_backup_install(struct fc_cli *cli, const char *path, bool force, bool guided)
{
    struct fc_digest digest = {0};
    char *from = fc_path_join(path, "store"), *fresh = fc_home_path(&cli->home, "store.restore");
    char *store = fc_home_path(&cli->home, "store");
    enum fc_err err = from && fresh && store ? fc_home_create(&cli->home) : FC_E_NOMEM;
    if (err == FC_OK) {
        remove_directory(fresh); /* of an attempt that was cut off */
        err = copy_directory(from, fresh);
    }
    if (err == FC_OK)
        err = renew(fresh, &digest);
    if (err == FC_OK) {
        rmdir(store); /* an empty one, as init makes it */
        err = force || access(store, F_OK) != 0 ? FC_OK : FC_E_KNOWN;
    }
    /* The store comes last, so that an interrupted restore leaves none that is unmarked. */
    if (err == FC_OK)
        err = fc_backup_copy_settings(path, cli->home.path);
    if (err == FC_OK)
        err = restore_inventory(cli, path, fresh);
    if (err == FC_OK)
        err = fc_restored_mark(&cli->home);
    if (err == FC_OK)
        err = exchange(cli, fresh, store);
    enum fc_exit status = FC_EXIT_OK;
    if (err == FC_E_KNOWN) {
        fc_cli_warn(cli, "%s: a store already exists; use --force to move it aside", store);
        status = FC_EXIT_FAILED;
    } else if (err == FC_E_MISSING) {
        fc_cli_warn(cli, "%s: no backup found; expected a directory written by fedcat backup",
                    path);
        status = FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", path);
    } else {
        report(cli, &digest, guided);
    }
    if (err != FC_OK && fresh)
        remove_directory(fresh);
    free(from);
    free(fresh);
    free(store);
    return status;
}
