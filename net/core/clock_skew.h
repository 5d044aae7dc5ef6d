/* Checks this node's wall clock against the times in the records that its peers have signed.
 *
 * Signing with a clock that is ahead does lasting harm. Every node holds back a future-dated
 * record, and all later records of the same feed, until that date. A clock that is a day ahead for
 * a few seconds after booting could thus silence a feed for a day. */
#ifndef FC_NET_CORE_CLOCK_SKEW_H
#define FC_NET_CORE_CLOCK_SKEW_H

#include "net/core/core.h"

enum { FC_CLOCK_DOUBT_US = 13 * 60 * 1000000 }; /* each peer signs a checkpoint within this time */

enum { FC_CLOCK_JUMP_MS = FC_SKEW_MS / 2 };

/* The wall clock's offset from the monotonic clock, which changes only when the time is set. */
int64_t fc_clock_offset_ms(uint64_t now_us, uint64_t wall_ms);

/* Whether two such offsets differ by FC_CLOCK_JUMP_MS or more. */
bool fc_clock_has_jumped(int64_t before_ms, int64_t after_ms);

/* The age at which a running node's latest signature is older than it can be, by a correct clock.
 * `min_interval_ms` is as for fc_core_clock. */
uint64_t fc_clock_old_after_ms(const struct fc_ledger *ledger, uint64_t min_interval_ms);

/* Reports whether the wall clock is good, ahead or behind. Call it periodically once the node has
 * heard from peers. It looks at the latest time signed by each other operator whose node is
 * connected and signs checkpoints:
 * - If any of these times is recent by this clock, the clock is trusted until it jumps.
 * - If two of them are in the future, the clock is behind.
 * - If they are old, either this clock is ahead or those nodes were all down.
 *
 * In the last case the clock is presumed to be ahead. That is confirmed when two operators sign new
 * records whose times still look old. If that does not happen within FC_CLOCK_DOUBT_US, the clock
 * is accepted. If only one operator is connected, its word is enough, because records signed here
 * would reach only that peer, which would hold them back.
 *
 * `min_interval_ms` is the shortest interval between checkpoints. Values below the default,
 * FC_CHECKPOINT_LEAST_MS, are ignored.
 *
 * FC_CLOCK_GOOD means only that nothing contradicts the clock. clock_votes.h confirms it. */
void fc_core_clock(struct fc_core *core, uint64_t min_interval_ms, uint64_t now_us,
                   uint64_t wall_ms, struct fc_core_clock *out);

#endif
