/* SD-JWT disclosures (RFC 9901): claims that the holder reveals. They follow the token, which
 * contains only their hashes. */
#ifndef FC_STORE_DOCUMENT_DISCLOSURE_H
#define FC_STORE_DOCUMENT_DISCLOSURE_H

#include "store/document/tree.h"

/* Replaces the hashes with the disclosed claims. `text`: everything after the first tilde; a final
 * key binding JWT is ignored. `*disclosed` then backs the payload and must be destroyed after use;
 * NULL if there are no disclosures. FC_E_DENIED: one is malformed or has no hash; FC_E_UNKNOWN:
 * they are not hashed with SHA-256; FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_disclosures_fold(struct fc_tree *payload, struct fc_span text,
                                            struct fc_tree **disclosed);

#endif
