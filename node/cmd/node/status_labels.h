/* The part of `fedcat status` about labels and register rows that need renewal. */
#ifndef FC_NODE_CMD_NODE_STATUS_LABELS_H
#define FC_NODE_CMD_NODE_STATUS_LABELS_H

#include "node/control/cli/client.h"

/* Prints it or, with `json`, adds to that open object. A node of an earlier release has none. */
void fc_status_labels_report(struct fc_client *client, struct fc_json *json);

#endif
