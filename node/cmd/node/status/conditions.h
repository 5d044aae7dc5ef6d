/* The part of `fedcat status` that shows the time of the last backup, and the conditions that the
 * operator must act on. */
#ifndef FC_NODE_CMD_NODE_STATUS_CONDITIONS_H
#define FC_NODE_CMD_NODE_STATUS_CONDITIONS_H

#include "node/control/cli/client.h"

void fc_status_conditions_print(const struct fc_cli *cli, struct fc_client *client);

#endif
