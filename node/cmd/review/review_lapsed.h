/* Lapsed decisions in a governor's review: complete ones that a rotation left out, and partly
 * signed ones that name an earlier charter. Each is offered as a new record under the charter in
 * force. The partly signed ones are kept in HOME/lapsed.fcr until they are signed or dismissed. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_LAPSED_H
#define FC_NODE_CMD_REVIEW_REVIEW_LAPSED_H

#include "node/cmd/review/quorum/review.h"

/* Call it when all other items are in the review. It holds back applications and renewals of the
 * participants concerned, because a newer certificate would end a lapsed revocation. */
enum fc_exit fc_review_lapsed(struct fc_cli *cli, const struct fc_ledger *ledger, bool on_node,
                              struct fc_review *review);
/* Prints who had signed a lapsed item and whether to trust it; nothing for other items. */
void fc_review_lapsed_print(const struct fc_review_item *item, const struct fc_ledger *ledger);
/* Dismisses lapsed items in this home and removes them from the review. Each of `ids` is an id
 * prefix, or "unverified" for all the items that no current governor has signed. */
enum fc_exit fc_review_dismiss(struct fc_cli *cli, const char *const *ids, uint32_t count,
                               struct fc_review *review);

#endif
