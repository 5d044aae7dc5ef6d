/* Compares this node's clock with those of its connected peers. A peer's time is what its last
 * CLOCK message said. A peer of release 0.5 or earlier sends none, so the latest time that its
 * operator has signed stands in, which can confirm this clock but not contradict it. */
#ifndef FC_NET_CORE_CLOCK_VOTES_H
#define FC_NET_CORE_CLOCK_VOTES_H

#include "net/core/core.h"

struct fc_session;

/* Each operator has one vote, and agrees if any of its nodes does. */
struct fc_clock_votes {
    uint32_t agreeing, disagreeing; /* other operators */
    uint32_t awaited;               /* peers whose CLOCK has yet to arrive */
    /* The nodes of this node's own operator. They may share its source of time. */
    uint32_t own_agreeing, own_disagreeing;
    uint64_t others_ms; /* the time of a peer that disagrees */
    /* Peers of earlier releases that have signed nothing recent, and those whose latest signature
     * is dated in the future. */
    uint32_t abstaining, signed_later;
};

/* `checkpoint_ms` is the shortest interval between checkpoints. Without memory, nobody votes. */
void fc_core_clock_votes(struct fc_core *core, uint64_t checkpoint_ms, uint64_t now_us,
                         uint64_t wall_ms, struct fc_clock_votes *out);

/* Whether the peer's time is later than this node's by more than FC_SKEW_MS. Its future-dated heads
 * may then be honest ones. Call it within a step. */
bool fc_clock_peer_is_ahead(struct fc_core *core, const struct fc_session *session);

#endif
