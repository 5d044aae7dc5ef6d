/* Internals shared by the reader and the writer of fedcat.yaml. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_PRIV_H
#define FC_NODE_STATE_CONFIG_CONFIG_PRIV_H

#include "node/state/config/config.h"

/* A deep copy of `count` strings; NULL if out of memory. Free it with fc_home_names_free. */
char **fc_config_list_copy(const char *const *list, uint32_t count);

#endif
