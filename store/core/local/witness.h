/* A node as a witness: it confirms that it holds a head (store/core/proof/receipt.h). */
#ifndef FC_STORE_CORE_LOCAL_WITNESS_H
#define FC_STORE_CORE_LOCAL_WITNESS_H

#include "store/core/replica/replica.h"

struct fc_witness_request {
    struct fc_hash participant, head;
    const struct fc_sign_key *key; /* the feed key of the node's operator */
    uint64_t now_ms;
};

/* Signs a receipt for the requested head, and appends it in the encoding of an item of a proof's
 * list of checkpoints. The receipt is dated to the start of the current minute, but not before the
 * head arrived. All requests for one head within a minute therefore get the same receipt.
 *
 * Returns the store's errors, or one of these:
 * - FC_E_NO_KEY: the key is not the current one of a member in good standing.
 * - FC_E_ARG: the feed is the witness's own.
 * - FC_E_MISSING: this node has no head of the feed.
 * - FC_E_STALE: this node has a different head.
 * - FC_E_REVOKED, FC_E_CONTESTED or FC_E_DISPUTED: the feed is in that state.
 * - FC_E_UNKNOWN: this node lacks records that the receipt needs. */
enum fc_err fc_witness_sign(struct fc_replica *replica, const struct fc_witness_request *request,
                            struct fc_buf *out);

#endif
