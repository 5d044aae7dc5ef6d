/* Message dispatcher. */
#ifndef FC_NET_DISPATCH_H
#define FC_NET_DISPATCH_H

#include "net/session/inside.h"

void fc_dispatch_message(struct fc_core *core, const struct fc_event *event);

#endif
