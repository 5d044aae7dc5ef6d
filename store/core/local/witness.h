/* A node as a witness: it confirms that it holds a head (store/core/proof/receipt.h). */
#ifndef FC_STORE_CORE_LOCAL_WITNESS_H
#define FC_STORE_CORE_LOCAL_WITNESS_H

#include "store/core/replica/replica.h"

struct fc_witness_request {
    struct fc_hash participant, head;
    const struct fc_sign_key *key; /* the feed key of the node's operator */
    uint64_t now_ms;
};

/* Appends a receipt, as an item of a proof's list of checkpoints. It is dated to the start of the
 * minute, but not before the head arrived, so one head has one receipt a minute.
 *   FC_E_NO_KEY      the key is not the current one of a member in good standing
 *   FC_E_ARG         the feed is the witness's own
 *   FC_E_MISSING     no head of the feed is held
 *   FC_E_STALE       another head is held
 *   FC_E_REVOKED, FC_E_CONTESTED, FC_E_DISPUTED: of the feed
 *   FC_E_UNKNOWN     records that the receipt needs are not held
 * Errors of the store. */
FC_MUST_USE enum fc_err fc_witness_sign(struct fc_replica *replica,
                                        const struct fc_witness_request *request,
                                        struct fc_buf *out);

#endif
