/* `fedcat search --follow`: reports new and changed entries that match a query as they arrive. */
#ifndef FC_NODE_CMD_GENERAL_SEARCH_FOLLOW_H
#define FC_NODE_CMD_GENERAL_SEARCH_FOLLOW_H

#include "node/control/cli/client.h"

/* Calls `show` for each match until a termination signal arrives; `client` is valid for that call
 * only. Waits while the node is not running. Returns the exit status. */
enum fc_exit fc_search_follow(struct fc_cli *cli, struct fc_span query,
                              enum fc_exit (*show)(void *ctx, struct fc_client *client,
                                                   const struct fc_hash *participant,
                                                   const struct fc_hash *key_hash),
                              void *ctx);

#endif
