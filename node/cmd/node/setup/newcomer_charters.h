/* Passes the charters from an existing member to a new node, together with the privacy rule, which
 * says whether the federation is private. Both travel in a struct fc_bootfile.
 *
 * Retired governors could sign a "rival": a second successor of their own old charter. The new node
 * stores the member's charters, so that nobody can later show it the rival alone. To "pin" a
 * charter is to choose it over any rival. The node does not do that on one member's word, so a
 * rival causes a dispute until the user confirms the charter's hash, or the node pins it by itself
 * after 14 days.
 *
 * A member's claim that the federation is private is obeyed. A claim that it is public is not
 * trusted. */
#ifndef FC_NODE_CMD_NODE_SETUP_NEWCOMER_CHARTERS_H
#define FC_NODE_CMD_NODE_SETUP_NEWCOMER_CHARTERS_H

#include "node/control/cli/client.h"
#include "node/state/config/bootfile.h"

/* Adds this node's charters and privacy rule to a bootstrap file. Returns the client's errors. */
enum fc_err fc_newcomer_charters_export(struct fc_cli *cli, struct fc_client *client,
                                        struct fc_bootfile *boot);

/* Whether `boot` contains the charter with this hash. If it does not, `*last` is the hash of the
 * latest charter in `boot`. */
bool fc_newcomer_charters_contain(const struct fc_bootfile *boot, const struct fc_hash *charter,
                                  struct fc_hash *last);

/* Adds the charters and the privacy rule in `boot` to this home, which must have a store. `source`
 * names the member in messages. `confirmed` means that the user gave a charter's hash; if not, the
 * latest hash is printed for the user to compare. Prints its errors. */
enum fc_exit fc_newcomer_charters_store(struct fc_cli *cli, const char *source,
                                        const struct fc_bootfile *boot, bool confirmed);

/* Pins the charter that the user has named, now or when it arrives. The home must have a store.
 * Prints its errors. */
enum fc_exit fc_newcomer_charters_pin(struct fc_cli *cli, const struct fc_hash *charter);

#endif
