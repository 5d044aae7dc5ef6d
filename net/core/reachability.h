/* Finds out whether other nodes can reach the address that this node announces. Every running node
 * audits nodes that it has no link to, so a reachable node gets inbound links from time to time.
 * Where all running nodes are linked, nobody has a reason to dial, and the answer is unknown. */
#ifndef FC_NET_CORE_REACHABILITY_H
#define FC_NET_CORE_REACHABILITY_H

#include "net/core/core.h"

/* The numbers are sent over the control socket. */
enum fc_reachable {
    FC_REACHABLE_UNKNOWN,
    FC_REACHABLE_YES, /* a peer has connected within the last hour */
    /* Nobody has connected for an hour, during which a node without a link signed checkpoints. */
    FC_REACHABLE_NO,
    FC_REACHABLE_NO_ADDRESS, /* it announces none, and only dials */
};

struct fc_reachability {    /* start with a zeroed struct */
    uint64_t inbound_links; /* the core's count at the last check */
    uint64_t inbound_us;    /* when an inbound link was last seen; 0: never */
    uint64_t unreached_us;  /* since when another node has had reason to dial; 0: none has */
};

/* Call it every few seconds, between the core's steps. `checkpoint_ms` is the shortest interval
 * between checkpoints. */
enum fc_reachable fc_reachability_check(struct fc_reachability *watch, struct fc_core *core,
                                        uint64_t checkpoint_ms, uint64_t now_us, uint64_t wall_ms);

#endif
