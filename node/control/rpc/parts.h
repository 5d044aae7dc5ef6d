/* Cascading deletes: deleting a multi-part entry (store/core/record/part.h) also deletes its parts.
 */
#ifndef FC_NODE_CONTROL_RPC_PARTS_H
#define FC_NODE_CONTROL_RPC_PARTS_H

#include "store/core/replica/replica.h"

struct fc_service_parts {
    struct fc_op *ops; /* owned, keys too: the requested ones, then those added */
    uint32_t count;
    char **keys;
    size_t key_count;
};
/* Takes ownership of a list of operations and adds a deletion for each part of a deleted entry, up
 * to `ops_max` operations. A leftover part is never shown, and the next import deletes it. Errors:
 * the store's, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_service_parts_add(struct fc_replica *replica,
                                             const struct fc_hash *participant, uint32_t ops_max,
                                             struct fc_service_parts *parts);
void fc_service_parts_finish(struct fc_service_parts *parts);

#endif
