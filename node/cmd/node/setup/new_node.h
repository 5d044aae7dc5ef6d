/* Node creation: the home directory, keys and configuration. Existing files are kept. */
#ifndef FC_NODE_CMD_NODE_SETUP_NEW_NODE_H
#define FC_NODE_CMD_NODE_SETUP_NEW_NODE_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"

struct fc_new_node {
    const char *const *listen, *const *announce; /* endpoints */
    uint32_t listen_count, announce_count;
    const char *http;   /* the value of http.listen; or NULL */
    const char *region; /* or NULL */
    const char *operator_name;
    bool recovery_elsewhere; /* create no recovery key */
    bool sealed;             /* protect the recovery key with a passphrase */
};

struct fc_new_node_keys {
    struct fc_key node, feed, recovery; /* zero: not on this machine */
};

/* Creates the operator's keys only for a new node or a new operator: a key that is missing later
 * was moved away, and a new one would be another identity. Prints any error. */
enum fc_exit fc_new_node_make(struct fc_cli *cli, const struct fc_new_node *plan,
                              struct fc_new_node_keys *keys);

/* Gets the public half of a key in keys/, creating the key unless it exists. A `sealed` key is
 * protected with a passphrase. */
enum fc_exit fc_new_node_key(struct fc_cli *cli, enum fc_key_kind kind, const char *name,
                             bool sealed, struct fc_key *public_key);

#endif
