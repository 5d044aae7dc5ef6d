/* The participant that a report or an export is about. */
#ifndef FC_NODE_CONTROL_CLI_DEFAULT_PARTICIPANT_H
#define FC_NODE_CONTROL_CLI_DEFAULT_PARTICIPANT_H

#include "node/control/cli/client.h"

/* As fc_client_find_participant; without a name, the node's operator. Prints what is wrong.
 * `argument` is how that message refers to the name, such as "--participant". */
enum fc_exit fc_client_participant_or_operator(struct fc_cli *cli, struct fc_client *client,
                                               const char *name, const char *argument,
                                               struct fc_hash *id);

#endif
