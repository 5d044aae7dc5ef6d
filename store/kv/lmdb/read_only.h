/* The files of a store that this process cannot write to, because of the mount or the permissions.
 */
#ifndef FC_STORE_KV_LMDB_READ_ONLY_H
#define FC_STORE_KV_LMDB_READ_ONLY_H

#include "store/util/err.h"

/* Whether the directory exists, and writing to it or to one of the store's files is refused. */
bool fc_lmdb_read_only_applies(const char *dir);

/* Takes the owner's lock without writing, so that no node starts meanwhile. `*fd` is -1 if the
 * store has no such file. Fails with FC_E_LOCKED, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_lmdb_read_only_lock(const char *dir, int *fd);

/* Copies the file `*path` to an unnamed temporary file, and replaces `*path`, which is on the heap,
 * with a path that leads to the copy while `*fd` is open. Close `*fd` even on failure, unless it is
 * -1. Fails with FC_E_FULL, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_lmdb_read_only_copy(char **path, int *fd);

#endif
