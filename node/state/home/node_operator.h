/* Finds the participant behind a node key. */
#ifndef FC_NODE_STATE_HOME_NODE_OPERATOR_H
#define FC_NODE_STATE_HOME_NODE_OPERATOR_H

#include "node/state/home/home.h"
#include "store/core/ledger/pool.h"

/* Returns the id of the participant that runs this home's node, whose node key is `key`. Returns
 * zero if no member does.
 *
 * Any member can claim a node by announcing its key, so there may be several claimants. One whose
 * feed key is in this home is preferred, and then the one named in HOME/operator. If `home` is
 * NULL, the ledger's choice is returned. */
struct fc_hash fc_own_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                               const struct fc_key *key);

/* Writes the operator's id to HOME/operator, unless it is there already. Returns the errors of
 * fc_home_write. */
enum fc_err fc_node_operator_remember(const struct fc_home *home,
                                      const struct fc_hash *participant);

/* Looks up the participant that runs this home's node, chosen as described above. The ledger does
 * not list a node that was retired, or that exceeds its operator's quota of nodes. For such a node,
 * this finds the participant with the latest descriptor for it. Returns false if there is none. */
bool fc_node_operator(const struct fc_home *home, const struct fc_ledger *ledger,
                      const struct fc_key *key, struct fc_participant *out);

#endif
