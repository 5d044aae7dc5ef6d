/* Building a command's own ledger from this node's records, when it needs only some types of them.
 * governance.h has the functions that load all records, from a node or a file. */
#ifndef FC_NODE_GOVERNANCE_LEDGER_LOAD_H
#define FC_NODE_GOVERNANCE_LEDGER_LOAD_H

#include "node/governance/governance.h"

/* Which types of record to load. Each scope includes the ones before it. */
enum fc_ledger_scope {
    /* records signed by governors, key recoveries, and evidence of conflicts */
    FC_LEDGER_DECISIONS,
    FC_LEDGER_NODES, /* also node descriptors */
    FC_LEDGER_ALL,   /* also checkpoints */
};

/* Loads the records of this scope through an open client. Prints any error. The caller destroys the
 * ledger. */
enum fc_exit fc_ledger_load_from(struct fc_cli *cli, struct fc_client *client,
                                 enum fc_ledger_scope scope, struct fc_ledger **ledger);

/* Like fc_ledger_load_from, but connects to this home's node itself. With `optional`, a node
 * without a charter is not an error, and `*ledger` is left unchanged. */
enum fc_exit fc_ledger_load_of_node(struct fc_cli *cli, bool optional, enum fc_ledger_scope scope,
                                    struct fc_ledger **ledger);

#endif
