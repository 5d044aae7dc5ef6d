/* Heartbeats of the feeds whose keys lie open in this node's home. A node may host thousands, so
 * each run looks at some of the keys, and the next goes on from there. */
#ifndef FC_NODE_DAEMON_TASKS_HEARTBEAT_H
#define FC_NODE_DAEMON_TASKS_HEARTBEAT_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

enum { FC_HEARTBEATS_KEYS = 16 }; /* at a run */

struct fc_heartbeats {
    struct fc_service *service;
    const struct fc_log *log;
    char **names; /* of the keys, as they were when the round began */
    size_t count, next;
};
void fc_heartbeats_finish(struct fc_heartbeats *beating);
/* Signs those that are due, each in a transaction of its own. Store errors. */
FC_MUST_USE enum fc_err fc_heartbeats_run(struct fc_heartbeats *beating, uint64_t now_ms);

#endif
