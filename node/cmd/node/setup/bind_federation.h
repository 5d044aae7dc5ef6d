/* Entering a federation: binds a node's store to it permanently. */
#ifndef FC_NODE_CMD_NODE_SETUP_BIND_FEDERATION_H
#define FC_NODE_CMD_NODE_SETUP_BIND_FEDERATION_H

#include "node/control/cli/cli.h"
#include "node/state/config/bootfile.h"

/* Opens or creates the store, adds the charter and saves the nodes to dial. Prints an error, naming
 * `source`, if the store belongs to another federation or the charter lacks signatures. */
enum fc_exit fc_federation_bind(struct fc_cli *cli, const char *source, struct fc_bootfile *boot);

/* Like fc_federation_bind, but if the node is running, only checks its federation and saves the new
 * peers and seeds. */
enum fc_exit fc_federation_bind_or_update(struct fc_cli *cli, const char *source,
                                          struct fc_bootfile *boot);

#endif
