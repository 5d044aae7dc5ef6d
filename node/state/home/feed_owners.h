/* Finds the participant behind a feed key. */
#ifndef FC_NODE_STATE_HOME_FEED_OWNERS_H
#define FC_NODE_STATE_HOME_FEED_OWNERS_H

#include "store/core/ledger/pool.h"
#include "store/util/hash_table.h"

/* Whether the ledger has changed since `*seen`, which is updated. Checkpoints do not count. */
bool fc_feed_owners_ledger_changed(const struct fc_ledger *ledger, struct fc_ledger_id *seen);

/* Index of a ledger's participants by feed key. All zero is empty. */
struct fc_feed_owners {
    struct fc_hash_table table; /* maps a feed key's first four bytes to an index in `ids` */
    struct fc_hash *ids;
    size_t id_cap;
    struct fc_ledger_id seen; /* the state of the ledger that is indexed */
};

void fc_feed_owners_finish(struct fc_feed_owners *owners);

/* Finds a participant that has this feed key and is not revoked. Several may share a key: the first
 * `skip` matches are passed over. Updates the index if the ledger has changed. Returns FC_E_MISSING
 * if there is no match, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_feed_owners_find(struct fc_feed_owners *owners,
                                            const struct fc_ledger *ledger,
                                            const struct fc_key *key, size_t skip,
                                            struct fc_participant *out);

#endif
