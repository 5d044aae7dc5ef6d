/* What becomes of records once a governor has looked through them. All print what fails. */
#ifndef FC_NODE_CMD_QUORUM_OUTCOME_H
#define FC_NODE_CMD_QUORUM_OUTCOME_H

#include "node/cmd/quorum/review.h"

/* Writes what somebody has signed and others have yet to into one file; where `also_complete`, what
 * nobody has yet to as well. No file is written for nothing. */
enum fc_exit fc_outcome_keep(struct fc_cli *cli, const char *path, bool also_complete,
                             const struct fc_review *review, size_t *kept);
/* Gives this node what is complete. */
enum fc_exit fc_outcome_hand_in(struct fc_cli *cli, const struct fc_review *review, size_t *count);
/* Takes out of applications/ what is answered. */
void fc_outcome_drop(const struct fc_cli *cli, const struct fc_review *review);
/* Gives the node at `url` what lacks signatures, for governors who look through what waits there;
 * where `also_complete`, what does not as well, which it passes on. Charters, which need a list
 * beside them, go by file. */
enum fc_exit fc_outcome_send(struct fc_cli *cli, const char *url, bool also_complete,
                             const struct fc_review *review);

#endif
