/* Warns of what the federation loses when the nodes of a participant are retired. */
#ifndef FC_NODE_CMD_NODE_DEPENDANTS_H
#define FC_NODE_CMD_NODE_DEPENDANTS_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"

/* Warns of what depends on `leaver`, the participant that is leaving. It warns if the leaver runs
 * the last hub. If the leaver runs this node, it also warns of hosted participants and of
 * governors' keys in the home. Returns true if other participants could no longer connect or
 * publish. */
bool fc_dependants_warn(struct fc_cli *cli, const struct fc_ledger *ledger,
                        const struct fc_hash *leaver, const struct fc_key *this_node);

#endif
