/* Review outcome: saves, submits or sends records after a governor's review. All these functions
 * print their errors. */
#ifndef FC_NODE_CMD_QUORUM_OUTCOME_H
#define FC_NODE_CMD_QUORUM_OUTCOME_H

#include "node/cmd/quorum/review.h"

/* Writes the partly signed records to one file, and the fully signed ones too if `also_complete`.
 * Writes no file if there are none. */
enum fc_exit fc_outcome_keep(struct fc_cli *cli, const char *path, bool also_complete,
                             const struct fc_review *review, size_t *kept);
/* Submits the fully signed records to this node. */
enum fc_exit fc_outcome_hand_in(struct fc_cli *cli, const struct fc_review *review, size_t *count);
/* Removes the handled items from applications/. */
void fc_outcome_drop(const struct fc_cli *cli, const struct fc_review *review);
/* Sends the partly signed records to the node at `url` for its governors to review, and, if
 * `also_complete`, the fully signed ones for it to broadcast. Charters are not sent: they need
 * their carry list and are passed on as files. */
enum fc_exit fc_outcome_send(struct fc_cli *cli, const char *url, bool also_complete,
                             const struct fc_review *review);

#endif
