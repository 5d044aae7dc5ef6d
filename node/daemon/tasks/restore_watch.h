/* Restore watch: keeps a restored node from serving entries until it has caught up
 * (node/state/home/restored.h), and logs feed keys that a recovery elsewhere has replaced. */
#ifndef FC_NODE_DAEMON_TASKS_RESTORE_WATCH_H
#define FC_NODE_DAEMON_TASKS_RESTORE_WATCH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "node/state/home/node_operator.h"

struct fc_restore_watch {
    const struct fc_service *service;
    const struct fc_log *log;
    bool pending;             /* the node was restored and has not caught up yet */
    uint64_t next_us;         /* when to check next whether it has caught up */
    uint64_t serve_at_us;     /* when to serve even if most nodes stay silent */
    uint64_t keys_next_us;    /* when to check next for replaced feed keys */
    uint64_t incarnations;    /* fc_restore_watch_recoveries when the keys were last checked */
    struct fc_ledger_id seen; /* the ledger's state at that check */
};

/* Call it before the core's first step. */
void fc_restore_watch_init(struct fc_restore_watch *watch, const struct fc_service *service,
                           const struct fc_log *log);
void fc_restore_watch_run(struct fc_restore_watch *watch, uint64_t now_us);

/* Returns the total number of recoveries (replacements of a feed key) in the federation. */
uint64_t fc_restore_watch_recoveries(const struct fc_ledger *ledger);

#endif
