/* "Next steps" hints: the commands that an operator should run next. */
#ifndef FC_NODE_CMD_NODE_SETUP_NEXT_STEPS_H
#define FC_NODE_CMD_NODE_SETUP_NEXT_STEPS_H

#include "node/control/cli/cli.h"

/* Prints "Next:" and, unless the node is running, how to start it. */
void fc_next_start(const struct fc_cli *cli, bool is_running);

/* Prints one step: "fedcat COMMAND", followed by its description. */
void fc_next_line(const char *command, const char *description);

#endif
