/* The output of `fedcat group`, and the lines of `fedcat status` about groups. A `provider` is the
 * participant that owns the groups. Each has a built-in group, "members", which contains all
 * members of the federation. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_GROUP_REPORT_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_GROUP_REPORT_H

#include "node/control/cli/client.h"

/* Prints a group's members and whether each can read, and optionally its offers. */
[[nodiscard]] enum fc_exit fc_group_report_show(struct fc_cli *cli, struct fc_client *client,
                                                const struct fc_hash *provider, const char *name,
                                                bool with_offers);

/* Prints one line for each group, the built-in one first. */
[[nodiscard]] enum fc_exit fc_group_report_list(struct fc_cli *cli, struct fc_client *client,
                                                const struct fc_hash *provider);

/* Prints the members of each group but the built-in one, unless the output is JSON. The caller
 * reports errors; FC_E_DENIED means that the reading key is not on this node. */
enum fc_err fc_group_report_members(struct fc_cli *cli, struct fc_client *client,
                                    const struct fc_hash *provider);

/* Prints the providers whose groups the node cannot keep up to date. */
void fc_group_report_status(struct fc_client *client);

#endif
