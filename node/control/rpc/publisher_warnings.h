/* What a publisher should hear although its change was stored. */
#ifndef FC_NODE_CONTROL_RPC_PUBLISHER_WARNINGS_H
#define FC_NODE_CONTROL_RPC_PUBLISHER_WARNINGS_H

#include "node/control/rpc/call.h"

/* Adds the warnings to the call's text. They are in ASCII, because it may become an HTTP header. */
void fc_publisher_warnings_say(struct fc_call *call, const struct fc_hash *participant);

#endif
