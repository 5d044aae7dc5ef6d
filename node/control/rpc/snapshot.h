/* What the loop of a running node knows of itself, as it was between two turns. Who answers on
 * another thread takes it from here, and the rest from a reader's replica, so that nobody waits for
 * the loop, whatever that is at. */
#ifndef FC_NODE_CONTROL_RPC_SNAPSHOT_H
#define FC_NODE_CONTROL_RPC_SNAPSHOT_H

#include "net/transport/transport.h"
#include "node/control/rpc/message.h"
#include "node/control/rpc/service.h"

struct fc_snapshot {
    struct fc_core_status core;
    struct fc_core_witness witnesses[FC_MESSAGE_WITNESSES_MAX];
    uint32_t witness_count;
    struct fc_peer_info *peers;
    size_t peer_count, peer_cap;
    struct fc_transport_stats transport;
    uint32_t unanswered; /* hosts whose addresses no name server tells, and one of them */
    char unanswered_host[FC_TRANSPORT_HOST_BYTES];
    struct fc_kv_stat store;
};
/* On the loop's thread, with no transaction open. Of a node that does not run, the store alone.
 * What `snapshot` held is replaced. Store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_snapshot_make(const struct fc_service *service,
                                         struct fc_snapshot *snapshot);
void fc_snapshot_finish(struct fc_snapshot *snapshot);

/* Where the loop leaves its last one. */
struct fc_snapshots;
FC_MUST_USE enum fc_err fc_snapshots_create(struct fc_snapshots **snapshots);
void fc_snapshots_destroy(struct fc_snapshots *snapshots); /* NULL is fine */
/* On the loop's thread. What could not be made leaves the last one there. */
void fc_snapshots_leave(struct fc_snapshots *snapshots, const struct fc_service *service,
                        uint64_t now_us);
/* What was left last, on the loop's thread; of zeros before there was any. */
const struct fc_snapshot *fc_snapshots_last(const struct fc_snapshots *snapshots);
/* On any thread: `service` becomes one that answers STATUS and PEERS from `snapshot`, which is to
 * be finished, once it is given a reader's replica. FC_E_AGAIN: there is none that is `age_us_max`
 * old at most. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_snapshots_take(struct fc_snapshots *snapshots, uint64_t now_us,
                                          uint64_t age_us_max, struct fc_service *service,
                                          struct fc_snapshot *snapshot);

#endif
