#include "node/formats/vc_jwt/signer_key.h"

#include "node/formats/vc_jwt/verdict.h"

/* Turns an error of fc_did_document_key or its siblings into the credential's verdict. FC_E_DENIED
 * means that the DID document forbids this use of the key. FC_E_ARG is the milder case: the key is
 * listed for another purpose, but the document has no assertionMethod at all. FC_E_REVOKED means
 * that the private key was published. */
static void set_key_verdict(struct fc_credential *credential, enum fc_err err,
                            const struct fc_signer *signer)
{
    enum fc_credential_state unverifiable = FC_CREDENTIAL_NOT_VERIFIABLE;
    if (err == FC_E_MISSING && signer->key_id)
        fc_verdict(credential, unverifiable, FC_CREDENTIAL_KEY_MISSING, signer->key_id, nullptr);
    else if (err == FC_E_MISSING)
        fc_verdict(credential, unverifiable, FC_CREDENTIAL_KEY_UNNAMED, nullptr, nullptr);
    else if (err == FC_E_DENIED)
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_KEY_NOT_ALLOWED, signer->did,
                   nullptr);
    else if (err == FC_E_ARG)
        fc_verdict(credential, unverifiable, FC_CREDENTIAL_KEY_NOT_ALLOWED, signer->did, nullptr);
    else if (err == FC_E_REVOKED)
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_KEY_DISCLOSED, nullptr, nullptr);
    else if (err == FC_E_BOUND)
        fc_verdict(credential, unverifiable, FC_CREDENTIAL_KEY_SIZE, nullptr, nullptr);
    else if (err == FC_E_JSON)
        fc_verdict(credential, unverifiable, FC_CREDENTIAL_DID_INVALID, signer->did, nullptr);
    else
        fc_verdict(credential, unverifiable, FC_CREDENTIAL_KEY_KIND, nullptr, nullptr);
}

/* Resolves a DID. If its document is missing or disputed, sets the verdict and returns FC_OK. */
static enum fc_err find_document(const struct fc_credential_resolver *resolver, const char *did,
                                 struct fc_buf *document, struct fc_credential *credential,
                                 bool *found)
{
    enum fc_err err = FC_E_MISSING;
    if (resolver)
        err = resolver->document(resolver->ctx, did, document, &credential->source);
    *found = err == FC_OK;
    if (err != FC_E_MISSING && err != FC_E_CONTESTED)
        return err;
    fc_verdict(credential, FC_CREDENTIAL_NOT_VERIFIABLE,
               err == FC_E_MISSING ? FC_CREDENTIAL_DID_MISSING : FC_CREDENTIAL_DID_DISPUTED, did,
               nullptr);
    return FC_OK;
}

void fc_signer_verify_certificates(const struct fc_credential_resolver *resolver,
                                   const struct fc_certificates *certificates,
                                   const struct fc_did_key *key, struct fc_credential *credential)
{
    fc_certificates_verify(certificates, key->key, resolver ? resolver->roots : nullptr,
                           resolver ? resolver->now_ms : 0, &credential->chain);
}

enum fc_err fc_signer_key(const struct fc_credential_resolver *resolver,
                          const struct fc_signer *signer, struct fc_credential *credential,
                          struct fc_did_key *key)
{
    struct fc_buf document = {};
    bool found = false;
    enum fc_err err;
    *key = (struct fc_did_key){};
    /* The key is one that the caller pinned, one encoded in the DID itself (did:key, did:jwk), or
     * one from the DID document. `vouched` says that it is known to belong to the DID, and `listed`
     * that the governors list it for a trusted issuer. */
    if (resolver && resolver->pinned_key) {
        err = fc_did_jwk_key(resolver->pinned_key, key);
        credential->source = (struct fc_credential_source){.vouched = true, .listed = true};
    } else if (fc_did_is_self_contained(signer->did)) {
        err = fc_did_self_key(signer->did, signer->key_id, key);
        credential->source.vouched = true;
    } else {
        err = find_document(resolver, signer->did, &document, credential, &found);
        if (!found) {
            fc_buf_finish(&document);
            return err;
        }
        err = fc_did_document_key(fc_buf_span(&document), signer->did, signer->key_id, signer->use,
                                  key);
    }
    fc_buf_finish(&document);
    if (err == FC_E_NOMEM)
        return err;
    if (err != FC_OK)
        set_key_verdict(credential, err, signer);
    else
        fc_signer_verify_certificates(resolver, &key->certificates, key, credential);
    return FC_OK;
}

/* Whether the key may be used with the algorithm; "EdDSA" and "Ed25519" are equivalent. */
static bool allows_algorithm(const struct fc_did_key *key, enum fc_jose_alg alg)
{
    return !key->algorithm[0] || fc_jose_alg(key->algorithm) == alg;
}

enum fc_err fc_signer_check(const struct fc_did_key *key, enum fc_jose_alg alg,
                            struct fc_span signed_bytes, struct fc_span signature,
                            struct fc_credential *credential)
{
    /* Record the key's hash, which lets callers tell whether two documents have the same signer.
     * Hashing is slow, and is skipped for a pinned ("listed") key, with which nothing is
     * compared. */
    if (!credential->source.listed)
        credential->key = fc_jose_key_hash(key->key);
    if (!allows_algorithm(key, alg)) {
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_ALGORITHM_OTHER,
                   credential->algorithm, key->algorithm);
        return FC_OK;
    }
    enum fc_err err = fc_jose_verify(key->key, alg, signed_bytes, signature);
    if (err == FC_E_NOMEM)
        return err;
    if (err == FC_OK)
        fc_verdict(credential, FC_CREDENTIAL_VERIFIED, FC_CREDENTIAL_NO_CODE, nullptr, nullptr);
    else if (err == FC_E_DENIED)
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_ALGORITHM_MISFIT,
                   credential->algorithm, nullptr);
    else
        fc_verdict(credential, FC_CREDENTIAL_WRONG, FC_CREDENTIAL_BYTES_DIFFER, nullptr, nullptr);
    return FC_OK;
}
