#include "store/util/os/directory.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/list.h"
#include "store/util/os/file.h"

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct fc_directory_entry *)a)->name,
                  ((const struct fc_directory_entry *)b)->name);
}

static enum fc_err add(struct fc_directory *directory, const char *folder, const char *name)
{
    const char *slash = fc_span_ends(fc_span_str(folder), "/") ? "" : "/";
    char *path = fc_list_room_of(directory->entries, directory->count)
                     ? malloc(strlen(folder) + strlen(slash) + strlen(name) + 1)
                     : NULL;
    if (!path)
        return FC_E_NOMEM;
    char *end = stpcpy(stpcpy(path, folder), slash);
    memcpy(end, name, strlen(name) + 1);
    directory->entries[directory->count++] = (struct fc_directory_entry){path, end};
    return FC_OK;
}

enum fc_err fc_directory_list(const char *path, const char *pattern, struct fc_directory *out)
{
    *out = (struct fc_directory){0};
    DIR *stream = opendir(path);
    if (!stream)
        return errno == ENOENT ? FC_E_MISSING : FC_E_IO;
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        errno = 0;
        const struct dirent *at = readdir(stream);
        if (!at) {
            err = errno == 0 ? FC_OK : FC_E_IO;
            break;
        }
        if (strcmp(at->d_name, ".") != 0 && strcmp(at->d_name, "..") != 0 &&
            fnmatch(pattern, at->d_name, 0) == 0)
            err = add(out, path, at->d_name);
    }
    const int saved = errno;
    closedir(stream);
    if (err != FC_OK)
        fc_directory_finish(out);
    else if (out->count > 1)
        qsort(out->entries, out->count, sizeof *out->entries, by_name);
    errno = saved;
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
    *directory = (struct fc_directory){0};
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place)
{
    (void)status, (void)type, (void)place;
    return remove(path) == 0 || errno == ENOENT ? 0 : -1;
}

enum fc_err fc_directory_remove(const char *path)
{
    enum { OPEN_DIRECTORIES = 8 };
    if (nftw(path, remove_entry, OPEN_DIRECTORIES, FTW_DEPTH | FTW_PHYS | FTW_MOUNT) != 0)
        return errno == ENOENT ? FC_OK : FC_E_IO;
    return fc_file_sync_directory(path);
}
