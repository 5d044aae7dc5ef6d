/* `fedcat search --follow`: reports new and changed entries that match a query as they arrive. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_FOLLOW_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_FOLLOW_H

#include "node/control/cli/client.h"

/* Prints one match; `client` is valid for this call only. If it returns FC_E_CLOSED because the
 * node has stopped, the call is repeated once the node is back. */
typedef enum fc_err fc_search_follow_show(struct fc_cli *cli, struct fc_client *client,
                                          const struct fc_hash *participant,
                                          const struct fc_hash *key_hash);

/* Calls `show` for each match until a termination signal arrives. Waits while the node is not
 * running. Returns the exit status. */
enum fc_exit fc_search_follow(struct fc_cli *cli, struct fc_span query,
                              fc_search_follow_show *show);

#endif
