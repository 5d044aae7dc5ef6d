/* The governors' rule that allows or forbids restricted offers.
 *
 * The rules consist of named sections, and this section's data is either "allow" or "forbid". The
 * ledger holds a hash that identifies the data, so a node can tell which of the two is in force
 * without fetching anything.
 *
 * The rule limits what a node signs or prepares for signing. It never makes a node refuse another
 * node's delta. */
#ifndef FC_NODE_CONTROL_RESTRICTED_RESTRICTED_RULE_H
#define FC_NODE_CONTROL_RESTRICTED_RESTRICTED_RULE_H

#include "store/util/err.h"

#define FC_RESTRICTED_SECTION "restricted"

/* The section's data. */
static inline const char *fc_restricted_rule_data(bool forbids)
{
    return forbids ? "forbid\n" : "allow\n";
}

struct fc_group_context;

/* Returns FC_E_DENIED, with a message in `context`, if the rules in force forbid restricted offers.
 * May also return FC_E_NOMEM. */
enum fc_err fc_restricted_check_allowed(const struct fc_group_context *context);

#endif
