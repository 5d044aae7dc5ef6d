/* An entry that is in parts (store/record/part.h) goes with all of them. */
#ifndef FC_NODE_CONTROL_RPC_PARTS_H
#define FC_NODE_CONTROL_RPC_PARTS_H

#include "store/replica/replica.h"

struct fc_service_parts {
    struct fc_op *ops; /* owned: those that were asked for, then more; their keys are here */
    uint32_t count;
    char **keys;
    size_t key_count;
};
/* Takes over a list of operations, and adds a deletion for each part that a deleted entry has, as
 * many as there is room for in `ops_max`: one that stays is shown nowhere, and goes with the next
 * import. Errors of the store; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_service_parts_add(struct fc_replica *replica,
                                             const struct fc_hash *participant, uint32_t ops_max,
                                             struct fc_service_parts *parts);
void fc_service_parts_finish(struct fc_service_parts *parts);

#endif
