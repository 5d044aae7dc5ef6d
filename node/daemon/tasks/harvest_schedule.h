/* Harvest scheduler of a running node. Each due source is harvested by a child process, which
 * isolates its time and memory use and talks to the node like any other command. */
#ifndef FC_NODE_DAEMON_TASKS_HARVEST_SCHEDULE_H
#define FC_NODE_DAEMON_TASKS_HARVEST_SCHEDULE_H

#include "node/state/config/log.h"
#include "node/state/home/home.h"

struct fc_harvests;
/* `home` and `log` are borrowed. Errors: FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvests_create(const struct fc_home *home, const struct fc_log *log,
                                           struct fc_harvests **harvests);
/* Stops running harvests; they resume later. Accepts NULL. */
void fc_harvests_destroy(struct fc_harvests *harvests);

#endif
