/* The directory of one backup. It contains store/, fedcat.yaml, bootstrap.json, sources/ and
 * node.json. The last is the "inventory", which lists the node's keys and tokens without their
 * secrets.
 *
 * While a backup is being written, it also contains the file "incomplete". That file holds the
 * node's public key, and the writer keeps it locked. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_BACKUP_DIRECTORY_H
#define FC_NODE_CMD_NODE_RECOVERY_BACKUP_DIRECTORY_H

#include "store/core/replica/replica.h"

enum { FC_BACKUP_INVENTORY_BYTES = 64 * 1024 * 1024 }; /* of node.json: enough for all tokens */

enum fc_backup_state {
    FC_BACKUP_FOREIGN,     /* another node's, or not a backup at all */
    FC_BACKUP_IN_PROGRESS, /* "incomplete" exists and is locked */
    FC_BACKUP_INTERRUPTED, /* "incomplete" exists, but its writer has gone */
    FC_BACKUP_COMPLETE,
};

struct fc_backup_age {
    uint64_t serial; /* its number in a series; 0 outside one, or if release 0.5 made it */
    uint64_t time_ms;
};

/* Classifies the directory for the node with this key. For any node's complete backup, sets `*age`
 * unless that is NULL. */
enum fc_backup_state fc_backup_state(const char *path, const struct fc_key *node_key,
                                     struct fc_backup_age *age);

/* Whether any node's backup is being written there, or was interrupted. */
bool fc_backup_is_incomplete(const char *path);

/* Creates the directory and marks it as incomplete. The caller closes the descriptor `*lock` when
 * done. Returns FC_E_KNOWN if the path exists, or another file error with errno set. */
enum fc_err fc_backup_begin(const char *path, const struct fc_key *node_key, int *lock);

/* Durably marks the backup as complete. Returns file errors. */
enum fc_err fc_backup_complete(const char *path);

/* Deletes the backup's files, and then the directory. Returns FC_E_KNOWN if the directory remains
 * because it holds other files, or another file error. */
enum fc_err fc_backup_remove(const char *path, const struct fc_key *node_key);

/* Copies fedcat.yaml and bootstrap.json, where the source has them and the target does not. Returns
 * file errors. */
enum fc_err fc_backup_copy_settings(const char *from, const char *to);

/* Opens a copy of a store, which the caller closes. Returns the store's errors. */
enum fc_err fc_backup_open_store(const char *path, struct fc_replica **replica);

/* Checks every page, record and entry of an open copy, and with `checks_index` its search index.
 * Returns FC_E_CORRUPT or another error of the store, with the first problem in `error`. */
enum fc_err fc_backup_verify(struct fc_replica *replica, bool checks_index, struct fc_error *error);

#endif
