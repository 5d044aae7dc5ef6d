/* Installing a backup into a home: the first step of `restore`. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_BACKUP_INSTALL_H
#define FC_NODE_CMD_NODE_RECOVERY_BACKUP_INSTALL_H

#include "node/control/cli/cli.h"

/* Verifies and installs the store, adds the configuration and sources that the home lacks, and
 * marks the node as restored. The node must be stopped. `force` moves an existing store aside.
 * Prints its errors. Also tells the operator the next step, unless `guided` says that the caller
 * carries on itself. */
enum fc_exit fc_backup_install(struct fc_cli *cli, const char *backup, bool force, bool guided);

#endif
