/* Explains why a node has no peers, for `status` and the log. */
#ifndef FC_NODE_DAEMON_TASKS_BOOTSTRAP_REPORT_H
#define FC_NODE_DAEMON_TASKS_BOOTSTRAP_REPORT_H

#include "node/daemon/tasks/bootstrapper.h"

/* Writes the object that docs/monitoring.md describes. `ctx` is a struct fc_bootstrapper. */
void fc_bootstrap_report_json(const void *ctx, struct fc_json *json);
/* Logs a new problem, and changes to it at most once a minute. */
void fc_bootstrap_report_log(struct fc_bootstrapper *boot, uint64_t now_us);

#endif
