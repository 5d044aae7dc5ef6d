/* Passes the charters and the privacy rule from a member to a new node.
 *
 * The new node stores the member's charters, so that nobody can later show it only a rival charter.
 * It does not pin them on one member's word: a rival causes a dispute until the user confirms the
 * hash, or the node's own settling period ends. Nor does it trust a member's claim that the
 * federation is public. */
#ifndef FC_NODE_CMD_NODE_SETUP_NEWCOMER_CHARTERS_H
#define FC_NODE_CMD_NODE_SETUP_NEWCOMER_CHARTERS_H

#include "node/control/cli/client.h"
#include "node/state/config/bootfile.h"

/* Adds this node's charters and privacy rule to a bootstrap file. Returns the client's errors. */
FC_MUST_USE enum fc_err fc_newcomer_charters_write(struct fc_cli *cli, struct fc_client *client,
                                                   struct fc_bootfile *boot);

/* Whether the file has that charter. If not, `*last` is its latest. */
bool fc_newcomer_charters_have(const struct fc_bootfile *boot, const struct fc_hash *charter,
                               struct fc_hash *last);

/* Stores the charters and privacy rule of the member at `source`. Unless the user has `confirmed`
 * a charter, prints the hash to compare. The home must have a store. Prints its errors. */
enum fc_exit fc_newcomer_charters_store(struct fc_cli *cli, const char *source,
                                        const struct fc_bootfile *boot, bool confirmed);

/* Pins the charter that the user has named, now or when it arrives. The home must have a store.
 * Prints its errors. */
enum fc_exit fc_newcomer_charters_pin(struct fc_cli *cli, const struct fc_hash *charter);

#endif
