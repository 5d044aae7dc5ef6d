/* The sources of a running node, harvested when they are due: each by a process of its own, which
 * may take its time and its memory and comes to this node as any command does. */
#ifndef FC_NODE_DAEMON_TASKS_HARVESTS_H
#define FC_NODE_DAEMON_TASKS_HARVESTS_H

#include "node/state/config/log.h"
#include "node/state/home/home.h"

struct fc_harvests;
/* Both are borrowed. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvests_create(const struct fc_home *home, const struct fc_log *log,
                                           struct fc_harvests **harvests);
/* Ends those that are under way; they go on from there another time. NULL is fine. */
void fc_harvests_destroy(struct fc_harvests *harvests);

#endif
