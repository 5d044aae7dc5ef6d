/* Harvest scheduler of a running node. Each due source is harvested by a child process, which
 * isolates its time and memory use and talks to the node like any other command. */
#ifndef FC_NODE_DAEMON_TASKS_HARVEST_SCHEDULE_H
#define FC_NODE_DAEMON_TASKS_HARVEST_SCHEDULE_H

#include <stddef.h>
#include <stdint.h>

#include "node/state/config/log.h"
#include "node/state/home/home.h"

struct fc_harvests;

/* `home` and `log` are borrowed. Errors: FC_E_NOMEM. */
enum fc_err fc_harvests_create(const struct fc_home *home, const struct fc_log *log,
                               struct fc_harvests **harvests);

/* No harvest starts until this allows it. Those that run are left to finish. */
void fc_harvests_allow(struct fc_harvests *harvests, bool is_allowed);

/* Stops running harvests; they resume later. Accepts NULL. */
void fc_harvests_destroy(struct fc_harvests *harvests);

enum {
    FC_HARVESTS_QUICK_MAX = 3, /* running harvests that are younger than FC_HARVEST_SLOW_MS */
    FC_HARVESTS_MAX = 10,      /* all running harvests, including the slow ones */
    FC_HARVEST_SLOW_MS = 20 * 1000,
};

/* A running harvest. */
struct fc_running_harvest {
    uint32_t host; /* hash of the host name */
    uint64_t age_ms;
};

/* Whether a harvest of `host` may start beside the running ones. Few run at once, and one per host,
 * but a slow harvest stops counting after a while, so that it does not hold up the others. */
bool fc_harvest_may_start(const struct fc_running_harvest *running, size_t count, uint32_t host);

#endif
