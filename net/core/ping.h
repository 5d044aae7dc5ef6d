/* Keep-alive pings. A ping also carries the end of the sender's arrival log, the numbered list of
 * the records that it has accepted. The receiver compares that with its sync cursor, its own
 * position in that log, and so notices records that it has missed. */
#ifndef FC_NET_PING_H
#define FC_NET_PING_H

#include "net/session/session.h"

enum { FC_PINGS_LOST_MAX = 3, FC_PING_ACKNOWLEDGE_US = 2 * FC_SECOND_US };

/* Sends a ping if one is due, or closes the session after FC_PINGS_LOST_MAX unanswered ones. */
void fc_ping_run(struct fc_core *core, struct fc_session *session);

/* Call this when anything arrives on the link. It proves that the peer is alive, while its answer
 * to a ping may be queued behind its data. */
void fc_ping_heard(const struct fc_core *core, struct fc_session *session);

/* Call this while a long message is arriving. The peer's own pings are queued behind it, so this
 * sends a PONG unasked if the peer has been sent nothing for a while. */
void fc_ping_acknowledge(struct fc_core *core, struct fc_session *session);

/* Sends an extra ping, which repeats the last nonce and does not affect the schedule of regular
 * pings. */
void fc_ping_probe(struct fc_core *core, struct fc_session *session);

/* Handles a received PING: answers it, and updates the sync cursor. */
void fc_ping_ping(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_ping *ping);

/* Handles a received PONG: updates the round-trip time and the sync cursor. */
void fc_ping_pong(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_ping *pong);

#endif
