/* Lists blocks, for `fedcat blocks` and `fedcat status`. A block is a decision of the governors to
 * withhold every version of the entry with a certain key, until they lift the block. */
#ifndef FC_NODE_CMD_GOVERNANCE_BLOCK_LIST_H
#define FC_NODE_CMD_GOVERNANCE_BLOCK_LIST_H

#include "node/control/cli/client.h"

/* Prints the blocks on the entries of the participants that this node hosts. It sends a request
 * through `client`, which invalidates any span that points into an earlier reply. */
void fc_status_blocks_print(struct fc_client *client);

/* Adds the blocks of hosted participants to the open JSON object, as the member "blocked". */
void fc_status_blocks_json(struct fc_json *json, struct fc_client *client);

#endif
