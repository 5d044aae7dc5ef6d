/* Readmissions in a review: a certificate that lifts a revocation must be chosen explicitly. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_READMISSIONS_H
#define FC_NODE_CMD_REVIEW_REVIEW_READMISSIONS_H

#include "node/governance/review/review_queue.h"

/* Marks the certificates that lift a revocation, be it in force or in this review. */
void fc_review_find_readmissions(struct fc_review *review, const struct fc_ledger *ledger);

/* Deselects the readmissions after "all" was chosen, and says how to sign each. */
void fc_review_skip_readmissions(const struct fc_cli *cli, struct fc_review *review);

#endif
