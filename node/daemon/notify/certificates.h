/* CURVE certificates for notifications, in czmq's file format (ZeroMQ RFC 4):
 *
 *     HOME/notify/node.key_secret        the node's key pair
 *     HOME/notify/subscribers/NAME.key   the public key of an allowed subscriber */
#ifndef FC_NODE_DAEMON_NOTIFY_CERTIFICATES_H
#define FC_NODE_DAEMON_NOTIFY_CERTIFICATES_H

#include "node/daemon/notify/pub_socket.h"

#define FC_CURVE_NODE_FILE   "notify/node.key_secret"
#define FC_CURVE_SUBSCRIBERS "notify/subscribers"

/* Reads a certificate; the secret key is "" if it has none. FC_E_FORMAT, and the errors of
 * fc_file_read. */
FC_MUST_USE enum fc_err fc_curve_read(const char *path, struct fc_curve_pair *pair);
/* Writes a new file; "-" is standard output. `secret_key` may be NULL. FC_E_KNOWN: it exists. */
FC_MUST_USE enum fc_err fc_curve_write(const char *path, const struct fc_curve_key *public_key,
                                       const struct fc_curve_key *secret_key);
/* The node's key pair, which is created on first use. */
FC_MUST_USE enum fc_err fc_curve_node_pair(const struct fc_home *home, struct fc_curve_pair *pair);

struct fc_curve_subscriber {
    char name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_curve_key key;
    enum fc_err err; /* of reading its file; unless FC_OK, it is not allowed */
};
/* All of them, by name; free the list. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_curve_subscribers(const struct fc_home *home,
                                             struct fc_curve_subscriber **list, size_t *count);
/* `name` must pass fc_home_name_fits. FC_E_KNOWN: the name is in use. */
FC_MUST_USE enum fc_err fc_curve_allow(const struct fc_home *home, const char *name,
                                       const struct fc_curve_key *key);
/* FC_E_MISSING: there is no such subscriber. */
FC_MUST_USE enum fc_err fc_curve_remove(const struct fc_home *home, const char *name);

#endif
