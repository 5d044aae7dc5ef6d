/* The commands of the program. A command is a file with its `const struct fc_command
 * fc_command_NAME` and a row in commands.c; help, manual page and completion follow. */
#ifndef FC_NODE_CMD_GENERAL_COMMANDS_H
#define FC_NODE_CMD_GENERAL_COMMANDS_H

#include "node/control/cli/cli.h"

/* Ends with NULL; in the order --help shows them. */
extern const struct fc_command *const fc_commands[];

#endif
