/* Detects arguments that were meant as options, such as "for partners" instead of "--for partners",
 * or "as NAME" instead of "--as NAME". A command that went on without the option would sign for the
 * wrong audience or participant, and that cannot be undone. */
#ifndef FC_NODE_CONTROL_CLI_MISTYPED_OPTION_H
#define FC_NODE_CONTROL_CLI_MISTYPED_OPTION_H

#include "node/control/cli/cli.h"

/* Whether an argument looks like a mistyped option: it starts with any kind of dash, is the name of
 * an option, or is a word for who may read an offer, such as "public". Call it only if no file or
 * entry has that name. */
bool fc_mistyped_option_is(const struct fc_cli *cli, const char *argument);

/* Prints the error; `expected` is "file" or "entry". Returns FC_EXIT_USAGE. */
enum fc_exit fc_mistyped_option_refuse(const struct fc_cli *cli, const char *argument,
                                       const char *expected);

/* Refuses the first of these paths that does not exist and looks like an option. */
[[nodiscard]] enum fc_exit fc_mistyped_option_check_paths(const struct fc_cli *cli,
                                                          char *const *paths, int count);

#endif
