/* `fedcat search --follow`: new and changed entries that a search finds, as they come to the node.
 */
#ifndef FC_NODE_CMD_GENERAL_SEARCH_FOLLOW_H
#define FC_NODE_CMD_GENERAL_SEARCH_FOLLOW_H

#include "node/control/cli/client.h"

/* Until a signal asks for the end: `show` has each of them, with a way to the node that is open for
 * that call. While the node is away it is waited for. The status to end with. */
enum fc_exit fc_search_follow(struct fc_cli *cli, struct fc_span query,
                              enum fc_exit (*show)(void *ctx, struct fc_client *client,
                                                   const struct fc_hash *participant,
                                                   const struct fc_hash *key_hash),
                              void *ctx);

#endif
