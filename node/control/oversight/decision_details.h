/* Details of a decision that its record does not have, and that differ from node to node. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_DECISION_DETAILS_H
#define FC_NODE_CONTROL_OVERSIGHT_DECISION_DETAILS_H

#include "store/core/ledger/imposed.h"
#include "store/derived/changelog/received.h"

struct fc_decision_details {
    struct fc_received received; /* when this node received the record */
    /* The public key string of the entry that a takedown names; for a restricted offer, that is its
     * opaque label. Empty if the node has no such entry, or a freeze hides it. */
    struct fc_span key;
    /* which keys a certificate forces on its participant, or once did on this node */
    enum fc_imposed imposed;
};

/* Reads the details of the record `held`. `replica` must be the public one, not a private view.
 * `out->key` points into `key_buf`. Returns the store's errors. */
FC_MUST_USE enum fc_err fc_decision_details_read(struct fc_replica *replica,
                                                 const struct fc_held *held, struct fc_buf *key_buf,
                                                 struct fc_decision_details *out);

#endif
