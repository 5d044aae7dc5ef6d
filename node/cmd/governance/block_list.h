/* Blocked keys as text and JSON, for `blocks` and `status`. */
#ifndef FC_NODE_CMD_GOVERNANCE_BLOCK_LIST_H
#define FC_NODE_CMD_GOVERNANCE_BLOCK_LIST_H

#include "node/control/cli/client.h"

/* Prints the blocks of the participants that this node hosts. It calls the node, so spans of
 * earlier answers become invalid. */
void fc_status_blocks_print(struct fc_client *client);

/* Adds the blocks of hosted participants to the open JSON object, as the member "blocked". */
void fc_status_blocks_json(struct fc_json *json, struct fc_client *client);

#endif
