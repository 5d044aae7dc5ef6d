/* The output of `group`, and the lines of `status` about groups. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_GROUP_REPORT_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_GROUP_REPORT_H

#include "node/control/cli/client.h"

/* Prints a group's members and whether each can read; `with_offers`: its offers too. */
FC_MUST_USE enum fc_exit fc_group_report_show(struct fc_cli *cli, struct fc_client *client,
                                              const struct fc_hash *provider, const char *name,
                                              bool with_offers);
/* Prints one line for each group, the built-in one first. */
FC_MUST_USE enum fc_exit fc_group_report_list(struct fc_cli *cli, struct fc_client *client,
                                              const struct fc_hash *provider);
/* Prints the members of each group but the built-in one, unless the output is JSON. Prints no
 * error. FC_E_DENIED: the reading key is not here. */
FC_MUST_USE enum fc_err fc_group_report_members(struct fc_cli *cli, struct fc_client *client,
                                                const struct fc_hash *provider);
/* Reports the providers whose groups this node cannot keep up to date: into `json`, or as text if
 * that is NULL. Makes a call. */
void fc_group_report_status(struct fc_client *client, struct fc_json *json);

#endif
