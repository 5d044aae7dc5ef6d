/* `run --check`: whether a node would start with its configuration, and every setting work. */
#ifndef FC_NODE_CMD_NODE_CONFIG_CHECK_H
#define FC_NODE_CMD_NODE_CONFIG_CHECK_H

#include "node/control/cli/cli.h"
#include "node/state/config/config.h"

/* Prints every problem, and returns the exit status of the first. */
enum fc_exit fc_config_check(struct fc_cli *cli, const struct fc_config *config);

#endif
