/* A provider's labels and register rows, for commands. The handlers are listed in service.h. */
#ifndef FC_NODE_CONTROL_REPORTS_LABELS_H
#define FC_NODE_CONTROL_REPORTS_LABELS_H

#include "node/control/rpc/service.h"

/* Appends the ids of the participants whose feed keys are on this node, unless the catalogue has no
 * labels or register rows at all. Returns the store's errors or FC_E_NOMEM. */
enum fc_err fc_service_label_holders(const struct fc_service *service, struct fc_buf *out);

/* Appends the ids of the members whose feed key is in the home. Fails only with FC_E_NOMEM. */
enum fc_err fc_service_local_members(const struct fc_service *service, struct fc_buf *out);

#endif
