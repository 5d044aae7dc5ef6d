/* Audit results: how closely other nodes' data matches this node's. */
#ifndef FC_NET_AUDIT_H
#define FC_NET_AUDIT_H

#include "store/util/crypto.h"

/* Full comparisons with a peer, independent of sync cursors (net/session/cursor.h): on connection,
 * and periodically with a neighbour. */
struct fc_core_audit {
    uint64_t count;   /* completed */
    uint64_t found;   /* those that found missing records that the cursor counted as received */
    uint64_t fetched; /* missing records that were requested */
    uint64_t last_ms; /* wall clock; 0: none yet */
    struct fc_key peer;
    uint32_t lacking; /* in the last one: at the peer, but neither here nor in flight */
    uint32_t ahead;   /* here, but not at the peer */
};

/* Other nodes' checkpoints compared with this node's states. A node that is not listed matches a
 * state that this node was in at about that time. */
enum fc_witness_view {
    FC_WITNESS_BEHIND,   /* its state was this node's state until as_of_ms */
    FC_WITNESS_OTHER,    /* its state was never this node's state, three times in a row */
    FC_WITNESS_WITHHELD, /* the same, with fewer feeds than this node has long held */
};

struct fc_core_witness {
    struct fc_key node_key;
    enum fc_witness_view view;
    /* Time of the first such checkpoint since the last one that agreed. */
    uint64_t since_ms;
    uint64_t time_ms;  /* of the last one */
    uint64_t as_of_ms; /* FC_WITNESS_BEHIND */
    uint64_t feeds, own_feeds;
};

#endif
