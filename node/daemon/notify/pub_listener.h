/* Keeps the notification socket open as configured: retries a failed bind, and follows the folder
 * of allowed subscribers. */
#ifndef FC_NODE_DAEMON_NOTIFY_PUB_LISTENER_H
#define FC_NODE_DAEMON_NOTIFY_PUB_LISTENER_H

#include "node/daemon/notify/pub_socket.h"

/* Set the first four members; the others start as zero. */
struct fc_pub_listener {
    const struct fc_home *home;
    const struct fc_log *log;
    const char *listen;           /* as in fedcat.yaml */
    bool curve;                   /* encrypt with CURVE, and admit only the allowed subscribers */
    struct fc_pub_socket *socket; /* NULL: not open */
    struct fc_curve_key *allowed; /* the subscribers' public keys, sorted */
    /* The number of keys in `allowed`, and of key files that the last scan could not read. */
    size_t allowed_count, unreadable_count;
    /* The modification time of the subscribers' folder at the last scan, and when the next scan is
     * due. */
    uint64_t folder_ns, scan_us;
    uint64_t open_us;  /* when to try again to open the socket */
    unsigned failures; /* consecutive failures to open it */
};

/* Call it several times a second. Returns true if the socket was just opened, and so has no
 * subscribers. */
bool fc_pub_listener_run(struct fc_pub_listener *listener, uint64_t now_us);

void fc_pub_listener_finish(struct fc_pub_listener *listener);

#endif
