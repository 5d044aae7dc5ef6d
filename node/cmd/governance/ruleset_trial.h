/* `fedcat rules try`: judges the whole catalogue under a draft. */
#ifndef FC_NODE_CMD_GOVERNANCE_RULESET_TRIAL_H
#define FC_NODE_CMD_GOVERNANCE_RULESET_TRIAL_H

#include "node/cmd/governance/ruleset_draft.h"

/* Prints the change, the verdicts by participant and the most frequent violations. */
enum fc_exit fc_ruleset_try(struct fc_cli *cli, struct fc_client *client,
                            const struct fc_ruleset_draft *draft);

#endif
