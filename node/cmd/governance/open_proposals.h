/* Warns a governor who drafts a rule while another for the same section waits for signatures. Each
 * holds the whole section, so only one of them can come into force as it is. */
#ifndef FC_NODE_CMD_GOVERNANCE_OPEN_PROPOSALS_H
#define FC_NODE_CMD_GOVERNANCE_OPEN_PROPOSALS_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"

/* Prints the warning if this node has such a proposal in its queue, or has drafted one, other than
 * the one whose data has the hash `amended`, which may be NULL. Then remembers `rule`. */
void fc_open_proposals_warn(const struct fc_cli *cli, const struct fc_ledger *ledger,
                            struct fc_span rule, const struct fc_hash *amended);

#endif
