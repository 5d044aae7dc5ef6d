/* A node made in its home: its directory, its keys, its configuration. What is there stays. */
#ifndef FC_NODE_CMD_SETUP_NEW_NODE_H
#define FC_NODE_CMD_SETUP_NEW_NODE_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"

struct fc_new_node {
    const char *const *listen, *const *announce; /* endpoints */
    uint32_t listen_count, announce_count;
    const char *region; /* or NULL */
    const char *operator_name;
    bool sealed; /* the recovery key */
};
struct fc_new_node_keys {
    struct fc_key node, feed, recovery;
};
/* Prints what fails. */
enum fc_exit fc_new_node_make(struct fc_cli *cli, const struct fc_new_node *plan,
                              struct fc_new_node_keys *keys);
/* One key under keys/, made if it is not there. */
enum fc_exit fc_new_node_key(struct fc_cli *cli, enum fc_key_kind kind, const char *name,
                             bool sealed, struct fc_key *public_key);

#endif
