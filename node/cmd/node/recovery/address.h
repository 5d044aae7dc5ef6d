/* Changing a node's address in fedcat.yaml, which otherwise stays as its operator wrote it. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_ADDRESS_H
#define FC_NODE_CMD_NODE_RECOVERY_ADDRESS_H

#include "node/control/cli/cli.h"

/* Creates the file if there is none. `address` is HOST[:PORT] or "none", and `listen` an endpoint;
 * each may be NULL. Prints its errors. */
enum fc_exit fc_address_configure(struct fc_cli *cli, const char *address, const char *listen);

#endif
