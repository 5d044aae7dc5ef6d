/* Resolves the relative paths in a configuration against the node's home. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_PATHS_H
#define FC_NODE_STATE_CONFIG_CONFIG_PATHS_H

#include "node/state/config/config.h"

/* Makes five path settings relative to the home, where release 0.4 used the working directory. For
 * compatibility, a path is left alone if its file exists only in the working directory, and a line
 * is then added to `config->path_warnings`. For all other path settings, the code that uses them
 * calls fc_home_resolve itself. Fails only with FC_E_NOMEM. */
enum fc_err fc_config_resolve_paths(const struct fc_home *home, struct fc_config *config);

#endif
