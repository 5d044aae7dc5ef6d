/* Names the operators whose time differs from this node's, for `clock`, `status` and `repair`. */
#ifndef FC_NODE_CMD_NODE_CLOCK_DISSENTERS_H
#define FC_NODE_CMD_NODE_CLOCK_DISSENTERS_H

#include "node/control/cli/client.h"

/* Prints a line for each, or with `json` adds the array `member` to an open object. */
void fc_clock_dissenters_report(struct fc_client *client, struct fc_json *json, const char *member);

#endif
