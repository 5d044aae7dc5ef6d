/* Announcing a replacement node. Peers accept a node only after its operator's feed key has signed
 * for it, but a new feed key needs a floor, which is known only after catching up from those peers.
 *
 * A provisional recovery breaks the circle. Its floor is so high that it rolls nothing back, and
 * its key signs only descriptors: one for the new node, and one that retires the dead node. The key
 * is derived from the recovery key and never stored, so it cannot sign a head, and a repeated
 * attempt makes the same certificate instead of a conflicting one. The takeover then replaces it.
 *
 * These are ordinary records, which nodes of every release accept. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_ANNOUNCE_H
#define FC_NODE_CMD_NODE_RECOVERY_ANNOUNCE_H

#include "node/cmd/node/recovery/owners.h"
#include "node/state/config/config.h"

struct fc_announcement {
    struct fc_key node_key;
    const struct fc_owners *owners;        /* identified; one of them is the operator */
    const struct fc_json_value *inventory; /* or NULL */
    const char *replaces;                  /* the dead node's key, "none", or NULL: find out */
    bool current;                          /* the records were just fetched from a member */
};

/* Adds the records to this node's store unless it has them, and appends those that a peer needs
 * to `records`. Prints its errors. */
enum fc_exit fc_announce_node(struct fc_cli *cli, const struct fc_announcement *announcement,
                              struct fc_buf *records);

/* Sets the endpoints and the region, which borrow from `config`. */
void fc_announce_describe(const struct fc_config *config, struct fc_descriptor *descriptor);

#endif
