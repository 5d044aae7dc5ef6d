/* Node creation: the home directory, keys and configuration. Existing files are kept. */
#ifndef FC_NODE_CMD_NODE_SETUP_NEW_NODE_H
#define FC_NODE_CMD_NODE_SETUP_NEW_NODE_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"

/* The settings of the node to create. All strings are borrowed. */
struct fc_new_node {
    const char *const *listen, *const *announce; /* endpoints */
    uint32_t listen_count, announce_count;
    const char *http;          /* the value of http.listen; or NULL */
    const char *region;        /* or NULL */
    const char *operator_name; /* the NAME in keys/feed-NAME.key and keys/recovery-NAME.key */
    bool recovery_elsewhere;   /* create no recovery key */
    bool sealed;               /* protect the recovery key with a passphrase */
};

struct fc_new_node_keys {
    /* The public keys. A key is all zero if its file is not on this machine. */
    struct fc_key node, feed, recovery;
};

/* Creates the home, the keys and fedcat.yaml, and returns the public keys in `keys`. Prints any
 * error.
 *
 * The operator's feed and recovery keys are created only if the home never had them. If one is
 * missing later, it was moved away, and a new key would give the operator another identity. */
enum fc_exit fc_new_node_make(struct fc_cli *cli, const struct fc_new_node *plan,
                              struct fc_new_node_keys *keys);

/* Gets the public half of a key in keys/, creating the key unless it exists. A `sealed` key is
 * protected with a passphrase. */
enum fc_exit fc_new_node_ensure_key(struct fc_cli *cli, enum fc_key_kind kind, const char *name,
                                    bool sealed, struct fc_key *public_key);

#endif
