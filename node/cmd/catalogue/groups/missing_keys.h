/* Tells the operator which keys are missing or unsaved, and whose groups await confirmation. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_MISSING_KEYS_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_MISSING_KEYS_H

#include "node/control/cli/client.h"
#include "node/control/rpc/key_gaps.h"

/* All make a call, and report nothing if the daemon is too old to know. */
/* The lines of `status`, or its member `key_gaps` if there is a `json`. */
void fc_gap_report_status(struct fc_client *client, struct fc_json *json);
/* Warns of the gaps from `first` to `last`. */
void fc_gap_report_warn(const struct fc_cli *cli, struct fc_client *client, enum fc_key_gap first,
                        enum fc_key_gap last);
/* Appends the id of each participant that has this gap. */
void fc_gap_report_ids(struct fc_client *client, enum fc_key_gap gap, struct fc_buf *ids);

#endif
