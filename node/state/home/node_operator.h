/* Finds the operator of a node that the ledger may no longer list. */
#ifndef FC_NODE_STATE_HOME_NODE_OPERATOR_H
#define FC_NODE_STATE_HOME_NODE_OPERATOR_H

#include "store/core/ledger/ledger.h"

/* The participant that runs the node, or else one that has a descriptor for it: the node was then
 * retired or exceeds the quota. False if there is none. */
bool fc_node_operator(const struct fc_ledger *ledger, const struct fc_key *key,
                      struct fc_participant *out);

#endif
