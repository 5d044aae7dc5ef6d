/* Next charters in a governor's review. A refused one leaves the review, so that the other items
 * are still signed; `*refused` is then set. */
#ifndef FC_NODE_CMD_REVIEW_REVIEW_CHARTERS_H
#define FC_NODE_CMD_REVIEW_REVIEW_CHARTERS_H

#include "node/cmd/review/quorum/review.h"
#include "node/cmd/review/quorum/rotation_guard.h"

/* Removes the drafts that are rivals, or that omit decisions in force or complete in this review.
 * It is a refusal only if the governor named the draft's file, chose it, or is `signing` all items.
 * Other drafts leave silently if they have been replaced. */
enum fc_exit fc_review_check_charters(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                      bool signing, struct fc_review *review, bool *refused);
/* Signs the chosen charters. Call it after the other items were signed. */
enum fc_exit fc_review_sign_charters(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                     const struct fc_signing *signing, struct fc_review *review,
                                     bool *refused);
/* Warns if a charter was completed in this home and has not been submitted. */
void fc_review_warn_unsubmitted(struct fc_cli *cli, const struct fc_ledger *ledger);

#endif
