/* Status snapshot: the state of a running node, captured between two iterations of its event loop.
 * Other threads answer from it and from a reader's replica, so they never wait for the loop. */
#ifndef FC_NODE_CONTROL_RPC_STATUS_SNAPSHOT_H
#define FC_NODE_CONTROL_RPC_STATUS_SNAPSHOT_H

#include "net/transport/transport.h"
#include "node/control/rpc/message.h"
#include "node/control/rpc/node_status.h"
#include "node/control/rpc/service.h"

struct fc_snapshot {
    struct fc_core_status core;
    /* Nodes whose checkpoints match no state of this node. */
    struct fc_core_witness witnesses[FC_STATUS_WITNESSES_MAX];
    uint32_t witness_count;
    struct fc_peer_info *peers;
    size_t peer_count, peer_cap;
    struct fc_transport_stats transport;
    uint32_t unanswered; /* the number of hosts for which no name server responds */
    char unanswered_host[FC_TRANSPORT_HOST_BYTES]; /* one of those hosts */
    struct fc_kv_stat store;
};

/* Captures the node's state, replacing the contents of `snapshot`. For a stopped node it covers
 * only the store. Call this on the loop's thread, with no transaction open. Returns the store's
 * errors or FC_E_NOMEM. */
enum fc_err fc_snapshot_make(const struct fc_service *service, struct fc_snapshot *snapshot);
void fc_snapshot_finish(struct fc_snapshot *snapshot);

/* Holds the latest snapshot that the loop published. */
struct fc_snapshots;
enum fc_err fc_snapshots_create(struct fc_snapshots **snapshots);
void fc_snapshots_destroy(struct fc_snapshots *snapshots); /* accepts NULL */

/* Publishes a new snapshot, on the loop's thread. On failure the previous one remains. */
void fc_snapshots_leave(struct fc_snapshots *snapshots, const struct fc_service *service,
                        uint64_t now_us);

/* The latest snapshot, on the loop's thread; all zero before the first. */
const struct fc_snapshot *fc_snapshots_last(const struct fc_snapshots *snapshots);

/* A copy of the signing gate as of the latest snapshot. Any thread may call this. */
struct fc_gate fc_snapshots_gate(struct fc_snapshots *snapshots);

/* Copies the latest snapshot to `snapshot`, which the caller must finish. Any thread may call this.
 * It also fills in `service`, from which the status can be read once the caller has set
 * `service->replica` to a reader's replica.
 *
 * Returns FC_E_AGAIN if there is no snapshot or it is older than `age_us_max`, or FC_E_NOMEM. */
enum fc_err fc_snapshots_copy_latest(struct fc_snapshots *snapshots, uint64_t now_us,
                                     uint64_t age_us_max, struct fc_service *service,
                                     struct fc_snapshot *snapshot);

#endif
