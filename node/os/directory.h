/* Listing and removing directories. */
#ifndef FC_NODE_OS_DIRECTORY_H
#define FC_NODE_OS_DIRECTORY_H

#include "store/util/bytes.h"

/* The sorted names in a directory, without "." and ".."; none if it does not exist or on failure.
 * The caller frees each name and the list. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_directory_names(const char *path, char ***names, size_t *count);
/* Durably removes a file, or a directory with everything in it. Follows no symbolic links and
 * enters no other file system. FC_E_IO with errno set. */
FC_MUST_USE enum fc_err fc_directory_remove(const char *path);

#endif
