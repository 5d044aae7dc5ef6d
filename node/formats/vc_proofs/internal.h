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
    size_t count;      /* of `proofs` */
    bool presentation; /* the document is a presentation, not a credential */
    /* The arena ran out of memory while a string was copied, so the verdicts cannot be relied
     * on. */
    bool copy_failed;
    /* The document's hash, cached for its other RDF proofs. Element 0 is the SHA-256 hash, and
     * element 1 the SHA-384 hash. Each is empty until a proof needs it. */
    struct fc_buf hashes[2];
    /* After a failure, the URL of the unusable JSON-LD context, or the name of the part of the
     * document that no context defines. */
    struct fc_buf gap;
    /* For some contexts, the node has only an approximation of the real text. This is the URL of
     * the first such context that was used, or empty. */
    struct fc_buf approximation;
    struct fc_error limit;            /* after FC_E_BOUND, says which limit was reached */
    struct fc_credential_asked asked; /* the domain and challenge that are required */
    const struct fc_credential_resolver *resolver; /* looks up DID documents; may be NULL */
};

enum fc_suite_kind { FC_SUITE_EDDSA, FC_SUITE_ECDSA, FC_SUITE_JWS };

/* A cryptosuite, which defines what a proof signs and how. */
struct fc_suite {
    /* The proof's "type" and "cryptosuite". `name` is NULL for the older types, which imply their
     * suite. */
    const char *type, *name;
    enum fc_suite_kind kind;
    bool signs_rdf; /* signs canonical RDF; else canonical JSON */
};

/* Looks up the suite by the proof's type and cryptosuite; NULL if it is unsupported. */
const struct fc_suite *fc_suite_of(const struct fc_json_view *proof);

/* Appends the bytes that a proof signs: the hash of its options, and then the hash of the document.
 * The options are the proof without its signature. The hash function is SHA-256 unless `sha384` is
 * set.
 *
 * Errors:
 * - FC_E_FORMAT: there is no canonical form.
 * - FC_E_DENIED: the proof's context does not match the document's.
 * - FC_E_MISSING: a proof that "previousProof" names is missing.
 * - FC_E_UNKNOWN, FC_E_CORRUPT: the context in `verifier->gap` is unavailable or invalid.
 * - FC_E_GAP: no context defines the part in `verifier->gap`.
 * - FC_E_BOUND, FC_E_NOMEM, FC_E_IO. */
enum fc_err fc_suite_signed_bytes(struct fc_proofs *verifier, const struct fc_suite *suite,
                                  const struct fc_json_view *proof, bool sha384,
                                  struct fc_buf *out);

/* Like fc_suite_signed_bytes, but appends only the hash of the document. */
enum fc_err fc_suite_document_hash(struct fc_proofs *verifier, const struct fc_suite *suite,
                                   const struct fc_json_view *proof, bool sha384,
                                   struct fc_buf *out);

/* Verifies a JsonWebSignature2020 proof and sets the verdict. Errors are those of
 * fc_suite_signed_bytes. */
enum fc_err fc_proofs_check_jws(struct fc_proofs *verifier, const struct fc_suite *suite,
                                const struct fc_json_view *proof, const struct fc_did_key *key,
                                struct fc_credential *verdict);

#endif
