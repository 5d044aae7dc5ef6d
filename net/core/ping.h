/* Keep-alive pings, which also report the end of this node's arrival log. */
#ifndef FC_NET_PING_H
#define FC_NET_PING_H

#include "net/session/session.h"

enum { FC_PINGS_LOST_MAX = 3 };

/* Sends a ping if one is due, or closes the session after FC_PINGS_LOST_MAX unanswered ones. */
void fc_ping_run(struct fc_core *core, struct fc_session *session);

/* An extra ping, with the last nonce: it leaves the schedule of regular pings as it is. */
void fc_ping_probe(struct fc_core *core, struct fc_session *session);

/* Handles a received PING: answers it, and updates the sync cursor. */
void fc_ping_ping(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_ping *ping);

/* Handles a received PONG: updates the round-trip time and the sync cursor. */
void fc_ping_pong(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_ping *pong);

#endif
