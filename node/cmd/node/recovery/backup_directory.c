#include "node/cmd/node/recovery/backup_directory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/home/state_file.h"
#include "store/index/postings/observer.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/maintenance/repair_steps.h"
#include "store/util/json/members.h"
#include "store/util/os/directory.h"
#include "store/util/os/entropy.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

enum { SETTINGS_BYTES_MAX = 4 * 1024 * 1024, HEX_BYTES = 64 };
static const char marker[] = "incomplete";

static bool has_file(const char *path, const char *name)
{
    struct stat info;
    char *child_path = fc_path_join(path, name);
    const bool exists = child_path && lstat(child_path, &info) == 0;
    free(child_path);
    return exists;
}

bool fc_backup_is_incomplete(const char *path)
{
    return has_file(path, marker);
}

static int open_marker(const char *path, int flags)
{
    char *name = fc_path_join(path, marker);
    const int fd = name ? open(name, flags | O_CLOEXEC | O_NOFOLLOW, 0600) : -1;
    const int error = name ? errno : ENOMEM;
    free(name);
    errno = error;
    return fd;
}

/* Classifies a backup that has the marker file. The marker holds the node's key in hexadecimal, and
 * is locked while its writer is alive. */
static enum fc_backup_state state_of_incomplete(const char *path, const struct fc_key *node_key)
{
    char hex[HEX_BYTES];
    const int fd = open_marker(path, O_RDWR);
    if (fd < 0)
        return FC_BACKUP_FOREIGN;
    const bool is_locked = flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
    const bool is_ours = read(fd, hex, sizeof hex) == (ssize_t)sizeof hex &&
                         memcmp(hex, fc_hex_of(node_key), sizeof hex) == 0;
    close(fd);
    if (!is_ours)
        return FC_BACKUP_FOREIGN;
    return is_locked ? FC_BACKUP_IN_PROGRESS : FC_BACKUP_INTERRUPTED;
}

enum fc_backup_state fc_backup_state(const char *path, const struct fc_key *node_key,
                                     struct fc_backup_age *age)
{
    struct stat info;
    if (lstat(path, &info) != 0 || !S_ISDIR(info.st_mode))
        return FC_BACKUP_FOREIGN;
    if (has_file(path, marker))
        return state_of_incomplete(path, node_key);

    struct fc_json_value *inventory = nullptr;
    struct fc_key owner;
    /* fc_state_file_load frees the path. */
    const bool is_ours = fc_state_file_load(fc_path_join(path, "node.json"),
                                            FC_BACKUP_INVENTORY_BYTES, &inventory) == FC_OK &&
                         fc_json_get_hex32(inventory, "node_key", owner.b) == FC_OK &&
                         fc_key_eq(&owner, node_key);
    if (age)
        *age = (struct fc_backup_age){fc_json_uint_of(inventory, "serial"),
                                      fc_json_uint_of(inventory, "time_ms")};
    fc_json_free(inventory);
    return is_ours && has_file(path, "store/data.mdb") ? FC_BACKUP_COMPLETE : FC_BACKUP_FOREIGN;
}

/* Returns the locked file, or -1 with errno set. */
static int mark_incomplete(const char *path, const struct fc_key *node_key)
{
    const int fd = open_marker(path, O_RDWR | O_CREAT);
    if (fd < 0)
        return -1;
    (void)flock(fd, LOCK_EX | LOCK_NB); /* some network file systems have no locks */
    if (write(fd, fc_hex_of(node_key), HEX_BYTES) == HEX_BYTES && fsync(fd) == 0)
        return fd;
    const int error = errno;
    close(fd);
    errno = error;
    return -1;
}

static enum fc_err remove_child(const char *path, const char *name)
{
    char *child_path = fc_path_join(path, name);
    enum fc_err err = child_path ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && has_file(path, name))
        err = fc_directory_remove(child_path);
    free(child_path);
    return err;
}

enum fc_err fc_backup_begin(const char *path, const struct fc_key *node_key, int *lock)
{
    *lock = -1;
    if (mkdir(path, 0700) != 0)
        return fc_file_error(errno);
    *lock = mark_incomplete(path, node_key);
    if (*lock >= 0)
        return FC_OK;

    const int error = errno;
    if (remove_child(path, marker) == FC_OK)
        rmdir(path);
    errno = error;
    return fc_file_error(error);
}

enum fc_err fc_backup_complete(const char *path)
{
    const enum fc_err err = remove_child(path, marker);
    if (err != FC_OK)
        return err;
    return fc_file_sync_directory(path);
}

/* A writer that is killed leaves the file that it was writing under a temporary name
 * (store/util/os/file.h). */
static enum fc_err remove_drafts(const char *path)
{
    static const char *const patterns[] = {"fedcat.yaml.??????", "bootstrap.json.??????",
                                           "node.json.??????"};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0] && err == FC_OK; i++) {
        struct fc_directory drafts = {};
        err = fc_directory_list_if_any(path, patterns[i], &drafts);
        for (size_t j = 0; j < drafts.count && err == FC_OK; j++)
            err = fc_file_remove(drafts.entries[j].path);
        fc_directory_finish(&drafts);
    }
    return err;
}

/* The backup is marked as incomplete first, so that an interrupted removal leaves nothing that
 * looks complete. If that fails, as on a full disk, the removal still proceeds. */
enum fc_err fc_backup_remove(const char *path, const struct fc_key *node_key)
{
    static const char *const names[] = {"store",          "sources",   "fedcat.yaml",
                                        "bootstrap.json", "node.json", marker};
    enum fc_err err = fc_backup_is_incomplete(path) ? remove_drafts(path) : FC_OK;
    const int lock = mark_incomplete(path, node_key);
    for (size_t i = 0; i < sizeof names / sizeof names[0] && err == FC_OK; i++)
        err = remove_child(path, names[i]);
    if (lock >= 0)
        close(lock);
    if (err == FC_OK && rmdir(path) != 0)
        err = errno == ENOTEMPTY ? FC_E_KNOWN : fc_file_error(errno);
    return err;
}

/* Copies one file, unless the original is missing (FC_E_MISSING) or the target exists
 * (FC_E_KNOWN). */
static enum fc_err copy_setting(const char *from_directory, const char *to_directory,
                                const char *name)
{
    struct fc_buf bytes = {};
    char *from = fc_path_join(from_directory, name), *to = fc_path_join(to_directory, name);
    enum fc_err err = from && to ? fc_file_read(from, SETTINGS_BYTES_MAX, &bytes) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_write(to, fc_buf_span(&bytes), 0600, true);
    free(from);
    free(to);
    fc_buf_finish(&bytes);
    return err == FC_E_MISSING || err == FC_E_KNOWN ? FC_OK : err;
}

enum fc_err fc_backup_copy_settings(const char *from, const char *to)
{
    const enum fc_err err = copy_setting(from, to, "fedcat.yaml");
    if (err != FC_OK)
        return err;
    return copy_setting(from, to, "bootstrap.json");
}

enum fc_err fc_backup_open_store(const char *path, struct fc_replica **replica)
{
    struct fc_kv_lmdb_config kv_config = {.path = path};
    struct fc_replica_config config = {.verifier = fc_verifier_plain(),
                                       .observer = &fc_search_index};
    enum fc_err err = fc_entropy_fill(config.seed, sizeof config.seed);
    if (err == FC_OK)
        err = fc_kv_lmdb_open(&kv_config, &config.kv);
    if (err != FC_OK)
        return err;
    return fc_replica_open(&config, replica);
}

struct verification {
    bool checks_index;
    struct fc_error *first;
};

static void note_damage(void *ctx, const struct fc_damage *damage)
{
    const struct verification *verification = ctx;
    if (!verification->first->text[0] &&
        (verification->checks_index || strcmp(damage->text, FC_DAMAGE_INDEX) != 0))
        (void)fc_error_set(verification->first, FC_E_CORRUPT, "%s", damage->text);
}

enum fc_err fc_backup_verify(struct fc_replica *replica, bool checks_index, struct fc_error *error)
{
    struct verification verification = {checks_index, error};
    fc_error_clear(error);
    enum fc_err err = fc_kv_check(fc_replica_kv(replica));
    if (err == FC_OK)
        err = fc_replica_verify(replica, false, note_damage, nullptr, &verification);
    if (error->text[0])
        return err == FC_OK ? FC_E_CORRUPT : err;
    return err == FC_OK ? FC_OK : fc_error_set(error, err, "%s", fc_err_text(err));
}
