/* Journal repair: the part of `fedcat verify --repair` that runs after a store with a damaged
 * journal was rolled back. It starts a new epoch and reports what was lost. */
#ifndef FC_NODE_CMD_NODE_JOURNAL_REPAIR_H
#define FC_NODE_CMD_NODE_JOURNAL_REPAIR_H

#include "node/control/cli/client.h"
#include "store/kv/lmdb/recovery.h"

struct fc_journal_repair {
    struct fc_lmdb_damage damage; /* for opening the store */
    struct fc_buf losses;         /* distinct losses, collected while opening */
};
/* `repair` must not move until it is finished. */
void fc_journal_repair_init(struct fc_journal_repair *repair);
void fc_journal_repair_finish(struct fc_journal_repair *repair);

/* For a store that was opened with damage.found. Draws a new epoch, because peers remember arrivals
 * that are gone, and calls `report` for the journal and for each loss. Errors are the store's. */
FC_MUST_USE enum fc_err fc_journal_repair_run(
    const struct fc_journal_repair *repair, const struct fc_service *service,
    void (*report)(void *ctx, const struct fc_damage *damage), void *ctx);
/* After the whole store was verified: lets other commands open it again. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_journal_repair_end(const struct fc_home *home);

#endif
