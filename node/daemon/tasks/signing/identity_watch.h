/* Warns when the governors change the name, URL or identities of a member that this node signs for.
 * Registers and labels find their holder by these, so a change can end attestations or move them to
 * another member. */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_IDENTITY_WATCH_H
#define FC_NODE_DAEMON_TASKS_SIGNING_IDENTITY_WATCH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_identity_watch { /* starts as all zero */
    struct fc_hash inputs; /* a hash of all that the last check depended on */
    uint64_t checked_ms;
};

/* Checks if anything has changed, but not within `pause_ms` of the last check. */
void fc_identity_watch_run(struct fc_identity_watch *watch, const struct fc_service *service,
                           const struct fc_log *log, uint64_t pause_ms, uint64_t now_ms);

#endif
