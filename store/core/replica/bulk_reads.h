/* Faster forms of two reads in replica.h, for callers that need less than those give. */
#ifndef FC_STORE_CORE_REPLICA_BULK_READS_H
#define FC_STORE_CORE_REPLICA_BULK_READS_H

#include "store/core/replica/replica.h"

struct fc_held_head {
    struct fc_hash participant;
    fc_version version;
    struct fc_hash head_hash;
};

typedef enum fc_err fc_head_visitor(void *ctx, const struct fc_held_head *head);

/* Calls `each` with the current head of every feed that is not damaged. It is faster than
 * fc_replica_feeds, because a node keeps these heads in memory. `each` may read feeds, but must
 * neither change the replica nor ask for its digest. */
enum fc_err fc_replica_heads_each(struct fc_replica *replica, fc_head_visitor *each, void *ctx);

/* Like fc_replica_arrivals, calls `each` for the records that were accepted after position `after`
 * of the arrival log. Only records whose bit (1 << type) is set in `types` are visited. */
enum fc_err fc_replica_arrivals_of(struct fc_replica *replica, uint32_t types, uint64_t after,
                                   enum fc_err (*each)(void *ctx, const struct fc_arrival *arrival),
                                   void *ctx);

#endif
