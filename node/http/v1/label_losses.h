/* Finds the labels (attestations by trusted issuers) that a planned change to an entry would end,
 * so that the routes that write and preview entries can warn about them. */
#ifndef FC_NODE_HTTP_V1_LABEL_LOSSES_H
#define FC_NODE_HTTP_V1_LABEL_LOSSES_H

#include "node/control/render/label_text.h"
#include "node/http/server/http.h"

/* Adds the labels that `change` would end to `losses`, which the caller finishes. It never sends a
 * response: if the store cannot be read, it finds none. */
void fc_api_find_label_losses(struct fc_http_call *call, const struct fc_hash *participant,
                              struct fc_planned_change change, struct fc_label_losses *losses);

/* Finds the same labels and, if there are any, writes them as the member `name` of an open
 * object. */
void fc_api_label_losses_json(struct fc_http_call *call, const struct fc_hash *participant,
                              struct fc_planned_change change, struct fc_json *json,
                              const char *name);

#endif
