/* What `fedcat status` shows of the signing gate, and of whether peers can reach the node. It shows
 * nothing for a stopped node. */
#ifndef FC_NODE_CMD_NODE_STATUS_SIGNING_H
#define FC_NODE_CMD_NODE_STATUS_SIGNING_H

#include "node/control/cli/client.h"

/* Adds the members "signing" and "reachable" to an open object. */
void fc_status_signing_json(struct fc_client *client, struct fc_json *json);
void fc_status_signing_print(struct fc_client *client);

#endif
