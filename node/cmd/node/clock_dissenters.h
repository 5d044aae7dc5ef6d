/* Names the operators whose time differs from this node's, for `clock`, `status` and `repair`. */
#ifndef FC_NODE_CMD_NODE_CLOCK_DISSENTERS_H
#define FC_NODE_CMD_NODE_CLOCK_DISSENTERS_H

#include "store/util/json/json.h"

/* Prints a line for each in an answer to SIGNING, which may be NULL. */
void fc_clock_dissenters_print(const struct fc_json_value *signing);

#endif
