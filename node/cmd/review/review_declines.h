/* Declining in `review`, and showing who has declined (node/state/pending/declines.h). */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_DECLINES_H
#define FC_NODE_CMD_REVIEW_REVIEW_DECLINES_H

#include "node/cmd/review/quorum/own_keys.h"
#include "node/cmd/review/quorum/review.h"

/* Declines the chosen items with these keys, and leaves none chosen. Prints any error. */
enum fc_exit fc_review_decline(struct fc_cli *cli, const struct fc_own_keys *own,
                               const struct fc_ledger *ledger, const char *reason,
                               struct fc_review *review);
/* Sets `declined_here`. */
void fc_review_find_declined(const struct fc_cli *cli, const struct fc_own_keys *own,
                             const struct fc_ledger *ledger, struct fc_review *review);
/* Deselects those items. */
void fc_review_skip_declined(const struct fc_cli *cli, struct fc_review *review);
void fc_review_declines_print(const struct fc_cli *cli, const struct fc_ledger *ledger,
                              const struct fc_review_item *item);
void fc_review_declines_json(const struct fc_cli *cli, const struct fc_ledger *ledger,
                             const struct fc_review_item *item, struct fc_json *json);

#endif
