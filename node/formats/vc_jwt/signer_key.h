/* Signing key look-up and signature check. Tokens and all kinds of proofs share this code, so that
 * trust in a key is decided in one place. */
#ifndef FC_NODE_FORMATS_VC_JWT_SIGNER_KEY_H
#define FC_NODE_FORMATS_VC_JWT_SIGNER_KEY_H

#include "node/formats/vc_jwt/credential.h"
#include "node/formats/vc_jwt/did.h"

struct fc_signer { /* borrowed */
    const char *did;
    const char *key_id; /* NULL: not specified */
    enum fc_did_use use;
};

/* Finds the signer's key. Returns FC_OK with `key` and `credential->source` set, or with no key and
 * a verdict in `credential` that gives the reason. May return FC_E_NOMEM or the resolver's
 * errors. */
FC_MUST_USE enum fc_err fc_signer_key(const struct fc_credential_resolver *resolver,
                                      const struct fc_signer *signer,
                                      struct fc_credential *credential, struct fc_did_key *key);

/* Sets `credential->chain` from the certificates attached to the signature, which override those
 * attached to the key. */
void fc_signer_certificates(const struct fc_credential_resolver *resolver,
                            const struct fc_certificates *certificates,
                            const struct fc_did_key *key, struct fc_credential *credential);

/* Verifies a signature over these bytes and sets the credential's verdict. `credential->algorithm`
 * must name the algorithm. May return FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_signer_check(const struct fc_did_key *key, enum fc_jose_alg alg,
                                        struct fc_span signed_bytes, struct fc_span signature,
                                        struct fc_credential *credential);

#endif
