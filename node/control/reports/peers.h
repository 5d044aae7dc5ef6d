/* A node's connections, for `fedcat peers` and /v1/peers. */
#ifndef FC_NODE_CONTROL_REPORTS_PEERS_H
#define FC_NODE_CONTROL_REPORTS_PEERS_H

#include "node/control/rpc/status_snapshot.h"

const char *fc_peer_state_name(enum fc_peer_state state);

/* Adds the array "peers" to an open object. If the service has the core, as only the event loop's
 * does, each peer also says whether the operator has "named" it as a hub. */
void fc_peers_json(struct fc_json *json, const struct fc_service *service,
                   const struct fc_snapshot *snapshot);

#endif
