/* The part of `status` on sources that a restore has paused. */
#ifndef FC_NODE_CMD_NODE_STATUS_SOURCES_H
#define FC_NODE_CMD_NODE_STATUS_SOURCES_H

#include "node/state/home/home.h"
#include "store/util/json/json.h"

/* Adds the member "paused_sources" to an open object; without `json`, prints a line for each. */
void fc_status_sources_report(const struct fc_home *home, struct fc_json *json);

#endif
