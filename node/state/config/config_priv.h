/* What the reader and the writer of fedcat.yaml share. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_PRIV_H
#define FC_NODE_STATE_CONFIG_CONFIG_PRIV_H

#include "node/state/config/config.h"

/* `count` items, their texts copied; NULL when out of memory. fc_home_names_free frees it. */
char **fc_config_list_copy(const char *const *list, uint32_t count);

#endif
