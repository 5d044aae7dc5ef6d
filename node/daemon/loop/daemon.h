/* A running node: poll, step the core, commit, send. */
#ifndef FC_NODE_DAEMON_LOOP_DAEMON_H
#define FC_NODE_DAEMON_LOOP_DAEMON_H

#include "node/control/cli/cli.h"
#include "node/state/config/config.h"

/* Runs in the foreground until SIGTERM or SIGINT; SIGHUP has it read its configuration again. What
 * keeps it from starting is printed. `log_given`: how to log was said beside the configuration. */
enum fc_exit fc_daemon_run(struct fc_cli *cli, const struct fc_config *config, bool log_given);

#endif
