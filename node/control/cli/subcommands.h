/* The usage line and the help of a command that has subcommands. */
#ifndef FC_NODE_CONTROL_CLI_SUBCOMMANDS_H
#define FC_NODE_CONTROL_CLI_SUBCOMMANDS_H

#include "node/control/cli/cli.h"

/* Appends what follows the command's name in its usage line, and a NUL. `separator` stands between
 * the forms of subcommands. */
void fc_command_usage(const struct fc_command *command, const char *separator, struct fc_buf *out);

/* If the command line asks for the help of a subcommand, prints it and returns true. */
bool fc_subcommand_help(const struct fc_command *command, int argc, char **argv);

#endif
