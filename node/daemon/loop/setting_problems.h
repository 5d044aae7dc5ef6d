/* Finds the settings that would not work, but that do not keep a node from starting. A running node
 * warns of them, and `run --check` refuses them. */
#ifndef FC_NODE_DAEMON_LOOP_SETTING_PROBLEMS_H
#define FC_NODE_DAEMON_LOOP_SETTING_PROBLEMS_H

#include "node/state/config/config.h"

/* Calls `report` for each problem, with a text that names the setting and the remedy. */
void fc_setting_problems_each(const struct fc_home *home, const struct fc_config *config,
                              void (*report)(void *ctx, const char *text), void *ctx);

#endif
