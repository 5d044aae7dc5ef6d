#include "store/util/os/directory.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "store/util/list.h"
#include "store/util/os/file.h"

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct fc_directory_entry *)a)->name,
                  ((const struct fc_directory_entry *)b)->name);
}

static enum fc_err add_entry(struct fc_directory *directory, const char *folder, const char *name)
{
    const char *slash = fc_span_ends(fc_span_str(folder), "/") ? "" : "/";
    if (!fc_list_room_of(directory->entries, directory->count))
        return FC_E_NOMEM;
    char *path = malloc(strlen(folder) + strlen(slash) + strlen(name) + 1);
    if (!path)
        return FC_E_NOMEM;
    char *name_in_path = stpcpy(stpcpy(path, folder), slash);
    memcpy(name_in_path, name, strlen(name) + 1);
    directory->entries[directory->count++] = (struct fc_directory_entry){path, name_in_path};
    return FC_OK;
}

enum fc_err fc_directory_list(const char *path, const char *pattern, struct fc_directory *out)
{
    *out = (struct fc_directory){};
    DIR *stream = opendir(path);
    if (!stream)
        return errno == ENOENT ? FC_E_MISSING : FC_E_IO;

    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        errno = 0;
        const struct dirent *entry = readdir(stream);
        if (!entry) {
            err = errno == 0 ? FC_OK : FC_E_IO;
            break;
        }
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0 &&
            fnmatch(pattern, entry->d_name, 0) == 0)
            err = add_entry(out, path, entry->d_name);
    }

    const int saved_errno = errno;
    closedir(stream);
    if (err != FC_OK)
        fc_directory_finish(out);
    else if (out->count > 1)
        qsort(out->entries, out->count, sizeof *out->entries, by_name);
    errno = saved_errno;
    return err;
}

enum fc_err fc_directory_list_if_any(const char *path, const char *pattern,
                                     struct fc_directory *out)
{
    enum fc_err err = fc_directory_list(path, pattern, out);
    return err == FC_E_MISSING || (err == FC_E_IO && errno == ENOTDIR) ? FC_OK : err;
}

void fc_directory_finish(struct fc_directory *directory)
{
    for (size_t i = 0; i < directory->count; i++)
        free(directory->entries[i].path);
    free(directory->entries);
    *directory = (struct fc_directory){};
}

/* Removes `path` recursively, and fails at a directory that is not on `device`. Other files are not
 * compared, because on an overlay file system they report the device of their layer. */
/* NOLINTNEXTLINE(misc-no-recursion): the length of a path bounds the depth */
static enum fc_err remove_tree(const char *path, dev_t device)
{
    struct stat status;
    if (lstat(path, &status) != 0)
        return errno == ENOENT ? FC_OK : FC_E_IO;
    if (S_ISDIR(status.st_mode) && status.st_dev != device) {
        errno = EBUSY;
        return FC_E_IO;
    }

    struct fc_directory children = {};
    enum fc_err err = FC_OK;
    if (S_ISDIR(status.st_mode))
        err = fc_directory_list_if_any(path, "*", &children);
    for (size_t i = 0; i < children.count && err == FC_OK; i++)
        err = remove_tree(children.entries[i].path, device);
    const int saved_errno = errno;
    fc_directory_finish(&children);
    errno = saved_errno;
    if (err != FC_OK)
        return err;
    return remove(path) == 0 || errno == ENOENT ? FC_OK : FC_E_IO;
}

enum fc_err fc_directory_remove(const char *path)
{
    struct stat status;
    if (lstat(path, &status) != 0)
        return errno == ENOENT ? FC_OK : FC_E_IO;
    const enum fc_err err = remove_tree(path, status.st_dev);
    if (err != FC_OK)
        return err;
    return fc_file_sync_directory(path);
}
