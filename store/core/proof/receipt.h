/* Receipts: a member's signed word that its node held one head of another member's feed
 * (docs/reference/protocol.md, section 9). A receipt is a checkpoint that covers that feed alone
 * and names no real node. It travels in a proof's list of checkpoints, so every release accepts it.
 */
#ifndef FC_STORE_CORE_PROOF_RECEIPT_H
#define FC_STORE_CORE_PROOF_RECEIPT_H

#include "store/core/proof/proof.h"

enum {
    FC_RECEIPTS_MAX = FC_PROOF_CHECKPOINTS_MAX, /* in one proof */
    FC_RECEIPT_BYTES_MAX = 512 * 1024,          /* with the witness's certificates */
};

/* The placeholder node key that marks a checkpoint as a receipt. */
extern const struct fc_key fc_receipt_node_key;

/* The fields of a receipt for this head, except its witness, charter and time. */
struct fc_checkpoint fc_receipt_for(const struct fc_head *head, const struct fc_hash *head_hash);
/* Whether the checkpoint is a receipt for this head. Its signature is not checked. */
bool fc_receipt_covers(const struct fc_checkpoint *receipt, const struct fc_head *head,
                       const struct fc_hash *head_hash);

/* Appends a copy of the encoded proof, with its list of checkpoints replaced by `receipts`. Each
 * receipt is already encoded as an item of that list, as a witness sends it. Nothing is verified.
 * Can fail with FC_E_FORMAT or FC_E_NOMEM. */
enum fc_err fc_receipts_attach(struct fc_span proof, const struct fc_span *receipts, uint32_t count,
                               struct fc_buf *out);

#endif
