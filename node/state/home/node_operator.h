/* Finds the participant behind a node key. */
#ifndef FC_NODE_STATE_HOME_NODE_OPERATOR_H
#define FC_NODE_STATE_HOME_NODE_OPERATOR_H

#include "node/state/home/home.h"
#include "store/core/ledger/pool.h"

/* Returns the participant that runs this home's node, whose node key is `key`, or zero if no member
 * does. Any member can claim a node key. Among several claimants, one whose feed key is here is
 * preferred, and then the one named in HOME/operator. `home` may be NULL. */
struct fc_hash fc_own_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                               const struct fc_key *key);

/* Writes the operator's id to HOME/operator, unless it is there already. Returns the errors of
 * fc_home_write. */
FC_MUST_USE enum fc_err fc_node_operator_remember(const struct fc_home *home,
                                                  const struct fc_hash *participant);

/* Looks up the participant that fc_own_operator returns. If there is none, because the node was
 * retired or exceeds the quota, takes the one with the latest descriptor for the node. Returns
 * false if neither exists. */
bool fc_node_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                      const struct fc_key *key, struct fc_participant *out);

#endif
