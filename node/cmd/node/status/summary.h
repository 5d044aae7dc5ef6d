/* The first lines of `fedcat status`: synchronisation, membership, the catalogue and the store. */
#ifndef FC_NODE_CMD_NODE_STATUS_SUMMARY_H
#define FC_NODE_CMD_NODE_STATUS_SUMMARY_H

#include "node/control/cli/client.h"

/* `answer` is that to STATUS. */
void fc_status_summary_print(struct fc_cli *cli, struct fc_client *client,
                             const struct fc_json_value *answer);

#endif
