/* Message dispatcher. */
#ifndef FC_NET_DISPATCH_H
#define FC_NET_DISPATCH_H

#include "net/session/inside.h"

void fc_dispatch_message(struct fc_core *core, const struct fc_event *event);
/* Answers the request that a peer sent while it was unproven. */
void fc_dispatch_postponed(struct fc_core *core, struct fc_session *session);

#endif
