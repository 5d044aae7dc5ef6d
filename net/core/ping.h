/* Keep-alive pings, which also report the end of this node's arrival log. */
#ifndef FC_NET_PING_H
#define FC_NET_PING_H

#include "net/session/session.h"

enum { FC_PINGS_LOST_MAX = 3 };

void fc_ping_run(struct fc_core *core, struct fc_session *session);
/* An extra ping, with the last nonce: it leaves the schedule of regular pings as it is. */
void fc_ping_probe(struct fc_core *core, struct fc_session *session);
void fc_ping_ping(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_ping *ping);
void fc_ping_pong(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_ping *pong);

#endif
