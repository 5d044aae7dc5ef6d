/* Pending governance work in `status`. */
#ifndef FC_NODE_CMD_NODE_STATUS_PENDING_H
#define FC_NODE_CMD_NODE_STATUS_PENDING_H

#include "node/state/home/home.h"
#include "store/util/json/json.h"

/* Prints nothing if there is neither work nor a destination. */
void fc_status_pending_print(const struct fc_home *home, bool running, uint64_t now_ms);
/* Adds the member "pending" to an open object. */
void fc_status_pending_json(struct fc_json *json, const struct fc_home *home);

#endif
