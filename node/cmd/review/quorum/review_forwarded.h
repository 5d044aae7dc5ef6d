/* The parts of `review` that deal with work forwarded from other nodes. */
#ifndef FC_NODE_CMD_REVIEW_QUORUM_REVIEW_FORWARDED_H
#define FC_NODE_CMD_REVIEW_QUORUM_REVIEW_FORWARDED_H

#include "node/cmd/review/quorum/review_queue.h"

/* Adds the charter drafts received over HTTP, merging their copies. */
enum fc_exit fc_review_drafts(struct fc_cli *cli, const struct fc_ledger *ledger,
                              struct fc_review *review);
/* Governors who were out of touch may each have signed a certificate that differs only in when it
 * starts. Keeps the one with the most signatures, then the lowest hash, so that all governors
 * continue with the same. Call after fc_review_count. */
void fc_review_keep_one_certificate(struct fc_review *review);

#endif
