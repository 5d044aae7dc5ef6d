/* A series of backups in one folder, as `backup --keep` makes it. Each backup is named after its
 * time, such as fedcat-2026-03-31T031500Z. The clock may have been wrong, so a serial number in its
 * node.json gives the order. These functions delete only backups that have such a name and were
 * made by this node. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_BACKUP_SERIES_H
#define FC_NODE_CMD_NODE_RECOVERY_BACKUP_SERIES_H

#include "node/control/cli/cli.h"

struct fc_backup_series {
    const char *folder;
    struct fc_key node_key;
    uint64_t keep; /* how many backups to keep; at least 1 */
};

/* Creates the folder, deletes interrupted backups, and chooses the next one's serial number and
 * path, which the caller frees. Refuses a backup of `store_bytes` that would leave the node itself
 * short of disk space. Prints its errors. */
enum fc_exit fc_backup_series_prepare(struct fc_cli *cli, const struct fc_backup_series *series,
                                      uint64_t store_bytes, uint64_t *serial, char **path);

/* Deletes the oldest complete backups, until `keep` are left, and prints each deletion. `newest` is
 * the path of the backup that was just made and verified. It is always kept. */
enum fc_exit fc_backup_series_prune(struct fc_cli *cli, const struct fc_backup_series *series,
                                    const char *newest);

/* Finds the backup that `path` means: itself, or the latest complete one if it is the folder of a
 * series. The caller frees `*found`. Prints its errors. */
enum fc_exit fc_backup_series_find(struct fc_cli *cli, const char *path, char **found);

#endif
