/* Warnings in `review`: possible duplicates, and a records file that is behind the items. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_WARNINGS_H
#define FC_NODE_CMD_REVIEW_REVIEW_WARNINGS_H

#include "node/cmd/review/quorum/review.h"

/* Fills in each item's `duplicates`. `records` is the file that `ledger` is from, or NULL. */
enum fc_exit fc_review_find_duplicates(struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *records, struct fc_review *review);
void fc_review_duplicates_print(const struct fc_review_item *item);
void fc_review_duplicates_json(struct fc_json *json, const struct fc_review_item *item);
/* Deselects the possible duplicates after "all" was chosen, and says how to sign each. */
void fc_review_skip_duplicates(const struct fc_cli *cli, struct fc_review *review);

#endif
