/* The participant that a report or an export is about. */
#ifndef FC_NODE_CONTROL_CLI_DEFAULT_PARTICIPANT_H
#define FC_NODE_CONTROL_CLI_DEFAULT_PARTICIPANT_H

#include "node/control/cli/client.h"

/* Looks up a participant like fc_client_find_participant, but defaults to the node's operator if
 * `name` is NULL. Prints any error. `argument` is how the message refers to the name, such as
 * "--participant". */
enum fc_exit fc_client_participant_or_operator(struct fc_cli *cli, struct fc_client *client,
                                               const char *name, const char *argument,
                                               struct fc_hash *id);

#endif
