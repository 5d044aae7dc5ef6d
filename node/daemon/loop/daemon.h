/* A running node: poll, step the core, commit, send. */
#ifndef FC_NODE_DAEMON_LOOP_DAEMON_H
#define FC_NODE_DAEMON_LOOP_DAEMON_H

#include "node/control/cli/cli.h"
#include "node/state/config/config.h"

struct fc_log_options { /* they override the configuration; negative: not given */
    int format, level;
};

/* Runs in the foreground until SIGTERM or SIGINT; SIGHUP has it read its configuration again. What
 * keeps it from starting is printed. */
enum fc_exit fc_daemon_run(struct fc_cli *cli, const struct fc_config *config,
                           struct fc_log_options log_options);

#endif
