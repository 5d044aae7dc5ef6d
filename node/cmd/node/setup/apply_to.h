/* Joining an existing federation: creates the node and its store, then submits the operator's
 * application or writes it to a file. */
#ifndef FC_NODE_CMD_NODE_SETUP_APPLY_TO_H
#define FC_NODE_CMD_NODE_SETUP_APPLY_TO_H

#include "node/cmd/node/setup/join_addresses.h"
#include "node/cmd/node/setup/operator.h"

/* A repeated call keeps existing files and resubmits the same application. Prints any error. */
enum fc_exit fc_apply_to(struct fc_join *join, struct fc_ask *ask, struct fc_operator *operator);

#endif
