/* `fedcat rules list` and `fedcat rules export`: the rule set in force. */
#ifndef FC_NODE_CMD_GOVERNANCE_RULESET_LIST_H
#define FC_NODE_CMD_GOVERNANCE_RULESET_LIST_H

#include "node/control/cli/cli.h"

/* Prints the rule set in force. If `folder` is not NULL, also writes the files into it. */
enum fc_exit fc_ruleset_list(struct fc_cli *cli, struct fc_client *client, const char *folder);

#endif
