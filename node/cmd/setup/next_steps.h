/* What an operator does next, as commands to type. */
#ifndef FC_NODE_CMD_SETUP_NEXT_STEPS_H
#define FC_NODE_CMD_SETUP_NEXT_STEPS_H

#include "node/control/cli/cli.h"

/* Whether the node in this home is of a federation. */
bool fc_next_is_member(const struct fc_cli *cli);
/* "Next:" and, unless it runs, how this home's node is started. */
void fc_next_start(const struct fc_cli *cli, bool runs);
/* "  fedcat COMMAND   what it does" */
void fc_next_line(const char *command, const char *what);

#endif
