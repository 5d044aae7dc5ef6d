/* Early send: broadcasts a locally signed delta before the store has committed it.
 *
 * A signed delta is made durable in the key's counter before it leaves the signer
 * (node/state/home/counter.h), so it reaches the store whatever happens, and peers may receive it
 * while the store is still writing. Nothing else is sent before its commit: not data from peers,
 * deltas signed elsewhere or large deltas.
 *
 * A push carries this node's arrival number. If the commit fails or the node crashes first, the
 * next arrival would reuse that number and peers would mistake it for one they have. So the node
 * then renumbers all arrivals in a new epoch. */
#ifndef FC_NODE_DAEMON_LOOP_EARLY_SEND_H
#define FC_NODE_DAEMON_LOOP_EARLY_SEND_H

#include "node/daemon/loop/inside.h"

/* Whether this request qualifies for an early send now. */
bool fc_early_send_is_for(const struct fc_daemon *d, enum fc_verb verb, struct fc_span request);
/* Handles the request like fc_service_run, with the same errors. */
FC_MUST_USE enum fc_err fc_early_send_run(struct fc_daemon *d, struct fc_span request,
                                          struct fc_buf *response);
/* Starts a new epoch, in its own transaction, if an early send was not committed. Call it before
 * any write that peers could see; if it returns a store error, do not write. */
FC_MUST_USE enum fc_err fc_early_send_settle(struct fc_daemon *d);
/* At startup: detects whether the node crashed between an early send and its commit. */
void fc_early_send_look_back(struct fc_daemon *d);

#endif
