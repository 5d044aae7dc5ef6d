/* The CLOCK message: peers tell each other their time when a session opens, and again after a
 * clock has jumped (docs/reference/protocol.md, "Clocks"). A jump shows as a change in the wall
 * clock's offset from the monotonic clock. */
#ifndef FC_NET_CORE_CLOCK_EXCHANGE_H
#define FC_NET_CORE_CLOCK_EXCHANGE_H

#include "net/session/session.h"

/* Sends this node's time, once the peer is known to be a member. */
void fc_clock_exchange_open(struct fc_core *core, struct fc_session *session);

/* Handles a CLOCK message. */
void fc_clock_exchange_receive(struct fc_core *core, struct fc_session *session,
                               const struct fc_wire_clock *clock);

/* Looks for a jump. After one, the core forgets its peers' times and with whom it has caught up,
 * because the machine may have been paused or rolled back. May be called between steps. */
void fc_clock_exchange_watch(struct fc_core *core, uint64_t now_us, uint64_t wall_ms);

/* Tells the peers of a jump, if there was one. */
void fc_clock_exchange_run(struct fc_core *core);

#endif
