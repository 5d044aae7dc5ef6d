/* Finds the participant behind a feed key. */
#ifndef FC_NODE_STATE_HOME_FEED_OWNERS_H
#define FC_NODE_STATE_HOME_FEED_OWNERS_H

#include "store/core/ledger/pool.h"

/* Whether the ledger has changed since `*seen`, which is updated. Checkpoints do not count. */
bool fc_feed_owners_ledger_changed(const struct fc_ledger *ledger, struct fc_ledger_id *seen);

/* Finds a participant that has this feed key and is not revoked. Several may share a key: the first
 * `skip` matches, in order of id, are passed over. Returns FC_E_MISSING if there is no match. */
enum fc_err fc_feed_owners_find(const struct fc_ledger *ledger, const struct fc_key *key,
                                size_t skip, struct fc_participant *out);

#endif
