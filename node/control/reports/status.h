/* A node's status, for `fedcat status`, /v1/status, the metrics and the conditions. */
#ifndef FC_NODE_CONTROL_REPORTS_STATUS_H
#define FC_NODE_CONTROL_REPORTS_STATUS_H

#include "node/control/rpc/node_status.h"
#include "node/control/rpc/status_snapshot.h"

/* Returns the store's errors. */
enum fc_err fc_node_status_read(const struct fc_service *service,
                                const struct fc_snapshot *snapshot, uint64_t now_ms,
                                struct fc_node_status *out);

/* Adds the status to an open object. */
void fc_node_status_json(struct fc_json *json, const struct fc_node_status *status);

/* Adds FC_ANSWER_DETAILS, which is not for the API. */
void fc_node_status_details_json(struct fc_json *json, const struct fc_node_status *status);

/* The answer to "in sync?": "in sync", "catching up", "no peers", "not a member", "not running". */
const char *fc_node_sync(const struct fc_node_status *status);
/* The same, but "behind: no room" where that is the reason. The JSON member "sync" has a closed
 * list of values, so this is for people and for the header Fedcat-Sync. */
const char *fc_node_sync_in_full(const struct fc_node_status *status);
/* Whether the node takes itself for a member, but at least half of the members it reaches do not.
 */
bool fc_node_is_refused(const struct fc_node_status *status);
/* Why the node should not get requests, in a few words; NULL if it is ready. A node that loses its
 * peers stays ready, but one that has not been in sync since it started is not. */
const char *fc_node_why_unready(const struct fc_node_status *status);
bool fc_node_is_ready(const struct fc_node_status *status);

#endif
