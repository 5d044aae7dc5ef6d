/* Whether the proofs that stand in a JSON document are right: W3C's "Verifiable Credential Data
 * Integrity 1.0" ("DI" below), with the cryptosuites of EdDSA and ECDSA (P-256 and P-384), over
 * canonical JSON and over canonical RDF; Ed25519Signature2020 and JsonWebSignature2020, also as
 * Gaia-X's clearing houses wrote it. Keys are found as those of tokens are
 * (node/formats/vc_jwt/signer.h); nothing is fetched. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_PROOFS_H
#define FC_NODE_FORMATS_VC_PROOFS_PROOFS_H

#include "node/formats/vc_jwt/credential.h"

enum { FC_PROOFS_MAX = 8 }; /* beside one document */

/* Judges every proof of a credential or presentation, not those of what is in it. One of them has
 * to be its issuer's or holder's, others may vouch for it too; the worst verdict counts. The period
 * in `out` is that of the proofs alone. `asked` and `resolver` may be NULL. FC_OK with the verdict,
 * whatever the document is; FC_E_NOMEM, errors of the resolver. */
FC_MUST_USE enum fc_err fc_proofs_check(struct fc_span document,
                                        const struct fc_credential_asked *asked,
                                        const struct fc_credential_resolver *resolver,
                                        struct fc_credential *out);
/* The same for what the resolver says was asked for: its own `proofs`. */
FC_MUST_USE enum fc_err fc_proofs_check_found(struct fc_span document,
                                              const struct fc_credential_resolver *resolver,
                                              struct fc_credential *out);

#endif
