/* Records what this node has seen of the governance, so that later records cannot undo it. While
 * the node is in sync, it pins charters that nobody has disputed, and remembers who its operator is
 * and which keys were "imposed": chosen for a participant by the governors rather than by itself.
 * It also logs each finding, a sign of trouble in the governance
 * (node/control/oversight/findings.h), when it appears. */
#ifndef FC_NODE_DAEMON_TASKS_GOVERNANCE_WATCH_H
#define FC_NODE_DAEMON_TASKS_GOVERNANCE_WATCH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "store/core/ledger/pool.h"

struct fc_governance_watch { /* set the first two members; the rest starts as zero */
    struct fc_service *service;
    const struct fc_log *log;
    /* The ledger when its changes were last recorded, and when its findings were last logged. */
    struct fc_ledger_id remembered, reported;
    /* When the next run is due, and when the findings are next checked even if the ledger is
     * unchanged. */
    uint64_t next_us, report_us;
    struct fc_buf logged; /* the sorted hashes of the findings that have already been logged */
};

void fc_governance_watch_finish(struct fc_governance_watch *watch);

/* Call it in every turn of the loop. Returns the store's errors. */
enum fc_err fc_governance_watch_run(struct fc_governance_watch *watch, uint64_t now_us);

#endif
