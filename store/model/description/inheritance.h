/* A size of a machine is an entry of its own, which names its service with schema:isVariantOf. It
 * inherits that service's statements, one level deep, apart from those that make it another thing
 * to buy: its names, its prices and its flavours. */
#ifndef FC_STORE_MODEL_DESCRIPTION_INHERITANCE_H
#define FC_STORE_MODEL_DESCRIPTION_INHERITANCE_H

#include "store/model/description/document.h"

/* Appends what the service passes on, as fc_graft_pack does. Returns FC_E_MISSING unless all that
 * decides a filter stands in the document's main subject or its credential; or FC_E_NOMEM. */
enum fc_err fc_inheritance_pack(const struct fc_document *service, struct fc_buf *out);

/* Sets the members of a size's link that the service's content decides. They point into `service`
 * and `packed`. Fails as fc_inheritance_pack does. */
enum fc_err fc_inheritance_link(const struct fc_document *service, struct fc_buf *packed,
                                struct fc_linked_entry *out);

/* An fc_graft_filter for the properties whose values add to a size's own. The others are inherited
 * only by a size that lacks them. */
bool fc_inheritance_adds_up(const struct fc_stmt_name *property);

#endif
