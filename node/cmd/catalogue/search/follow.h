/* `fedcat search --follow`: reports new and changed entries that match a query as they arrive. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_FOLLOW_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_FOLLOW_H

#include "node/control/cli/client.h"

/* Prints each match until a termination signal arrives. Waits while the node is not running. */
enum fc_exit fc_search_follow(struct fc_cli *cli, struct fc_span query);

#endif
