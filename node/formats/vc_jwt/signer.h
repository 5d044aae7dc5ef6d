/* The key that a signature names, and whether the signature is that key's: the same for tokens and
 * for proofs of any kind, so that who may vouch for a key is decided in one place. */
#ifndef FC_NODE_FORMATS_VC_JWT_SIGNER_H
#define FC_NODE_FORMATS_VC_JWT_SIGNER_H

#include "node/formats/vc_jwt/credential.h"
#include "node/formats/vc_jwt/did.h"

struct fc_signer { /* borrowed */
    const char *did;
    const char *key_id; /* NULL: not said */
    enum fc_did_use use;
};
/* FC_OK with the key and whose word it is, or without one: then the verdict says why. FC_E_NOMEM,
 * errors of the resolver. */
FC_MUST_USE enum fc_err fc_signer_key(const struct fc_credential_resolver *resolver,
                                      const struct fc_signer *signer, struct fc_credential *one,
                                      struct fc_did_key *key);
/* Sets one->chain by certificates beside the signature, in place of those beside the key. */
void fc_signer_certificates(const struct fc_credential_resolver *resolver,
                            const struct fc_certificates *certificates,
                            const struct fc_did_key *key, struct fc_credential *one);
/* The verdict on a signature over these bytes; one->algorithm is its name. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_signer_check(const struct fc_did_key *key, enum fc_jose_alg alg,
                                        struct fc_span signed_bytes, struct fc_span signature,
                                        struct fc_credential *one);

#endif
