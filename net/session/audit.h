/* Audit results: how closely other nodes' data matches this node's. */
#ifndef FC_NET_AUDIT_H
#define FC_NET_AUDIT_H

#include "store/util/crypto.h"

/* Statistics of audits. An audit compares all records with a peer's, even if none is known to be
 * missing. One runs when a peer connects, and others periodically. */
struct fc_core_audit {
    uint64_t count;   /* completed audits */
    uint64_t found;   /* audits that found records missing that were thought to be received */
    uint64_t fetched; /* missing records that were requested */
    /* The remaining members describe the last audit. This is its wall time, or 0 if there was
     * none. */
    uint64_t last_ms;
    struct fc_key peer;
    uint32_t lacking; /* records at the peer that were neither here nor in flight */
    uint32_t ahead;   /* records here that the peer lacked */
};

/* The ways in which another node's checkpoints can disagree with this node. A checkpoint agrees if
 * it describes a state that this node was in at about the same time. */
enum fc_witness_view {
    FC_WITNESS_BEHIND,   /* its state was this node's state until as_of_ms */
    FC_WITNESS_OTHER,    /* its state was never this node's state, three times in a row */
    FC_WITNESS_WITHHELD, /* the same, with fewer feeds than this node has long held */
};

/* A node whose checkpoints disagree. */
struct fc_core_witness {
    struct fc_key node_key;
    enum fc_witness_view view;
    /* Time of the first such checkpoint since the last one that agreed. */
    uint64_t since_ms;
    uint64_t time_ms;          /* time of its latest checkpoint */
    uint64_t as_of_ms;         /* for FC_WITNESS_BEHIND: when this node left that state */
    uint64_t feeds, own_feeds; /* the number of feeds at that node, and at this one */
};

#endif
