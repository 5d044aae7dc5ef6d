/* The output of `review --json`: all that a governor must know of each item. The review page is
 * drawn from it. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_JSON_H
#define FC_NODE_CMD_REVIEW_REVIEW_JSON_H

#include "node/cmd/review/quorum/review.h"

/* `file` has the records that need more signatures; NULL: none was written. */
enum fc_exit fc_review_print_json(struct fc_cli *cli, const struct fc_review *review,
                                  const struct fc_ledger *ledger, const char *file);

#endif
