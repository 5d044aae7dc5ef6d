/* File paths. */
#ifndef FC_STORE_UTIL_OS_PATH_H
#define FC_STORE_UTIL_OS_PATH_H

#include <stdio.h>

/* Returns "directory/name", which the caller frees, or NULL when out of memory. */
static inline char *fc_path_join(const char *directory, const char *name)
{
    char *path = nullptr;
    return asprintf(&path, "%s/%s", directory, name) < 0 ? nullptr : path;
}

#endif
