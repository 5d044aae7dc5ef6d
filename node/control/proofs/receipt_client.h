/* Asks other members' nodes for receipts over HTTP, and adds them to a proof. */
#ifndef FC_NODE_CONTROL_PROOFS_RECEIPT_CLIENT_H
#define FC_NODE_CONTROL_PROOFS_RECEIPT_CLIENT_H

#include "store/core/proof/receipt.h"

#define FC_RECEIPT_MEDIA_TYPE "application/vnd.fedcat.receipt"

/* A node to ask for a receipt. */
struct fc_receipt_source {
    const char *url;           /* the node's base URL */
    const char *authorization; /* the value of the Authorization header, or NULL */
    bool public_only;          /* a stranger chose the URL, so it must be on the Internet */

    /* Set by fc_receipts_collect. FC_E_STALE means that the node holds another head, which may be
     * temporary; FC_E_PERMISSION means that it requires a token, and FC_E_AGAIN that it is busy. */
    enum fc_err err;
    struct fc_error error; /* why there is no receipt */
};

struct fc_receipt_query {
    struct fc_span proof; /* the encoded proof that an entry is in the catalogue */
    struct fc_hash federation;
    uint64_t timeout_ms; /* for each source */
    bool may_wait;       /* for a source that says "later" (node/os/fetch_retry.h) */
    struct fc_receipt_source sources[FC_RECEIPTS_MAX];
    uint32_t source_count;
    uint32_t receipt_count; /* output: the number of receipts obtained */
};

/* Asks each source in turn, blocking meanwhile. If any receipt verifies, appends the proof with
 * those receipts to `out`. A source's failure is recorded in that source and is not returned.
 * Returns the errors of fc_proof_check for the given proof, or FC_E_NOMEM. */
enum fc_err fc_receipts_collect(struct fc_receipt_query *query, struct fc_buf *out);

#endif
