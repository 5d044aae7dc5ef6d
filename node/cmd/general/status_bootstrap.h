/* The part of `status` about bootstrap peers and DNS seeds. */
#ifndef FC_NODE_CMD_GENERAL_STATUS_BOOTSTRAP_H
#define FC_NODE_CMD_GENERAL_STATUS_BOOTSTRAP_H

#include "node/control/cli/client.h"

/* Appends the running node's report, as JSON. Appends nothing if the node is stopped, or runs a
 * release without this report. */
void fc_status_bootstrap_fetch(struct fc_client *client, struct fc_buf *report);
/* Prints the report's problem and failed seeds, if any. Returns true if no peer could be reached,
 * in which case the node cannot know whether it has been admitted. */
bool fc_status_bootstrap_print(struct fc_span report);

#endif
