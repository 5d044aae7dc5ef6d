/* Alerts: logs conditions that need an operator when they begin and when they end. These are a full
 * disk, name servers that do not answer, a feed that is behind its key, lapsed decisions, new nodes
 * in the operator's name, and the revocation of this node's operator or of a named hub. */
#ifndef FC_NODE_DAEMON_TASKS_ALERTS_H
#define FC_NODE_DAEMON_TASKS_ALERTS_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "node/state/home/node_operator.h"

struct fc_alerts {
    struct fc_service *service; /* this module updates `store_fault` and `new_nodes` */
    const struct fc_log *log;
    uint64_t free_bytes; /* on the store's disk, when it was full */
    uint64_t next_us, behind_next_us;
    uint64_t lapsed;          /* as last logged */
    struct fc_buf nodes;      /* the keys of all members' nodes at the last check, sorted */
    struct fc_ledger_id seen; /* the ledger at that check */
    uint64_t rollbacks;       /* as last seen */
    uint32_t revoked_hubs;    /* one bit for each named hub */
    /* Which alerts are active: no name server responds, a feed is behind its key, the operator is
     * revoked. */
    bool dns_failing, behind, revoked;
};

void fc_alerts_finish(struct fc_alerts *alerts);

/* Reports a failed store write. */
void fc_alerts_store_failed(struct fc_alerts *alerts, enum fc_err err);

/* Reports that writes succeed again. */
void fc_alerts_store_recovered(struct fc_alerts *alerts);

/* Logs that this node's operator was revoked or admitted again. Also part of fc_alerts_run. */
void fc_alerts_revocation(struct fc_alerts *alerts);

/* Call once a second. Returns true if disk space was freed, so that a write is worth retrying now.
 */
bool fc_alerts_run(struct fc_alerts *alerts, uint64_t now_us);

#endif
