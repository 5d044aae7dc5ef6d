/* Detects a clone: another machine that runs with this node's feed key, such as a copy of a virtual
 * machine. The evidence is a checkpoint that verifies under that key, is dated after this process
 * started, and was not signed by it. No peer can forge one. */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_CLONE_WATCH_H
#define FC_NODE_DAEMON_TASKS_SIGNING_CLONE_WATCH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_clone_watch {
    struct fc_service *service; /* a clone closes its gate */
    const struct fc_log *log;
    struct fc_buf known; /* a sorted set of the hashes of checkpoints that are accounted for */
    /* The node started from a restore, and its gate has not opened since. */
    bool is_after_restore;
};

void fc_clone_watch_init(struct fc_clone_watch *watch, struct fc_service *service,
                         const struct fc_log *log);
void fc_clone_watch_finish(struct fc_clone_watch *watch);

/* Call this for each checkpoint that this process signs. */
void fc_clone_watch_add_own(struct fc_clone_watch *watch, struct fc_span record);

/* Looks at the operator's new checkpoints. `feed_key` is the key that this process signs with. */
void fc_clone_watch_run(struct fc_clone_watch *watch, const struct fc_key *feed_key);

#endif
