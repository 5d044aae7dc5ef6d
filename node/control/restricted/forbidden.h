/* The section of the governors' rules that forbids restricted offers. Its two values are told apart
 * by their manifests' hashes, so the ledger alone decides. It binds what a node signs or prepares,
 * and never makes it refuse another's delta. */
#ifndef FC_NODE_CONTROL_RESTRICTED_FORBIDDEN_H
#define FC_NODE_CONTROL_RESTRICTED_FORBIDDEN_H

#include "node/control/restricted/context.h"

#define FC_RESTRICTED_SECTION "restricted"

/* The section's data. */
static inline const char *fc_restricted_rule_data(bool forbids)
{
    return forbids ? "forbid\n" : "allow\n";
}
/* FC_E_DENIED, with a text in `context`, if the rules in force forbid them. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_restricted_check_allowed(const struct fc_group_context *context);

#endif
