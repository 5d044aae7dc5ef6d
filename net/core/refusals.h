/* Members that refuse this node as a non-member. A revoked node is cut off before the revocation
 * reaches it, so this is usually its only sign of it. Used for reports only. */
#ifndef FC_NET_CORE_REFUSALS_H
#define FC_NET_CORE_REFUSALS_H

#include "net/core/core.h"

/* Ignores a key that is no member's node. */
void fc_refusals_add(struct fc_core *core, const struct fc_key *key);

#endif
