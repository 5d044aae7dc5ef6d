/* Proposals that another has overtaken.
 *
 * A proposal holds a whole section of the rules. Once another for that section is in force, signing
 * it would achieve nothing, or undo the other. `review` therefore offers a new, unsigned rule in
 * its place: the same change on top of the rules in force. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_OVERTAKEN_H
#define FC_NODE_CMD_REVIEW_REVIEW_OVERTAKEN_H

#include "node/governance/review/review_queue.h"

/* Redrafts the review's overtaken proposals, and adds those that were fully signed but lost a tie
 * with the rule in force. One that cannot be redrafted is removed with a warning; without a node,
 * none can. */
enum fc_exit fc_review_redraft_overtaken(struct fc_cli *cli, const struct fc_ledger *ledger,
                                         bool on_node, struct fc_review *review);

/* Says that the item replaces an overtaken proposal; prints nothing for other items. */
void fc_review_overtaken_print(const struct fc_review_item *item);

/* Deselects the redrafted items after "all" was chosen, because the governors may have decided
 * against them on purpose. */
void fc_review_skip_overtaken(const struct fc_cli *cli, struct fc_review *review);

/* Deselects all but the first of the chosen proposals for each section, which would otherwise come
 * into force together. */
void fc_review_skip_competing(const struct fc_cli *cli, struct fc_review *review);

/* Publishes the data of the redrafted items that were just signed. Prints its errors. */
enum fc_exit fc_review_publish_redrafts(struct fc_cli *cli, const struct fc_review *review);

#endif
