/* Readmissions in `review`: a certificate that lifts a revocation needs an explicit choice. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_READMISSION_H
#define FC_NODE_CMD_REVIEW_REVIEW_READMISSION_H

#include "node/cmd/review/quorum/review.h"

/* Marks the certificates that lift a revocation, be it in force or in this review. */
void fc_review_find_readmissions(struct fc_review *review, const struct fc_ledger *ledger);
/* Deselects them after "all" was chosen, and says how to sign each. */
void fc_review_skip_readmissions(const struct fc_cli *cli, struct fc_review *review);

#endif
