/* The lines of `fedcat status` about settled charters and governance warnings. */
#ifndef FC_NODE_CMD_NODE_STATUS_GOVERNANCE_H
#define FC_NODE_CMD_NODE_STATUS_GOVERNANCE_H

#include "node/control/cli/client.h"

/* Prints those lines. `version` is the version of the charter in force. */
void fc_status_governance_print(struct fc_client *client, uint64_t version);

#endif
