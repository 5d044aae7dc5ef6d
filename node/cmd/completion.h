/* Completion of a command line, for all shells. */
#ifndef FC_NODE_CMD_COMPLETION_H
#define FC_NODE_CMD_COMPLETION_H

#include "node/control/cli/cli.h"

/* Prints the completions of the last word, one on each line. `words` are those after "fedcat",
 * and the last may be empty. Returns false if the shell should offer files instead. */
bool fc_completion_print(const struct fc_command_entry *commands, char *const *words, int count);

#endif
