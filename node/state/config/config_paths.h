/* Makes the relative paths of a configuration start at the home. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_PATHS_H
#define FC_NODE_STATE_CONFIG_CONFIG_PATHS_H

#include "node/state/config/config.h"

/* Rewrites the settings that release 0.4 took from the working directory. One whose file exists
 * only there keeps that meaning, with a line in `path_warnings`. The readers of all other paths
 * call fc_home_resolve themselves. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_config_resolve_paths(const struct fc_home *home,
                                                struct fc_config *config);

#endif
