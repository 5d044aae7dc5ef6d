/* Held-back feeds: those whose latest head is dated in the future. Only the node that signed such a
 * head has it; all others defer it, and everything after it, until its time. */
#ifndef FC_NODE_CONTROL_RPC_FUTURE_HEADS_H
#define FC_NODE_CONTROL_RPC_FUTURE_HEADS_H

#include "store/core/replica/replica.h"

struct fc_held_back {
    uint32_t feeds;
    /* The feed that is held back longest. */
    uint64_t until_ms;
    struct fc_hash participant;
    fc_version version;
};
FC_MUST_USE enum fc_err fc_held_back(struct fc_replica *replica, uint64_t now_ms,
                                     struct fc_held_back *out);
/* When other nodes will accept a head dated `time_ms`; 0: immediately. */
uint64_t fc_held_back_until(uint64_t time_ms, uint64_t now_ms);

#endif
