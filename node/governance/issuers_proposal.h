/* Shows a governor what a proposed list of issuers changes, and refuses one that cannot be read. */
#ifndef FC_NODE_GOVERNANCE_ISSUERS_PROPOSAL_H
#define FC_NODE_GOVERNANCE_ISSUERS_PROPOSAL_H

#include "node/control/cli/rules/issuers_client.h"

/* A new list of trusted issuers is proposed in a special takedown record, called a rule
 * (store/core/record/rule.h). Returns whether `takedown` is such a proposal. If so, its
 * `commitment` is the list's hash. */
bool fc_proposal_is_issuers(const struct fc_takedown *takedown);

/* Prints how the list with this hash differs from the one in force. Here and below, `client` is
 * NULL for a governor without a node. */
void fc_issuers_proposal_print(struct fc_cli *cli, struct fc_client *client,
                               const struct fc_hash *hash, FILE *out);

/* Adds the same comparison to an open object, as "issuers". */
void fc_issuers_proposal_json(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_hash *hash, struct fc_json *json);

/* Whether the list can be read, and so may be signed; prints why not. Without a node it warns and
 * returns true. */
bool fc_issuers_proposal_may_sign(const struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *hash);

#endif
