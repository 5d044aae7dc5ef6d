/* Warns of what the federation loses when the nodes of a participant are retired. */
#ifndef FC_NODE_CMD_NODE_DEPENDANTS_H
#define FC_NODE_CMD_NODE_DEPENDANTS_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"

/* Warns of participants hosted on this node, of governors' keys in its home, and of the loss of the
 * last hub. Returns whether other participants would be cut off. */
bool fc_dependants_warn(struct fc_cli *cli, const struct fc_ledger *ledger,
                        const struct fc_hash *leaver, const struct fc_key *this_node);

#endif
