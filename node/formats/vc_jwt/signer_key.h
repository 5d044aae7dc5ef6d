/* Signing key look-up and signature check. Tokens and all kinds of proofs share this code, so that
 * trust in a key is decided in one place. */
#ifndef FC_NODE_FORMATS_VC_JWT_SIGNER_KEY_H
#define FC_NODE_FORMATS_VC_JWT_SIGNER_KEY_H

#include "node/formats/vc_jwt/credential.h"
#include "node/formats/vc_jwt/did.h"

/* The key that a signature claims to be made with. The strings are borrowed. */
struct fc_signer {
    const char *did;
    const char *key_id;  /* NULL: not specified */
    enum fc_did_use use; /* the purpose for which the DID document must allow the key */
};

/* Finds the signer's key, using `resolver` to look up DID documents. `credential` is the result of
 * the verification in progress.
 *
 * If a usable key is found, sets `key`, records in `credential->source` where it came from, and
 * checks its certificates. Otherwise leaves `key->key` NULL and sets a verdict in `credential` that
 * gives the reason. Both cases return FC_OK. The errors are FC_E_NOMEM and those of the
 * resolver. */
enum fc_err fc_signer_key(const struct fc_credential_resolver *resolver,
                          const struct fc_signer *signer, struct fc_credential *credential,
                          struct fc_did_key *key);

/* Verifies that `certificates` are a chain for `key`, and stores the result in `credential->chain`.
 * This replaces any earlier result, so a chain attached to the signature can override the key's
 * own. */
void fc_signer_verify_certificates(const struct fc_credential_resolver *resolver,
                                   const struct fc_certificates *certificates,
                                   const struct fc_did_key *key, struct fc_credential *credential);

/* Verifies a signature over these bytes and sets the credential's verdict. `credential->algorithm`
 * must name the algorithm. May return FC_E_NOMEM. */
enum fc_err fc_signer_check(const struct fc_did_key *key, enum fc_jose_alg alg,
                            struct fc_span signed_bytes, struct fc_span signature,
                            struct fc_credential *credential);

#endif
