/* Resolves the relative paths in a configuration against the node's home. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_PATHS_H
#define FC_NODE_STATE_CONFIG_CONFIG_PATHS_H

#include "node/state/config/config.h"

/* Rewrites the settings that release 0.4 resolved against the working directory. If a file exists
 * only in the working directory, its path is left alone and a line is added to `path_warnings`.
 * Code that reads any other path calls fc_home_resolve itself. Fails only with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_config_resolve_paths(const struct fc_home *home,
                                                struct fc_config *config);

#endif
