/* A node that a command starts, to catch up with its peers. It logs to HOME/catch-up.log, runs no
 * harvests, and ends with this process. */
#ifndef FC_NODE_CONTROL_CLI_CHILD_NODE_H
#define FC_NODE_CONTROL_CLI_CHILD_NODE_H

#include <sys/types.h>

#include "node/control/cli/cli.h"

bool fc_node_is_running(const struct fc_cli *cli);

/* Starts the node unless it runs, and then sets `*started`. Prints any error. */
enum fc_exit fc_child_node_start(struct fc_cli *cli, pid_t *started);
/* Does nothing if `*started` is 0, which it is afterwards. */
void fc_child_node_stop(pid_t *started);
/* Prints the log of a node that has exited. `what` is such as "has stopped". */
void fc_child_node_report_exit(const struct fc_cli *cli, const char *what);

/* Makes other commands wait, as they do for a store that is open, because the node will stop under
 * them. Returns a descriptor whose closing ends that, or -1. */
int fc_child_node_reserve(const struct fc_home *home);
bool fc_child_node_is_reserved(const struct fc_home *home);

#endif
