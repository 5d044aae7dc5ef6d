/* Verifier for proofs embedded in a JSON document: W3C "Verifiable Credential Data Integrity 1.0"
 * ("DI" below), with the EdDSA and ECDSA (P-256 and P-384) cryptosuites over canonical JSON or
 * canonical RDF; Ed25519Signature2020; and JsonWebSignature2020, including the variants of Gaia-X
 * clearing houses. Keys are found as for tokens (node/formats/vc_jwt/signer_key.h); nothing is
 * fetched.
 */
#ifndef FC_NODE_FORMATS_VC_PROOFS_PROOFS_H
#define FC_NODE_FORMATS_VC_PROOFS_PROOFS_H

#include "node/formats/vc_jwt/credential.h"

enum { FC_PROOFS_MAX = 8 }; /* per document */

/* Verifies every proof of a credential or presentation, but not those of nested credentials. One
 * proof must be from the issuer or holder, and other parties may add theirs. `out` receives the
 * worst verdict. Its validity period is that of the proofs only.
 *
 * `asked` has the domain and challenge that the proofs must contain, and `resolver` looks up DID
 * documents. Either may be NULL.
 *
 * Returns FC_OK whatever the verdict is. The errors are FC_E_NOMEM and those of the resolver. */
enum fc_err fc_proofs_check(struct fc_span document, const struct fc_credential_asked *asked,
                            const struct fc_credential_resolver *resolver,
                            struct fc_credential *out);

/* Like fc_proofs_check, with the required domain and challenge taken from the resolver; for use as
 * its `proofs` callback. */
enum fc_err fc_proofs_check_found(struct fc_span document,
                                  const struct fc_credential_resolver *resolver,
                                  struct fc_credential *out);

#endif
