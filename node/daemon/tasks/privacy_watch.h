/* Tracks whether reading this node needs a sign-in. The governors make a federation private by
 * signing a rule (store/core/rules/privacy.h). A new or restored store may not have received that
 * rule yet, so the node treats itself as private until it has synced. This module keeps that state
 * in privacy.json, and logs each change. */
#ifndef FC_NODE_DAEMON_TASKS_PRIVACY_WATCH_H
#define FC_NODE_DAEMON_TASKS_PRIVACY_WATCH_H

#include "node/control/rpc/service.h"
#include "node/state/access/privacy_state.h"
#include "node/state/config/log.h"

struct fc_privacy_watch {
    const struct fc_service *service;
    const struct fc_log *log;
    struct fc_privacy_shared shared; /* what the HTTP threads need to know of `state` */
    struct fc_privacy_state state;   /* the contents of privacy.json */
    const char *logged;              /* the last fc_privacy_state_text that was logged */
    bool unsaved;                    /* `state` has changed since it was written */
    uint64_t retry_us;               /* when to try saving again */
};

/* Call it before the HTTP server starts, with service->expects_peers set. `setting` is http.private
 * in the configuration. */
void fc_privacy_watch_init(struct fc_privacy_watch *watch, const struct fc_service *service,
                           const struct fc_log *log, enum fc_config_privacy setting);

/* Call it after every commit. */
void fc_privacy_watch_run(struct fc_privacy_watch *watch, enum fc_config_privacy setting,
                          uint64_t now_us);

#endif
