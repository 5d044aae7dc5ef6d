/* The files of a spare store: a second store in a subdirectory of the first, whose data file is to
 * replace the first one's (store/kv/lmdb/rewrite.h). */
#ifndef FC_STORE_KV_LMDB_SPARE_H
#define FC_STORE_KV_LMDB_SPARE_H

#include "store/util/bytes.h"

#define FC_LMDB_SPARE "rewrite"

/* In all of these, `dir` is the first store's directory. */

/* Removes the spare store, if there is one. */
enum fc_err fc_lmdb_spare_remove(const char *dir);

/* Opens the data file that is to be replaced. Returns FC_E_ARG if it is a symbolic link, whose
 * target would be left behind. */
enum fc_err fc_lmdb_spare_open_replaced(const char *dir, int *fd);

/* Gives the spare data file the other's owner and mode, syncs it, and renames it over the other.
 * Both stores must be closed. After an error the old file is in place. The directory is not
 * synced. */
enum fc_err fc_lmdb_spare_move(const char *dir);

#endif
