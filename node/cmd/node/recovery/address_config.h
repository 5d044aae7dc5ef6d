/* Changes the address of a node in fedcat.yaml, and leaves the rest of the file as its operator
 * wrote it. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_ADDRESS_CONFIG_H
#define FC_NODE_CMD_NODE_RECOVERY_ADDRESS_CONFIG_H

#include "node/control/cli/cli.h"

/* Sets `announce` and `listen` in fedcat.yaml, creating the file if necessary. `address` is
 * HOST[:PORT] or "none", and `listen` an endpoint; either may be NULL. Prints its errors. */
enum fc_exit fc_address_config_update(struct fc_cli *cli, const char *address, const char *listen);

#endif
