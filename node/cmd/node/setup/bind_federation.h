/* Binds a node's store to one federation, permanently. `boot` is a parsed bootstrap file: the
 * federation's id, possibly its first charter, and the peers and DNS seeds to dial. */
#ifndef FC_NODE_CMD_NODE_SETUP_BIND_FEDERATION_H
#define FC_NODE_CMD_NODE_SETUP_BIND_FEDERATION_H

#include "node/control/cli/cli.h"
#include "node/state/config/bootfile.h"

/* Opens or creates the store, adds the first charter if `boot` has it, and saves `boot` as
 * HOME/bootstrap.json. Prints an error if the store belongs to another federation or the charter
 * lacks signatures. `source` is the file or address that `boot` came from, and is used only in
 * messages. */
enum fc_exit fc_federation_bind(struct fc_cli *cli, const char *source, struct fc_bootfile *boot);

/* Like fc_federation_bind, but if the node is running, only checks its federation and saves the new
 * peers and seeds. */
enum fc_exit fc_federation_bind_or_update(struct fc_cli *cli, const char *source,
                                          struct fc_bootfile *boot);

#endif
