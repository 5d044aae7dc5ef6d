/* Checks that other nodes see the same catalogue as this one. A node's checkpoint contains the
 * digest of its state. It agrees if this node had the same digest at about the same time. */
#ifndef FC_NET_WITNESS_H
#define FC_NET_WITNESS_H

#include "net/session/core_state.h"

enum {
    FC_WITNESS_MAX = 256,        /* the most disagreeing nodes that are tracked */
    FC_WITNESS_MISSES = 3,       /* consecutive mismatches before `status` reports a node */
    FC_WITNESS_WAIT_MS = 30000,  /* wait this long to reach a state that another node was in */
    FC_WITNESS_LATE_MS = 300000, /* a node in a state that this node left so long ago is behind */
};

/* Tracks a node whose recent checkpoints have matched no state of this node. */
struct fc_doubt {
    struct fc_core_witness about; /* what `status` reports about the node */
    uint32_t misses;              /* consecutive checkpoints that did not match */
    bool waiting;                 /* this node may still reach `digest` by `due_ms` */
    uint64_t due_ms;              /* wall clock */
    struct fc_hash digest;        /* from the checkpoint that may still match */
};

/* Compares a newly stored checkpoint, given by its hash, with this node's states. */
void fc_witness_take(struct fc_core *core, const struct fc_hash *record);

/* Compares again the checkpoints whose waiting time is over. */
void fc_witness_run(struct fc_core *core);
uint64_t fc_witness_deadline_us(const struct fc_core *core);

#endif
