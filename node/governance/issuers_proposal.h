/* Shows a governor what a proposed list of issuers changes, and refuses one that cannot be read. */
#ifndef FC_NODE_GOVERNANCE_ISSUERS_PROPOSAL_H
#define FC_NODE_GOVERNANCE_ISSUERS_PROPOSAL_H

#include "node/control/cli/issuers_client.h"

/* Whether the takedown is a rule that names a list of issuers. Its hash is the commitment. */
bool fc_proposal_is_issuers(const struct fc_takedown *takedown);

/* These compare the list that has this hash with the one in force. `client` is NULL for a governor
 * without a node. */
void fc_issuers_proposal_print(struct fc_cli *cli, struct fc_client *client,
                               const struct fc_hash *hash, FILE *out);
/* Writes the member "issuers". */
void fc_issuers_proposal_json(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_hash *hash, struct fc_json *json);
/* Prints why it must not be signed. Without a node it only warns. */
bool fc_issuers_proposal_may_sign(const struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *hash);

#endif
