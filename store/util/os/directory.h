/* Listing and removing directories. */
#ifndef FC_STORE_UTIL_OS_DIRECTORY_H
#define FC_STORE_UTIL_OS_DIRECTORY_H

#include "store/util/bytes.h"

struct fc_directory_entry {
    char *path;       /* the directory's path and the name, with one slash between them */
    const char *name; /* the end of `path` */
};

struct fc_directory { /* all zero is empty */
    struct fc_directory_entry *entries;
    size_t count;
};

/* A pattern that matches all names except hidden ones. */
#define FC_DIRECTORY_VISIBLE "[!.]*"

/* Lists the entries whose names match a shell pattern, in the byte order of the names. "*" matches
 * hidden names too, but never "." or "..". The caller frees the list with fc_directory_finish.
 * Fails with FC_E_NOMEM, or with FC_E_MISSING or FC_E_IO and errno set; `*out` is then empty. */
enum fc_err fc_directory_list(const char *path, const char *pattern, struct fc_directory *out);

/* The same, but a path that is missing or is not a directory has no entries. */
enum fc_err fc_directory_list_if_any(const char *path, const char *pattern,
                                     struct fc_directory *out);
void fc_directory_finish(struct fc_directory *directory);

/* Durably removes a file, or a directory with everything in it. Follows no symbolic links and
 * enters no other file system. Fails with FC_E_NOMEM, or with FC_E_IO and errno set. */
enum fc_err fc_directory_remove(const char *path);

#endif
