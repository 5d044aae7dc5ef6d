/* Details of a decision that its record does not have, and that differ from node to node. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_DECISION_DETAILS_H
#define FC_NODE_CONTROL_OVERSIGHT_DECISION_DETAILS_H

#include "store/core/ledger/imposed.h"
#include "store/derived/changelog/received.h"

struct fc_decision_details {
    struct fc_received received;
    /* The key of the entry that a takedown names, as anyone can list it: of a restricted offer, its
     * label. Empty if the node has no such entry, or a freeze hides it. */
    struct fc_span key;
    enum fc_imposed imposed; /* what a certificate imposes, or once did here */
};
/* `replica` must be the public one, not a private view. `hold` backs the key. Store errors. */
FC_MUST_USE enum fc_err fc_decision_details_read(struct fc_replica *replica,
                                                 const struct fc_held *held, struct fc_buf *hold,
                                                 struct fc_decision_details *out);

#endif
