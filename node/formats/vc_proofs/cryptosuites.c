/* The supported cryptosuites, and the bytes that their proofs sign. "DI" is W3C "Verifiable
 * Credential Data Integrity 1.0". */
#include "node/formats/vc_proofs/graph.h"
#include "node/formats/vc_proofs/internal.h"
#include "node/formats/vc_proofs/json_edit.h"
#include "store/util/crypto.h"
#include "store/util/json/jcs.h"
#include "store/util/json/view.h"

/* The canonicalisation budget for all proofs of a document. It is small because a reader waits for
 * the result. */
enum { GRAPH_STEPS_MAX = 100 * 1000 };

static const struct fc_suite suites[] = {
    {"DataIntegrityProof", "eddsa-jcs-2022", FC_SUITE_EDDSA, false},
    {"DataIntegrityProof", "ecdsa-jcs-2019", FC_SUITE_ECDSA, false},
    {"DataIntegrityProof", "eddsa-rdfc-2022", FC_SUITE_EDDSA, true},
    {"DataIntegrityProof", "ecdsa-rdfc-2019", FC_SUITE_ECDSA, true},
    {"Ed25519Signature2020", nullptr, FC_SUITE_EDDSA, true},
    {"JsonWebSignature2020", nullptr, FC_SUITE_JWS, true},
};

const struct fc_suite *fc_suite_of(const struct fc_json_view *proof)
{
    const struct fc_json_view *type = fc_json_view_get(proof, "type");
    const struct fc_json_view *name = fc_json_view_get(proof, "cryptosuite");
    if (type && type->kind == FC_JSON_ARRAY) /* it may be an array of one type */
        type = type->count == 1 ? type->first : nullptr;
    for (size_t i = 0; type && i < sizeof suites / sizeof suites[0]; i++)
        if (fc_json_view_is(type, suites[i].type) &&
            (!suites[i].name || (name && fc_json_view_is(name, suites[i].name))))
            return &suites[i];
    return nullptr;
}

/* -- previous proofs --------------------------------------------------------------------------- */

static const struct fc_json_view *find_proof(const struct fc_proofs *verifier,
                                             const struct fc_json_view *id)
{
    for (size_t i = 0; i < verifier->count && id->kind == FC_JSON_TEXT; i++) {
        const struct fc_json_view *proof_id = fc_json_view_get(verifier->proofs[i], "id");
        if (proof_id && proof_id->kind == FC_JSON_TEXT && fc_span_eq(proof_id->text, id->text))
            return verifier->proofs[i];
    }
    return nullptr;
}

/* Sets `*document` to the document as `proof` signed it. All proofs are removed, except those that
 * this proof names in "previousProof" (DI, 4.5, "Verify Proof Sets and Chains"). Returns
 * FC_E_MISSING if one of those cannot be found. */
static enum fc_err strip_proofs(struct fc_proofs *verifier, const struct fc_json_view *proof,
                                const struct fc_json_view **document)
{
    const struct fc_json_view *named = fc_json_view_get(proof, "previousProof");
    const struct fc_json_view *previous[FC_PROOFS_MAX];
    size_t count = 0;
    *document = fc_json_edit_without(&verifier->arena, verifier->document, "proof");
    if (!named)
        return *document ? FC_OK : fc_arena_error(&verifier->arena);
    bool is_array = named->kind == FC_JSON_ARRAY;
    for (const struct fc_json_view *id = is_array ? named->first : named; id; id = id->next) {
        const struct fc_json_view *found = find_proof(verifier, id);
        if (!found || found == proof || count == FC_PROOFS_MAX)
            return FC_E_MISSING;
        previous[count++] = found;
        if (!is_array)
            break;
    }
    *document = fc_json_edit_with(&verifier->arena, *document, "proof",
                                  fc_json_edit_list(&verifier->arena, previous, count));
    if (*document)
        return FC_OK;
    return fc_arena_error(&verifier->arena);
}

/* -- hashes ------------------------------------------------------------------------------------ */

static enum fc_err canonical_json(const struct fc_json_view *value, struct fc_buf *out)
{
    return fc_jcs_write_view(value, out, nullptr);
}

static enum fc_err append_hash(struct fc_span text, bool sha384, struct fc_buf *out)
{
    if (sha384) {
        uint8_t hash[48];
        fc_sha384(text, hash);
        fc_buf_append(out, hash, sizeof hash);
    } else {
        struct fc_hash hash = fc_sha256(text);
        fc_buf_append(out, hash.b, sizeof hash.b);
    }
    return fc_buf_check(out);
}

/* Returns FC_OK if the two values have the same canonical form, and FC_E_DENIED if not. */
static enum fc_err check_equal(const struct fc_json_view *a, const struct fc_json_view *b)
{
    struct fc_buf a_text = {}, b_text = {};
    enum fc_err err = canonical_json(a, &a_text);
    if (err == FC_OK)
        err = canonical_json(b, &b_text);
    if (err == FC_OK && !fc_span_eq(fc_buf_span(&a_text), fc_buf_span(&b_text)))
        err = FC_E_DENIED;
    fc_buf_finish(&a_text);
    fc_buf_finish(&b_text);
    return err;
}

/* If the proof has an @context, substitutes it for that of the document, which others may have
 * extended since it was signed. The document's list of contexts must begin with the proof's list;
 * otherwise the result is FC_E_DENIED ("Data Integrity EdDSA Cryptosuites", 3.3.2; likewise for
 * ECDSA). */
static enum fc_err apply_proof_context(struct fc_proofs *verifier, const struct fc_json_view *proof,
                                       const struct fc_json_view **document)
{
    const struct fc_json_view *proof_context = fc_json_view_get(proof, "@context");
    const struct fc_json_view *document_context = fc_json_view_get(*document, "@context");
    if (!proof_context)
        return FC_OK;
    if (!document_context)
        return FC_E_DENIED;
    /* Walk both contexts in step. Each may be an array or a single value. */
    bool is_array = proof_context->kind == FC_JSON_ARRAY;
    const struct fc_json_view *document_item =
        document_context->kind == FC_JSON_ARRAY ? document_context->first : document_context;
    for (const struct fc_json_view *proof_item = is_array ? proof_context->first : proof_context;
         proof_item; proof_item = proof_item->next) {
        enum fc_err err = document_item ? check_equal(proof_item, document_item) : FC_E_DENIED;
        if (err != FC_OK)
            return err;
        document_item = document_context->kind == FC_JSON_ARRAY ? document_item->next : nullptr;
        if (!is_array)
            break;
    }
    *document = fc_json_edit_with(&verifier->arena, *document, "@context", proof_context);
    if (*document)
        return FC_OK;
    return fc_arena_error(&verifier->arena);
}

/* Appends the hash of a value's canonical form. `sha384` selects both this hash and the one used
 * within RDF canonicalisation ("Data Integrity ECDSA Cryptosuites", 3.2).
 *
 * A member that no JSON-LD context defines yields no RDF, and so is not signed. With `cover_all`,
 * such a member is an error. Callers pass true for the document, and false for the proof's
 * options. */
static enum fc_err append_value_hash(struct fc_proofs *verifier, const struct fc_suite *suite,
                                     const struct fc_json_view *value, bool cover_all, bool sha384,
                                     struct fc_buf *out)
{
    /* With a pinned key, every node must reach the same verdict, so the operator's own contexts are
     * not used. */
    const struct fc_graph_options options = {.hash = sha384 ? FC_CANON_SHA384 : FC_CANON_SHA256,
                                             .reject_undefined = cover_all,
                                             .built_in_contexts = verifier->resolver &&
                                                                  verifier->resolver->pinned_key,
                                             .work_max = GRAPH_STEPS_MAX / verifier->count,
                                             .limit = &verifier->limit,
                                             .approximation = &verifier->approximation};
    struct fc_buf text = {};
    enum fc_err err = suite->signs_rdf ? fc_graph_canonical(value, &options, &text, &verifier->gap)
                                       : canonical_json(value, &text);
    if (err == FC_OK)
        err = append_hash(fc_buf_span(&text), sha384, out);
    fc_buf_finish(&text);
    return err;
}

/* Builds the "proof options", which are signed along with the document. They are a copy of the
 * proof without its signature. RDF-based suites replace the copy's context with the document's. */
static enum fc_err read_options(struct fc_proofs *verifier, const struct fc_suite *suite,
                                const struct fc_json_view *proof,
                                const struct fc_json_view **options)
{
    const struct fc_json_view *context = fc_json_view_get(verifier->document, "@context");
    *options = fc_json_edit_without(&verifier->arena, proof,
                                    suite->kind == FC_SUITE_JWS ? "jws" : "proofValue");
    if (suite->signs_rdf && !context)
        return FC_E_FORMAT;
    if (suite->signs_rdf)
        *options = fc_json_edit_with(&verifier->arena, *options, "@context", context);
    if (*options)
        return FC_OK;
    return fc_arena_error(&verifier->arena);
}

/* Appends the document's hash. Canonicalising a large document as RDF is slow, so the hash is
 * cached for the other proofs. The cache is bypassed where `document` differs from proof to proof:
 * if it includes previous proofs, or if a JSON suite may have replaced its context. */
static enum fc_err append_document_hash(struct fc_proofs *verifier, const struct fc_suite *suite,
                                        const struct fc_json_view *proof,
                                        const struct fc_json_view *document, bool sha384,
                                        struct fc_buf *out)
{
    struct fc_buf *cached = &verifier->hashes[sha384];
    if (!suite->signs_rdf || fc_json_view_get(proof, "previousProof"))
        return append_value_hash(verifier, suite, document, true, sha384, out);
    enum fc_err err = cached->len > 0
                          ? FC_OK
                          : append_value_hash(verifier, suite, document, true, sha384, cached);
    if (err != FC_OK)
        return err;
    fc_buf_append(out, cached->data, cached->len);
    return fc_buf_check(out);
}

enum fc_err fc_suite_document_hash(struct fc_proofs *verifier, const struct fc_suite *suite,
                                   const struct fc_json_view *proof, bool sha384,
                                   struct fc_buf *out)
{
    const struct fc_json_view *document = nullptr;
    enum fc_err err = strip_proofs(verifier, proof, &document);
    if (err == FC_OK && !suite->signs_rdf)
        err = apply_proof_context(verifier, proof, &document);
    if (err != FC_OK)
        return err;
    return append_document_hash(verifier, suite, proof, document, sha384, out);
}

enum fc_err fc_suite_signed_bytes(struct fc_proofs *verifier, const struct fc_suite *suite,
                                  const struct fc_json_view *proof, bool sha384, struct fc_buf *out)
{
    const struct fc_json_view *options = nullptr;
    enum fc_err err = read_options(verifier, suite, proof, &options);
    if (err == FC_OK)
        err = append_value_hash(verifier, suite, options, false, sha384, out);
    if (err != FC_OK)
        return err;
    return fc_suite_document_hash(verifier, suite, proof, sha384, out);
}
