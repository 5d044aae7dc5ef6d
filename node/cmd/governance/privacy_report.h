/* Reports on privacy: of this node for `status`, and of all nodes for governors. The governors'
 * "privacy rule" asks every node to require a sign-in for reading. A node's own setting is to
 * follow the rule, or to be always or never private. */
#ifndef FC_NODE_CMD_GOVERNANCE_PRIVACY_REPORT_H
#define FC_NODE_CMD_GOVERNANCE_PRIVACY_REPORT_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"
#include "store/core/rules/privacy.h"

/* Prints the privacy state in which the node last ran, or nothing for an ordinary public node. */
void fc_status_privacy_print(const struct fc_home *home);

/* Writes the member "privacy". */
void fc_status_privacy_json(struct fc_json *json, const struct fc_home *home);

/* Returns what this node has saved about the privacy rule, which the ledger may have lost. */
struct fc_privacy_memory fc_privacy_memory_of_home(const struct fc_home *home,
                                                   const struct fc_ledger *ledger);

/* Returns the privacy rule in force, from the ledger and the node's saved state. */
struct fc_privacy_rule fc_privacy_rule_of_home(const struct fc_home *home,
                                               const struct fc_ledger *ledger);

/* Prints one line: key, operator, release and what the node does about the rule. */
void fc_privacy_node_print(const struct fc_ledger *ledger, const struct fc_node *node, FILE *out);

/* Lists the nodes that may stay public under the rule, if there are any. */
void fc_privacy_warn_of_nodes(const struct fc_cli *cli, const struct fc_ledger *ledger);

#endif
