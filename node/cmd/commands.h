/* Command table. To add a command, define `const struct fc_command fc_command_NAME` in its own file
 * and list it in commands.c; help, manual page and completion are generated from the table. */
#ifndef FC_NODE_CMD_COMMANDS_H
#define FC_NODE_CMD_COMMANDS_H

#include "node/control/cli/cli.h"

extern const struct fc_command_entry fc_commands[];

#endif
