/* Alerts: logs conditions that need an operator when they begin and when they end. These are a full
 * disk, name servers that do not answer, and a feed that is behind its key. */
#ifndef FC_NODE_DAEMON_TASKS_ALERTS_H
#define FC_NODE_DAEMON_TASKS_ALERTS_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_alerts {
    struct fc_service *service; /* its `store_fault` is kept here */
    const struct fc_log *log;
    uint64_t free_bytes; /* on the store's disk, when it had too few */
    uint64_t next_us, behind_next_us;
    bool nameless, behind;
};
/* The store did not take a write. */
void fc_alerts_store(struct fc_alerts *alerts, enum fc_err err);
/* It does again. */
void fc_alerts_store_over(struct fc_alerts *alerts);
/* Once a second. True: there is room on the disk again, so that writing is worth a try at once. */
bool fc_alerts_run(struct fc_alerts *alerts, uint64_t now_us);

#endif
