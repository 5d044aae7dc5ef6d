#include "node/os/directory.h"

#include <dirent.h>
#include <errno.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/os/file.h"

static int is_member(const struct dirent *entry)
{
    return strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
}

static int by_name(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

enum fc_err fc_directory_names(const char *path, char ***names, size_t *count)
{
    struct dirent **entries = NULL;
    *names = NULL;
    *count = 0;
    int found = scandir(path, &entries, is_member, by_name);
    if (found < 0)
        return errno == ENOENT || errno == ENOTDIR ? FC_OK : FC_E_IO;
    char **list = calloc((size_t)found + 1, sizeof *list);
    bool whole = list != NULL;
    for (int i = 0; i < found; i++) {
        if (whole) {
            list[i] = strdup(entries[i]->d_name);
            whole = list[i] != NULL;
        }
        free(entries[i]);
    }
    free(entries);
    if (!whole) {
        for (size_t i = 0; list && list[i]; i++)
            free(list[i]);
        free(list);
        return FC_E_NOMEM;
    }
    *names = list;
    *count = (size_t)found;
    return FC_OK;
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
