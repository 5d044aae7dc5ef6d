/* Proposes new data for a section of the rules: writes the rule that governors sign, and gives the
 * data to the node. node/cmd/governance/cmd_rules.c explains the terms. */
#ifndef FC_NODE_CMD_REVIEW_SECTION_RULE_H
#define FC_NODE_CMD_REVIEW_SECTION_RULE_H

#include "node/control/cli/client.h"
#include "store/core/ledger/ledger.h"

struct fc_section_proposal {
    const char *name;
    struct fc_span reason;
    struct fc_span data;
};

/* Appends the unsigned rule, which supersedes those that `ledger` holds. Prints its errors. */
enum fc_exit fc_section_rule_write(struct fc_cli *cli, const struct fc_ledger *ledger,
                                   const struct fc_section_proposal *proposal, struct fc_buf *out);

/* Stores the data on this node alone, so that the proposal can be shown there. Returns the client's
 * errors. */
enum fc_err fc_section_rule_keep_data(struct fc_client *client, struct fc_span data);

/* Also publishes the data in the operator's feed, where the other governors' nodes find it. Prints
 * its errors. */
enum fc_exit fc_section_rule_publish_data(struct fc_cli *cli, struct fc_client *client,
                                          struct fc_span data);

#endif
