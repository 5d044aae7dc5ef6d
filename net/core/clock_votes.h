/* Compares this node's clock with those of the other operators that it hears.
 *
 * Each operator has one vote. If several of its nodes tell their time, the time that is nearest to
 * this clock counts. A vote comes from one of two sources:
 * - A peer's last CLOCK message.
 * - A "witness": an operator whose new checkpoint came through other nodes. It can vote for this
 *   clock, but never against it. */
#ifndef FC_NET_CORE_CLOCK_VOTES_H
#define FC_NET_CORE_CLOCK_VOTES_H

#include "net/core/core.h"

struct fc_session;

enum { FC_CLOCK_DISSENTERS_MAX = 8 };

/* Times are offsets from this node's monotonic clock (clock_skew.h). */
struct fc_clock_vote {
    struct fc_hash operator_id;
    struct fc_key node_key;
    int64_t offset_ms;
};

struct fc_clock_votes {
    uint32_t agreeing, disagreeing; /* without this node's own vote */
    uint32_t awaited;               /* connected peers that have yet to vote */
    /* The median of all votes. Of two in the middle, it is the one nearer to this clock. */
    int64_t median_offset_ms;
    struct fc_clock_vote dissenters[FC_CLOCK_DISSENTERS_MAX]; /* the first of `disagreeing` */
};

struct fc_clock_poll {
    uint64_t now_us, wall_ms;
    bool has_own_vote;
    /* Only a federation's sole operator asks its own nodes, which have one vote each. They may
     * share its source of time, and its snapshots. */
    bool asks_own_nodes;
};

/* If memory runs out, the result has no votes. */
void fc_clock_votes_count(struct fc_core *core, const struct fc_clock_poll *poll,
                          struct fc_clock_votes *out);

/* Whether the peer's time is later than this node's by more than FC_SKEW_MS. Its future-dated heads
 * may then be honest ones. Also true if its first CLOCK has yet to arrive. Call it within a step of
 * the core, whose clocks it reads. */
bool fc_clock_peer_is_ahead(struct fc_core *core, const struct fc_session *session);

#endif
