/* Installing a backup into a home: the first step of `restore`. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_BACKUP_INSTALL_H
#define FC_NODE_CMD_NODE_RECOVERY_BACKUP_INSTALL_H

#include "node/control/cli/cli.h"

/* Verifies the backup's store and installs it in the home. Adds the configuration and sources that
 * the home lacks. Marks the node as restored, so that it serves no entries until it has caught up
 * with its peers.
 *
 * The node must be stopped. If the home already has a store, `force` is required, and the old store
 * is renamed. Prints its errors, and unless `caller_continues` is set, also what the operator
 * should do next. */
enum fc_exit fc_backup_install(struct fc_cli *cli, const char *backup, bool force,
                               bool caller_continues);

/* Renames the home's store, if it has one, and says so. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_backup_rename_old_store(struct fc_cli *cli);

#endif
