/* CURVE certificates for notifications, in czmq's file format (ZeroMQ RFC 4):
 *
 *     HOME/notify/node.key_secret        the node's key pair
 *     HOME/notify/subscribers/NAME.key   the public key of an allowed subscriber */
#ifndef FC_NODE_DAEMON_NOTIFY_CURVE_CERTIFICATES_H
#define FC_NODE_DAEMON_NOTIFY_CURVE_CERTIFICATES_H

#include "node/daemon/notify/pub_socket.h"

#define FC_CURVE_NODE_FILE   "notify/node.key_secret"
#define FC_CURVE_SUBSCRIBERS "notify/subscribers"

/* Reads a certificate; the secret key is "" if it has none. Returns FC_E_FORMAT if it has no valid
 * public key, or the errors of fc_file_read. */
enum fc_err fc_curve_read(const char *path, struct fc_curve_pair *pair);

/* Writes a new file; "-" is standard output. `secret_key` may be NULL. Returns FC_E_KNOWN if the
 * file exists. */
enum fc_err fc_curve_write(const char *path, const struct fc_curve_key *public_key,
                           const struct fc_curve_key *secret_key);

/* The node's key pair, which is created on first use. */
enum fc_err fc_curve_node_pair(const struct fc_home *home, struct fc_curve_pair *pair);

struct fc_curve_subscriber {
    char name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_curve_key key;
    enum fc_err err; /* the result of reading its file; only FC_OK allows it to subscribe */
};

/* Lists all subscribers, sorted by name. The caller frees `*list`. May fail with FC_E_IO or
 * FC_E_NOMEM. */
enum fc_err fc_curve_subscribers(const struct fc_home *home, struct fc_curve_subscriber **list,
                                 size_t *count);

/* Adds a subscriber. `name` must pass fc_home_name_fits. Returns FC_E_KNOWN if the name is in
 * use. */
enum fc_err fc_curve_allow(const struct fc_home *home, const char *name,
                           const struct fc_curve_key *key);

/* Removes a subscriber. Returns FC_E_MISSING if there is none of that name. */
enum fc_err fc_curve_remove(const struct fc_home *home, const char *name);

#endif
