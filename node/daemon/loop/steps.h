/* The daemon's hands: steps of the core, and what these want done. */
#ifndef FC_NODE_DAEMON_LOOP_STEPS_H
#define FC_NODE_DAEMON_LOOP_STEPS_H

#include "node/daemon/loop/inside.h"

/* With the time as it is. The replica's transaction is open; errors are the store's. */
FC_MUST_USE enum fc_err fc_daemon_step(struct fc_daemon *d, struct fc_event *event);
FC_MUST_USE enum fc_err fc_daemon_step_kind(struct fc_daemon *d, enum fc_event_kind kind);
/* Sends, dials, closes and logs what the steps since the last time left. */
void fc_daemon_carry_out(struct fc_daemon *d);

#endif
