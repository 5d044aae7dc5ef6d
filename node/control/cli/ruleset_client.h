/* Fetches rule sets from the node and compiles them in this process. */
#ifndef FC_NODE_CONTROL_CLI_RULESET_CLIENT_H
#define FC_NODE_CONTROL_CLI_RULESET_CLIENT_H

#include "node/control/cli/client.h"
#include "store/derived/rules/ruleset.h"

/* The rule set with this hash, or with NULL the one in force. Errors as for fc_ruleset_in_force,
 * and those of the call; all of them set the fault. A node of an earlier release has none. */
FC_MUST_USE enum fc_err fc_client_ruleset(struct fc_client *client, const struct fc_hash *hash,
                                          struct fc_ruleset **out, struct fc_ruleset_fault *fault);

#endif
