/* The notification socket and CURVE keys: the only interface to czmq. */
#ifndef FC_NODE_DAEMON_NOTIFY_PUB_SOCKET_H
#define FC_NODE_DAEMON_NOTIFY_PUB_SOCKET_H

#include "node/state/config/log.h"

enum { FC_CURVE_KEY_CHARS = 40 };

struct fc_curve_key {
    char text[FC_CURVE_KEY_CHARS + 1]; /* Z85 */
};

struct fc_curve_pair {
    struct fc_curve_key public_key, secret_key;
};

/* Returns FC_E_IO if libzmq was built without CURVE. */
enum fc_err fc_curve_generate(struct fc_curve_pair *pair);

/* Returns false unless the text is 32 bytes in Z85. */
bool fc_curve_key_parse(struct fc_span text, struct fc_curve_key *key);

enum { FC_PUB_QUEUE_MAX = 4096 }; /* messages that wait for one subscriber; more are dropped */

struct fc_pub_setup {
    const char *endpoint;               /* "tcp://IP:PORT", or "ipc://" and the whole path */
    const struct fc_curve_pair *curve;  /* NULL: no encryption, and anyone may subscribe */
    const struct fc_curve_key *allowed; /* with `curve`: the subscribers, each once */
    size_t allowed_count;
    const struct fc_log *log; /* gets czmq's messages; must outlive the socket */
};

/* One per process at a time, used by one thread. */
struct fc_pub_socket;

/* Returns FC_E_LOCKED if the address is in use, FC_E_KNOWN if another file has the path, FC_E_BOUND
 * if the path is too long, FC_E_IO with errno set, or FC_E_NOMEM. */
enum fc_err fc_pub_socket_open(const struct fc_pub_setup *setup, struct fc_pub_socket **out);

/* Disconnects all subscribers and drops what waits for them. NULL is fine. */
void fc_pub_socket_close(struct fc_pub_socket *pub);

/* Sends two frames. Never waits. */
void fc_pub_socket_send(struct fc_pub_socket *pub, const char *topic, struct fc_span body);

struct fc_pub_subscription {
    bool active;     /* false: its last subscriber has left */
    char prefix[96]; /* cut if it is longer */
};

/* Waits for a change of the subscriptions. Returns false if there was none in that time. */
bool fc_pub_socket_wait(struct fc_pub_socket *pub, int timeout_ms, struct fc_pub_subscription *out);

#endif
