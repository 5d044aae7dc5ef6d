/* Lets a peer confirm that this node is up to date, before a command plans a change. A stopped node
 * is started for that, and runs until the client is closed. These functions print their errors and
 * set cli->status. */
#ifndef FC_NODE_CONTROL_CLI_CONFIRMATION_H
#define FC_NODE_CONTROL_CLI_CONFIRMATION_H

#include "node/control/cli/client.h"

/* Returns FC_E_DENIED if the hazard "unconfirmed" holds the command. With cli->accepts_unconfirmed
 * it does nothing, and a user at a terminal may set that. */
enum fc_err fc_confirm_feeds(struct fc_cli *cli, struct fc_client *client);

/* The same for what a thief or a partition must not prevent: after the wait, it goes on anyway. */
enum fc_err fc_confirm_feeds_if_possible(struct fc_cli *cli, struct fc_client *client);

/* Waits until the node has all that a peer has. Returns FC_E_AGAIN, and prints nothing, if it does
 * not. */
enum fc_err fc_confirm_sync(struct fc_cli *cli, struct fc_client *client);

#endif
