/* Reports "key gaps" to the operator: keys that are missing or unsaved, and groups that await
 * confirmation. Each function queries the node, and reports nothing if that fails. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_MISSING_KEYS_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_MISSING_KEYS_H

#include "node/control/cli/client.h"
#include "node/control/rpc/key_gaps.h"

/* Prints the gaps for `fedcat status`. */
void fc_gap_report_status(struct fc_client *client);

/* Prints a warning on standard error for each gap whose kind lies between `first` and `last`,
 * inclusive, in the order of enum fc_key_gap. */
void fc_gap_report_warn(const struct fc_cli *cli, struct fc_client *client, enum fc_key_gap first,
                        enum fc_key_gap last);

/* Appends the id of each participant that has this gap. */
void fc_gap_report_ids(struct fc_client *client, enum fc_key_gap gap, struct fc_buf *ids);

#endif
