/* The part of `fedcat status` that lists the sources that were paused after a restore, because
 * their settings from the backup may be out of date. */
#ifndef FC_NODE_CMD_NODE_STATUS_SOURCES_H
#define FC_NODE_CMD_NODE_STATUS_SOURCES_H

#include "node/state/home/home.h"
#include "store/util/json/json.h"

/* Adds the member "paused_sources" to an open object; without `json`, prints a line for each. */
void fc_status_sources_report(const struct fc_home *home, struct fc_json *json);

#endif
