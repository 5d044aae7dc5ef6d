/* Finds the participant behind a node key. */
#ifndef FC_NODE_STATE_HOME_NODE_OPERATOR_H
#define FC_NODE_STATE_HOME_NODE_OPERATOR_H

#include "node/state/home/home.h"
#include "store/core/ledger/pool.h"

/* Who runs this home's node, which has `key`; zero if it is no member's. Any member can claim a
 * node key. Of several claimants it is one whose feed key is here, or else the one that was
 * remembered. */
struct fc_hash fc_own_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                               const struct fc_key *key);
/* Remembers the operator in HOME/operator, if that does not name it yet. Errors of writing files.
 */
FC_MUST_USE enum fc_err fc_own_operator_remember(const struct fc_home *home,
                                                 const struct fc_hash *participant);
/* That participant, or else one that has a descriptor for the node: it was then retired or exceeds
 * the quota. False if there is none. */
bool fc_node_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                      const struct fc_key *key, struct fc_participant *out);

#endif
