/* Clock sanity check: whether this node's wall clock agrees with the times that its peers signed.
 * Every node holds back future-dated records and all that follow them in their feed, so a clock
 * that was ahead for seconds after a start would silence a feed for as long as it was ahead. */
#ifndef FC_NET_CORE_CLOCK_SKEW_H
#define FC_NET_CORE_CLOCK_SKEW_H

#include "net/core/core.h"

enum { FC_CLOCK_DOUBT_US = 13 * 60 * 1000000 }; /* each peer signs a checkpoint within this time */

/* Reports whether the wall clock is good, ahead or behind. Call it periodically once the node has
 * heard from peers. It looks at the latest time signed by each other operator whose node is
 * connected and signs checkpoints:
 * - If any is recent by this clock, the clock is trusted until it jumps.
 * - If two are in the future, the clock is behind.
 * - If they are old, either this clock is ahead or those nodes were all down.
 *
 * In the last case the clock is presumed ahead. That is confirmed when two of them sign old times
 * again; if they do not within FC_CLOCK_DOUBT_US, the clock is accepted. One is enough if there is
 * no other, since records signed here would reach only that peer, which holds them back.
 *
 * `least_ms` is the checkpoint interval, if that is longer than usual. */
void fc_core_clock(struct fc_core *core, uint64_t least_ms, uint64_t now_us, uint64_t wall_ms,
                   struct fc_core_clock *out);

#endif
