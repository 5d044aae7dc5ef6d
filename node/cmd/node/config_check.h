/* `fedcat run --check`: tests whether the node would start and every setting would work. */
#ifndef FC_NODE_CMD_NODE_CONFIG_CHECK_H
#define FC_NODE_CMD_NODE_CONFIG_CHECK_H

#include "node/control/cli/cli.h"
#include "node/state/config/config.h"

/* Prints every problem, and returns the exit status of the first. */
enum fc_exit fc_config_check(struct fc_cli *cli, const struct fc_config *config);

#endif
