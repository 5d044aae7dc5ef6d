/* A heartbeat is a delta without changes, which shows that a silent feed is still alive. This
 * module signs them for the feeds whose keys are in this node's home without a passphrase. A node
 * may host thousands, so each run checks a few keys and the next run continues from there. A round
 * is one pass over all keys. */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_HEARTBEAT_H
#define FC_NODE_DAEMON_TASKS_SIGNING_HEARTBEAT_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "node/state/home/feed_owners.h"

enum { FC_HEARTBEATS_KEYS = 16 }; /* the number of keys that one run checks */

struct fc_heartbeats {
    struct fc_service *service;
    const struct fc_log *log;
    char **names;       /* key names at the start of this round */
    size_t count, next; /* the number of names, and the index of the next to check */
};

void fc_heartbeats_finish(struct fc_heartbeats *heartbeats);

/* Signs the heartbeats that are due, each in its own transaction. Errors: the store's. */
enum fc_err fc_heartbeats_run(struct fc_heartbeats *heartbeats, uint64_t now_ms);

#endif
