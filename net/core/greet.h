/* Session handshake: hellos, then charters if the two ends know different ones. */
#ifndef FC_NET_GREET_H
#define FC_NET_GREET_H

#include "net/session/session.h"

void fc_greet_link_up(struct fc_core *core, const struct fc_event *event);
void fc_greet_hello(struct fc_core *core, struct fc_session *session,
                    const struct fc_wire_hello *hello);
void fc_greet_charters(struct fc_core *core, struct fc_session *session,
                       const struct fc_wire_charters *charters);
void fc_greet_goodbye(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_goodbye *goodbye);

bool fc_greet_is_member(const struct fc_core *core, const struct fc_key *key);
/* Whether a peer that is not a member may be read from: see net/core/core.c. */
bool fc_greet_may_prove(const struct fc_core *core, const struct fc_session *session);
/* Hands an open session with a member to the view. */
void fc_greet_member(struct fc_core *core, struct fc_session *session);

#endif
