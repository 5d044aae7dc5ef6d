/* What a verification of the store has found, and the repairs that a node may make by itself. */
#ifndef FC_NODE_DAEMON_TASKS_STORE_DAMAGE_FINDINGS_H
#define FC_NODE_DAEMON_TASKS_STORE_DAMAGE_FINDINGS_H

#include "node/control/rpc/service.h"
#include "store/core/replica/damage.h"

struct fc_damage_findings {  /* start with a zeroed struct */
    struct fc_buf documents; /* of struct fc_entry_id, at most FC_DAMAGED_DOCUMENTS_MAX */
    struct fc_buf feeds;     /* a sorted set of participants whose rows are damaged */
    bool has_arrivals, has_index;
    bool has_other;  /* records, pages or other rows, which only the operator repairs */
    bool needs_peer; /* a repair would drop something that must then be fetched */
    char text[120];  /* the first finding that is not a document */
};

void fc_damage_findings_finish(struct fc_damage_findings *findings);

/* The callback for fc_replica_verify. `ctx` is the findings. */
void fc_damage_findings_add(void *ctx, const struct fc_damage *damage);

/* Whether anything but documents is damaged. */
bool fc_damage_findings_has_rows(const struct fc_damage_findings *findings);

/* Whether fc_damage_findings_repair has something to do, and may do it now. */
bool fc_damage_findings_are_repairable(const struct fc_damage_findings *findings,
                                       const struct fc_service *service);

/* Repairs the feeds' rows, the arrival log and the search index in one transaction, as `verify
 * --repair` does. Returns FC_E_STALE and changes nothing if a feed would fall back to an earlier
 * head, because a peer that is behind could then bring deleted entries back. Other errors are the
 * store's. */
enum fc_err fc_damage_findings_repair(const struct fc_damage_findings *findings,
                                      struct fc_service *service);

#endif
