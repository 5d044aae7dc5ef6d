/* What the files of this folder share. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_INTERNAL_H
#define FC_NODE_FORMATS_VC_PROOFS_INTERNAL_H

#include "node/formats/vc_jwt/signer.h"
#include "node/formats/vc_proofs/proofs.h"
#include "store/json/view.h"
#include "store/rdf/graph/fault.h"

struct fc_proofs { /* a document, taken apart */
    struct fc_arena arena;
    const struct fc_json_view *document;
    const struct fc_json_view *proofs[FC_PROOFS_MAX];
    size_t count;
    bool presentation;
    bool starved; /* a text could not be copied: what was said since is not so */
    struct fc_buf
        hashes[2];     /* of what the document says: SHA-256, SHA-384; empty: not yet needed */
    struct fc_buf gap; /* what keeps a proof from being judged */
    struct fc_rdf_fault limit; /* with FC_E_BOUND: which one was reached */
    struct fc_credential_asked asked;
    const struct fc_credential_resolver *resolver;
};

/* -- text.c ------------------------------------------------------------------------------------ */

/* A text with a NUL after it; NULL: it is none, or there is no memory. */
const char *fc_proofs_text(struct fc_proofs *of, const struct fc_json_view *value);

/* -- suite.c: what a proof signs --------------------------------------------------------------- */

enum fc_suite_kind { FC_SUITE_EDDSA, FC_SUITE_ECDSA, FC_SUITE_JWS };
struct fc_suite {
    const char *type, *name; /* name: its cryptosuite; NULL: the type says it */
    enum fc_suite_kind kind;
    bool graph; /* over statements; else over JSON */
};
/* By the proof's type and cryptosuite; NULL: it is not known here. */
const struct fc_suite *fc_suite_of(const struct fc_json_view *proof);

/* Appends the hash of the proof's options and that of the document: SHA-384 or SHA-256.
 * FC_E_FORMAT: it has no canonical form; FC_E_DENIED: the proof's context is not the document's;
 * FC_E_MISSING: a proof before it is not there; FC_E_UNKNOWN, FC_E_GAP: of->gap names a context or
 * a part (node/formats/vc_proofs/graph.h); FC_E_BOUND, FC_E_NOMEM, FC_E_IO. */
FC_MUST_USE enum fc_err fc_suite_signed_bytes(struct fc_proofs *of, const struct fc_suite *suite,
                                              const struct fc_json_view *proof, bool sha384,
                                              struct fc_buf *out);
/* The latter alone. */
FC_MUST_USE enum fc_err fc_suite_document_hash(struct fc_proofs *of, const struct fc_suite *suite,
                                               const struct fc_json_view *proof, bool sha384,
                                               struct fc_buf *out);

/* -- jws.c: a signature that is a detached JWS ------------------------------------------------- */

/* The verdict on it. Errors of fc_suite_signed_bytes. */
FC_MUST_USE enum fc_err fc_proofs_check_jws(struct fc_proofs *of, const struct fc_suite *suite,
                                            const struct fc_json_view *proof,
                                            const struct fc_did_key *key,
                                            struct fc_credential *one);

/* -- one.c: one proof -------------------------------------------------------------------------- */

/* FC_OK with the verdict on it, whoever signed; FC_E_NOMEM, FC_E_BOUND, the resolver's. `*signer`:
 * the method's identifier without its fragment; NULL: not said. */
FC_MUST_USE enum fc_err fc_proofs_judge(struct fc_proofs *of, const struct fc_json_view *proof,
                                        const char **signer, struct fc_credential *one);

#endif
