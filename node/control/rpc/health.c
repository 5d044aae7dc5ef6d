/* Each status verb wraps the response of an older one, which is its last element: METRICS contains
 * HEALTH, which contains BASIC_HEALTH, which contains STATUS. */
#include "node/control/rpc/health.h"

#include "node/control/rpc/call.h"
#include "node/control/rpc/status_snapshot.h"
#include "node/state/home/lapsed_decisions.h"
#include "node/state/home/restored.h"
#include "node/state/home/revocation.h"

/* The event loop asks at every turn, so this must stay cheap. */
struct fc_health fc_health_of(const struct fc_service *service)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    struct fc_health health = {.expects_peers = service->expects_peers};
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

/* Appends the hash of the rules, followed by the number of entries that have each verdict. */
static enum fc_err put_verdicts(struct fc_call *call)
{
    struct fc_verdict_counts counts;
    enum fc_err err = fc_verdict_count(call->replica, &counts);
    fc_pack_array(&call->body, 1 + FC_VERDICTS);
    fc_message_put_hash(&call->body, &counts.rules);
    for (size_t i = 0; i < FC_VERDICTS; i++)
        fc_pack_uint(&call->body, counts.entries[i]);
    return err == FC_E_CORRUPT ? FC_OK : err; /* a damaged index must not hide the status */
}

static void get_verdicts(struct fc_unpack *in, struct fc_verdict_counts *counts)
{
    fc_unpack_array(in, 1 + FC_VERDICTS, 1 + FC_VERDICTS);
    counts->rules = fc_message_get_hash(in);
    for (size_t i = 0; i < FC_VERDICTS; i++)
        counts->entries[i] = fc_unpack_uint(in, UINT64_MAX);
}

/* The response is [membership, expects peers, restored, lapsed, refusing members, left, verdicts,
 * the response to STATUS]. See struct fc_health for their meanings. */
enum fc_err fc_service_basic_health(struct fc_call *call)
{
    struct fc_health health = fc_health_of(call->service);
    const struct fc_home *home = call->service->home;
    fc_pack_array(&call->body, 8);
    fc_pack_uint(&call->body, health.membership);
    /* Once the operator has accepted a restored state as it is, the node no longer waits for
     * peers. */
    fc_pack_uint(&call->body, health.expects_peers && !(home && fc_restored_accepted(home)));
    fc_pack_uint(&call->body, home && fc_restored_pending(home));
    fc_pack_uint(&call->body, fc_lapsed_count(home, fc_replica_ledger(call->replica)));
    /* The number of members that have refused this node since one last accepted it. */
    fc_pack_uint(&call->body, core_status(call->service).refusing);
    fc_pack_uint(&call->body, fc_revocation_operator_has_left(fc_replica_ledger(call->replica),
                                                              &call->service->node_key));
    enum fc_err err = put_verdicts(call);
    if (err != FC_OK)
        return err;
    return fc_service_status(call);
}

/* The response is [peers in sync, feeds that wait for disk space, the response to BASIC_HEALTH]. */
enum fc_err fc_service_health(struct fc_call *call)
{
    const struct fc_core_status core = core_status(call->service);
    fc_pack_array(&call->body, 3);
    fc_pack_uint(&call->body, core.current_with);
    fc_pack_uint(&call->body, core.feeds_waiting);
    return fc_service_basic_health(call);
}

enum fc_err fc_service_metrics(struct fc_call *call)
{
    fc_pack_array(&call->body, 3);
    fc_pack_uint(&call->body, core_status(call->service).rollbacks);
    fc_pack_uint(&call->body, call->service->new_nodes);
    return fc_service_health(call);
}

void fc_health_get_basic_status(struct fc_unpack *in, struct fc_message_status *out)
{
    struct fc_health health = {};
    fc_unpack_array(in, 8, 8);
    health.membership = (enum fc_membership)fc_unpack_uint(in, FC_MEMBERSHIP_REVOKED);
    health.expects_peers = fc_unpack_uint(in, 1) == 1;
    health.restored = fc_unpack_uint(in, 1) == 1;
    health.lapsed = fc_unpack_uint(in, UINT64_MAX);
    uint32_t refusing = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    health.left = fc_unpack_uint(in, 1) == 1;
    get_verdicts(in, &health.verdicts);
    fc_message_get_status(in, out);
    out->core.refusing = refusing;
    /* This older response has no `current_with` (peers in sync apart from feeds that wait for disk
     * space), so use the stricter count. */
    out->core.current_with = out->core.in_sync_with;
    out->health = health;
    /* The daemon still reports the operator that it once had, but a non-member has none. */
    if (health.membership == FC_MEMBERSHIP_NONE)
        out->operator_id = (struct fc_hash){{0}};
}

void fc_health_get_status(struct fc_unpack *in, struct fc_message_status *out)
{
    fc_unpack_array(in, 3, 3);
    const uint32_t current_with = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    const uint32_t feeds_waiting = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    fc_health_get_basic_status(in, out);
    out->core.current_with = current_with;
    out->core.feeds_waiting = feeds_waiting;
}
