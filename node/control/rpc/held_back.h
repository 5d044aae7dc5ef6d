/* Feeds whose last head is dated ahead of this node's clock. Only the node that signed such a head
 * holds it: all others wait until its time has come, and with it for all that follows. */
#ifndef FC_NODE_CONTROL_RPC_HELD_BACK_H
#define FC_NODE_CONTROL_RPC_HELD_BACK_H

#include "store/replica/replica.h"

struct fc_held_back {
    uint32_t feeds;
    /* Of the one that waits longest. */
    uint64_t until_ms;
    struct fc_hash participant;
    fc_version version;
};
FC_MUST_USE enum fc_err fc_held_back(struct fc_replica *replica, uint64_t now_ms,
                                     struct fc_held_back *out);
/* When others take a head of that time; 0: at once. */
uint64_t fc_held_back_until(uint64_t time_ms, uint64_t now_ms);

#endif
