/* Prints the items of a review, as text or JSON. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_OUTPUT_H
#define FC_NODE_CMD_REVIEW_REVIEW_OUTPUT_H

#include "node/governance/review/review_queue.h"

/* Prints the numbered list of items. */
void fc_review_print(const struct fc_cli *cli, const struct fc_review *review,
                     const struct fc_ledger *ledger);

/* Prints all that a governor must know of each item; the review page is drawn from this. `file`
 * holds the records that need more signatures, and is NULL if none was written. */
enum fc_exit fc_review_print_json(struct fc_cli *cli, const struct fc_review *review,
                                  const struct fc_ledger *ledger, const char *file);

#endif
