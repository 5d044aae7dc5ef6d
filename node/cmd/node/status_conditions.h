/* The part of `fedcat status` that shows the time of the last backup, and the conditions that the
 * operator must act on. */
#ifndef FC_NODE_CMD_NODE_STATUS_CONDITIONS_H
#define FC_NODE_CMD_NODE_STATUS_CONDITIONS_H

#include "node/control/cli/client.h"

/* The node's conditions as a JSON array, which the caller frees; NULL if it reports none. */
struct fc_json_value *fc_status_conditions_fetch(struct fc_client *client);

void fc_status_conditions_print(const struct fc_cli *cli, struct fc_client *client);

/* Adds the members "last_backup" and "conditions" to an open object. The latter is null if the
 * node cannot report them. */
void fc_status_conditions_json(const struct fc_cli *cli, struct fc_client *client,
                               struct fc_json *json);

#endif
