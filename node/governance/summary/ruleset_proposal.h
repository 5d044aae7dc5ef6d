/* Shows a governor what a proposed rule set changes, and refuses one that does not load. */
#ifndef FC_NODE_GOVERNANCE_SUMMARY_RULESET_PROPOSAL_H
#define FC_NODE_GOVERNANCE_SUMMARY_RULESET_PROPOSAL_H

#include "node/control/cli/rules/rules_client.h"

/* A new rule set is proposed in a special takedown record (store/core/record/rule.h). Returns
 * whether `takedown` is such a proposal. If so, its `commitment` is the rule set's hash. */
bool fc_proposal_is_ruleset(const struct fc_takedown *takedown);

/* Prints the change in indented lines. `before` may be NULL. */
void fc_ruleset_proposal_print_change(const struct fc_ruleset *before,
                                      const struct fc_ruleset *after, FILE *out);

/* Prints how the rule set with this hash differs from the one in force. Here and below, `client` is
 * NULL for a governor without a node. */
void fc_ruleset_proposal_print(struct fc_client *client, const struct fc_hash *hash, FILE *out);

/* Adds the same comparison to an open object, as "ruleset". */
void fc_ruleset_proposal_json(struct fc_client *client, const struct fc_hash *hash,
                              struct fc_json *json);

/* Whether the rule set loads, and so may be signed; prints why not. Without a node it warns and
 * returns true. */
bool fc_ruleset_proposal_may_sign(const struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *hash);

#endif
