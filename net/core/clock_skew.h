/* Clock sanity check: whether this node's wall clock agrees with the times that its peers signed.
 * Every node holds back future-dated records and all that follow them in their feed, so a clock
 * that was ahead for seconds after a start would silence a feed for as long as it was ahead. */
#ifndef FC_NET_CORE_CLOCK_SKEW_H
#define FC_NET_CORE_CLOCK_SKEW_H

#include "net/core/core.h"

enum { FC_CLOCK_DOUBT_US = 13 * 60 * 1000000 }; /* each peer signs a checkpoint within this time */

/* Call periodically once the node has heard from peers. Only operators of connected nodes that sign
 * checkpoints count. If one of them signed recently by this clock, the clock is trusted until it
 * jumps. If none did, either this clock is ahead or they were all down. That is decided when two of
 * them sign; if they do not in time, the clock is accepted. One is enough if there is no other,
 * since records signed here would reach only that peer, which holds them back. `least_ms`: the
 * checkpoint interval, if longer than usual. */
void fc_core_clock(struct fc_core *core, uint64_t least_ms, uint64_t now_us, uint64_t wall_ms,
                   struct fc_core_clock *out);

#endif
