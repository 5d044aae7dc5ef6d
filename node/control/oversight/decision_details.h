/* Details of a governors' decision, such as a certificate or takedown, that are not in its record.
 * They come from the node's own store, so they can differ from node to node. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_DECISION_DETAILS_H
#define FC_NODE_CONTROL_OVERSIGHT_DECISION_DETAILS_H

#include "store/core/ledger/imposed.h"
#include "store/derived/changelog/received.h"

struct fc_issuer_changes;

struct fc_decision_details {
    struct fc_received received; /* when this node received the record */
    /* The public key string of the entry that a takedown names; for a restricted offer, that is its
     * opaque label. Empty if the node has no such entry, or a freeze hides it. */
    struct fc_span key;
    /* For a certificate, which key it gives its participant that the participant did not choose;
     * zero if none. It is also set if the certificate once did so on this node. */
    enum fc_imposed imposed;
    /* For a change of the trusted issuers, the caller sets this with fc_issuer_changes_read. */
    const struct fc_issuer_changes *issuers;
};

/* Reads the details of `held`, a record in the ledger. `replica` must be the node's public replica,
 * not one with decrypted restricted offers. `out->key` points into `key_buf`. Returns the store's
 * errors. */
enum fc_err fc_decision_details_read(struct fc_replica *replica, const struct fc_held *held,
                                     struct fc_buf *key_buf, struct fc_decision_details *out);

#endif
