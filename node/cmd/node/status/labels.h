/* The part of `fedcat status` about labels and register rows that need renewal. */
#ifndef FC_NODE_CMD_NODE_STATUS_LABELS_H
#define FC_NODE_CMD_NODE_STATUS_LABELS_H

#include "node/control/cli/client.h"

/* Adds the alerts to the open object `json`, or prints them if that is NULL. */
void fc_status_labels_report(struct fc_client *client, struct fc_json *json);

#endif
