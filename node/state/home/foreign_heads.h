/* Governors can "impose" a feed key on a participant: certify one that the participant did not
 * choose. Heads signed with such a key are foreign heads. A head that the owner later signed on top
 * of them would vouch for their entries, perhaps a stranger's reading key among them. So the
 * owner's node signs nothing until its operator has "adopted" those heads by running `recover
 * --stolen`. */
#ifndef FC_NODE_STATE_HOME_FOREIGN_HEADS_H
#define FC_NODE_STATE_HOME_FOREIGN_HEADS_H

#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

#define FC_FOREIGN_HEADS_REMEDY                                                                    \
    "ask the governors why, take the feed back with fedcat repair --stolen --recovery KEY, and "   \
    "check its entries with fedcat history"

/* Whether signing is blocked: the feed ends in a foreign head that has not been adopted, and the
 * participant now has another key. If `home` is NULL, no head counts as adopted. */
bool fc_foreign_heads_prevent_signing(const struct fc_home *home, struct fc_replica *replica,
                                      const struct fc_hash *participant);

/* Lets the owner sign on top of the heads of all keys imposed so far. Returns the errors of
 * fc_mark_set. */
enum fc_err fc_foreign_heads_adopt(const struct fc_home *home, const struct fc_ledger *ledger,
                                   const struct fc_hash *participant);

#endif
