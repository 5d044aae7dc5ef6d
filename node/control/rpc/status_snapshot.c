#include "node/control/rpc/status_snapshot.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/call.h"
#include "node/os/clock.h"
#include "store/util/list.h"

struct fc_snapshots {
    pthread_mutex_t mutex;     /* guards `last`, `service` and `published_us` */
    struct fc_snapshot last;   /* written only by the event loop, under the mutex */
    struct fc_service service; /* without the fields private to the loop */
    uint64_t published_us;     /* 0 before the first snapshot */
    struct fc_snapshot next;   /* filled by the loop, then swapped with `last` */
};

static enum fc_err reserve_peers(struct fc_snapshot *snapshot, size_t count)
{
    return fc_reserve(snapshot->peers, snapshot->peer_cap, count, 1) ? FC_OK : FC_E_NOMEM;
}

static enum fc_err capture_core(const struct fc_core *core, struct fc_snapshot *snapshot)
{
    size_t witnesses = fc_core_witness_count(core), peers = fc_core_peer_count(core);
    enum fc_err err = reserve_peers(snapshot, peers);
    if (err != FC_OK)
        return err;
    fc_core_get_status(core, &snapshot->core);
    snapshot->peer_count = peers;
    for (size_t i = 0; i < peers; i++)
        fc_core_peer_at(core, i, &snapshot->peers[i]);
    for (size_t i = 0; i < witnesses && i < FC_STATUS_WITNESSES_MAX; i++)
        fc_core_witness_at(core, i, &snapshot->witnesses[snapshot->witness_count++]);
    return FC_OK;
}

enum fc_err fc_snapshot_make(const struct fc_service *service, struct fc_snapshot *snapshot)
{
    /* Clear everything but the array of peers, which is reused. */
    *snapshot = (struct fc_snapshot){.peers = snapshot->peers, .peer_cap = snapshot->peer_cap};
    enum fc_err err = fc_kv_stat(fc_replica_kv(service->replica), &snapshot->store);
    if (err == FC_OK && service->core)
        err = capture_core(service->core, snapshot);
    if (service->transport) {
        fc_transport_get_stats(service->transport, &snapshot->transport);
        snapshot->unanswered =
            fc_transport_unanswered(service->transport, snapshot->unanswered_host);
    }
    return err;
}

void fc_snapshot_finish(struct fc_snapshot *snapshot)
{
    free(snapshot->peers);
    *snapshot = (struct fc_snapshot){};
}

/* -- sharing with other threads ---------------------------------------------------------------- */

enum fc_err fc_snapshots_create(struct fc_snapshots **out)
{
    struct fc_snapshots *snapshots = calloc(1, sizeof *snapshots);
    *out = nullptr;
    if (!snapshots || pthread_mutex_init(&snapshots->mutex, nullptr) != 0) {
        free(snapshots);
        return FC_E_NOMEM;
    }
    *out = snapshots;
    return FC_OK;
}

void fc_snapshots_destroy(struct fc_snapshots *snapshots)
{
    if (!snapshots)
        return;
    fc_snapshot_finish(&snapshots->last);
    fc_snapshot_finish(&snapshots->next);
    pthread_mutex_destroy(&snapshots->mutex);
    free(snapshots);
}

/* Publishes a new snapshot for other threads. The snapshot is built in `next` without the mutex, so
 * readers wait only for the swap. */
void fc_snapshots_leave(struct fc_snapshots *snapshots, const struct fc_service *service,
                        uint64_t now_us)
{
    if (fc_snapshot_make(service, &snapshots->next) != FC_OK)
        return;
    pthread_mutex_lock(&snapshots->mutex);
    struct fc_snapshot previous = snapshots->last;
    snapshots->last = snapshots->next;
    snapshots->next = previous;
    snapshots->service = (struct fc_service){
        .home = service->home,
        .board = service->board,
        .node_key = service->node_key,
        .operator_id = service->operator_id,
        .started_ms = service->started_ms,
        .clock = service->clock,
        .gate = service->gate,
        .expects_peers = service->expects_peers,
        .is_assembling = service->is_assembling,
        .store_fault = service->store_fault,
        .new_nodes = service->new_nodes,
    };
    snapshots->published_us = now_us;
    pthread_mutex_unlock(&snapshots->mutex);
}

const struct fc_snapshot *fc_snapshots_last(const struct fc_snapshots *snapshots)
{
    return &snapshots->last;
}

struct fc_gate fc_snapshots_gate(struct fc_snapshots *snapshots)
{
    pthread_mutex_lock(&snapshots->mutex);
    const struct fc_gate gate = snapshots->service.gate;
    pthread_mutex_unlock(&snapshots->mutex);
    return gate;
}

static enum fc_err copy_snapshot(const struct fc_snapshot *from, struct fc_snapshot *to)
{
    *to = *from;
    to->peers = nullptr;
    to->peer_cap = 0;
    enum fc_err err = reserve_peers(to, from->peer_count);
    if (err == FC_OK && from->peer_count > 0)
        memcpy(to->peers, from->peers, from->peer_count * sizeof *from->peers);
    return err;
}

enum fc_err fc_snapshots_copy_latest(struct fc_snapshots *snapshots, uint64_t now_us,
                                     uint64_t age_us_max, struct fc_service *service,
                                     struct fc_snapshot *snapshot)
{
    *snapshot = (struct fc_snapshot){};
    pthread_mutex_lock(&snapshots->mutex);
    bool fresh = snapshots->published_us > 0 && now_us < snapshots->published_us + age_us_max;
    enum fc_err err = FC_E_AGAIN;
    if (fresh)
        err = copy_snapshot(&snapshots->last, snapshot);
    *service = snapshots->service;
    pthread_mutex_unlock(&snapshots->mutex);
    service->snapshot = snapshot;
    return err;
}

enum fc_err fc_service_snapshot(struct fc_call *call)
{
    if (call->service->snapshots)
        fc_snapshots_leave(call->service->snapshots, call->service, fc_clock_mono_us());
    return fc_call_ready(call);
}
