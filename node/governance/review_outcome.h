/* Review outcome: saves, submits or sends records after a governor's review. All these functions
 * print their errors. */
#ifndef FC_NODE_GOVERNANCE_REVIEW_OUTCOME_H
#define FC_NODE_GOVERNANCE_REVIEW_OUTCOME_H

#include "node/governance/review_queue.h"

/* Writes the partly signed records to one file, and the fully signed ones too if `also_complete`.
 * Sets `*kept` to their number, and writes no file if there are none. Pass `backup_ledger` if the
 * review does not include the file's present records: fc_output_keep then saves those that would be
 * lost. */
enum fc_exit fc_outcome_save(struct fc_cli *cli, const char *path, bool also_complete,
                             const struct fc_ledger *backup_ledger, const struct fc_review *review,
                             size_t *kept);

/* Submits the fully signed records to this node, and adds their number to `*count`. */
enum fc_exit fc_outcome_submit(struct fc_cli *cli, const struct fc_review *review, size_t *count);

/* Removes the handled items from applications/. */
void fc_outcome_drop(const struct fc_cli *cli, const struct fc_review *review);

/* Sends the signed records to the nodes at `urls`, which are separated by commas: partly signed
 * ones for their governors to review, and finished ones to be broadcast. A failure does not stop
 * the rest; the first is returned. Unless this node has accepted them (`submitted`), even finished
 * charters are sent for review, which checks what they would undo. */
enum fc_exit fc_outcome_send(struct fc_cli *cli, const char *urls, bool submitted,
                             const struct fc_review *review);

/* Reports that `count` finished records were submitted to this node. If peers did not accept the
 * node according to `ledger`, it cannot broadcast them: they are then also written to a file, which
 * is named. */
enum fc_exit fc_outcome_report(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_review *review, size_t count);

#endif
