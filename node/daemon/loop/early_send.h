/* A participant's own delta goes ahead of the commit that stores it.
 *
 * What was signed lies on the disk, in the key's counter, before it leaves the hands that signed it
 * (node/state/home/counter.h), and comes into the store whatever happens. So peers may have it
 * while the store still writes. Nothing else leaves before its commit: what others sent, what was
 * handed in signed, large deltas.
 *
 * A push says which arrival of this node it is. When the commit is refused, or a crash comes first,
 * the next arrival would get the same number, and peers would take it for one they have: then all
 * arrivals get new numbers, in another epoch. */
#ifndef FC_NODE_DAEMON_LOOP_EARLY_SEND_H
#define FC_NODE_DAEMON_LOOP_EARLY_SEND_H

#include "node/daemon/loop/inside.h"

/* Whether this request may go that way now. */
bool fc_early_send_is_for(const struct fc_daemon *d, enum fc_verb verb, struct fc_span request);
/* Answers it as fc_service_run does, and with the same errors. */
FC_MUST_USE enum fc_err fc_early_send_run(struct fc_daemon *d, struct fc_span request,
                                          struct fc_buf *response);
/* Before anything is written that peers could hear of, in a transaction of its own. Store errors:
 * nothing may be. */
FC_MUST_USE enum fc_err fc_early_send_settle(struct fc_daemon *d);
/* At the start: whether a crash came first. */
void fc_early_send_look_back(struct fc_daemon *d);

#endif
