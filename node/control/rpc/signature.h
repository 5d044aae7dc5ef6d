/* Whether an entry's document is signed by whom it says, and was not taken back, where the replica
 * is at hand; DID documents and status lists are looked up among its entries. */
#ifndef FC_NODE_CONTROL_RPC_SIGNATURE_H
#define FC_NODE_CONTROL_RPC_SIGNATURE_H

#include "node/formats/vc_jwt/credential.h"
#include "node/formats/vc_proofs/credential_status.h"
#include "store/replica/replica.h"

struct fc_query_result;

struct fc_signature_setup { /* beside the replica */
    uint64_t now_ms;
    const struct fc_roots *roots;     /* of certificates; NULL: none are set */
    struct fc_credential_asked asked; /* of who presents it */
};
/* fc_credential_check, with what status lists say; a reader's replica will do
 * (store/replica/reader.h). FC_E_NOMEM, the store's. */
FC_MUST_USE enum fc_err fc_signature_check_held(struct fc_replica *replica, struct fc_span content,
                                                const struct fc_signature_setup *setup,
                                                struct fc_credential *out);
/* The latter alone, of a document whose signature nobody asked about. */
FC_MUST_USE enum fc_err fc_signature_standing(struct fc_replica *replica, struct fc_span content,
                                              uint64_t now_ms, struct fc_credential *out);
/* What lists say of the documents that a search found: one state for each hit. */
FC_MUST_USE enum fc_err fc_signature_of_hits(struct fc_replica *replica,
                                             const struct fc_query_result *result, uint64_t now_ms,
                                             enum fc_standing_state *states);

#endif
