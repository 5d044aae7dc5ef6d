/* Alerts: logs conditions that need the operator's attention, when they begin and when they end:
 *
 * - The store cannot be written, for example because the disk is full.
 * - No name server answers.
 * - A feed is "behind its key": a key here has signed versions that the store lacks.
 * - Decisions of the governors have lapsed, because a new charter did not carry them over.
 * - A new node has appeared in the operator's name.
 * - This node's operator, or a hub that fedcat.yaml names, has been revoked. */
#ifndef FC_NODE_DAEMON_TASKS_ALERTS_H
#define FC_NODE_DAEMON_TASKS_ALERTS_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "node/state/home/node_operator.h"

struct fc_alerts {
    struct fc_service *service; /* this module updates `store_fault` and `new_nodes` */
    const struct fc_log *log;
    uint64_t free_bytes; /* on the store's disk, when it was full */
    /* When the next run is due, and the next check for feeds that are behind their keys. */
    uint64_t next_us, behind_next_us;
    uint64_t lapsed;          /* the number of lapsed decisions at the last check */
    struct fc_buf nodes;      /* the keys of all members' nodes at the last check, sorted */
    struct fc_ledger_id seen; /* identifies the ledger's state at that check */
    uint64_t rollbacks;       /* the core's count of feed rollbacks at the last check */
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
