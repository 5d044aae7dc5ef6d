#include "node/cmd/node/recovery/backup_series.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "node/cmd/node/recovery/backup_directory.h"
#include "node/daemon/tasks/store/space_watch.h"
#include "node/os/clock.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

#define DIGITS2 "[0-9][0-9]"
static const char name_pattern[] =
    "fedcat-" DIGITS2 DIGITS2 "-" DIGITS2 "-" DIGITS2 "T" DIGITS2 DIGITS2 DIGITS2 "Z";

static enum fc_exit remove_backup(struct fc_cli *cli, const struct fc_backup_series *series,
                                  const char *path, const char *why)
{
    const enum fc_err err = fc_backup_remove(path, &series->node_key);
    if (err == FC_E_KNOWN)
        fc_cli_warn(cli, "%s: deleted the backup, but not the other files in it", path);
    else if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot delete %s", path);
    else
        fc_cli_note(cli, "%s: deleted, because it %s", path, why);
    return FC_EXIT_OK;
}

static void remove_interrupted(struct fc_cli *cli, const struct fc_backup_series *series,
                               const struct fc_directory *list)
{
    /* One that cannot be deleted is reported, and does not keep the next from being made. */
    for (size_t i = 0; i < list->count; i++) {
        const char *path = list->entries[i].path;
        if (fc_backup_state(path, &series->node_key, nullptr) == FC_BACKUP_INTERRUPTED)
            (void)remove_backup(cli, series, path, "was interrupted");
    }
}

/* Other nodes' backups count too, so that the numbers go on after a machine was replaced. */
static uint64_t next_serial(const struct fc_backup_series *series, const struct fc_directory *list)
{
    uint64_t highest = 0;
    for (size_t i = 0; i < list->count; i++) {
        struct fc_backup_age age = {};
        (void)fc_backup_state(list->entries[i].path, &series->node_key, &age);
        if (age.serial > highest && age.serial < UINT32_MAX)
            highest = age.serial;
    }
    return highest + 1;
}

/* Checks the free space, if the folder is on the node's own disk. Twice the store's size is needed:
 * once for the backup, and once because the node copies its store when it erases deleted text. The
 * node's usual reserve must remain free as well. */
static enum fc_exit check_space(struct fc_cli *cli, const char *folder, uint64_t store_bytes)
{
    struct stat target, home;
    uint64_t free_bytes = 0, total_bytes = 0;
    if (stat(folder, &target) != 0 || stat(cli->home.path, &home) != 0 ||
        target.st_dev != home.st_dev || !fc_file_disk_space(folder, &free_bytes, &total_bytes))
        return FC_EXIT_OK;
    const uint64_t needed = (2 * store_bytes) + fc_space_watch_reserve_bytes(total_bytes);
    if (free_bytes >= needed)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "no backup was made: %s is on the node's own disk, which needs %.1f MB free for "
                "that and has %.1f MB; use another disk, or delete older backups and lower --keep",
                folder, (double)needed / 1e6, (double)free_bytes / 1e6);
    return FC_EXIT_FAILED;
}

/* Returns an unused path named after the current time or the next free second, or NULL if out of
 * memory. */
static char *next_path(const char *folder)
{
    for (time_t when = (time_t)(fc_clock_wall_ms() / 1000);; when++) {
        struct tm utc;
        struct stat info;
        char name[sizeof "fedcat-2026-03-31T031500Z" + 16];
        (void)strftime(name, sizeof name, "fedcat-%Y-%m-%dT%H%M%SZ", gmtime_r(&when, &utc));
        char *path = fc_path_join(folder, name);
        if (!path || lstat(path, &info) != 0)
            return path;
        free(path);
    }
}

enum fc_exit fc_backup_series_prepare(struct fc_cli *cli, const struct fc_backup_series *series,
                                      uint64_t store_bytes, uint64_t *serial, char **path)
{
    struct fc_directory list;
    *path = nullptr;
    if (mkdir(series->folder, 0700) != 0 && errno != EEXIST)
        return fc_cli_fail_to_create(cli, fc_file_error(errno), series->folder);
    const enum fc_err err = fc_directory_list(series->folder, name_pattern, &list);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", series->folder);
    remove_interrupted(cli, series, &list);
    *serial = next_serial(series, &list);
    fc_directory_finish(&list);

    const enum fc_exit status = check_space(cli, series->folder, store_bytes);
    if (status != FC_EXIT_OK)
        return status;
    *path = next_path(series->folder);
    if (*path)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, FC_E_NOMEM, "%s", series->folder);
}

struct dated_backup {
    const char *path;
    struct fc_backup_age age;
};

static int newest_first(const void *a, const void *b)
{
    const struct fc_backup_age *x = &((const struct dated_backup *)a)->age;
    const struct fc_backup_age *y = &((const struct dated_backup *)b)->age;
    if (x->serial != y->serial)
        return x->serial < y->serial ? 1 : -1;
    return (x->time_ms < y->time_ms) - (x->time_ms > y->time_ms);
}

/* Lists the complete backups other than `newest`, latest first, and returns their number. Counts in
 * `*foreign` those that this node did not make. */
static size_t list_older_backups(const struct fc_backup_series *series,
                                 const struct fc_directory *list, const char *newest,
                                 struct dated_backup *out, size_t *foreign)
{
    size_t count = 0;
    for (size_t i = 0; i < list->count; i++) {
        struct fc_backup_age age = {};
        const struct fc_directory_entry *entry = &list->entries[i];
        const enum fc_backup_state state = fc_backup_state(entry->path, &series->node_key, &age);
        if (state == FC_BACKUP_FOREIGN)
            (*foreign)++;
        if (state == FC_BACKUP_COMPLETE && strcmp(entry->name, strrchr(newest, '/') + 1) != 0)
            out[count++] = (struct dated_backup){entry->path, age};
    }
    qsort(out, count, sizeof *out, newest_first);
    return count;
}

/* Deletes those of the sorted backups that have `keep` newer ones, counting the one just made.
 *
 * If one without a serial number is dated in the future, the clock was wrong then or is wrong now.
 * It may be the newest or the oldest, so it is not counted against those that are dated in the
 * past, and the series is longer until numbered backups have displaced both. */
static enum fc_exit remove_surplus(struct fc_cli *cli, const struct fc_backup_series *series,
                                   const struct dated_backup *older, size_t count)
{
    const uint64_t now_ms = fc_clock_wall_ms();
    enum fc_exit status = FC_EXIT_OK;
    size_t in_future = 0;
    for (size_t i = 0; i < count; i++) {
        size_t newer = 1 + i;
        if (older[i].age.serial == 0 && older[i].age.time_ms > now_ms)
            in_future++;
        else
            newer -= in_future;
        if (newer >= series->keep &&
            remove_backup(cli, series, older[i].path,
                          "is not among the newest that --keep asks for") != FC_EXIT_OK)
            status = FC_EXIT_PARTLY;
    }
    return status;
}

enum fc_exit fc_backup_series_prune(struct fc_cli *cli, const struct fc_backup_series *series,
                                    const char *newest)
{
    struct fc_directory list;
    const enum fc_err err = fc_directory_list(series->folder, name_pattern, &list);
    struct dated_backup *older = err == FC_OK ? calloc(list.count + 1, sizeof *older) : nullptr;
    if (!older) {
        fc_directory_finish(&list);
        return fc_cli_fail(cli, err == FC_OK ? FC_E_NOMEM : err, "%s", series->folder);
    }

    size_t foreign = 0;
    const size_t count = list_older_backups(series, &list, newest, older, &foreign);
    const enum fc_exit status = remove_surplus(cli, series, older, count);
    if (foreign > 0)
        fc_cli_warn(cli,
                    "%s also has backups that this node did not make (%zu); they may hold erased "
                    "text, so delete them yourself",
                    series->folder, foreign);
    free(older);
    fc_directory_finish(&list);
    return status;
}

static bool has_store(const char *path)
{
    char *file = fc_path_join(path, "store/data.mdb");
    const bool exists = file && access(file, F_OK) == 0;
    free(file);
    return exists;
}

/* Any node's backups count, because a new machine has no key yet. */
static const char *latest_backup(const struct fc_directory *list)
{
    struct dated_backup latest = {};
    for (size_t i = 0; i < list->count; i++) {
        struct dated_backup backup = {.path = list->entries[i].path};
        if (fc_backup_is_incomplete(backup.path) || !has_store(backup.path))
            continue;
        (void)fc_backup_state(backup.path, &(struct fc_key){}, &backup.age);
        if (!latest.path || newest_first(&backup, &latest) <= 0)
            latest = backup;
    }
    return latest.path;
}

enum fc_exit fc_backup_series_find(struct fc_cli *cli, const char *path, char **found)
{
    struct fc_directory list = {};
    *found = nullptr;
    if (fc_backup_is_incomplete(path)) {
        fc_cli_warn(cli, "%s: this backup was not finished; use an earlier one", path);
        return FC_EXIT_FAILED;
    }
    const bool is_backup = has_store(path);
    const enum fc_err err = is_backup ? FC_OK : fc_directory_list_if_any(path, name_pattern, &list);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);

    const char *chosen = is_backup ? path : latest_backup(&list);
    enum fc_exit status = FC_EXIT_OK;
    if (chosen) {
        *found = strdup(chosen);
        status = *found ? FC_EXIT_OK : fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
    } else {
        fc_cli_warn(cli, "%s: no backup found; expected a directory written by fedcat backup",
                    path);
        status = FC_EXIT_MISSING;
    }
    fc_directory_finish(&list);
    return status;
}
