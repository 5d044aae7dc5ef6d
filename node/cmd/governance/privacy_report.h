/* Reports whether nodes require a sign-in for reading, in which case they are "private". The
 * governors' "privacy rule" asks every node to be private. Each node's configuration says whether
 * it follows the rule, is always private, or is never private.
 *
 * `fedcat status` reports on this node, and governors get a report on all nodes. */
#ifndef FC_NODE_CMD_GOVERNANCE_PRIVACY_REPORT_H
#define FC_NODE_CMD_GOVERNANCE_PRIVACY_REPORT_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"
#include "store/core/rules/privacy.h"

/* Prints the privacy state in which the node last ran, or nothing for an ordinary public node. */
void fc_status_privacy_print(const struct fc_home *home);

/* Adds the member "privacy" to the open JSON object. */
void fc_status_privacy_json(struct fc_json *json, const struct fc_home *home);

/* Prints one line: key, operator, release and what the node does about the rule. */
void fc_privacy_node_print(const struct fc_ledger *ledger, const struct fc_node *node, FILE *out);
/* The end of that line alone: the release, in a column of 10, and whether it follows the rule. */
void fc_privacy_release_print(const struct fc_node *node, FILE *out);

/* Lists the nodes that may stay public under the rule, if there are any. */
void fc_privacy_warn_of_nodes(const struct fc_cli *cli, const struct fc_ledger *ledger);

#endif
