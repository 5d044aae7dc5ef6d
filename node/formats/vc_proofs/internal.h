/* Internal interfaces of the proof verifier. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_INTERNAL_H
#define FC_NODE_FORMATS_VC_PROOFS_INTERNAL_H

#include "node/formats/vc_jwt/signer_key.h"
#include "node/formats/vc_proofs/proofs.h"
#include "store/rdf/graph/parse_error.h"
#include "store/util/json/view.h"

/* The state of verifying one document's proofs. */
struct fc_proofs {
    struct fc_arena arena;
    const struct fc_json_view *document;
    const struct fc_json_view *proofs[FC_PROOFS_MAX];
    size_t count;
    bool presentation;
    bool copy_failed;            /* a string could not be copied: later verdicts are void */
    struct fc_buf hashes[2];     /* cached document hashes: SHA-256, SHA-384; empty until needed */
    struct fc_buf gap;           /* the context or part that prevents verification */
    struct fc_buf approximation; /* the first approximated context that was used */
    struct fc_error limit;       /* with FC_E_BOUND: which one was reached */
    struct fc_credential_asked asked; /* the domain and challenge that are required */
    const struct fc_credential_resolver *resolver;
};

enum fc_suite_kind { FC_SUITE_EDDSA, FC_SUITE_ECDSA, FC_SUITE_JWS };

/* A cryptosuite, which defines what a proof signs and how. */
struct fc_suite {
    const char *type, *name; /* name: the cryptosuite; NULL: implied by the type */
    enum fc_suite_kind kind;
    bool signs_rdf; /* signs canonical RDF; else canonical JSON */
};

/* Looks up the suite by the proof's type and cryptosuite; NULL if it is unsupported. */
const struct fc_suite *fc_suite_of(const struct fc_json_view *proof);

/* Appends what a proof signs: the hashes (SHA-384 or SHA-256) of its options and of the document.
 * Returns FC_E_FORMAT if there is no canonical form, FC_E_DENIED if the proof's context does not
 * match the document's, and FC_E_MISSING if a previous proof is missing. With FC_E_UNKNOWN,
 * FC_E_CORRUPT and FC_E_GAP, `verifier->gap` names a context or a part (see graph.h). May also
 * return FC_E_BOUND, FC_E_NOMEM or FC_E_IO. */
FC_MUST_USE enum fc_err fc_suite_signed_bytes(struct fc_proofs *verifier,
                                              const struct fc_suite *suite,
                                              const struct fc_json_view *proof, bool sha384,
                                              struct fc_buf *out);

/* Like fc_suite_signed_bytes, but appends only the hash of the document. */
FC_MUST_USE enum fc_err fc_suite_document_hash(struct fc_proofs *verifier,
                                               const struct fc_suite *suite,
                                               const struct fc_json_view *proof, bool sha384,
                                               struct fc_buf *out);

/* Verifies a JsonWebSignature2020 proof and sets the verdict. Errors are those of
 * fc_suite_signed_bytes. */
FC_MUST_USE enum fc_err fc_proofs_check_jws(struct fc_proofs *verifier,
                                            const struct fc_suite *suite,
                                            const struct fc_json_view *proof,
                                            const struct fc_did_key *key,
                                            struct fc_credential *verdict);

#endif
