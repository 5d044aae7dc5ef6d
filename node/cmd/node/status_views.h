/* The private views in `status`. A node of an earlier release has none. */
#ifndef FC_NODE_CMD_NODE_STATUS_VIEWS_H
#define FC_NODE_CMD_NODE_STATUS_VIEWS_H

#include "node/control/cli/client.h"

void fc_status_views_print(struct fc_client *client);
/* Adds the member "private_views" to an open object. */
void fc_status_views_json(struct fc_json *json, struct fc_client *client);

#endif
