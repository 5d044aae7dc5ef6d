/* The labels that a request's change would end, for the routes that write and preview. */
#ifndef FC_NODE_HTTP_V1_LABEL_LOSSES_H
#define FC_NODE_HTTP_V1_LABEL_LOSSES_H

#include "node/control/render/label_text.h"
#include "node/http/server/http.h"

/* Adds them to `losses`. It never answers the call: if the store cannot be read, there are none. */
void fc_api_find_label_losses(struct fc_http_call *call, const struct fc_hash *participant,
                              struct fc_planned_change change, struct fc_label_losses *losses);
/* The same, written as a member of an open object if there are any. */
void fc_api_label_losses_json(struct fc_http_call *call, const struct fc_hash *participant,
                              struct fc_planned_change change, struct fc_json *json,
                              const char *name);

#endif
