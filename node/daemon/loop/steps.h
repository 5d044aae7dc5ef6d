/* Core driver: feeds events to the protocol core and executes the resulting effects. */
#ifndef FC_NODE_DAEMON_LOOP_STEPS_H
#define FC_NODE_DAEMON_LOOP_STEPS_H

#include "node/daemon/loop/inside.h"

/* Steps the core at the current time. A replica transaction must be open. Errors: the store's. */
FC_MUST_USE enum fc_err fc_daemon_step(struct fc_daemon *d, struct fc_event *event);
FC_MUST_USE enum fc_err fc_daemon_step_kind(struct fc_daemon *d, enum fc_event_kind kind);
/* Executes the pending effects: sends, dials, closes and log lines. */
void fc_daemon_carry_out(struct fc_daemon *d);

#endif
