/* Finds held-back feeds, whose latest head is dated in the future. Only the node that signed such a
 * head has it. All other nodes defer that head, and every later one, until its date is within the
 * allowed clock skew. */
#ifndef FC_NODE_CONTROL_RPC_FUTURE_HEADS_H
#define FC_NODE_CONTROL_RPC_FUTURE_HEADS_H

#include "store/core/replica/replica.h"

struct fc_held_back {
    uint32_t feeds; /* how many are held back */
    /* The remaining members describe the feed that is held back longest. */
    uint64_t until_ms;
    struct fc_hash participant;
    fc_version version;
};

/* Finds the feeds that are held back. Returns the store's errors. */
enum fc_err fc_held_back(struct fc_replica *replica, uint64_t now_ms, struct fc_held_back *out);

/* Returns the time at which other nodes will accept a head dated `time_ms`, or 0 if they do now. */
uint64_t fc_held_back_until(uint64_t time_ms, uint64_t now_ms);

#endif
