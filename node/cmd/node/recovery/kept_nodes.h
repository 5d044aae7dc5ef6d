/* The nodes that stay after a recovery. The new feed key signs for each, and then a cut-off
 * (store/core/ledger/cut_off.h), so that the old key can add no other. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_KEPT_NODES_H
#define FC_NODE_CMD_NODE_RECOVERY_KEPT_NODES_H

#include "node/control/cli/client.h"
#include "node/state/config/config.h"

struct fc_kept_nodes {
    struct fc_client *client;
    const struct fc_config *config;
    struct fc_hash participant;
    const char *key_path;      /* of its new feed key */
    const char *key_name;      /* in keys/, or NULL */
    const struct fc_key *self; /* if it runs this node, which stays even if a thief retired it */
};
/* Stores the records and appends them to `records`, unless the key has signed a cut-off already.
 * Lists the nodes. `ledger` has the recovery. Prints its errors. */
enum fc_exit fc_kept_nodes_sign(struct fc_cli *cli, const struct fc_ledger *ledger,
                                const struct fc_kept_nodes *kept, struct fc_buf *records);

#endif
