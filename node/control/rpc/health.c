#include "node/control/rpc/health.h"

#include "node/control/rpc/service.h"
#include "node/control/rpc/status_snapshot.h"
#include "node/state/home/lapsed_decisions.h"
#include "node/state/home/restored.h"
#include "node/state/home/revocation.h"

/* The event loop asks at every turn, so this must stay cheap. */
struct fc_health fc_health_of(const struct fc_service *service)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    struct fc_health health = {.expects_peers = service->expects_peers,
                               .is_assembling = service->is_assembling};
    struct fc_node node;
    if (fc_ledger_node(ledger, &service->node_key, &node) != FC_OK)
        health.membership = fc_revocation_of_node(ledger, &service->node_key)
                                ? FC_MEMBERSHIP_REVOKED
                                : FC_MEMBERSHIP_NONE;
    return health;
}

/* Returns the state of the peer sessions: from a snapshot on threads other than the event loop, and
 * all zero if the node is stopped. */
static struct fc_core_status core_status(const struct fc_service *service)
{
    struct fc_core_status core = {};
    if (service->snapshot)
        core = service->snapshot->core;
    else if (service->core)
        fc_core_get_status(service->core, &core);
    return core;
}

bool fc_health_is_in_sync(const struct fc_service *service)
{
    /* A node that still waits for a pinned charter needs a peer, even if it knows of none.
     * `current_with` counts the peers with which it is in sync. */
    const bool is_alone =
        !service->expects_peers && !fc_replica_lacks_pinned_charter(service->replica);
    return (is_alone || core_status(service).current_with > 0) &&
           !fc_restored_pending(service->home);
}

bool fc_health_has_caught_up(const struct fc_service *service)
{
    const struct fc_core_status core = core_status(service);
    if (core.open > 0)
        return core.loading == 0 && (core.in_sync_with > 0 || core.current_with > 0);
    return core.synced_ms != 0 || !service->expects_peers || fc_restored_accepted(service->home);
}

enum fc_err fc_health_describe(const struct fc_service *service, struct fc_health *out)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    const struct fc_home *home = service->home;
    *out = fc_health_of(service);
    /* Once the operator has accepted a restored state as it is, the node no longer waits for
     * peers. */
    if (home && fc_restored_accepted(home))
        out->expects_peers = false;
    out->restored = home && fc_restored_pending(home);
    out->lapsed = fc_lapsed_count(home, ledger);
    out->left = fc_revocation_operator_has_left(ledger, &service->node_key);
    const enum fc_err err = fc_verdict_count(service->replica, &out->verdicts);
    return err == FC_E_CORRUPT ? FC_OK : err; /* a damaged index must not hide the status */
}
